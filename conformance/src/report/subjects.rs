//! What a run must test before it can pass, besides one trace of any kind.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;

use fencepost_fixtures::open::{Fixture, corpus};
use fencepost_fixtures::program::ledger::Ledger;
use fencepost_fixtures::{Protocol, TraceId};

use super::Summary;
use crate::replay::replayer::Verdict;
use crate::replay::runner::TraceResult;

/// Each of these needs one compared trace or play.
#[derive(Debug, Default)]
pub(crate) struct Subjects {
    /// The protocols of `--protocol`.
    pub(crate) named: BTreeSet<Protocol>,
    /// The protocols in a driver's `hello`, if the user selected nothing.
    pub(crate) claimed: BTreeSet<Protocol>,
    /// The user's files, each with its traces or its scenario.
    pub(crate) files: BTreeMap<String, Vec<TraceId>>,
}

impl Subjects {
    pub(super) const NONE: Self = Self { named: BTreeSet::new(), claimed: BTreeSet::new(), files: BTreeMap::new() };

    /// Adds the trace's file, unless the trace is built in. A copy under its built-in path, as in a clone of fencepost or
    /// after `export`, is not the user's own either.
    pub(crate) fn add_trace(&mut self, fixture: &Fixture) {
        static BUILT_IN: LazyLock<BTreeSet<&str>> = LazyLock::new(|| corpus::ids().collect());
        let id = fixture.id().as_str();
        let is_ours = Path::new(&fixture.source).with_extension("").ends_with(id) && BUILT_IN.contains(id);
        if !is_ours {
            self.files.entry(fixture.source.clone()).or_default().push(fixture.id().clone());
        }
    }
}

impl Summary<'_> {
    pub(super) fn require_evidence(&self, ledger: &mut Ledger) {
        // A failure of a trace that is newer than the expectation list cannot fail the run, so it cannot pass it either.
        let is_evidence = |result: &TraceResult| {
            result.verdict == Some(Verdict::Passed) || (result.was_compared() && !self.is_new(result))
        };
        let has_evidence = self.assessment.planned().any(is_evidence);
        ledger.require("the run", has_evidence, || {
            let other = if self.target_noun == "driver" { "the target's hello" } else { "the reasons in this report" };
            format!("Nothing was compared conclusively. Check the selected traces and {other}.")
        });
        if !has_evidence {
            return;
        }
        let Subjects { named, claimed, files } = self.subjects;
        for &protocol in named.union(claimed) {
            let results = || self.assessment.planned().filter(|result| result.protocol == protocol);
            ledger.require(protocol.name(), results().any(is_evidence), || {
                let change = if named.contains(&protocol) {
                    "Remove it from --protocol, or fix that."
                } else {
                    "Remove it from the driver's hello, or name the other protocols with --protocol."
                };
                format!("No {protocol} trace was compared{}. {change}", self.main_reason(results()))
            });
        }
        let by_id: BTreeMap<_, _> = self.assessment.run.results.iter().map(|result| (&result.id, result)).collect();
        for (file, ids) in files {
            let results = || ids.iter().filter_map(|id| by_id.get(id).copied());
            ledger.require(file, results().any(is_evidence), || {
                format!(
                    "Nothing in {file} was compared{}. Fix that, or leave the file out.",
                    self.main_reason(results())
                )
            });
        }
    }

    /// The most common reason why these traces were not compared, in parentheses.
    fn main_reason<'r>(&self, results: impl Iterator<Item = &'r TraceResult>) -> String {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for result in results {
            let reason = match &result.verdict {
                Some(Verdict::Broken(_)) => Some(format!("{} error", self.target_noun)),
                Some(Verdict::Failed(_)) => Some("newer than the expectation list".to_owned()),
                _ => self.reason(result),
            };
            *counts.entry(reason.unwrap_or_else(|| "not run".to_owned())).or_default() += 1;
        }
        let reason = counts.into_iter().max_by_key(|(_, count)| *count).map(|(reason, _)| reason);
        format!(" ({})", reason.as_deref().unwrap_or("the selection has no such trace"))
    }
}
