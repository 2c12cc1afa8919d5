//! Resolves what `show` and `explore` are asked to open: a configuration, a finding, a trace id or a trace file.

use std::path::Path;
use std::sync::Arc;

use fencepost_fixtures::{Document, corpus};

use super::overrides::Overrides;
use super::{CliError, warn};
use crate::engine::limits::{Limits, Silent};
use crate::engine::path::Indices;
use crate::engine::runs::{Counted, Order};
use crate::engine::survey::{Request, Survey};
use crate::findings::{FINDINGS, Finding};
use crate::registry::{Registry, Subject, UnknownName};
use crate::render::show;

/// The default of `check --memory-limit`.
const MEMORY_BYTES: u64 = 4_096_000_000;

pub(super) struct Selection {
    pub(super) subject: Arc<dyn Subject>,
    /// `None` for a configuration alone, or if `property` has no counterexample there. The reason has been printed.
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
        registry: &Registry,
    ) -> Result<Self, CliError> {
        if let Some(document) = stored(name, violates, overrides, registry)? {
            return Self::of_trace(Path::new(name), &document, None, registry);
        }
        let finding = Finding::named(name).filter(|_| registry.find(name).is_err());
        let configuration = overrides.name(finding.map_or(name, |finding| finding.configuration), registry)?;
        let subject = registry
            .resolve(&configuration)
            .map_err(|error| misspelled(name, registry).unwrap_or_else(|| error.into()))?;
        let Some(property) = violates.or(finding.map(|finding| finding.properties[0])) else {
            return Ok(Self { subject, path: None, property: None });
        };
        let index = subject.find_property(property)?;
        let id = subject.properties()[index].id;
        let path = match finding.filter(|finding| finding.configuration == configuration && finding.properties[0] == id)
        {
            Some(finding) => Some(finding.path.parse().expect("a finding has a valid path")),
            None => counterexample(subject.as_ref(), index, property)?,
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
        let source = show::source(file, document)?;
        let subject = registry
            .resolve(configuration.unwrap_or(&source.configuration))
            .map_err(|error| CliError::in_file(file, error))?;
        show::fits(file, subject.as_ref(), &source)?;
        Ok(Self { subject, path: Some(source.path), property: source.property })
    }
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
    let document = match name.parse() {
        _ if registry.resolve(name).is_ok() => None,
        _ if is_file => Some(show::read(file)?),
        id => id.ok().and_then(|id| corpus::find(&id)).map(|fixture| fixture.document),
    };
    if document.is_some() && !overrides.is_empty() {
        return Err(CliError::Usage("--set, --rule and --config need a configuration or a finding, not a trace"));
    }
    if document.is_some() && violates.is_some() {
        warn("--violates is ignored, because the trace already has a path");
    }
    Ok(document)
}

/// An error with suggestions, if `name` is closer to a finding or a trace id than to any configuration.
fn misspelled(name: &str, registry: &Registry) -> Option<CliError> {
    let others = FINDINGS.iter().map(|finding| finding.name).chain(corpus::ids()).map(str::to_owned);
    let known = others.chain(registry.subjects().map(|subject| subject.name().to_owned()));
    let unknown = UnknownName::new("configuration, finding or trace", name, known);
    let is_configuration =
        name.contains(':') || unknown.nearest.first().is_some_and(|nearest| registry.find(nearest).is_ok());
    (!is_configuration).then(|| unknown.into())
}

pub(super) fn limits() -> Limits {
    Limits { memory_bytes: Some(MEMORY_BYTES), ..Limits::default() }
}

/// Explores the whole configuration, or takes its random walks. Only the former gives a survey with paths.
pub(super) fn count(subject: &dyn Subject) -> (Counted, Option<Survey>) {
    let survey = subject.state_space().map(|space| space.survey(&Request::new(&limits(), &Silent)));
    (survey.as_ref().map_or_else(|| subject.count(Order::DepthFirst, 1, &limits(), &Silent), Survey::counted), survey)
}

/// Finds the shortest counterexample of the property with this index.
///
/// Returns `None`, and prints the reason, if there is no counterexample but the property is not known to hold either.
fn counterexample(subject: &dyn Subject, index: usize, property: &str) -> Result<Option<Indices>, CliError> {
    let (property, configuration) = (property.to_owned(), subject.name().to_owned());
    let found = subject.shortest(index, &limits(), &Silent);
    if found.path.is_some() {
        return Ok(found.path);
    }
    let undecided =
        |cut| Err(CliError::Undecided { property: property.clone(), configuration: configuration.clone(), cut });
    found.cut.map_or(Ok(()), undecided)?;
    let (counted, _) = count(subject);
    counted.cut.map_or(Ok(()), undecided)?;
    if counted.applied & (1 << index) == 0 {
        warn(&format!("{property} is not exercised in {configuration}: no explored state meets its antecedent"));
    } else if let Some(walks) = subject.walks() {
        warn(&format!(
            "{} random walks of {configuration} did not violate {property}; this is not a proof",
            walks.number
        ));
    } else {
        return Err(CliError::Holds { property, configuration });
    }
    Ok(None)
}
