//! Resolves the arguments of `check` into its plan.

use fencepost_engine::harness::LATEST_STARTER;
use fencepost_engine::program;
use fencepost_engine::protocol::Walks;
use fencepost_registry::config::Question;
use fencepost_registry::{Registry, matches};
use indexmap::IndexSet;

use super::overrides::Overrides;
use super::selection::{mention_others, modelled};
use crate::check::CheckError;
use crate::check::plan::Plan;
use crate::error::CliError;
use crate::question::Request;
use crate::route::{Comparison, NamedBug, Proposal, bugs_named};

const NEEDS_NAME: &str =
    "--set, --rule, --unconditional, --walks and --print-config need a configuration's full name, or --config FILE";

/// Why the arguments are resolved.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Check,
    /// `--print-config`, for which a bug's name stands for one configuration.
    QuestionFile,
}

/// The arguments of `check` that say what it is asked. It has no output flag, so every format prints a part of the same result.
pub(crate) struct Asked<'a> {
    pub(crate) arguments: &'a [String],
    pub(crate) overrides: &'a Overrides,
    pub(crate) walks: Option<Walks>,
    pub(crate) all: bool,
    /// True if a KIP's check includes its other designs, and the properties that its table has no row for.
    pub(crate) alternatives: bool,
    pub(crate) registry: &'a Registry,
}

/// The arguments by their kind.
#[derive(Default)]
struct Sorted {
    /// Globs over the rows of the matrix.
    globs: Vec<String>,
    /// The names of the user's own configurations.
    names: Vec<String>,
    comparisons: Vec<Comparison>,
    assumptions: IndexSet<String>,
}

impl Asked<'_> {
    pub(crate) fn plan(&self) -> Result<Plan, CliError> {
        let Sorted { globs, names, comparisons, mut assumptions } = self.sorted(Purpose::Check)?;
        let registry = self.registry;
        let questions = self.questions(&names)?;
        let names_nothing = questions.is_empty() && globs.is_empty() && comparisons.is_empty();
        if names_nothing && self.changes_question() {
            return Err(CliError::Usage(NEEDS_NAME));
        }
        let mut plan = Plan { has_alternatives: self.alternatives, ..Plan::default() };
        if names_nothing || !globs.is_empty() {
            plan.add_rows(&globs, self.all, registry)?;
        }
        for question in questions {
            plan.add_question(question, registry);
        }
        for comparison in comparisons {
            plan.add_comparison(comparison, registry);
        }
        assumptions.extend(
            plan.jobs.iter().filter(|job| job.is_judged()).filter_map(|job| job.config.as_ref()?.assumptions.clone()),
        );
        plan.jobs.sort_by_key(|job| job.expects);
        Ok(Plan { assumptions: assumptions.into_iter().collect(), ..plan })
    }

    /// The one question that `--print-config` prints.
    pub(crate) fn only_question(&self) -> Result<Request, CliError> {
        let mut questions = self.questions(&self.sorted(Purpose::QuestionFile)?.names)?;
        if questions.len() > 1 {
            return Err(CliError::Usage("--print-config takes one configuration"));
        }
        questions.pop().ok_or(CliError::Usage(NEEDS_NAME))
    }

    fn sorted(&self, purpose: Purpose) -> Result<Sorted, CliError> {
        let mut sorted = Sorted::default();
        for argument in self.arguments {
            self.sort(argument, purpose, &mut sorted)?;
        }
        Ok(sorted)
    }

    /// The questions of these names, and of the files.
    fn questions(&self, names: &[String]) -> Result<Vec<Request>, CliError> {
        let names: Vec<_> = names.iter().map(String::as_str).collect();
        self.overrides.checks(&names, self.walks, self.registry).map_err(|error| match error {
            CliError::Unknown(unknown) => CheckError::from(unknown).into(),
            other => other,
        })
    }

    fn changes_question(&self) -> bool {
        self.overrides.change_keys() || self.walks.is_some()
    }

    /// The name of a KIP or a past bug is a comparison. A finding, and a limit with a rule, is a question.
    fn sort(&self, argument: &str, purpose: Purpose, sorted: &mut Sorted) -> Result<(), CliError> {
        let (registry, name) = (self.registry, argument.split(':').next().unwrap_or_default());
        let finding = registry.finding(name).map(|finding| vec![finding]);
        let is_finding = finding.is_some();
        let mut bugs = modelled(name, finding.unwrap_or_else(|| bugs_named(name, registry)), registry)?;
        if bugs.is_empty() {
            let glob = Proposal::named(argument).map_or(argument, |(_, design)| &design.configuration);
            return self.sort_glob(glob, purpose, sorted);
        }
        let changes = self.overrides.applied_to(Question::parse(argument)?, self.walks);
        let is_past = bugs[0].past().is_some();
        let is_file = purpose == Purpose::QuestionFile;
        if is_file || !is_past && name != argument {
            mention_others(name, bugs.drain(1..).map(|bug| bug.known), "check");
        }
        // The designs that a KIP rejected also belong to its ticket and its pull request.
        let of_bugs = bugs.iter().filter_map(NamedBug::past).flat_map(|bug| &bug.names).map(|name| &**name);
        let mut kips = [name].into_iter().chain(of_bugs.filter(|_| self.alternatives)).filter(|_| !is_file);
        let kip = kips.find_map(|kip| Comparison::of_kip(kip, &changes, self.alternatives, registry).transpose());
        let mut found = Vec::from_iter(kip.transpose()?);
        for bug in if found.is_empty() { bugs } else { Vec::new() } {
            let is_question = is_file || !is_past && !changes.rules.is_empty();
            let own = if is_finding || is_past { argument.to_owned() } else { argument.replacen(name, &bug.name(), 1) };
            if bug.finding().is_some() {
                self.sort_glob(&own, purpose, sorted)?;
            } else if is_question {
                sorted.names.push(own);
            }
            if !is_question {
                found.push(Comparison::of_bug(bug, name, &changes, registry)?);
            }
        }
        let identity = |one: &Comparison| (one.name.clone(), one.tables[0].before().instance.name().to_owned());
        found.retain(|new| sorted.comparisons.iter().all(|known| identity(known) != identity(new)));
        sorted.comparisons.extend(found);
        Ok(())
    }

    /// A glob selects rows of the matrix. A full name is the user's own configuration, unless it has an unchanged row.
    fn sort_glob(&self, given: &str, purpose: Purpose, sorted: &mut Sorted) -> Result<(), CliError> {
        let (registry, argument) = (self.registry, self.registry.unaliased(given));
        let is_name = |text: &str| (text.matches('/').count() >= 2 || text.contains(':')) && !text.contains(['*', '?']);
        if purpose == Purpose::QuestionFile
            && let Some(name) = with_first_bounds(argument, registry)
        {
            sorted.names.push(name);
            return Ok(());
        }
        if self.overrides.change_keys()
            && registry.least_bounds(argument).is_ok_and(|name| registry.resolve(&name).is_ok())
        {
            let hunt = format!("{} hunt {}", program(), self.overrides.after(given));
            return Err(CliError::Invalid(format!(
                "{given} has no bounds. To see what your change fixes and breaks, run\n  {hunt}"
            )));
        }
        let mut arguments = vec![argument.to_owned()];
        if !is_name(argument) {
            let expanded = registry.expand_releases(argument, self.all);
            sorted.assumptions.extend(expanded.assumptions);
            arguments = [expanded.globs, expanded.names].concat();
        }
        for argument in arguments {
            // `select` would look for similar names, which takes longer than many a check.
            if is_name(&argument) && !registry.instances().any(|instance| matches(&argument, instance.name())) {
                sorted.names.push(argument);
                continue;
            }
            registry.select(std::slice::from_ref(&argument)).map_err(CheckError::from)?;
            let is_row = registry.instances().any(|instance| instance.name() == argument);
            // A flag that changes nothing leaves a configuration its expected verdicts.
            let is_unchanged =
                !self.changes_question() || is_row && !self.overrides.change(&argument, self.walks, registry);
            if purpose == Purpose::Check && is_unchanged {
                sorted.globs.push(argument);
            } else if is_row {
                sorted.names.push(argument);
            } else {
                return Err(CliError::Usage(NEEDS_NAME));
            }
        }
        Ok(())
    }
}

/// Completes a design with the bounds from which a first question starts. `None` if the argument is no design.
fn with_first_bounds(argument: &str, registry: &Registry) -> Option<String> {
    let (design, changes) = argument.split_at(argument.find(':').unwrap_or(argument.len()));
    let least = registry.least_bounds(design).ok()?;
    let mut names = [format!("{design}/{LATEST_STARTER}"), least].into_iter();
    names.find(|name| registry.resolve(name).is_ok()).map(|name| name + changes)
}
