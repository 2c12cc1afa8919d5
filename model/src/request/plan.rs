//! Resolves the arguments of `check` into its plan.

use fencepost_engine::program;
use fencepost_engine::protocol::Walks;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::{Registry, matches};
use indexmap::IndexSet;

use super::overrides::{Overrides, refuse_unsafe_fixes};
use super::selection::{mention_others, modelled};
use crate::bugs::Known;
use crate::check::CheckError;
use crate::check::own::OwnCheck;
use crate::check::plan::Plan;
use crate::error::CliError;
use crate::route::{Comparison, NamedBug, Proposal, baseline_of, bugs_named};

const NEEDS_NAME: &str =
    "--set, --rule, --unconditional, --walks and --print-config need a configuration's full name, or --config FILE";

/// What `check` prints.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Printed {
    /// A question file, so that a bug's name stands for one configuration.
    File,
    /// Only a summary without `--verbose`, so that a KIP needs only its rows.
    Brief,
    /// More than that, with the tables of bugs and baselines.
    Tables,
    /// Only verdicts, so that no column is searched for a table alone.
    Verdicts,
}

/// The arguments of `check` that select what it runs.
pub(crate) struct Request<'a> {
    pub(crate) arguments: &'a [String],
    pub(crate) overrides: &'a Overrides,
    pub(crate) walks: Option<Walks>,
    pub(crate) all: bool,
    pub(crate) alternatives: bool,
    pub(crate) printed: Printed,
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

impl Request<'_> {
    pub(crate) fn plan(&self) -> Result<Plan, CliError> {
        let (registry, mut sorted) = (self.registry, Sorted::default());
        self.arguments.iter().try_for_each(|argument| self.sort(argument, &mut sorted))?;
        let Sorted { globs, names, comparisons, mut assumptions } = sorted;
        let names: Vec<_> = names.iter().map(String::as_str).collect();
        let own = self.overrides.checks(&names, self.walks, registry).map_err(|error| match error {
            CliError::Unknown(unknown) => CheckError::from(unknown).into(),
            other => other,
        })?;
        let is_empty = own.is_empty() && globs.is_empty();
        let mut plan = Plan { is_brief: is_empty && self.printed == Printed::Brief, ..Plan::default() };
        if is_empty && comparisons.is_empty() && self.changes_question() {
            return Err(CliError::Usage(NEEDS_NAME));
        } else if !globs.is_empty() || is_empty && comparisons.is_empty() {
            plan.add_rows(&globs, self.all, registry)?;
        }
        let has_tables = matches!(self.printed, Printed::Brief | Printed::Tables);
        for check in own {
            let baseline = baseline(&check, registry).filter(|_| has_tables);
            plan.add_question(check, baseline);
        }
        for comparison in comparisons {
            plan.add_comparison(comparison, has_tables, registry);
        }
        assumptions.extend(
            plan.jobs.iter().filter(|job| job.is_judged()).filter_map(|job| job.config.as_ref()?.assumptions.clone()),
        );
        plan.jobs.sort_by_key(|job| job.expects);
        Ok(Plan { assumptions: assumptions.into_iter().collect(), ..plan })
    }

    fn changes_question(&self) -> bool {
        self.overrides.change_keys() || self.walks.is_some() || self.printed == Printed::File
    }

    /// The name of a KIP or a past bug is a comparison. A finding, and a limit with a rule, is a question.
    fn sort(&self, argument: &str, sorted: &mut Sorted) -> Result<(), CliError> {
        let (registry, name) = (self.registry, argument.split(':').next().unwrap_or_default());
        let finding = registry.finding(name).map(|finding| vec![Known::Finding(finding)]);
        let is_finding = finding.is_some();
        let mut bugs = modelled(name, finding.unwrap_or_else(|| bugs_named(name, registry)), registry)?;
        if bugs.is_empty() {
            return self
                .sort_glob(Proposal::named(argument).map_or(argument, |(_, design)| &design.configuration), sorted);
        }
        let changes = self.overrides.applied_to(Question::parse(argument)?, self.walks);
        let (is_past, is_file) = (bugs[0].past().is_some(), self.printed == Printed::File);
        if is_file || !is_past && name != argument {
            mention_others(name, bugs.drain(1..).map(|bug| bug.known), "check");
        }
        refuse_unsafe_fixes(&changes.rules)?;
        // The designs that a KIP rejected also belong to its ticket and its pull request.
        let of_bugs = bugs.iter().filter_map(NamedBug::past).flat_map(|bug| &bug.names).map(String::as_str);
        let mut kips = [name].into_iter().chain(of_bugs.filter(|_| self.alternatives)).filter(|_| !is_file);
        let kip = kips.find_map(|kip| Comparison::of_kip(kip, &changes, self.alternatives, registry).transpose());
        let mut found = Vec::from_iter(kip.transpose()?);
        for bug in if found.is_empty() { bugs } else { Vec::new() } {
            let is_question = is_file || !is_past && !changes.rules.is_empty();
            let own = if is_finding || is_past { argument.to_owned() } else { argument.replacen(name, &bug.name(), 1) };
            if bug.finding().is_some() {
                self.sort_glob(&own, sorted)?;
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
    fn sort_glob(&self, given: &str, sorted: &mut Sorted) -> Result<(), CliError> {
        let (registry, argument) = (self.registry, self.registry.unaliased(given));
        let is_name = |text: &str| (text.matches('/').count() >= 2 || text.contains(':')) && !text.contains(['*', '?']);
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
            let is_idle =
                || is_row && self.printed != Printed::File && !self.overrides.change(&argument, self.walks, registry);
            match (!self.changes_question() || is_idle(), is_row) {
                (true, _) => sorted.globs.push(argument),
                (false, true) => sorted.names.push(argument),
                (false, false) => return Err(CliError::Usage(NEEDS_NAME)),
            }
        }
        Ok(())
    }
}

/// The baseline of a question with a rule, within the same bounds. It keeps the settings if the bounds need them.
fn baseline(OwnCheck { given, config, story, .. }: &OwnCheck, registry: &Registry) -> Option<ResolvedConfig> {
    let without = (!config.changed_rules.is_empty()).then(|| baseline_of(given, config))?;
    let questions = [without.clone(), Question { bounds: given.bounds.clone(), ..without }].into_iter();
    let mut questions =
        questions.map(|question| story.as_ref().map(|story| story.in_bounds(&question)).unwrap_or(question));
    questions.find_map(|question| registry.configure(&question).ok())
}
