//! Resolves what `show` and `explore` are asked to open: a configuration, a finding, a trace id or a trace file.

use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use fencepost_fixtures::open::{Document, corpus};
use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::history;
use strum::VariantArray;

use super::limits::{LimitArgs, Watchdog};
use super::overrides::Overrides;
use super::{CliError, warn};
use crate::bugs::Known;
use crate::cause::harm_rank;
use crate::check::elsewhere::release_of;
use crate::check::plan::Engine;
use crate::check::progress::Periodic;
use crate::check::scope::{Standing, Unviolated};
use crate::engine::limits::Limits;
use crate::engine::path::Indices;
use crate::engine::program;
use crate::engine::protocol::Tier;
use crate::engine::runs::{Counted, Order, Shortest};
use crate::engine::survey::{Request, Survey, ones};
use crate::explorer::catalogue::Counterexample;
use crate::findings::Finding;
use crate::registry::custom::Question;
use crate::registry::shipped::Shipped;
use crate::registry::{Registry, Subject, UnknownName};
use crate::render::check::scope;
use crate::render::edits::first_edit;
use crate::render::scenario::main_violation;
use crate::render::show;
use crate::render::unmodelled::{mentions, without_steps};
use crate::route::{Column, Comparison, Example, Rejected, bugs_named};

pub(super) struct Selection {
    pub(super) subject: Arc<dyn Subject>,
    /// The steps to show. `None` if only a configuration was named, or if `property` has no counterexample, in which
    /// case the reason has been printed.
    pub(super) path: Option<Indices>,
    /// The id of the property in question.
    pub(super) property: Option<String>,
}

impl Selection {
    /// Resolves a name. A configuration takes precedence over a file, and a file over a finding or a trace id.
    pub(super) fn named(
        name: &str,
        violates: Option<&str>,
        overrides: &Overrides,
        search: &Search,
        registry: &Registry,
    ) -> Result<Self, CliError> {
        if let Some(document) = stored(name, violates, overrides, registry)? {
            return Self::of_trace(Path::new(name), &document, None, registry);
        }
        if let Some((configuration, property, path)) = stored_steps(name, registry) {
            if path.is_some() && violates.is_none() && overrides.is_empty() {
                return Ok(Self { subject: registry.resolve(&configuration)?, path, property: Some(property) });
            }
            return Self::named(&configuration, violates.or(Some(&property)), overrides, search, registry);
        }
        let finding = registry.finding(name.split(':').next().unwrap_or(name));
        let (configuration, subject) = changed(name, overrides, registry)?;
        let Some(property) = violates.or(finding.map(|finding| finding.properties[0])) else {
            return Ok(Self { subject, path: None, property: None });
        };
        let index = subject.find_property(property)?;
        let id = subject.properties()[index].id;
        let finding = finding.filter(|finding| finding.configuration == configuration && finding.properties[0] == id);
        let stored = finding.map(|finding| finding.path.parse().expect("a finding has a valid path"));
        // In an edited model, the stored path may lead elsewhere.
        let path =
            match stored.filter(|path| subject.violated(path).is_ok_and(|all| all.iter().any(|one| one.id == id))) {
                Some(path) => Some(path),
                None => search.counterexample(subject.as_ref(), index)?,
            };
        Ok(Self { subject, path, property: Some(id.to_owned()) })
    }

    /// The path of a trace, in `configuration` or else in the trace's own.
    pub(super) fn of_trace(
        file: &Path,
        document: &Document,
        configuration: Option<&str>,
        registry: &Registry,
    ) -> Result<Self, CliError> {
        let source = show::source_of(file, document.header())?;
        let subject = registry
            .resolve(configuration.unwrap_or(&source.configuration))
            .map_err(|error| CliError::in_file(file, error))?;
        show::fits(file, subject.as_ref(), &source)?;
        if file.exists()
            && configuration.is_none()
            && let Some(part) = first_edit(document, subject.as_ref(), &source.path)
        {
            warn(&format!(
                "{0}: {part} was edited, or another version wrote it. This command follows only the path in `origin`. \
                 To see the file's own steps, use `fencepost-conformance show {0}`",
                file.display()
            ));
        }
        let property =
            source.property.or_else(|| main_violation(subject.as_ref(), &source.path, None).map(str::to_owned));
        Ok(Self { subject, path: Some(source.path), property })
    }
}

/// The full name and the model of a configuration or a finding, after the flags have changed it.
fn changed(name: &str, overrides: &Overrides, registry: &Registry) -> Result<(String, Arc<dyn Subject>), CliError> {
    let configuration = overrides.name(registry.unaliased(name), registry)?;
    let subject =
        registry.resolve(&configuration).map_err(|error| misspelled(name, registry).unwrap_or_else(|| error.into()))?;
    Ok((configuration, subject))
}

/// The configuration that `explore` opens for this name. Nothing is searched.
pub(super) fn configuration(
    name: &str,
    overrides: &Overrides,
    registry: &Registry,
) -> Result<Arc<dyn Subject>, CliError> {
    let name =
        modelled(name, known(name, registry), registry)?.first().map_or_else(|| name.to_owned(), |bug| bug.name());
    let name = stored_steps(&name, registry).map_or(name, |(configuration, ..)| configuration);
    Ok(changed(&name, overrides, registry)?.1)
}

/// The configuration of the cell that a KIP's name and a property select in the table of `check`. Without a column, that is
/// the first one in which the property fails. Without a property, it is that column of the first table.
pub(super) fn cell(
    name: &str,
    (violates, column): (Option<&str>, Option<Column>),
    overrides: &Overrides,
    limits: &LimitArgs,
    registry: &Registry,
) -> Result<Option<String>, CliError> {
    let is_bug = (violates.is_some() || column.is_some()) && !known(name, registry).is_empty();
    let kip = if is_bug { Comparison::of(name, &Question::default(), false, registry)? } else { None };
    let Some(kip) = kip else {
        return column.map_or(Ok(None), |_| Err(CliError::Usage("--column needs the name of a KIP that has a table")));
    };
    if let (None, Some(column)) = (violates, column) {
        let design = &kip.promises[0].columns[column as usize];
        warn(&format!("--column {column} of {} is {design}", kip.kip));
        return Ok(Some(design.clone()));
    }
    let mut rows = Vec::new();
    for (table, promise) in kip.promises.iter().enumerate() {
        let subject = registry.resolve(&promise.columns[0])?;
        let index = violates.and_then(|property| subject.find_property(property).ok());
        let is_row = |index: &usize| {
            promise.wording.properties.contains_key(subject.property_name(subject.properties()[*index].id))
        };
        rows.extend(index.map(|index| (!is_row(&index), table, index)));
    }
    let found = rows.into_iter().min();
    let Some((_, table, property)) = found.filter(|(is_other, table, _)| !is_other || *table > 0 || column.is_some())
    else {
        if found.is_some() {
            return Ok(None);
        }
        let rows = kip.promises.iter().flat_map(|promise| &promise.wording.properties);
        let rows: String = rows.flat_map(|(name, label)| ["\n  ", name, ": ", label]).collect();
        let problem = format!("there is no property `{}`", violates.unwrap_or_default());
        return Err(CliError::invalid(format!("{problem}; the table of {} has these rows:{rows}", kip.kip)));
    };
    let (columns, changes) = (&kip.promises[table].columns, overrides.applied_to(Question::default(), None));
    let fails = |column: &Column| {
        let question = Question::parse(&columns[*column as usize]).map(|own| overrides.applied_to(own, None));
        question.and_then(|question| registry.customize(&question)).is_ok_and(|custom| {
            let (counted, _) = Search::start(limits).count(custom.subject.as_ref(), Some(property));
            counted.cut.is_some() || counted.failed >> property & 1 == 1
        })
    };
    // With the KIP's own bounds, every row fails before it. A rule always changes that design.
    let may_differ = column.is_none() && overrides.change_keys() && changes.rules.is_empty();
    let first = Column::VARIANTS.iter().copied().filter(|_| may_differ).find(fails);
    if let Some(later) = first.filter(|column| *column != Column::Before) {
        warn(&format!("the property does not fail before {}, so this is --column {later}", kip.kip));
    }
    Ok(Some(columns[column.or(first).unwrap_or(Column::Before) as usize].clone()))
}

/// The bugs with this name, unless it already means a modelled finding or a file.
pub(super) fn known(name: &str, registry: &Registry) -> Vec<Known> {
    if registry.finding(name).is_some() || Path::new(name).is_file() { Vec::new() } else { bugs_named(name, registry) }
}

/// The name under which [`Selection::named`] finds the bug's counterexample, if a model has one.
pub(super) fn steps_of(bug: Known) -> Option<String> {
    match bug {
        Known::Finding(finding) if !finding.path.is_empty() => Some(bug.name()),
        Known::Fixed(fixed) => Example::of(fixed).map(|_| bug.name()),
        Known::Limit(limit, protocol) => limit.steps(protocol).map(|_| bug.name()),
        Known::Finding(_) => None,
    }
}

/// Those of the bugs that a model shows, after a warning about each other one. An error if the name means a bug, a KIP or
/// a Jira issue, and there are none.
pub(super) fn modelled(name: &str, mut bugs: Vec<Known>, registry: &Registry) -> Result<Vec<Known>, CliError> {
    let others: Vec<_> = bugs.extract_if(.., |bug| steps_of(*bug).is_none()).collect();
    if bugs.is_empty()
        && let Some(message) = others.first().map(|bug| without_steps(*bug)).or_else(|| mentions(name, registry))
    {
        return Err(CliError::invalid(message));
    }
    for bug in others {
        warn(&without_steps(bug));
    }
    Ok(bugs)
}

/// The counterexample of the bug in Kafka's history that has this id.
pub(super) fn example(id: &str) -> Option<Example> {
    history().bugs.iter().find(|bug| bug.id == id && !Path::new(id).is_file()).and_then(Example::of)
}

/// The configuration, the property and the path of a known limit, a rejected design, or a bug in Kafka's history.
fn stored_steps(name: &str, registry: &Registry) -> Option<(String, String, Option<Indices>)> {
    if let [Known::Limit(limit, protocol)] = known(name, registry)[..] {
        return limit.steps(protocol).map(|steps| (steps.configuration, steps.property, steps.path.parse().ok()));
    }
    if let Some(design) = Rejected::named(name).filter(|one| registry.resolve(&one.configuration).is_ok()) {
        return Some((design.configuration, design.property.to_owned(), None));
    }
    example(name).map(|one| (one.configuration, one.property.to_owned(), one.path))
}

/// Tells the user about the bugs of a name that the command leaves out.
pub(super) fn mention_others(name: &str, others: &[Known], command: &str) {
    for bug in others {
        warn(&format!("{name} has another bug: {}. See `{} {command} {}`", bug.title(), program(), bug.name()));
    }
}

/// True for the finding's own shortest path.
pub(super) fn is_stored(finding: &Finding, subject: &dyn Subject, path: &Indices) -> bool {
    finding.configuration == subject.name() && finding.path == path.to_string()
}

/// The trace that `name` refers to, if it is a file or a trace id.
pub(super) fn stored(
    name: &str,
    violates: Option<&str>,
    overrides: &Overrides,
    registry: &Registry,
) -> Result<Option<Document>, CliError> {
    let file = Path::new(name);
    let is_file = file.exists() && !file.is_dir() || file.extension().is_some_and(|end| end == "yaml" || end == "yml");
    let document = match name {
        _ if registry.resolve(name).is_ok() && (!is_file || registry.finding(name).is_none()) => None,
        _ if is_file => Some(show::read_any(file)?),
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
    let findings = Finding::all().filter(|finding| registered(&finding.notes.protocol)).map(|finding| finding.name);
    let bugs = history().bugs.iter().filter(|bug| registered(&bug.protocol.as_str()));
    let ids = bugs.flat_map(|bug| bug.names.iter().chain([&bug.id])).map(String::as_str);
    let others = findings.chain(ids).chain(corpus::ids().filter(registered)).map(str::to_owned);
    let known = others.chain(registry.subjects().map(|subject| subject.name().to_owned()));
    let unknown = UnknownName::new("configuration, finding or trace", name, known);
    let is_configuration =
        name.contains(':') || unknown.nearest.first().is_some_and(|nearest| registry.find(nearest).is_ok());
    (!is_configuration).then(|| unknown.into())
}

/// The default configurations of the protocols that list no counterexamples of their own.
pub(super) fn without_stored_results(registry: &Registry) -> Vec<Arc<dyn Subject>> {
    let own = registry.protocols.iter().filter(|entry| entry.goals.is_empty() && Shipped::named(entry.name).is_none());
    own.flat_map(|entry| &entry.subjects).filter(|subject| subject.tier() == Tier::Smoke).cloned().collect()
}

/// The limits and the progress display of a search for `show` or `explore`.
pub(super) struct Search {
    pub(super) limits: Limits,
    pub(super) progress: Periodic,
    _watchdog: Watchdog,
}

impl Search {
    pub(super) fn start(limits: &LimitArgs) -> Self {
        let limits = limits.without_signals();
        Self { _watchdog: Watchdog::start(&limits, |_| {}), limits, progress: Periodic::since(Instant::now()) }
    }

    /// Searches the configuration, or takes its random walks. With the index of a property, the search checks only that
    /// one, and ends at its violation. Only a search also returns a `Survey`, which holds the counterexample paths.
    pub(super) fn count(&self, subject: &dyn Subject, property: Option<usize>) -> (Counted, Option<Survey>) {
        let only = property.map(|index| 1 << index);
        let request = Request {
            properties: only.unwrap_or(u64::MAX),
            stops_at: only.unwrap_or(0),
            expects_violations: only.is_some() && release_of(subject) != Some(KafkaRelease::latest()),
            strategy: Engine::Auto.strategy(None),
            walks: true,
            ..Request::new(&self.limits, &self.progress)
        };
        let survey = subject.state_space().map(|space| space.survey(&request));
        let sample = || subject.count(Order::DepthFirst, 1, &self.limits, &self.progress);
        let counted = survey.as_ref().map_or_else(sample, Survey::counted);
        if survey.is_some()
            && counted.cut.is_some()
            && let Some(depth) = counted.progress.depth.checked_sub(1)
        {
            warn(&format!("the search is complete up to depth {depth}"));
        }
        (counted, survey)
    }

    /// The shortest counterexample of a property that [`Self::count`] found violated.
    pub(super) fn shortest(&self, subject: &dyn Subject, survey: Option<&Survey>, property: usize) -> Shortest {
        let again = || subject.shortest(property, &self.limits, &self.progress);
        survey.map_or_else(again, |survey| survey.shortest(property))
    }

    /// Searches each configuration, and returns its violations with the most harmful first.
    pub(super) fn counterexamples(
        &self,
        subjects: &[Arc<dyn Subject>],
        registry: &Registry,
    ) -> Result<Vec<Counterexample>, CliError> {
        let mut all = Vec::new();
        for subject in subjects {
            let (counted, survey) = self.count(subject.as_ref(), None);
            if let Some(cut) = counted.cut {
                let configuration = subject.name().to_owned();
                return Err(CliError::Undecided { property: "the list of violations".to_owned(), configuration, cut });
            }
            let (properties, protocol) = (subject.properties(), subject.name().split('/').next().unwrap_or_default());
            let mut violated: Vec<_> = ones(counted.failed).collect();
            violated.sort_by_key(|index| harm_rank(protocol, properties[*index].id));
            let rest = Unviolated::of(subject.as_ref(), &counted).expect("the run was not cut short");
            if violated.is_empty() {
                let how = if rest.sampled { " on random walks, which prove nothing" } else { "" };
                let open = scope::open_points(subject.as_ref(), &rest);
                warn(&format!("{} has no counterexample{how}\n{open}", subject.name()));
            } else {
                rest.warnings(&|_| true).iter().for_each(|warning| warn(&format!("{}: {warning}", subject.name())));
            }
            for index in violated {
                let path = self.shortest(subject.as_ref(), survey.as_ref(), index).path;
                all.extend(path.map(|path| Counterexample::own(registry, subject, index, path)));
            }
        }
        Ok(all)
    }

    /// Finds the shortest counterexample of the property with this index.
    ///
    /// Returns `None`, and prints the reason, if there is no counterexample but the property is not known to hold either.
    fn counterexample(&self, subject: &dyn Subject, index: usize) -> Result<Option<Indices>, CliError> {
        let (id, configuration) = (subject.properties()[index].id, subject.name().to_owned());
        let property = subject.property_title(id);
        let (counted, survey) = self.count(subject, Some(index));
        let found = (counted.failed >> index & 1 == 1).then(|| self.shortest(subject, survey.as_ref(), index));
        if let Some(Shortest { path: Some(path), cut, .. }) = found {
            if let Some(cut) = cut {
                warn(&format!("the search was cut short ({cut}). A random walk found these steps; fewer may suffice"));
            }
            return Ok(Some(path));
        }
        if let Some(cut) = found.and_then(|found| found.cut).or(counted.cut) {
            return Err(CliError::Undecided { property, configuration, cut });
        }
        let rest = Unviolated::of(subject, &counted).expect("the run was not cut short");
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
