//! Lists the counterexamples for the explorer's index page: the Kafka bugs in `docs/findings`, and every violation that
//! `export` writes as a trace.

use std::sync::Arc;

use fencepost_fixtures::trace::Origin;
use fencepost_fixtures::{Document, corpus, reader, variants};
use serde::Serialize;

use crate::engine::limits::{Limits, Silent};
use crate::engine::path::Indices;
use crate::engine::protocol::Aim;
use crate::findings::{FINDINGS, Finding};
use crate::matrix::Matrix;
use crate::registry::names::Name;
use crate::registry::{Registry, RenderError, Subject};
use crate::render::show;

/// A section of the index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
enum Group {
    Finding,
    LatestRelease,
    Design,
    Mutant,
}

#[derive(Serialize)]
pub(crate) struct Counterexample {
    /// A finding's name or a trace id, as `show` accepts it.
    pub(crate) name: String,
    /// The name in URLs and file names.
    pub(crate) slug: String,
    pub(crate) configuration: String,
    pub(crate) property_id: &'static str,
    #[serde(skip)]
    pub(crate) subject: Arc<dyn Subject>,
    group: Group,
    title: String,
    impact: Option<&'static str>,
    protocol: String,
    variant: String,
    property: &'static str,
    steps: Option<u64>,
}

/// All counterexamples, with the findings first and in order of harm. No trace is parsed and no search runs.
pub(crate) fn counterexamples(registry: &Registry) -> Vec<Counterexample> {
    let mut all = Vec::new();
    for entry in &registry.protocols {
        let matrix = Matrix::embedded(entry.name);
        let findings =
            FINDINGS.iter().map(|finding| (finding.name, finding.title, finding.configuration, finding.properties[0]));
        let goals = entry.goals.iter().filter_map(|goal| {
            let Aim::Violation(id) = goal.aim else { return None };
            let is_finding = FINDINGS
                .iter()
                .any(|finding| finding.configuration == goal.configuration && finding.properties[0] == id);
            (!is_finding).then_some((goal.id.as_str(), goal.title.as_str(), goal.configuration.as_str(), id))
        });
        for (name, title, configuration, property_id) in findings.chain(goals) {
            let Some(subject) = entry.subject(configuration) else { continue };
            let (parts, finding) = (Name::of(configuration), Finding::named(name));
            all.push(Counterexample {
                name: name.to_owned(),
                slug: name.replace('/', "--"),
                configuration: configuration.to_owned(),
                property_id,
                subject: Arc::clone(subject),
                group: if finding.is_some() { Group::Finding } else { group(parts) },
                title: title.to_owned(),
                impact: finding.map(|finding| finding.impact),
                protocol: parts.protocol.to_owned(),
                variant: parts.variant.to_owned(),
                property: subject.property_name(property_id),
                steps: matrix.row(configuration).and_then(|row| row.fails.get(property_id).copied()),
            });
        }
    }
    all.sort_by_key(|one| (one.group, FINDINGS.iter().position(|finding| finding.name == one.name)));
    all
}

fn group(name: Name<'_>) -> Group {
    let version = |text: &&str| text.split('.').map(|part| part.parse().ok()).collect::<Vec<Option<u32>>>();
    let latest = variants::all()
        .filter(|variant| variant.protocol().name() == name.protocol)
        .max_by_key(|variant| variant.kafka.last().map(version));
    match name.mutant {
        Some(_) => Group::Mutant,
        None if latest.is_some_and(|latest| latest.name == name.variant) => Group::LatestRelease,
        None => Group::Design,
    }
}

impl Counterexample {
    fn stored(&self) -> Option<Document> {
        Some(corpus::find(&self.name.parse().ok()?)?.document)
    }

    /// Returns the counterexample's stored path. A protocol from another crate has no stored paths, so this searches
    /// for one.
    pub(crate) fn path(&self) -> Result<Indices, RenderError> {
        if let Some(finding) = Finding::named(&self.name) {
            return Ok(finding.path.parse()?);
        }
        if let Some(document) = self.stored()
            && let Origin::Counterexample { path, .. } = &document.header().origin
        {
            return Ok(path.parse()?);
        }
        let index = self.subject.find_property(self.property_id).ok();
        let path = index.and_then(|index| self.subject.shortest(index, &Limits::default(), &Silent).path);
        path.ok_or_else(|| RenderError::Trace(format!("{} has no counterexample", self.name)))
    }

    /// The trace that `show NAME --format yaml` prints.
    pub(crate) fn yaml(&self, path: &Indices) -> Result<String, RenderError> {
        match self.stored() {
            Some(document) => reader::to_yaml(&document).map_err(|error| RenderError::Trace(error.message)),
            None => show::yaml(self.subject.as_ref(), path, self.property_id),
        }
    }
}
