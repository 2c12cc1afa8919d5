//! What a run must test before it can pass, besides one trace of any kind.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::{Fixture, Protocol, ReadError, TraceId};
use fencepost_run::ledger::Ledger;
use indexmap::IndexMap;

use super::promises::Judged;
use super::{Assessment, some_ids};
use crate::replay::bugs::{bugs_of, names_bugs};
use crate::replay::built_in::is_built_in;
use crate::replay::plan::Planned;
use crate::replay::reason::Reason;
use crate::replay::result::{Source, TraceResult};
use crate::replay::selection::{STANDARD_INPUT_NAME, select_with};
use crate::scenarios::{self, Scenario};

/// Each of these needs one compared trace or play.
#[derive(Debug, Default)]
pub struct Requirements {
    /// The protocols of `--protocol`.
    pub(crate) named: BTreeSet<Protocol>,
    /// The protocols in a driver's `hello`, if the user selected nothing.
    pub(crate) claimed: BTreeSet<Protocol>,
    /// Each id, pattern, folder and file on the command line, with what it selects.
    pub(crate) arguments: BTreeMap<String, Vec<TraceId>>,
    /// The user's files, each with its traces or its scenario. All of those need a result.
    pub(crate) files: BTreeMap<String, Vec<TraceId>>,
    /// The named bugs that are undecided. The flag is true if a new failure answers the user's question anyway.
    pub(crate) undecided: BTreeSet<(String, bool)>,
}

/// What `test` has judged besides traces, and what it has left out.
#[derive(Debug, Default)]
pub(crate) struct Tested {
    pub(crate) judged: Vec<Judged>,
    /// The end of the line about an excused bug.
    pub(crate) excuse: String,
    /// Each sentence names something that the run did not test, and says how to test it.
    pub(crate) left_out: Vec<String>,
    /// The protocols that need evidence although no judge fits them, each with the advice.
    pub(crate) unfit: Vec<(Protocol, String)>,
}

impl Requirements {
    /// Reads the traces that `arguments` name, and adds each argument: an id, a pattern, a folder or a file.
    pub(crate) fn select(&mut self, reader: &mut Reader, arguments: &[String]) -> Result<Vec<Fixture>, Vec<ReadError>> {
        let (mut fixtures, mut errors) = (Vec::<Fixture>::new(), Vec::new());
        let mut seen = IndexMap::<TraceId, (usize, bool)>::new();
        for argument in arguments {
            match select_with(reader, std::slice::from_ref(argument), &Protocol::ALL) {
                // Earlier arguments have led to all its files.
                Ok(selected) if selected.is_empty() => {}
                Ok(selected) => {
                    self.arguments.insert(argument.clone(), selected.iter().map(|one| one.id().clone()).collect());
                    // Bugs share traces, and a report has one result for each.
                    let is_named = names_bugs(argument);
                    for fixture in selected {
                        let earlier = seen.get(fixture.id()).map(|&(index, was_named)| (&fixtures[index], was_named));
                        if !earlier
                            .is_some_and(|(it, was_named)| (is_named || was_named) && it.document == fixture.document)
                        {
                            seen.insert(fixture.id().clone(), (fixtures.len(), is_named));
                            fixtures.push(fixture);
                        }
                    }
                }
                Err(more) => errors.extend(more),
            }
        }
        if errors.is_empty() { Ok(fixtures) } else { Err(errors) }
    }

    /// The arguments of `serve --group`, and the user's files among the `scenarios` that they have selected.
    pub(crate) fn of_scenarios(arguments: &[String], scenarios: &[Scenario], list: Option<&Path>) -> Self {
        let own = scenarios.iter().filter_map(|scenario| Some((scenario.file.clone()?, vec![scenario.id.clone()])));
        let files: BTreeMap<_, _> = own.collect();
        let others = arguments.iter().filter(|argument| !files.contains_key(*argument)).map(|argument| {
            let selected = scenarios::select(std::slice::from_ref(argument), list).unwrap_or_default();
            (argument.clone(), selected.into_iter().map(|scenario| scenario.id).collect())
        });
        Self { arguments: others.collect(), files, ..Self::default() }
    }

    /// Adds the trace's file, unless the trace is built in. A copy of a built-in trace counts as that trace.
    pub(crate) fn add_trace(&mut self, fixture: &Fixture) {
        // Looking up a name costs more than playing a trace, so it comes last, and once per source.
        if !is_built_in(&fixture.document) && (self.files.contains_key(&fixture.source) || !names_bugs(&fixture.source))
        {
            self.files.entry(fixture.source.clone()).or_default().push(fixture.id().clone());
        }
    }

    /// Like [`Self::add_trace`], for a trace that has a plan.
    pub(crate) fn add_planned(&mut self, planned: &Planned) {
        if let Some(file) = &planned.users_file {
            self.files.entry(file.clone()).or_default().push(planned.trace.header().id.clone());
        }
    }
}

impl Assessment {
    pub(super) fn require_evidence(&self, ledger: &mut Ledger) {
        let is_evidence = |result: &TraceResult| {
            result.failure().is_some() || (result.verdict().is_pass() && result.source != Source::Smoke)
        };
        if let Some(Tested { judged, unfit, .. }) = &self.tested {
            let has_failed = self.new_failures().next().is_some();
            for judged in judged {
                judged.require(ledger, has_failed);
            }
            for (protocol, advice) in unfit {
                ledger.require(protocol.name(), false, || advice.clone());
            }
        }
        let has_evidence = self.planned().any(is_evidence);
        ledger.require("the run", has_evidence, || {
            if self.reported().any(TraceResult::is_broken) {
                return format!("No test has a result, because of a {} error. Fix that error first.", self.target.kind);
            }
            let other = if self.target.is_driven { "the target's hello" } else { "the reasons in this report" };
            format!("Nothing was compared conclusively. Check the selected traces and {other}.")
        });
        for (bug, is_shown) in &self.requirements.undecided {
            // The user has an answer, unless an expectation list would turn it into a pass.
            let is_answered = *is_shown && self.new_failures().next().is_some();
            ledger.require(bug, is_answered, || format!("The run did not decide {bug}."));
        }
        if !has_evidence {
            return;
        }
        let Requirements { named, claimed, arguments, files, .. } = &self.requirements;
        for &protocol in named.union(claimed) {
            let results = || self.planned().filter(|result| result.protocol == protocol);
            ledger.require(protocol.name(), results().any(is_evidence), || {
                let change = if results().any(TraceResult::is_broken) {
                    "Fix that error first."
                } else if named.contains(&protocol) {
                    "Remove it from --protocol, or fix that."
                } else if !self.target.is_driven {
                    "Fix that, or name the other protocols with --protocol."
                } else {
                    "Remove it from the driver's hello, or name the other protocols with --protocol."
                };
                format!("No {protocol} trace was compared{}. {change}", self.main_reason(results()))
            });
        }
        let by_id: IndexMap<_, _> = self.run.results.iter().map(|result| (&result.id, result)).collect();
        // For a built-in trace that is lost or broken, the expectation list decides the exit code.
        let is_accounted_for = |result: &TraceResult| {
            result.verdict().was_compared() || result.is_broken() || result.verdict().loss().is_some()
        };
        let is_replaced = |result: &TraceResult| result.verdict().reason().is_some_and(Reason::is_replaced);
        // The diagnosis answers for a bug's name, and `test` may have decided it without a trace.
        let is_bug = |argument: &str| self.tested.is_some() && !bugs_of(argument).is_empty();
        let others = arguments.iter().filter(|(argument, _)| !files.contains_key(*argument) && !is_bug(argument));
        for (file, ids) in files.iter().chain(others) {
            let results = || ids.iter().filter_map(|id| by_id.get(id).copied());
            let has_evidence = results().any(is_evidence)
                || (!files.contains_key(file) && results().any(is_accounted_for))
                || (results().next().is_some() && results().all(is_replaced));
            ledger.require(file, has_evidence, || {
                format!("Nothing in {file} was compared{}. Fix that, or leave it out.", self.main_reason(results()))
            });
            // Standard input is for random traces, of which few targets can play all.
            if has_evidence && files.contains_key(file) && file != STANDARD_INPUT_NAME {
                let is_skipped = |it: &&TraceResult| {
                    it.verdict().reason().is_some() && !is_accounted_for(it) && !is_replaced(it) && !self.is_apart(it)
                };
                let skipped = || results().filter(is_skipped);
                ledger.require(file, skipped().next().is_none(), || {
                    let (some, reason) = (some_ids(skipped().map(|it| &it.id), 3), self.main_reason(skipped()));
                    format!("{file} was not played whole, because the target skipped {some}{reason}.")
                });
            }
        }
    }

    /// The most common reason why these traces were not compared, in parentheses.
    fn main_reason<'r>(&self, results: impl Iterator<Item = &'r TraceResult>) -> String {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for result in results {
            let other =
                || if result.is_broken() { format!("{} error", self.target.kind) } else { "not run".to_owned() };
            *counts.entry(result.verdict().reason().map_or_else(other, Reason::heading)).or_default() += 1;
        }
        let reason = counts.into_iter().max_by_key(|(_, count)| *count).map(|(reason, _)| reason);
        format!(" ({})", reason.as_deref().unwrap_or("the selection has no such trace"))
    }
}
