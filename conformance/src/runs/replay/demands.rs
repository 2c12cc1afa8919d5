//! What the arguments of `replay` ask of each trace that they have selected.

use std::collections::BTreeMap;

use fencepost_fixtures::{Document, Protocol, TraceId};
use indexmap::IndexMap;

use super::Request;
use super::input::Input;
use crate::replay::accepted::Accepted;
use crate::replay::bugs::{bugs_of, records_a_bug};
use crate::replay::selection::STANDARD_INPUT;
use crate::targets::Abilities;

pub(super) struct Demands {
    /// One entry for each argument that has selected the trace.
    pub(super) accepted: BTreeMap<TraceId, Vec<Accepted>>,
    /// What is accepted in a trace that no argument has selected.
    unnamed: Accepted,
    /// See [`Request::bugs`](crate::assessment::kips::Request::bugs).
    pub(super) bugs: BTreeMap<&'static str, bool>,
    /// The sentences that say which designs were compared.
    pub(super) notes: Vec<String>,
}

impl Demands {
    pub(super) fn new(request: &Request<'_>, abilities: Abilities, traces: &[Document], input: &mut Input) -> Self {
        let Request { choice, .. } = request;
        // A subject that is not driven cannot be set to the variant of a trace that records a bug.
        let default = if abilities.is_driven { Accepted::as_written() } else { Accepted::without_bugs() };
        let unnamed = request.accepted().unwrap_or(default);
        let mut demands = Self { accepted: BTreeMap::new(), unnamed, bugs: BTreeMap::new(), notes: Vec::new() };
        let plays_own_designs = abilities.plays_designs && choice.is_empty() && request.release.is_none();
        let by_id: IndexMap<_, _> = traces.iter().map(|trace| (&trace.header().id, trace)).collect();
        for (argument, ids) in &input.requirements.arguments {
            let mut own: Vec<_> = ids.iter().filter_map(|id| by_id.get(id).copied()).collect();
            let implied = || Accepted::implied_by(argument, &own, choice, abilities.plays_designs);
            let mut accepted = request.accepted().unwrap_or_else(implied);
            if accepted.is_experiment() {
                let protocols =
                    Vec::from_iter(Protocol::ALL.into_iter().filter(|it| request.applies_to(*it, abilities)));
                own.retain(|trace| protocols.contains(&trace.header().protocol));
            }
            if let Some(why) = accepted.why_untested(&own, choice) {
                input.errors.push(format!("{argument} was not tested: {why}"));
            }
            if accepted.has_chosen_design() {
                demands.notes.push(choice.comparison(argument));
            }
            let bugs = bugs_of(argument);
            if !abilities.plays_designs {
                demands.bugs.extend(bugs.iter().map(|fix| (fix.name, accepted.records_again())));
            }
            if plays_own_designs {
                accepted = Accepted::as_written();
            } else if bugs.is_empty() && !accepted.wants_only_twins {
                accepted = demands.unnamed.clone();
            }
            for id in ids {
                demands.accepted.entry(id.clone()).or_default().push(accepted.clone());
            }
        }
        demands
    }

    pub(super) fn of(&self, trace: &Document) -> &[Accepted] {
        self.accepted.get(&trace.header().id).map_or(std::slice::from_ref(&self.unnamed), Vec::as_slice)
    }

    /// Returns true if every argument asks only for twins. Otherwise, removes the counterexamples of those that do.
    pub(super) fn settle_twins(&mut self, arguments: &[String], traces: &mut Vec<Document>) -> bool {
        let has_only_twins = !self.accepted.is_empty()
            && self.accepted.values().flatten().all(|accepted| accepted.wants_only_twins)
            && !arguments.iter().any(|name| name == STANDARD_INPUT);
        if has_only_twins {
            return true;
        }
        // A report sets either all counterexamples apart, or none.
        traces.retain(|trace| match self.accepted.get_mut(&trace.header().id) {
            Some(own) if records_a_bug(trace) => {
                own.retain(|accepted| !accepted.wants_only_twins);
                !own.is_empty()
            }
            _ => true,
        });
        false
    }
}
