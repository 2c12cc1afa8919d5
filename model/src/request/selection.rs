//! Resolves what `show` and `explore` are asked to open: a configuration, a finding, a trace id or a trace file.

use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::program;
use fencepost_engine::protocol::Tier;
use fencepost_engine::runs::{Counted, Order, Shortest};
use fencepost_engine::survey::{Request, SearchResult};
use fencepost_fixtures::{Document, corpus};
use fencepost_registry::{ModelInstance, Registry, UnknownName};

use super::deadline::read_in_time;
use super::limits::LimitArgs;
use super::overrides::Overrides;
use super::watchdog::Searching;
use crate::check::length;
use crate::check::progress::Periodic;
use crate::check::scope::{Standing, Unviolated};
use crate::error::CliError;
use crate::render::edits::first_edit;
use crate::render::scenario::main_violation;
use crate::render::trace;
use crate::render::unmodelled::{mentions, without_steps};
use crate::route::{BugRun, NamedBug, Proposal, bugs_named, release_of};
use crate::search_choice::Engine;
use crate::terminal::warn;

pub(crate) struct Selection {
    pub(crate) instance: Arc<dyn ModelInstance>,
    /// The steps to show. `None` if only a configuration was named, or if `property` has no counterexample, in which
    /// case the reason has been printed.
    pub(crate) path: Option<Indices>,
    /// The id of the property in question.
    pub(crate) property: Option<String>,
    /// True if a search has just shown that no shorter path violates that property.
    pub(crate) is_searched: bool,
}

impl Selection {
    /// Resolves a name. A configuration takes precedence over a file, and a file over a finding or a trace id.
    pub(crate) fn named(
        name: &str,
        violates: Option<&str>,
        overrides: &Overrides,
        search: &Search,
        registry: &Registry,
    ) -> Result<Self, CliError> {
        if let Some(document) = stored(name, violates, overrides, registry)? {
            return Self::of_trace(Path::new(name), &document, None, registry);
        }
        if let Some(run) = run_named(name, registry) {
            return Self::of_run(&run, violates, overrides, search, registry);
        }
        let name = Proposal::named(name).map_or(name, |(_, proposal)| &proposal.configuration);
        let instance = changed(name, overrides, registry)?;
        // A finding keeps its property if keys follow its name.
        let finding = registry.finding(name.split(':').next().unwrap_or(name));
        match violates.or(finding.map(|finding| finding.properties[0])) {
            Some(property) => Self::searched(instance, property, search),
            None => Ok(Self { instance, path: None, property: None, is_searched: false }),
        }
    }

    /// A stored run, or else the shortest violation after the flags have changed its configuration or its property.
    pub(crate) fn of_run(
        run: &BugRun,
        violates: Option<&str>,
        overrides: &Overrides,
        search: &Search,
        registry: &Registry,
    ) -> Result<Self, CliError> {
        let instance = changed(&run.configuration, overrides, registry)?;
        let id = instance.properties()[instance.find_property(violates.unwrap_or(&run.property))?].id;
        let is_asked = |path: &&Indices| {
            violates.is_none() && overrides.is_empty()
                || id == run.property
                    && run.is_in(instance.as_ref(), registry)
                    && length::shortest(instance.as_ref(), id, registry) == Some(path.steps())
        };
        // In an edited model, the stored path may lead elsewhere.
        let is_valid = |path: &&Indices| instance.timeline(path).is_some_and(|timeline| timeline.verdict(id).is_some());
        match run.path.as_ref().filter(is_asked).filter(is_valid).cloned() {
            Some(path) => Ok(Self { instance, path: Some(path), property: Some(id.to_owned()), is_searched: false }),
            None => Self::searched(instance, id, search),
        }
    }

    fn searched(instance: Arc<dyn ModelInstance>, property: &str, search: &Search) -> Result<Self, CliError> {
        let index = instance.find_property(property)?;
        let found = search.counterexample(instance.as_ref(), index)?;
        let is_searched = instance.walks().is_none() && found.as_ref().is_some_and(|found| found.cut.is_none());
        let property = Some(instance.properties()[index].id.to_owned());
        Ok(Self { instance, path: found.and_then(|found| found.path), property, is_searched })
    }

    /// The length of the property's shortest violation, if that is known or quick to find.
    pub(crate) fn shortest_length(&self, registry: &Registry) -> Option<usize> {
        if self.is_searched {
            return self.path.as_ref().map(Indices::steps);
        }
        length::shortest(self.instance.as_ref(), self.property.as_ref()?, registry)
    }

    /// The path of a trace, in `configuration` or else in the trace's own.
    pub(crate) fn of_trace(
        file: &Path,
        document: &Document,
        configuration: Option<&str>,
        registry: &Registry,
    ) -> Result<Self, CliError> {
        let source = trace::source_of(file, document.header())?;
        let instance = registry
            .resolve(configuration.unwrap_or(&source.configuration))
            .map_err(|error| CliError::in_file(file, error))?;
        trace::fits(file, instance.as_ref(), &source)?;
        if file.exists()
            && configuration.is_none()
            && let Some(part) = first_edit(document, instance.as_ref(), &source.path)
        {
            warn(&format!(
                "{0}: {part} was edited, or another version wrote it. This command follows only the path in `origin`. \
                 To see the file's own steps, use `fencepost-conformance show {0}`",
                file.display()
            ));
        }
        let property =
            source.property.or_else(|| main_violation(instance.as_ref(), &source.path, None).map(str::to_owned));
        Ok(Self { instance, path: Some(source.path), property, is_searched: false })
    }
}

/// The model of a configuration, after the flags have changed it.
fn changed(name: &str, overrides: &Overrides, registry: &Registry) -> Result<Arc<dyn ModelInstance>, CliError> {
    let configuration = overrides.name(name, registry)?;
    registry.resolve(&configuration).map_err(|error| misspelled(name, registry).unwrap_or_else(|| error.into()))
}

/// The configuration that `explore` opens for this name. Nothing is searched.
pub(crate) fn configuration(
    name: &str,
    overrides: &Overrides,
    registry: &Registry,
) -> Result<Arc<dyn ModelInstance>, CliError> {
    let bug = modelled(name, known(name, registry), registry)?.into_iter().next();
    let proposed = || Some(Proposal::named(name)?.1.configuration.clone());
    let configuration = bug.map(|bug| bug.shortest.configuration).or_else(proposed);
    changed(configuration.as_deref().unwrap_or(name), overrides, registry)
}

/// The bugs with this name, unless it is a file. A modelled finding's own name means only that finding.
pub(crate) fn known(name: &str, registry: &Registry) -> Vec<&'static Bug> {
    match registry.finding(name) {
        _ if Path::new(name).is_file() => Vec::new(),
        Some(finding) => vec![finding],
        None => bugs_named(name, registry),
    }
}

/// Those of the bugs that a model shows, after a warning about each other one. An error if the name means a bug, a KIP or
/// a Jira issue, and there are none.
pub(crate) fn modelled(name: &str, bugs: Vec<&'static Bug>, registry: &Registry) -> Result<Vec<NamedBug>, CliError> {
    let (mut shown, mut others) = (Vec::new(), Vec::new());
    for bug in bugs {
        match NamedBug::of(bug) {
            Some(named) => shown.push(named),
            None => others.push(without_steps(bug)),
        }
    }
    if shown.is_empty()
        && let Some(message) = others.first().cloned().or_else(|| described(name, registry))
    {
        return Err(CliError::Invalid(message));
    }
    for message in others {
        warn(&message);
    }
    Ok(shown)
}

/// What mentions a KIP or a Jira issue that is the name of neither a bug nor a design.
pub(crate) fn described(name: &str, registry: &Registry) -> Option<String> {
    mentions(name, registry).filter(|_| Proposal::named(name).is_none())
}

/// The shortest run of the first bug with this name, or the run that shows the flaw of a proposed design.
fn run_named(name: &str, registry: &Registry) -> Option<BugRun> {
    let proposed = || Proposal::named(name)?.1.run().filter(|run| registry.resolve(&run.configuration).is_ok());
    known(name, registry).into_iter().find_map(NamedBug::of).map(|bug| bug.shortest).or_else(proposed)
}

/// Tells the user about the bugs of a name that the command leaves out.
pub(crate) fn mention_others(name: &str, others: impl IntoIterator<Item = &'static Bug>, command: &str) {
    for bug in others {
        warn(&format!("{name} has another bug: {}. See `{} {command} {}`", bug.title, program(), bug.name));
    }
}

/// The trace that `name` refers to, if it is a file or a trace id.
pub(crate) fn stored(
    name: &str,
    violates: Option<&str>,
    overrides: &Overrides,
    registry: &Registry,
) -> Result<Option<Document>, CliError> {
    let file = Path::new(name);
    let is_file = file.exists() && !file.is_dir() || file.extension().is_some_and(|end| end == "yaml" || end == "yml");
    let document = match name {
        _ if registry.resolve(name).is_ok() && (!is_file || registry.finding(name).is_none()) => None,
        _ if is_file => Some(read_in_time(file, trace::read)??),
        id => corpus::find(id),
    };
    if document.is_some() && !overrides.is_empty() {
        return Err(CliError::Usage("--config takes the place of a name, so it cannot be combined with a trace"));
    }
    if document.is_some() && violates.is_some() {
        warn("--violates is ignored, because the trace already has a path");
    }
    Ok(document)
}

/// An error with suggestions, if `name` is closer to a finding or a trace id than to any configuration.
fn misspelled(name: &str, registry: &Registry) -> Option<CliError> {
    let registered = |id: &&str| registry.protocols.iter().any(|entry| id.split('/').next() == Some(entry.name));
    let findings = Bug::findings().filter(|finding| registered(&finding.protocol)).map(|finding| finding.name);
    let bugs = Bug::past().filter(|bug| registered(&bug.protocol));
    let ids = bugs.flat_map(|bug| bug.other_names().chain([bug.name]));
    let designs = Proposal::names()
        .filter(|(_, ours)| Proposal::named(ours).is_some_and(|(_, one)| registered(&one.configuration.as_str())));
    let others = findings
        .chain(ids)
        .chain(designs.map(|(name, _)| name))
        .chain(corpus::ids().filter(registered))
        .map(str::to_owned);
    let known = others.chain(registry.instances().map(|instance| instance.name().to_owned()));
    let unknown = UnknownName::new("configuration, finding or trace", name, known);
    let is_configuration =
        name.contains(':') || unknown.nearest.first().is_some_and(|nearest| registry.find(nearest).is_ok());
    (!is_configuration).then(|| unknown.into())
}

/// The default configurations of the protocols that list no counterexamples of their own.
pub(crate) fn without_stored_results(registry: &Registry) -> Vec<Arc<dyn ModelInstance>> {
    let own = registry.protocols.iter().filter(|entry| entry.goals.is_empty() && entry.shipped.is_none());
    own.flat_map(|entry| &entry.instances).filter(|instance| instance.tier() == Tier::Smoke).cloned().collect()
}

/// The limits and the progress display of a search for `show` or `explore`.
pub(crate) struct Search {
    pub(crate) limits: Limits,
    pub(crate) progress: Periodic,
    _stage: Searching,
}

impl Search {
    pub(crate) fn start(limits: &LimitArgs) -> Self {
        Self::within(limits.without_signals())
    }

    /// For one of several searches that share a time limit.
    pub(crate) fn within(limits: Limits) -> Self {
        Self { _stage: Searching::start(), limits, progress: Periodic::since(Instant::now()) }
    }

    /// Searches the configuration, or takes its random walks. With the index of a property, the search checks only that
    /// one, and ends at its violation. Only a search also returns a `SearchResult`, which holds the counterexample paths.
    pub(crate) fn count(
        &self,
        instance: &dyn ModelInstance,
        property: Option<usize>,
    ) -> (Counted, Option<SearchResult>) {
        let only = property.map(|index| 1 << index);
        let request = Request {
            properties: only.unwrap_or(u64::MAX),
            stops_at: only.unwrap_or(0),
            expects_violations: only.is_some() && release_of(instance) != Some(KafkaRelease::latest()),
            strategy: Engine::Auto.strategy(None),
            walks: true,
            ..Request::new(&self.limits, &self.progress)
        };
        let survey = instance.state_space().map(|space| space.survey(&request));
        let sample = || instance.count(Order::DepthFirst, 1, &self.limits, &self.progress);
        let counted = survey.as_ref().map_or_else(sample, SearchResult::counted);
        if survey.is_some()
            && counted.cut.is_some()
            && let Some(depth) = counted.progress.depth.checked_sub(1)
        {
            warn(&format!("the search is complete up to depth {depth}"));
        }
        (counted, survey)
    }

    /// The shortest counterexample of a property that [`Self::count`] found violated.
    pub(crate) fn shortest(
        &self,
        instance: &dyn ModelInstance,
        survey: Option<&SearchResult>,
        property: usize,
    ) -> Shortest {
        let again = || instance.shortest(property, &self.limits, &self.progress);
        survey.map_or_else(again, |survey| survey.shortest(property))
    }

    /// Finds the shortest counterexample of the property with this index.
    ///
    /// Returns `None`, and prints the reason, if there is no counterexample but the property is not known to hold either.
    fn counterexample(&self, instance: &dyn ModelInstance, index: usize) -> Result<Option<Shortest>, CliError> {
        let (id, configuration) = (instance.properties()[index].id, instance.name().to_owned());
        let property = instance.property_title(id);
        let (counted, survey) = self.count(instance, Some(index));
        let found = (counted.failed >> index & 1 == 1).then(|| self.shortest(instance, survey.as_ref(), index));
        if let Some(Shortest { path: Some(_), cut, .. }) = found {
            if let Some(cut) = cut {
                warn(&format!("the search was cut short ({cut}). A random walk found these steps; fewer may suffice"));
            }
            return Ok(found);
        }
        if let Some(cut) = found.and_then(|found| found.cut).or(counted.cut) {
            return Err(CliError::Undecided { property, configuration, cut });
        }
        let rest = Unviolated::of(instance, &counted).expect("the run was not cut short");
        rest.warnings(&|_| true).iter().for_each(|warning| warn(warning));
        let standing = rest.standing(id);
        let advice = match standing {
            Standing::Holds => return Err(CliError::Holds { property, configuration }),
            Standing::Sampled => "Random walks are not a proof.",
            Standing::NotExercised => "No explored state has the situation that it describes.",
            Standing::Conditional(_) | Standing::NotChecked(_) => {
                "Add --unconditional to look for a counterexample there."
            }
        };
        warn(&format!("{property} is {standing} in {configuration}. {advice}"));
        Ok(None)
    }
}
