//! Turns the violations that the searches meet into one entry per cause.
//!
//! Once a cause has a repair, most later searches apply it. They then find only other causes, also of the same property.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::time::Duration;

use fencepost_bugs::Bug;
use fencepost_engine::effort;
use fencepost_engine::limits::Limits;

use super::find::Finder;
use super::found::{Entry, Found, harm, name};
use crate::cause::{Case, Cause, Repair, repaired};
use crate::compare::{Compared, Effect};

/// The time for the search that proves a counterexample shortest, if that needs the symbolic engine.
const PROOF_TIME: Duration = Duration::from_secs(3);
const BRIEF_TIME: Duration = Duration::from_millis(30);

/// How long to search for a smaller violation with the same cause.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Care {
    Full,
    /// For a stored path, which is short already.
    Brief,
}

impl Finder<'_> {
    /// The repairs of the causes that were found, except those that `leave_out` selects.
    pub(super) fn fixes(&self, leave_out: &dyn Fn(&Found, &Repair) -> bool) -> Vec<Repair> {
        let found = self.found();
        let is_found = |repair: &Repair| {
            found.entries.iter().any(|entry| entry.cause().repair().is_some_and(|whole| repair.is_part_of(&whole)))
        };
        let fixes =
            self.design.repairs.iter().filter(|repair| is_found(repair) && repair.keeps_change(&self.design.config));
        fixes.filter(|repair| !leave_out(&found, repair)).cloned().collect()
    }

    /// The properties with a violation that no search repairs, one bit each.
    pub(super) fn unrepairable(&self) -> u64 {
        let stays = |entry: &&Entry| {
            entry.cause().repair().is_none_or(|repair| !repair.keeps_change(&self.design.config))
                && (entry.cause().permitted().is_none() || self.design.question.unconditional)
        };
        self.found().entries.iter().filter(stays).fold(0, |bits, entry| bits | 1 << entry.case.property)
    }

    /// The likely cause of a violation that was found with the repairs in `applied`. It takes no search.
    fn guess(&self, case: &Case, applied: &[Repair]) -> Cause {
        let stops = |repair: &&Repair| !applied.contains(repair) && !self.design.diagnoser.survives(case, [*repair]);
        let mut causes = self.design.repairs.iter().filter(stops).map(|repair| Cause::of_repair(repair, case));
        match causes.find(|cause| !cause.is_unrelated(case)) {
            Some(cause) => cause,
            None if self.design.diagnoser.survives(case, &self.design.repairs) => self
                .design
                .diagnoser
                .permitted(case)
                .map_or_else(|| Cause::without_repair(&self.design.diagnoser, case), Cause::Permitted),
            None => Cause::Several,
        }
    }

    /// A fix that adds messages stops the steps of any cause. So a guess gains the property at once only if it is a finding
    /// that is known to violate it. Any other waits for [`Self::confirm_properties`]. The property of `--until` needs no guess.
    fn note_property(&self, guess: &Cause, case: &Case, applied: &[Repair], care: Care) {
        let (id, property) = (case.property_id(), case.property_name());
        if self.wanted.is_property_of(case) && !self.has_found_wanted() {
            self.examine(case, applied, care).into_iter().for_each(|entry| self.record(entry));
        } else if guess.finding().is_some_and(|finding| finding.properties.contains(&id)) {
            self.found().note(guess, case);
        } else {
            self.found().guessed.entry((name(guess, case), property)).or_insert_with(|| case.clone());
        }
    }

    /// Attributes one violation of each property that only a guess connects with an entry.
    pub(super) fn confirm_properties(&self) {
        let guessed = std::mem::take(&mut self.found().guessed);
        for ((guess, property), case) in guessed {
            let found = self.found();
            let is_open = found.entry(&guess).is_some_and(|entry| !found.properties_of(entry).contains(&property));
            drop(found);
            if is_open && self.design.diagnoser.limits.stopped().is_none() {
                let (cause, lowered) = self.design.diagnoser.lowered_with_cause(&case);
                self.found().note(&cause, &lowered);
            }
        }
    }

    /// Handles a violation on a stored path. `about` is the path's subject, if that is known to violate the property.
    pub(super) fn triage_stored(&self, case: Case, about: Option<&str>) {
        // Several repairs can stop a finding's path, so its own goes first.
        let fix = about.and_then(Bug::modelled_finding).and_then(Repair::of);
        let fix = fix.filter(|fix| self.design.repairs.contains(fix) && !self.design.diagnoser.survives(&case, [fix]));
        let guess = fix.map_or_else(|| self.guess(&case, &[]), |fix| Cause::of_repair(&fix, &case));
        let guessed = name(&guess, &case);
        self.note_property(&guess, &case, &[], Care::Brief);
        if self.found().has_added(&guess, &case) || self.enter_if_added(&case) {
            return;
        }
        if about == Some(&guessed) {
            self.record(self.entry(guess, case, &[], Care::Brief));
        } else if self.found().entry(&guessed).is_none()
            && (about.is_some()
                || matches!(guess, Cause::Unknown)
                || self.found().is_due(format!("{guessed} on a stored path"), &case))
            && let Some(entry) = self.examine(&case, &[], Care::Brief)
        {
            self.record(entry);
        }
    }

    /// Enters a violation on a stored path if the baseline does not have it, and then returns true.
    pub(super) fn enter_if_added(&self, case: &Case) -> bool {
        let Some(added) = self.pair.and_then(|pair| pair.added(&pair.beyond_baseline(case)?, Care::Brief)) else {
            return false;
        };
        self.record_added(added, Care::Brief);
        true
    }

    /// Handles a violation that was found with the repairs in `applied`. Returns true if another known repair removes it.
    pub(super) fn triage(&self, case: &Case, applied: &[Repair]) -> bool {
        let guess = self.guess(case, applied);
        let guessed = name(&guess, case);
        self.note_property(&guess, case, applied, Care::Full);
        if !self.found().has_added(&guess, case)
            && let Some(pair) = self.pair
            && let Some(own) = pair.beyond_baseline(case)
            && self.found().is_due(format!("{guessed} beyond the baseline"), case)
            && let Some(added) = pair.added(&own, Care::Full)
        {
            self.record_added(added, Care::Full);
        }
        let mut repair = guess.repair();
        if self.found().is_news(&guess, case)
            && let Some(entry) = self.examine(case, applied, Care::Full)
        {
            repair = entry.cause().repair();
            self.record(entry);
        }
        repair.is_some_and(|repair| !applied.contains(&repair) && self.fixes(&|_, _| false).contains(&repair))
    }

    /// Shrinks and attributes a violation. Returns `None` if it adds nothing to the entries.
    pub(super) fn examine(&self, case: &Case, applied: &[Repair], care: Care) -> Option<Entry> {
        let is_known = |cause: &Cause, case: &Case| {
            let rank = (!self.wanted.is_property_of(case), (false, harm(cause, case), false));
            let is_as_good = |entry: &Entry| (!self.wanted.is_property_of(&entry.case), entry.harm()) <= rank;
            self.found().entry(&name(cause, case)).is_some_and(is_as_good)
        };
        let (cause, lowered) = self.design.diagnoser.lowered_with_cause(case);
        self.found().note(&cause, &lowered);
        // If the steps as they were found fail with the known cause's fix too, they have a second cause.
        if let Some(fix) = cause
            .repair()
            .filter(|fix| !cause.is_new() && !applied.contains(fix) && fix.keeps_change(&self.design.config))
            && let Some(rest) = self.design.diagnoser.moved(case, repaired(&case.question, [&fix]))
            && let Some(second) = self.examine(&rest, &[applied, &[fix]].concat(), care)
        {
            self.record(second);
        }
        (!is_known(&cause, &lowered)).then(|| self.entry(cause, lowered, applied, care))
    }

    /// Searches for the smallest violation with this cause.
    fn entry(&self, cause: Cause, lowered: Case, applied: &[Repair], care: Care) -> Entry {
        // The search may find a shorter violation with another cause. Then the original one is kept.
        let same_cause = |other: &Case| {
            let found =
                if care == Care::Full { self.design.diagnoser.diagnose(other).cause } else { self.guess(other, &[]) };
            name(&found, other) == name(&cause, other)
        };
        let proving = match (care, &cause) {
            (Care::Brief, _) => BRIEF_TIME,
            (Care::Full, Cause::Limit(Bug { rule: None, .. })) => PROOF_TIME / 10,
            (Care::Full, _) => PROOF_TIME,
        };
        let proving = self.options.brief(proving);
        let (property, shrunk) =
            (lowered.property, (care == Care::Full).then(|| self.design.diagnoser.shrunk(lowered.clone())));
        let mut case = shrunk.filter(same_cause).unwrap_or(lowered);
        let limits = Limits { states: None, ..self.design.diagnoser.limits.clone() };
        let searched =
            |question| effort::within(proving, || self.design.diagnoser.searched(question, property, &limits));
        let (own, mut needs_fixes) = (self.design.own(&case.question), false);
        if !(case.shortest && applied.is_empty()) {
            case = match searched(own.clone()) {
                Some(shortest) if same_cause(&shortest) => shortest,
                _ if applied.is_empty() => case,
                _ => self.design.diagnoser.moved(&case, own).filter(same_cause).unwrap_or_else(|| {
                    needs_fixes = true;
                    case
                }),
            };
        }
        Entry { needs_fixes, ..Entry::new(cause, case) }
    }

    /// Enters a violation that the baseline does not have, or a smaller one that it does not have either.
    fn record_added(&self, (cause, case, compared): (Cause, Case, Compared), care: Care) {
        let mut entry = Entry::new(cause.clone(), case);
        entry.set_comparison(compared);
        if entry.effect() == Some(Effect::Added) {
            let smaller = self.entry(cause, entry.case.clone(), &[], care).case;
            if let Some(compared) = self.pair.and_then(|pair| pair.if_added(&smaller)) {
                entry = Entry::new(entry.cause().clone(), smaller);
                entry.set_comparison(compared);
            }
        }
        self.record(entry);
    }

    /// The hunt does not search with the events that are off, so after those it keeps only what the change may add.
    pub(super) fn record(&self, entry: Entry) {
        if entry.is_added() || entry.is_undecided() || self.design.events_off(&entry.case.config).is_empty() {
            self.found().record(entry);
        }
    }
}
