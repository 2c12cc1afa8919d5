//! Turns what a comparison of equal events has found into the hunt's entries and costs.
//!
//! A harm that violates a property gets the entry of its cause. That name only explains it: the entry is added even if the
//! baseline has the same cause after other events.

use fencepost_bugs::Bug;
use fencepost_engine::comparison::{Avoided, Harm, Harmful, Timing};
use fencepost_engine::flags::ones;
use fencepost_engine::keys::{About, text};
use fencepost_registry::Outage;
use fencepost_registry::config::Question;

use crate::cause::{Case, Cause, Diagnoser, Repair, harm_rank, repaired, trigger_of};
use crate::compare::{Compared, Sides};
use crate::hunt::Entry;
use crate::hunt::kind::{HarmKind, is_outage};
use crate::hunt::patch::Runs;
use crate::hunt::review::Reviewer;
use crate::hunt::watch::locked;
use crate::question::{self, Accepted, Ruling, Standing, harm_name};

/// A harm that no property describes, such as a partition that stays without a leader.
#[derive(Clone)]
pub(crate) struct Cost {
    pub(crate) sides: Sides,
    pub(crate) harmful: Harmful,
    /// The name of the user's rule, mutant or patch without which the same events are harmless.
    pub(crate) cause: String,
    /// The known bug that does the harm. Like the kind, it is set at the end of the comparison.
    pub(crate) known: Option<Cause>,
    pub(crate) kind: HarmKind,
    /// For an outage, the service whose lack blocks the request. Without a leader, no other request succeeds.
    pub(crate) outage: Option<Outage>,
    /// The policy's ruling on this harm with this cause.
    ruling: Ruling,
    /// The short command that shows it.
    pub(in crate::hunt) command: String,
    /// In the report of a patch, its steps on both sides.
    pub(in crate::hunt) runs: Option<Runs>,
}

impl Cost {
    pub(crate) fn name(&self) -> &'static str {
        harm_name(self.harmful.harm)
    }

    pub(crate) fn fails(&self) -> bool {
        self.ruling.fails
    }
}

fn outage_of(sides: &Sides, harmful: &Harmful) -> Option<Outage> {
    let Harm::Lacks(service) = harmful.harm else { return None };
    let outages = sides.changed.instance.local()?.ending(&harmful.path).outages;
    outages.into_iter().find(|outage| outage.service.is_essential() || outage.service == service)
}

impl Reviewer<'_> {
    /// Enters a harm, unless the hunt already fails for one of its kind. An accepted harm hides none with another cause.
    pub(super) fn enter_harm(&self, sides: &Sides, harmful: &Harmful, costs: &mut Vec<Cost>) {
        if let Some(case) = self.violation_of(sides, harmful) {
            return self.enter_violation(sides, harmful, case);
        }
        if costs.iter().any(|cost| cost.harmful.harm == harmful.harm && cost.fails()) {
            return;
        }
        let cause = self.cause_of_cost(sides, harmful);
        if costs.iter().any(|cost| cost.harmful.harm == harmful.harm && cost.cause == cause) {
            return;
        }
        let pair = Accepted { harm: harm_name(harmful.harm).to_owned(), cause };
        let ruling = self.hunt.policy.judge(question::Harm::Cost(&pair));
        costs.push(Cost {
            sides: sides.clone(),
            harmful: harmful.clone(),
            cause: pair.cause,
            known: None,
            kind: HarmKind::Introduced,
            outage: outage_of(sides, harmful),
            ruling,
            command: String::new(),
            runs: None,
        });
    }

    /// The known bug behind a cost. That is the cause of a stall on its path, or else a bug whose fix removes it. A known
    /// limit without a fix has only its events, so it counts if the change also adds one of its violations.
    pub(in crate::hunt) fn known_cause_of(&self, cost: &Cost, entries: &[Entry]) -> Option<Cause> {
        let design = self.pair.design;
        let Cost { sides, harmful, .. } = cost;
        let instance = sides.changed.instance.as_ref();
        let diagnoser = Diagnoser::quick(design.diagnoser.registry);
        for property in instance.violated(&harmful.path).expect("the graph has this path") {
            if cost.outage.is_some()
                && is_outage(instance.model(), instance.property_name(property.id))
                && let Some(diagnosis) = diagnoser.diagnose_path(instance, &harmful.path, property.id)
                && let Some(known) = diagnosis.known()
            {
                return Some(known.clone());
            }
        }
        let events = instance.events_on(&harmful.path, 0);
        let mut suspects = Vec::new();
        for bug in design.bugs_beyond(self.pair.baseline) {
            suspects.extend(design.fix_of(bug).map(|fix| Cause::FixedInKafka(bug, fix)));
        }
        for fix in design.repairs.iter().filter(|fix| fix.keeps_change(&design.config)) {
            let finding = fix.findings(instance.model()).find(|finding| trigger_of(finding).is_on(&events));
            suspects.extend(finding.map(Cause::Finding));
        }
        for fix in design.repairs.iter().filter(|fix| fix.keeps_change(&design.config)) {
            let older = fix.kafka_bugs(&design.config).into_iter().next();
            suspects.extend(older.map(|bug| Cause::FixedInKafka(bug, fix.clone())));
        }
        let removes = |fix: Repair| self.has_harm(sides, &repaired(&sides.question, [&fix]), harmful) == Some(false);
        if let Some(known) = suspects.into_iter().find(|suspect| suspect.repair().is_some_and(removes)) {
            return Some(known);
        }
        let is_loss = harmful.harm == Harm::Loses;
        let fits = |limit: &&'static Bug| {
            let harm = limit.reporting_finding().unwrap_or(limit).harm;
            limit.rule.is_none() && (harm == fencepost_bugs::Harm::Loss) == is_loss && trigger_of(limit).is_on(&events)
        };
        let added = entries.iter().filter(|entry| entry.is_added());
        added.filter_map(|entry| entry.cause().limit()).find(fits).map(Cause::Limit)
    }

    /// The violation that describes the harm. A loss outside the properties' conditions has none, because the question
    /// does not claim that property there.
    fn violation_of(&self, sides: &Sides, harmful: &Harmful) -> Option<Case> {
        let instance = &sides.changed.instance;
        let properties = instance.properties();
        let property = match harmful.harm {
            Harm::Violates(name) => instance.find_property(name).ok(),
            Harm::Loses => {
                ones(harmful.violated).min_by_key(|index| harm_rank(instance.model(), properties[*index].id))
            }
            Harm::Lacks(_) => None,
        };
        self.pair.design.diagnoser.case(sides.question.clone(), property?, &instance.script(&harmful.path))
    }

    fn enter_violation(&self, sides: &Sides, harmful: &Harmful, case: Case) {
        let rank = |case: &Case| harm_rank(case.config.model(), case.property_id());
        let found = locked(&self.found);
        let shows_it = |entry: &Entry| {
            let judged = found.judged(entry, &self.hunt.policy);
            let is_listed = judged.properties.contains(&case.property_name());
            // A milder violation must not stand for this one, although its cause is known to do this harm too.
            let is_as_bad = rank(&entry.case) <= rank(&case);
            judged.ruling.standing == Standing::Added && is_listed && is_as_bad
        };
        if found.shown().filter(|entry| entry.is_added()).any(shows_it) {
            return;
        }
        drop(found);
        let diagnosis = Diagnoser::quick(self.pair.design.diagnoser.registry).diagnose(&case);
        let compared = Compared::avoided(harmful, &case, sides);
        locked(&self.found).record(Entry { diagnosis, compared: Some(compared), ..Entry::new(Cause::Unknown, case) });
    }

    /// Undoes one of the user's changes at a time. If no single one removes the harm, the cause is the first.
    fn cause_of_cost(&self, sides: &Sides, harmful: &Harmful) -> String {
        let mutant = self.pair.design.question.parts().mutant.map(|mutant| Repair::Mutant(mutant.to_owned()));
        let is_changed =
            |old: &&About| sides.changed.rules.iter().any(|new| new.name == old.name && new.value != old.value);
        let rules =
            sides.baseline.rules.iter().filter(is_changed).map(|old| Repair::rule(&old.name, &text(&old.value)));
        let patch = sides.changed.is_patched.then_some(Repair::Patch);
        let changes: Vec<_> = patch.into_iter().chain(mutant).chain(rules).collect();
        let removes =
            |change: &&Repair| self.has_harm(sides, &repaired(&sides.question, [*change]), harmful) == Some(false);
        let cause = changes.iter().filter(|_| changes.len() > 1).find(removes).or(changes.first());
        cause.map_or_else(|| harm_name(harmful.harm).to_owned(), |change| Cause::Design(change.clone()).name(""))
    }

    /// True if another design has the harm after the same events.
    fn has_harm(&self, sides: &Sides, design: &Question, harmful: &Harmful) -> Option<bool> {
        let other = Sides { changed: self.pair.design.diagnoser.registry.compared(design).ok()?, ..sides.clone() };
        let script = sides.changed.instance.script(&harmful.path);
        let timing = if let Avoided::AfterTheEvents(timing) = harmful.avoided { timing } else { Timing::Any };
        let outcome = other.compared(timing, Some(&script), &self.pair.design.diagnoser.limits).ok()?;
        Some(outcome.comparison.harms.iter().any(|one| one.harm == harmful.harm))
    }
}
