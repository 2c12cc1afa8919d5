//! Plans a run of traces, before any is played. `replay` and `test` both call [`plan`], and no other code decides what a
//! target owes in a trace.
//!
//! The plan depends on the traces' headers and steps, on the request, and on what the target says about itself. It never
//! depends on a trace's origin, title or path, nor on a result.
//!
//! | A trace that | Passes if the target responds as |
//! |---|---|
//! | is the twin of a named bug | any design with that bug's fix (`regression`) |
//! | the user has edited | the file says |
//! | is a saved random sequence | the release or the fixed variant, and no broken promise is excused |
//! | runs under `--compatible-with` | that release or the fixed variant |
//! | a bug's name selects | a design with that bug's fix |
//! | is built in and records a bug | the fixed variant, unless `replay` drives the target |
//! | is none of these | the file says |

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use fencepost_bugs::Bug;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::trace::{Header, Role};
use fencepost_fixtures::{Document, Protocol};

use super::bugs::{bugs_of, family, fix_tested_in, named_bug, protocol_of, records_a_bug};
use super::built_in::is_built_in;
use super::compatibility::Release;
use super::design::{Choice, TargetDesign};
use super::document::{is_edited, is_judged_by_contract};
use super::fixes::{Fixes, has_switch};
use super::observed::View;
use super::reason::Reason;
use super::regression::Regression;
use super::selection::STANDARD_INPUT_NAME;
use super::verdict::Expected;
use crate::pool;
use crate::targets::{Abilities, Feature, Hello, Kind, Settings};

/// A trace, and the arguments that have selected it.
pub(crate) struct Selected {
    pub(crate) trace: Document,
    /// There is at least one.
    pub(crate) by: Vec<Selector>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Selector {
    /// An id or a pattern, or a run of all traces.
    BuiltIn,
    /// A KIP, a Jira id or a finding.
    Bug(String),
    /// The trace's own file, or standard input.
    File(String),
    /// A folder or a pattern. The string is the trace's file.
    Folder(String),
}

/// What the command and its flags ask of the traces.
#[derive(Clone)]
pub(crate) struct Request<'a> {
    pub(crate) command: Command,
    pub(crate) choice: Choice,
    /// The value of `--compatible-with`. No other release excuses a bug.
    pub(crate) release: Option<Release>,
    /// True if `--hold-against` asks for the responses in the files.
    pub(crate) is_as_written: bool,
    /// The value of `--at`.
    pub(crate) only: Option<&'a BrokerName>,
}

/// The commands differ only in the traces that no file supplies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Command {
    /// Asks whether the target gives a trace's responses.
    Replay,
    /// Asks whether the target is right.
    Test,
}

#[derive(Default)]
pub(crate) struct Plan {
    pub(crate) traces: Vec<Planned>,
    /// See [`Request::bugs`](crate::assessment::kips::Request::bugs).
    pub(crate) bugs: BTreeMap<&'static str, bool>,
    /// The sentences that say which designs are compared.
    pub(crate) notes: Vec<String>,
    /// One sentence for each named bug that the selected traces cannot test.
    pub(crate) errors: Vec<String>,
    /// True if every argument asks only for the twins among its traces.
    pub(crate) has_only_twins: bool,
}

pub(crate) struct Planned {
    pub(crate) trace: Document,
    /// The file that has the trace, unless that is a copy of a built-in one, or else standard input. It must give a result.
    pub(crate) users_file: Option<String>,
    /// What the target counts as having in this trace.
    pub(crate) hello: Arc<Hello>,
    /// The target must pass each. There are several if several arguments select the trace.
    pub(crate) checks: Result<Vec<Check>, Reason>,
    /// True for the record of a bug whose name asks only for its twins. No target passes both.
    pub(crate) is_spare: bool,
}

/// One way to judge a trace. `runs` is the design of a target that has variants, and `None` stands for the trace's own.
pub(crate) enum Check {
    /// The target must respond as one of the `designs` does in every step, or as the file says if there are none.
    Responses { designs: Vec<Expected>, release: Option<Release>, runs: Option<TargetDesign> },
    /// The chosen design is compared with itself plus these fixes. The trace counts only if the two differ.
    Experiment(Fixes),
    /// The trace tests this fix alone. `chosen` is the design of `--variant` and `--rule`.
    Twin { fix: &'static Bug, chosen: Option<TargetDesign>, runs: Option<TargetDesign> },
    /// The inputs are judged as those of a new random sequence under this design.
    Sequence(TargetDesign),
}

/// The responses that an argument accepts.
#[derive(Clone)]
enum Demand {
    AsWritten,
    /// As written, but a record of a bug is spare.
    OnlyTwins,
    /// As written, but the fixed variant's replace those of a built-in record of a bug.
    WithoutBugs,
    ReleaseOrFixed(Release),
    /// The fixed variant with these fixes, which it may lack.
    Fixed(Fixes),
    /// The chosen design with these fixes, or the fixed variant.
    ChosenOrFixed(Fixes),
    Experiment(Fixes),
}

impl AsRef<Document> for Planned {
    fn as_ref(&self) -> &Document {
        &self.trace
    }
}

impl Planned {
    pub(crate) fn checks(&self) -> &[Check] {
        self.checks.as_deref().unwrap_or_default()
    }

    /// True if the target must run every request. Standard input is for random traces, of which few targets can.
    pub(crate) fn must_be_whole(&self) -> bool {
        self.users_file.as_ref().is_some_and(|file| file != STANDARD_INPUT_NAME)
    }
}

impl Request<'_> {
    pub(crate) fn view<'v>(&'v self, hello: &'v Hello, abilities: Abilities) -> View<'v> {
        let settings = Settings { only: self.only, ..Settings::default() };
        View { hello, settings, release: self.release, variant: self.choice.variant.as_deref(), abilities }
    }

    /// False if `--variant`, `--rule` or `--compatible-with` names something that this protocol lacks, and so deselects it.
    pub(crate) fn applies_to(&self, protocol: Protocol) -> bool {
        self.choice.design_exists(protocol) && self.release.is_none_or(|release| release.variant(protocol).is_some())
    }
}

/// The target as `test` sees it in its own traces and sequences. Unless the user names a release, every log counts as
/// having its own cleaner.
pub(crate) fn judged_by_promises(declared: &Hello, abilities: Abilities, release: Option<Release>) -> Hello {
    let mut hello = declared.clone();
    if release.is_none() && abilities.is_driven && hello.kinds.contains(&Kind::Wire) {
        hello.assume_own_cleaner();
    }
    hello
}

/// The design under which `test` plays its own traces on a target that has variants.
pub(crate) fn choice_of_test(hello: &Hello, release: Option<Release>) -> Choice {
    let runs_fixed = !hello.variants.is_empty() && release.is_none();
    Choice::new(runs_fixed.then_some("fixed"), &[])
}

/// Gives each trace its acceptable responses, or its reason to be skipped.
pub(crate) fn plan(selected: Vec<Selected>, request: &Request<'_>, hello: &Hello, abilities: Abilities) -> Plan {
    let twins = selected.iter().map(|it| it.trace.header()).filter(|_| !request.is_as_written);
    let mut planner = Planner {
        request,
        abilities,
        declared: Arc::new(hello.clone()),
        by_promises: Arc::new(judged_by_promises(hello, abilities, request.release)),
        twins: twins.filter_map(fix_tested_in).collect(),
        names: BTreeMap::new(),
    };
    let mut plan = Plan::default();
    let selectors = || selected.iter().flat_map(|it| &it.by);
    let names: BTreeSet<_> = selectors().filter_map(Selector::bug).collect();
    for name in names {
        let is_own = |it: &&Selected| it.by.iter().any(|selector| selector.bug() == Some(name));
        let traces: Vec<_> = selected.iter().filter(is_own).map(|it| &it.trace).collect();
        let demand = planner.plan_name(name, &traces, &mut plan);
        planner.names.insert(name.to_owned(), demand);
    }
    plan.has_only_twins =
        !selected.is_empty() && selectors().all(|selector| matches!(planner.demand(selector), Demand::OnlyTwins));

    let decided = pool::map_on_all_cores(&selected, |it| planner.decide(it));
    for (Selected { trace, .. }, Decided { users_file, hello, checks, is_spare }) in selected.into_iter().zip(decided) {
        plan.traces.push(Planned { trace, users_file, hello, checks, is_spare });
    }
    plan
}

impl Selector {
    /// The selector of a trace in the file `source`, to which this argument has led.
    pub(crate) fn of(&self, source: &str) -> Self {
        match self {
            Self::File(argument) if argument != source => Self::Folder(source.to_owned()),
            other => other.clone(),
        }
    }

    fn bug(&self) -> Option<&str> {
        if let Self::Bug(name) = self { Some(name) } else { None }
    }

    fn file(&self) -> Option<&str> {
        if let Self::File(path) | Self::Folder(path) = self { Some(path) } else { None }
    }
}

/// A [`Planned`] without its trace.
struct Decided {
    users_file: Option<String>,
    hello: Arc<Hello>,
    checks: Result<Vec<Check>, Reason>,
    is_spare: bool,
}

struct Planner<'a> {
    request: &'a Request<'a>,
    abilities: Abilities,
    declared: Arc<Hello>,
    by_promises: Arc<Hello>,
    /// The bugs whose twins are in the run.
    twins: Vec<&'static Bug>,
    /// What each name of a bug accepts.
    names: BTreeMap<String, Demand>,
}

impl Planner<'_> {
    /// True if the target runs exactly the design of each trace, and so passes the record of a bug too.
    fn runs_own_designs(&self) -> bool {
        self.abilities.changes_rules && self.request.choice.is_empty() && self.request.release.is_none()
    }

    /// What a flag accepts in all traces.
    fn demand_of_flags(&self) -> Option<Demand> {
        match self.request.release {
            Some(release) => Some(Demand::ReleaseOrFixed(release)),
            None => self.request.is_as_written.then_some(Demand::AsWritten),
        }
    }

    fn demand(&self, selector: &Selector) -> Demand {
        if let Selector::Bug(name) = selector {
            return self.names[name].clone();
        }
        let is_tests_own = self.request.command == Command::Test && *selector == Selector::BuiltIn;
        // A target that is not driven cannot be set to the variant of a trace that records a bug.
        let default = if is_tests_own || !self.abilities.is_driven { Demand::WithoutBugs } else { Demand::AsWritten };
        self.demand_of_flags().unwrap_or(default)
    }

    /// Enters the bugs of a name in the plan, and returns what the name accepts in its `traces`.
    fn plan_name(&self, name: &str, traces: &[&Document], plan: &mut Plan) -> Demand {
        let choice = &self.request.choice;
        let compares_designs = self.abilities.changes_rules && self.request.command == Command::Replay;
        let bugs = bugs_of(name);
        let has_shipped = !bugs.is_empty() && bugs.iter().all(|fix| !fix.fixed_in.is_empty());
        let demand = if let Some(demand) = self.demand_of_flags() {
            demand
        } else if compares_designs && bugs.iter().any(|fix| has_switch(fix)) {
            Demand::Experiment(Fixes(bugs.clone()))
        } else if has_shipped && choice.variant.is_some() {
            // A driver's variant must not need a later fix.
            Demand::ChosenOrFixed(Fixes(bugs.clone()))
        } else if has_shipped {
            Demand::ReleaseOrFixed(Release::baseline())
        } else if bugs.iter().any(|fix| is_beyond_fixed_variant(fix)) {
            Demand::Fixed(Fixes(bugs.clone()))
        } else if !traces.iter().all(|trace| records_a_bug(trace)) {
            Demand::OnlyTwins
        } else if bugs.is_empty() {
            self.demand(&Selector::BuiltIn)
        } else {
            Demand::AsWritten
        };

        if let Demand::Experiment(fixes) = &demand {
            let protocols = Vec::from_iter(Protocol::ALL.into_iter().filter(|it| self.request.applies_to(*it)));
            let traces = Vec::from_iter(traces.iter().copied().filter(|it| protocols.contains(&it.header().protocol)));
            plan.errors.extend(fixes.why_untested(&traces, choice).map(|why| format!("{name} was not tested: {why}")));
        }
        if matches!(demand, Demand::Experiment(_) | Demand::ChosenOrFixed(_)) {
            plan.notes.push(choice.comparison(name));
        }
        if !compares_designs {
            let records_again =
                matches!(demand, Demand::ReleaseOrFixed(_) | Demand::Fixed(_) | Demand::ChosenOrFixed(_));
            plan.bugs.extend(bugs.iter().map(|fix| (fix.name, records_again)));
        }
        if compares_designs && self.runs_own_designs() { Demand::AsWritten } else { demand }
    }

    fn decide(&self, Selected { trace, by }: &Selected) -> Decided {
        let file = by.iter().find_map(Selector::file);
        let is_users = file.is_some() && !is_built_in(trace);
        let users_file = file.filter(|file| is_users || *file == STANDARD_INPUT_NAME).map(str::to_owned);
        let is_tests_own = self.request.command == Command::Test && file.is_none();
        let is_sequence = trace.header().role == Role::Sequence && !self.request.is_as_written;
        let hello = if is_sequence {
            // `test` also truncates a log that has not declared that it can.
            Arc::new(self.by_promises.with(Feature::Followers))
        } else if is_tests_own {
            Arc::clone(&self.by_promises)
        } else {
            Arc::clone(&self.declared)
        };

        let mut demands: Vec<_> = by.iter().map(|selector| self.demand(selector)).collect();
        let is_spared = |demand: &Demand| matches!(demand, Demand::OnlyTwins) && records_a_bug(trace);
        let is_spare = demands.iter().all(is_spared);
        if !is_spare {
            demands.retain(|demand| !is_spared(demand));
        }
        let choice = if is_tests_own { &choice_of_test(&hello, self.request.release) } else { &self.request.choice };
        let is_in_folder = by.iter().all(|selector| matches!(selector, Selector::Folder(_)));
        let checks = if is_in_folder && self.belongs_to_other_protocol(trace.header()) {
            Err(Reason::OtherProtocol)
        } else {
            self.checks(trace, &hello, choice, &demands, is_users)
        };
        Decided { users_file, hello, checks, is_spare }
    }

    /// One KIP can have bugs in two protocols, and the target may have only one of them.
    fn belongs_to_other_protocol(&self, header: &Header) -> bool {
        let has = |fix: &Bug| self.declared.protocols.contains(&protocol_of(fix));
        let kips = |fix: &'static Bug| fix.other_names().chain([fix.name]).filter(|name| name.starts_with("KIP-"));
        let Some(own) = named_bug(header) else { return false };
        let mut tested = self.twins.iter().filter(|fix| has(fix)).flat_map(|fix| kips(fix));
        !has(own) && tested.any(|tested| kips(own).any(|kip| kip == tested))
    }

    fn checks(
        &self,
        trace: &Document,
        hello: &Hello,
        choice: &Choice,
        demands: &[Demand],
        is_users: bool,
    ) -> Result<Vec<Check>, Reason> {
        let header = trace.header();
        // This costs a replay, and matters only where other responses could replace the file's.
        let is_edited = LazyCell::new(|| is_users && is_edited(trace));
        let chosen = || choice.chosen(trace).map_err(Reason::from);

        if header.bug.is_some() && !self.request.is_as_written {
            if *is_edited && is_judged_by_contract(trace, hello) {
                return Err(
                    "the target has its own cleaner, so it need not give the responses that you have edited".into()
                );
            }
            let has_twin = header.role == Role::Bug && named_bug(header).is_some_and(|bug| self.twins.contains(&bug));
            if has_twin && !self.runs_own_designs() && !*is_edited {
                return Err(Reason::HasTwin);
            }
            if let Some(fix) = fix_tested_in(header)
                && !*is_edited
            {
                return Ok(vec![self.twin(&Regression { twin: trace, fix }, hello, chosen()?)]);
            }
        }
        if header.role == Role::Sequence && !self.request.is_as_written && self.abilities.is_driven && choice.is_empty()
        {
            let release = match self.request.release {
                // No bug of Kafka's is part of a log's contract.
                None if is_judged_by_contract(trace, hello) => "fixed".to_owned(),
                release => release.unwrap_or_else(Release::baseline).0.to_string(),
            };
            let design = Choice::new(Some(&release), &[]).design(header.protocol)?;
            if *is_edited {
                return Ok(vec![Check::Responses { designs: Vec::new(), release: None, runs: Some(design) }]);
            }
            return Ok(vec![Check::Sequence(design)]);
        }

        let mut checks = Vec::new();
        for demand in demands {
            if let Demand::Experiment(fixes) = demand {
                checks.push(Check::Experiment(fixes.clone()));
                continue;
            }
            let mut runs = chosen()?;
            let mut designs = self.designs(trace, demand, runs.as_ref(), is_users)?;
            let release = if let Demand::ReleaseOrFixed(release) = demand { Some(*release) } else { None };
            if let Some(release) = release
                && runs.is_none()
                && !designs.is_empty()
            {
                runs = release.design_for(trace, None);
            }
            if !designs.is_empty() && *is_edited {
                designs.clear();
            }
            checks.push(Check::Responses { designs, release, runs });
        }
        Ok(checks)
    }

    fn twin(&self, test: &Regression<'_>, hello: &Hello, chosen: Option<TargetDesign>) -> Check {
        let runs = match &chosen {
            Some(chosen) => Some(chosen.clone()),
            None if self.runs_own_designs() => None,
            None => Some(test.default_design(self.request.view(hello, self.abilities))),
        };
        Check::Twin { fix: test.fix, chosen, runs }
    }

    /// The designs whose responses are acceptable, or the reason why one of them does not exist.
    fn designs(
        &self,
        trace: &Document,
        demand: &Demand,
        chosen: Option<&TargetDesign>,
        is_users: bool,
    ) -> Result<Vec<Expected>, String> {
        let protocol = trace.header().protocol;
        let is_alike_in_variants = protocol == Protocol::Consumer && !self.abilities.runs_consumer;
        let (claimed, fixed) = match demand {
            Demand::ReleaseOrFixed(_) | Demand::WithoutBugs if is_alike_in_variants => return Ok(Vec::new()),
            Demand::WithoutBugs if !is_users && records_a_bug(trace) => return Ok(vec![Expected::fixed(protocol)]),
            Demand::AsWritten | Demand::OnlyTwins | Demand::WithoutBugs | Demand::Experiment(_) => {
                return Ok(Vec::new());
            }
            Demand::Fixed(fixes) => return Ok(vec![fixes.extending(protocol)]),
            Demand::ReleaseOrFixed(release) => {
                let expected = release.expected(trace, chosen.and_then(|chosen| chosen.mutant.as_deref()));
                let expected = expected.ok_or_else(|| format!("fencepost has no {protocol} variant for {release}"))?;
                (expected, Expected::fixed(protocol))
            }
            Demand::ChosenOrFixed(fixes) => {
                (fixes.applied_to(protocol, chosen.expect("a variant was chosen")), fixes.extending(protocol))
            }
        };
        let newer_consumer = claimed.newer_consumer(trace);
        Ok([claimed, fixed].into_iter().chain(newer_consumer).collect())
    }
}

fn is_beyond_fixed_variant(fix: &Bug) -> bool {
    let family = family(protocol_of(fix));
    family.can_change(fix) && family.design(family.fixed).is_some_and(|design| !design.has(fix))
}
