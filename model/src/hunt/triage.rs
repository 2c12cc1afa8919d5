//! Turns the violations that a hunt meets into one entry per cause.
//!
//! Once a cause has a repair, most later searches apply it. They then find only other causes, also of the same property.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::Duration;

use fencepost_bugs::Bug;
use fencepost_bugs::limits::KnownLimits;
use fencepost_engine::events::Observed;
use fencepost_engine::limits::Limits;
use fencepost_engine::{effort, fair};
use fencepost_registry::UnknownName;
use fencepost_registry::config::ResolvedConfig;

use super::Hunt;
use super::patch::Runs;
use super::plan::Change;
use crate::cause::{Case, Cause, Diagnosis, Repair, harm_rank, repaired, trigger_of};
use crate::check::causes::bugs_of_model;
use crate::check::counterexample::Counterexample;
use crate::compare::{Compared, Effect, Presence, Side};

/// The time for the search that proves a counterexample shortest, if that needs the symbolic engine.
const PROOF_TIME: Duration = Duration::from_secs(3);
const BRIEF_TIME: Duration = Duration::from_millis(30);
const FOLLOW_UPS: u32 = 150;

/// How long to search for a smaller violation with the same cause.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Care {
    Full,
    /// For a stored path, which is short already.
    Brief,
}

/// A cause, with the most harmful violation that was found for it.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct Entry {
    /// It is preliminary until the hunt has ended.
    pub(crate) diagnosis: Diagnosis,
    pub case: Case,
    /// True if the violation was seen only with the fixes of other causes. It then guides the searches, but is not reported.
    pub(super) needs_fixes: bool,
    /// Until the hunt has ended, only an added violation has its comparison.
    pub compared: Option<Compared>,
    /// True if the fixed variant fails on a path at the boundary of a fix, which only an edited handler can cause.
    pub(super) is_at_boundary: bool,
    /// True if a stored path led to the violation.
    pub is_stored: bool,
    /// In a report, true if a question file of the design expects this cause.
    pub(crate) is_expected: bool,
    /// In a report, the names of all properties that the cause was seen to violate. That of `case` comes first.
    pub(crate) properties: Vec<&'static str>,
    /// In a report, the steps of a new violation. A known one has a page.
    pub(crate) counterexample: Option<Counterexample>,
    /// In the report of a patch, its steps on both sides.
    pub(super) runs: Option<Runs>,
}

impl Entry {
    pub fn new(cause: Cause, case: Case) -> Self {
        Self {
            diagnosis: Diagnosis::preliminary(cause, &case),
            case,
            needs_fixes: false,
            compared: None,
            is_at_boundary: false,
            is_stored: false,
            is_expected: false,
            properties: Vec::new(),
            counterexample: None,
            runs: None,
        }
    }

    pub fn cause(&self) -> &Cause {
        &self.diagnosis.cause
    }

    /// Distinguishes the entries of one hunt, and names their files.
    pub fn name(&self) -> String {
        self.diagnosis.name()
    }

    /// True if the cause is that of this finding, which has no rule or path of its own in the model.
    pub(super) fn stands_for(&self, name: &str) -> bool {
        let finding = self.cause().limit().and_then(Bug::reporting_finding);
        finding.is_some_and(|finding| {
            finding.name == name
                && !Bug::modelled_findings().any(|own| own.name == name && own.protocol == self.case.config.model())
        })
    }

    pub fn effect(&self) -> Option<Effect> {
        self.compared.as_ref().map(|compared| compared.effect)
    }

    /// A comparison can bring the steps that show the harm.
    pub(super) fn set_comparison(&mut self, compared: Compared) {
        if let Presence::Avoided { witness, .. } = &compared.presence {
            self.case = witness.clone();
        }
        self.compared = Some(compared);
    }

    /// True if its steps lose a record that the baseline keeps after the same events.
    pub(crate) fn loses(&self) -> bool {
        self.compared.as_ref().is_some_and(Compared::loses)
    }

    /// True for a violation of the design that its baseline may lack.
    pub(super) fn is_undecided(&self) -> bool {
        self.effect() == Some(Effect::Undecided) && self.cause().permitted().is_none()
    }

    /// True if the change adds the violation. A loss that a setting permits is no bug.
    pub fn is_added(&self) -> bool {
        self.effect() == Some(Effect::Added) && self.cause().permitted().is_none()
    }

    pub fn is_new(&self) -> bool {
        (self.cause().is_new() || self.is_added() || self.is_at_boundary) && !self.is_expected
    }

    /// The bounds that differ from the least ones.
    pub(super) fn bounds(&self) -> Change {
        Change(self.case.config.question().bounds.clone())
    }

    /// Lower is more telling: a path of the user's design, a worse harm, and then a path that is known to be the shortest.
    pub(super) fn harm(&self) -> (bool, usize, bool) {
        (self.needs_fixes, harm(self.cause(), &self.case), !self.case.shortest && self.cause().repair().is_some())
    }

    /// If a more telling violation of the cause may exist, returns the index of its property.
    pub(super) fn worse_property(&self) -> Option<usize> {
        let config = &self.case.config;
        let worst =
            self.cause().finding().or_else(|| Bug::modelled_findings().find(|one| one.protocol == config.model()))?;
        let property = config.instance.find_property(worst.properties[0]).ok()?;
        let is_worst = property == self.case.property;
        (!(is_worst && self.case.shortest) && self.cause().repair().is_some()).then_some(property)
    }
}

pub(super) fn name(cause: &Cause, case: &Case) -> String {
    cause.name(case.property_name())
}

/// Checks the argument of `--until`, and returns the own names of the bugs, the other cause or the property that it means.
pub(super) fn causes_named(name: &str, config: &ResolvedConfig) -> Result<Vec<String>, UnknownName> {
    if let successors @ [_, ..] = KnownLimits::successors(name) {
        return Ok(successors.to_vec());
    }
    cause_named(name, config).map(|own| vec![own]).or_else(|unknown| {
        let (instance, mut names) = (&config.instance, bugs_of_model(name, config));
        names.extend(
            instance
                .find_property(name)
                .map(|index| instance.property_name(instance.properties()[index].id).to_owned()),
        );
        if names.is_empty() { Err(unknown) } else { Ok(names) }
    })
}

fn cause_named(name: &str, config: &ResolvedConfig) -> Result<String, UnknownName> {
    let bugs = Repair::all(config).into_iter().flat_map(|repair| {
        repair.kafka_bugs(config).into_iter().map(move |bug| (bug, Cause::Design(repair.clone()).name("")))
    });
    for (bug, of_repair) in bugs {
        if of_repair == name && bug.trigger.is_empty() {
            return Ok(bug.name.to_owned());
        }
    }
    let name = Bug::modelled_finding(name).map_or(name, |finding| finding.name);
    let findings = Bug::modelled_findings().filter(|finding| finding.protocol == config.model());
    let repairs: Vec<_> = Repair::all(config).into_iter().map(|repair| Cause::Design(repair).name("")).collect();
    let properties = config.instance.properties();
    let known: Vec<_> = findings
        .chain(Bug::limits_of(config.model()).iter().filter_map(Bug::reporting_finding))
        .map(|finding| finding.name)
        .chain(repairs.iter().map(String::as_str))
        .chain(properties.iter().map(|property| config.instance.property_name(property.id)))
        .chain(config.instance.has_goals().then_some(fair::NAME))
        .chain(["new"])
        .collect();
    if known.contains(&name) || name.starts_with("limit-") || name.starts_with("permitted-") {
        Ok(name.to_owned())
    } else {
        Err(UnknownName::new("cause", name, known.into_iter().map(str::to_owned)))
    }
}

/// Lower is worse. A finding's own properties come first. A violation comes last if it may be a known limit.
fn harm(cause: &Cause, case: &Case) -> usize {
    let id = case.property_id();
    match cause {
        // Only a property has a question file and a page.
        _ if case.is_stall() => usize::MAX,
        Cause::Finding(finding) => finding.properties.iter().position(|own| *own == id).unwrap_or(usize::MAX - 1),
        Cause::Limit(Bug { rule: None, .. }) => 0,
        _ if cause.similar_limit(case).is_some() => usize::MAX,
        _ => harm_rank(case.config.model(), id).min(usize::MAX - 1),
    }
}

#[derive(Default)]
pub(super) struct Found {
    pub(super) entries: Vec<Entry>,
    /// How often a property was violated for a cause that looked known.
    repeats: HashMap<(String, usize), u32>,
    /// The number of searches for a worse violation of each entry.
    follow_ups: HashMap<String, u32>,
    /// The names of the properties that each cause was seen to violate.
    violated: HashMap<String, BTreeSet<&'static str>>,
    /// The first violation of each guessed cause and property.
    guessed: BTreeMap<(String, &'static str), Case>,
}

impl Found {
    fn note(&mut self, cause: &Cause, case: &Case) {
        self.violated.entry(name(cause, case)).or_default().insert(case.property_name());
    }

    pub(super) fn properties_of(&self, entry: &Entry) -> Vec<&'static str> {
        let own = entry.case.property_name();
        let others = self.violated.get(&entry.name()).into_iter().flatten().copied().filter(|other| *other != own);
        std::iter::once(own).chain(others).collect()
    }

    pub(super) fn entry(&self, name: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.name() == name)
    }

    /// The entry that has had the fewest searches for a worse violation, unless all have had enough.
    pub(super) fn next_to_follow_up(&mut self) -> Option<Entry> {
        let tries = |entry: &Entry| self.follow_ups.get(&entry.name()).copied().unwrap_or(0);
        let open = self.entries.iter().filter(|entry| entry.worse_property().is_some() && tries(entry) < FOLLOW_UPS);
        let entry = open.min_by_key(|entry| tries(entry))?.clone();
        *self.follow_ups.entry(entry.name()).or_default() += 1;
        Some(entry)
    }

    /// True if the repair also fixes a finding or a known limit that was not found yet, and that these bounds allow.
    /// The repair of a new cause may also remove the code that a mutant is planted in.
    pub(super) fn hides_cause(&self, repair: &Repair, config: &ResolvedConfig) -> bool {
        let parts = Bug::modelled_findings().filter(|finding| finding.rule.is_some_and(|(key, _)| repair.implies(key)));
        let fixed = repair.findings(config.model()).chain(parts.filter(|one| one.protocol == config.model()));
        let mut missing = fixed.filter(|finding| self.entry(finding.name).is_none());
        let is_new = || repair.findings(config.model()).next().is_none();
        let mutant = config.question().parts().mutant;
        let Observed { faults, .. } = config.instance.observed().unwrap_or_default();
        let ruled_out: Vec<_> = faults.iter().filter(|fault| fault.is_ruled_out()).map(|fault| fault.event).collect();
        let mut limits =
            Bug::limits_of(config.model()).iter().filter(|limit| Repair::of(limit).as_ref() == Some(repair));
        missing.any(|finding| trigger_of(finding).is_possible_without(&ruled_out))
            || mutant.is_some_and(|mutant| self.entry(mutant).is_none()) && is_new()
            || limits.any(|limit| {
                self.entry(limit.cause_name()).is_none() && trigger_of(limit).is_possible_without(&ruled_out)
            })
    }

    /// True if the change is known to add this cause, with a harm that is at least as bad.
    fn has_added(&self, guess: &Cause, case: &Case) -> bool {
        self.entry(&name(guess, case)).is_some_and(|entry| entry.is_added() && entry.harm().1 <= harm(guess, case))
    }

    /// False if the violation would not improve an entry. Its cause is only a guess, so some repeats count as news.
    fn is_news(&mut self, guess: &Cause, case: &Case) -> bool {
        let name = name(guess, case);
        let known = self.entry(&name).is_some_and(|entry| entry.harm() <= (false, harm(guess, case), false));
        let certain = guess.repair().is_some_and(|repair| !self.hides_cause(&repair, &case.config));
        // A violation to which no known cause fits is never skipped.
        let is_unexplained = matches!(guess, Cause::Unknown) && self.entry(&name).is_none();
        self.is_due(name, case) && !(known && certain) || is_unexplained
    }

    /// Counts a violation. Returns true at ever longer intervals.
    fn is_due(&mut self, name: String, case: &Case) -> bool {
        let repeats = self.repeats.entry((name, case.property)).or_default();
        *repeats += 1;
        repeats.is_power_of_two()
    }
}

impl Hunt<'_> {
    /// The repairs of the causes that were found, except those that `leave_out` selects.
    pub(super) fn fixes(&self, leave_out: &dyn Fn(&Found, &Repair) -> bool) -> Vec<Repair> {
        let found = self.found();
        let is_found = |repair: &Repair| {
            found.entries.iter().any(|entry| entry.cause().repair().is_some_and(|whole| repair.is_part_of(&whole)))
        };
        let fixes = self.repairs.iter().filter(|repair| is_found(repair) && self.keeps_change(repair));
        fixes.filter(|repair| !leave_out(&found, repair)).cloned().collect()
    }

    /// The properties with a violation that no search repairs, one bit each.
    pub(super) fn unrepairable(&self) -> u64 {
        let stays = |entry: &&Entry| {
            entry.cause().repair().is_none_or(|repair| !self.keeps_change(&repair))
                && (entry.cause().permitted().is_none() || self.question.unconditional)
        };
        self.found().entries.iter().filter(stays).fold(0, |bits, entry| bits | 1 << entry.case.property)
    }

    /// The entry with this name, if it has a violation of the user's design.
    pub(super) fn shown(&self, name: &str) -> Option<Entry> {
        self.found().entry(name).filter(|entry| !entry.needs_fixes).cloned()
    }

    /// The likely cause of a violation that was found with the repairs in `applied`. It takes no search.
    fn guess(&self, case: &Case, applied: &[Repair]) -> Cause {
        let stops = |repair: &&Repair| !applied.contains(repair) && !self.diagnoser.survives(case, [*repair]);
        let mut causes = self.repairs.iter().filter(stops).map(|repair| Cause::of_repair(repair, case));
        match causes.find(|cause| !cause.is_unrelated(case)) {
            Some(cause) => cause,
            None if self.diagnoser.survives(case, &self.repairs) => self
                .diagnoser
                .permitted(case)
                .map_or_else(|| Cause::without_repair(&self.diagnoser, case), Cause::Permitted),
            None => Cause::Several,
        }
    }

    /// A fix that adds messages stops the steps of any cause. So a guess gains the property at once only if it is a finding
    /// that is known to violate it. Any other waits for [`Self::confirm_properties`]. The property of `--until` needs no guess.
    fn note_property(&self, guess: &Cause, case: &Case, applied: &[Repair], care: Care) {
        let (id, property) = (case.property_id(), case.property_name());
        if self.wants_property_of(case) && !self.has_found_wanted() {
            self.examine(case, applied, care).into_iter().for_each(|entry| self.record(entry));
        } else if guess.finding().is_some_and(|finding| finding.properties.contains(&id)) {
            self.found().note(guess, case);
        } else {
            self.found().guessed.entry((name(guess, case), property)).or_insert_with(|| case.clone());
        }
    }

    /// True if `--until` names the violated property. An entry then has such a violation, even if its cause has worse ones.
    fn wants_property_of(&self, case: &Case) -> bool {
        self.wanted.iter().any(|name| name == case.property_name())
    }

    /// Attributes one violation of each property that only a guess connects with an entry.
    pub(super) fn confirm_properties(&self) {
        let guessed = std::mem::take(&mut self.found().guessed);
        for ((guess, property), case) in guessed {
            let found = self.found();
            let is_open = found.entry(&guess).is_some_and(|entry| !found.properties_of(entry).contains(&property));
            drop(found);
            if is_open && self.diagnoser.limits.stopped().is_none() {
                let (cause, lowered) = self.diagnoser.lowered_with_cause(&case);
                self.found().note(&cause, &lowered);
            }
        }
    }

    /// Handles a violation on a stored path. `about` is the path's subject, if that is known to violate the property.
    pub(super) fn triage_stored(&self, case: Case, about: Option<&str>) {
        // Several repairs can stop a finding's path, so its own goes first.
        let fix = about.and_then(Bug::modelled_finding).and_then(Repair::of);
        let fix = fix.filter(|fix| self.repairs.contains(fix) && !self.diagnoser.survives(&case, [fix]));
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
        let Some(added) = self.beyond_baseline(case).and_then(|own| self.added(&own, Care::Brief)) else {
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
            && let Some(own) = self.beyond_baseline(case)
            && self.found().is_due(format!("{guessed} beyond the baseline"), case)
            && let Some(added) = self.added(&own, Care::Full)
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
            let rank = (!self.wants_property_of(case), (false, harm(cause, case), false));
            let is_as_good = |entry: &Entry| (!self.wants_property_of(&entry.case), entry.harm()) <= rank;
            self.found().entry(&name(cause, case)).is_some_and(is_as_good)
        };
        let (cause, lowered) = self.diagnoser.lowered_with_cause(case);
        self.found().note(&cause, &lowered);
        // If the steps as they were found fail with the known cause's fix too, they have a second cause.
        if let Some(fix) =
            cause.repair().filter(|fix| !cause.is_new() && !applied.contains(fix) && self.keeps_change(fix))
            && let Some(rest) = self.diagnoser.moved(case, repaired(&case.question, [&fix]))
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
            let found = if care == Care::Full { self.diagnoser.diagnose(other).cause } else { self.guess(other, &[]) };
            name(&found, other) == name(&cause, other)
        };
        let proving = match (care, &cause) {
            (Care::Brief, _) => BRIEF_TIME,
            (Care::Full, Cause::Limit(Bug { rule: None, .. })) => PROOF_TIME / 10,
            (Care::Full, _) => PROOF_TIME,
        };
        let (property, shrunk) =
            (lowered.property, (care == Care::Full).then(|| self.diagnoser.shrunk(lowered.clone())));
        let mut case = shrunk.filter(same_cause).unwrap_or(lowered);
        let limits = Limits { states: None, ..self.diagnoser.limits.clone() };
        let searched = |question| effort::within(proving, || self.diagnoser.searched(question, property, &limits));
        let (own, mut needs_fixes) = (self.own(&case.question), false);
        if !(case.shortest && applied.is_empty()) {
            case = match searched(own.clone()) {
                Some(shortest) if same_cause(&shortest) => shortest,
                _ if applied.is_empty() => case,
                _ => self.diagnoser.moved(&case, own).filter(same_cause).unwrap_or_else(|| {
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
            if let Some(compared) = self.if_added(&smaller) {
                entry = Entry::new(entry.cause().clone(), smaller);
                entry.set_comparison(compared);
            }
        }
        self.record(entry);
    }

    pub(super) fn record(&self, entry: Entry) {
        let (mut found, name) = (self.found(), entry.name());
        found.note(entry.cause(), &entry.case);
        let rank = |entry: &Entry| {
            let effect = (!entry.is_added(), !entry.is_undecided(), !entry.is_new());
            (
                entry.needs_fixes,
                effect,
                !self.wants_property_of(&entry.case),
                entry.harm().1,
                !entry.loses(),
                entry.harm(),
            )
        };
        if found.entry(&name).is_some_and(|known| rank(known) <= rank(&entry)) {
            return;
        }
        found.entries.retain(|known| known.name() != name);
        found.entries.push(entry);
    }
}
