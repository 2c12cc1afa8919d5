//! Finds and reads scenarios, and rejects those that cannot be played.

use std::collections::BTreeSet;
use std::path::Path;

use fencepost_fixtures::program::{input_files, is_same_file, pattern, read_text};
use fencepost_fixtures::yaml;

use super::built_in::candidates;
use super::{
    Condition, Effect, InjectedError, Produce, RequestKind, Scenario, Selector, Step, built_in, names_built_in,
};

/// The most steps in a scenario, with every `repeat` written out.
const STEPS_LIMIT: usize = 1000;

/// Reads the scenarios that `arguments` name, or all built-in ones. An argument is a file, a directory, or a built-in
/// id or pattern. `list` is the expectation list, which may lie in a directory. Returns every error.
pub(crate) fn select(arguments: &[String], list: Option<&Path>) -> Result<Vec<Scenario>, Vec<String>> {
    let is_selected = |scenario: &&Scenario| {
        let matches = |argument: &String| names_built_in(argument) && pattern::matches(argument, scenario.id.as_str());
        arguments.is_empty() || arguments.iter().any(matches)
    };
    let named = arguments.iter().map(|argument| candidates(argument)).find(|all| !all.is_empty()).unwrap_or_default();
    let mut scenarios: Vec<Scenario> = built_in().iter().chain(named).filter(is_selected).cloned().collect();
    let (mut paths, mut errors) = (BTreeSet::new(), Vec::new());
    for argument in arguments.iter().filter(|argument| !names_built_in(argument)) {
        match input_files(Path::new(argument)) {
            Ok(mut found) => {
                found.retain(|file| !list.is_some_and(|list| is_same_file(file, list)));
                if found.is_empty() {
                    errors.push(format!("{argument}: the directory has no .yaml file"));
                }
                paths.extend(found);
            }
            Err(error) if Path::new(argument).exists() => errors.push(error.to_string()),
            Err(error) => {
                errors.push(format!("{argument}: no built-in scenario has this id, and as a path: {}", error.source));
            }
        }
    }
    for path in paths {
        match read(&path) {
            Ok(scenario) if scenarios.iter().any(|known| known.id == scenario.id) => {
                errors.push(format!("{}: another selected scenario has the id {}", path.display(), scenario.id));
            }
            Ok(scenario) => scenarios.push(Scenario { file: users_file(&path, &scenario), ..scenario }),
            Err(error) => errors.push(format!("{}: {error}", path.display())),
        }
    }
    if errors.is_empty() { Ok(scenarios) } else { Err(errors) }
}

/// `None` for an unchanged copy of a built-in scenario, as in a clone of fencepost.
fn users_file(path: &Path, scenario: &Scenario) -> Option<String> {
    (!built_in().contains(scenario)).then(|| path.display().to_string())
}

fn read(path: &Path) -> Result<Scenario, String> {
    parse(&read_text(path, 1).map_err(|error| error.to_string())?)
}

/// Returns a scenario in which every `repeat` is written out.
pub fn parse(text: &str) -> Result<Scenario, String> {
    let mut scenario: Scenario = yaml::from_str(text).map_err(|error| match error.place {
        Some(place) if error.message.contains("unit variant") => {
            format!("line {}: this step or condition needs a value, as in `settle: [0]`", place.line)
        }
        Some(place) => format!("line {}: {error}", place.line),
        None => error.message,
    })?;
    let mut checker = Checker::default();
    for (index, step) in scenario.steps.iter().enumerate() {
        checker.add(step).map_err(|error| format!("step {}: {error}", index + 1))?;
    }
    if checker.steps.is_empty() {
        return Err("the scenario has no steps; the file may be truncated".to_owned());
    }
    // A process that lives on could still deliver the removed record from its buffer.
    let mut after_compact = checker.steps.split(|step| matches!(step, Step::Compact)).skip(1);
    if !after_compact.all(|steps| matches!(steps.first(), Some(Step::Restart))) {
        return Err("the step after `compact` must be `restart`".to_owned());
    }
    scenario.steps = checker.steps;
    Ok(scenario)
}

/// Checks that each step has the earlier steps that it needs.
#[derive(Default)]
struct Checker {
    steps: Vec<Step>,
    holds: Vec<RequestKind>,
    is_busy: bool,
    is_closed: bool,
    has_transaction: bool,
}

impl Checker {
    fn add(&mut self, step: &Step) -> Result<(), String> {
        let require = |holds: bool, error: &str| if holds { Ok(()) } else { Err(error.to_owned()) };
        require(self.steps.len() < STEPS_LIMIT, "the scenario has more than 1000 steps")?;
        match *step {
            Step::Repeat { times, ref steps } => {
                require(times > 0 && !steps.is_empty(), "`repeat` needs at least one step and one round")?;
                return (0..times).flat_map(|_| steps).try_for_each(|step| self.add(step));
            }
            Step::Produce(Produce { records, ref compacted, .. }) => {
                require(records > 0, "`produce` needs at least one record")?;
                let error = format!("`compacted` counts the batch's records from 0 to {}", records - 1);
                require(compacted.iter().all(|index| *index < records), &error)?;
            }
            Step::Busy(partition) => {
                let is_fed = |step: &Step| matches!(step, Step::Produce(fed) if fed.partition == partition);
                let mut recent = self.steps.iter().rev().take_while(|step| self.is_busy || is_immediate(step));
                require(recent.any(is_fed), "`busy` must follow a `produce` for its partition, with no wait between")?;
                self.is_busy = true;
            }
            Step::Compact => require(self.is_busy, "`compact` needs an earlier `busy`")?,
            Step::Resume => require(std::mem::take(&mut self.is_busy), "`resume` needs an earlier `busy`")?,
            Step::Close => {
                require(!self.is_closed, "`close` needs a running application")?;
                self.is_busy = false;
                self.is_closed = true;
            }
            Step::Restart => (self.is_busy, self.is_closed, self.holds) = (false, false, Vec::new()),
            Step::Settle(_) => require(!self.is_busy && !self.is_closed, "`settle` needs a running application")?,
            Step::HoldRequest(selector) | Step::HoldResponse(selector) => {
                check_selector(selector, matches!(step, Step::HoldResponse(_)))?;
                require(!self.holds.contains(&selector.request), "this kind of request is already held")?;
                self.holds.push(selector.request);
            }
            Step::Deliver(kind)
            | Step::Await(Condition::Held(kind))
            | Step::Require(Condition::Held(kind))
            | Step::Allow(Condition::Held(kind)) => {
                require(self.holds.contains(&kind), &format!("no earlier step holds `{kind}`"))?;
                self.holds.retain(|held| *held != kind || !matches!(step, Step::Deliver(_)));
            }
            Step::Fault(fault) => {
                check_selector(fault.selector(), false)?;
                let is_impossible = fault.request == RequestKind::FindCoordinator
                    && fault.effect == Effect::Error(InjectedError::NotCoordinator);
                require(!is_impossible, "Kafka never returns NOT_COORDINATOR for `find_coordinator`")?;
            }
            Step::Await(Condition::Exited) | Step::Require(Condition::Exited) => {
                require(self.is_closed, "`exited` needs an earlier `close`")?;
            }
            Step::BeginTransaction(_) => self.has_transaction = true,
            Step::CommitTransaction => require(std::mem::take(&mut self.has_transaction), "no transaction is open")?,
            _ => {}
        }
        self.steps.push(step.clone());
        Ok(())
    }
}

/// True if the client cannot act during this step.
fn is_immediate(step: &Step) -> bool {
    !matches!(
        step,
        Step::Settle(_) | Step::Await(_) | Step::Require(_) | Step::Allow(_) | Step::Pause(_) | Step::Restart
    )
}

fn check_selector(Selector { request, partition }: Selector, holds_response: bool) -> Result<(), String> {
    match request {
        RequestKind::Fetch if !holds_response => Err("only `hold_response` accepts `fetch`".to_owned()),
        RequestKind::Commit | RequestKind::OffsetFetch | RequestKind::Fetch => Ok(()),
        _ if partition.is_some() => Err(format!("`{request}` does not accept a `partition`")),
        _ => Ok(()),
    }
}
