//! The violations that a hunt has found, with one entry per cause.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::collections::{BTreeMap, BTreeSet, HashMap};

use fencepost_bugs::Bug;
use fencepost_bugs::limits::KnownLimits;
use fencepost_engine::events::Observed;
use fencepost_engine::fair;
use fencepost_registry::UnknownName;
use fencepost_registry::config::ComparedConfig;

use super::Judged;
use super::kind::HarmKind;
use super::plan::Change;
use crate::cause::{Case, Cause, Diagnosis, Repair, harm_rank, trigger_of};
use crate::check::causes::bugs_of_model;
use crate::compare::{Compared, Effect, Presence};
use crate::question::Policy;

const FOLLOW_UPS: u32 = 150;

/// A cause, with the most harmful violation that was found for it.
#[derive(Clone)]
pub struct Entry {
    /// It is only a guess while the searches run.
    pub(crate) diagnosis: Diagnosis,
    pub case: Case,
    /// True if the violation was seen only with the fixes of other causes. It then guides the searches, but is not reported.
    pub(super) needs_fixes: bool,
    /// Before the second phase, only an added violation has its comparison.
    pub compared: Option<Compared>,
    /// True if the fixed variant fails on a path at the boundary of a fix, which only an edited handler can cause.
    pub(super) is_at_boundary: bool,
    /// True if a stored path led to the violation.
    pub is_stored: bool,
    /// Set at the end of the second phase, if the change adds it.
    pub kind: Option<HarmKind>,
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
            kind: None,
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

    /// True if no known cause explains it, or if the change adds it.
    pub fn is_new(&self) -> bool {
        self.cause().is_new() || self.is_added() || self.is_at_boundary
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
fn causes_named(name: &str, config: &ComparedConfig) -> Result<Vec<String>, UnknownName> {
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

fn cause_named(name: &str, config: &ComparedConfig) -> Result<String, UnknownName> {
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
pub(super) fn harm(cause: &Cause, case: &Case) -> usize {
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

/// What ends a hunt early.
#[derive(Clone, Default)]
pub(super) struct Wanted {
    /// The argument of `--until`.
    pub(super) until: Option<String>,
    /// The own names of the causes or the property that it selects.
    pub(super) names: Vec<String>,
}

impl Wanted {
    pub(super) fn new(until: Option<String>, config: &ComparedConfig) -> Result<Self, UnknownName> {
        let names = until.as_ref().map_or(Ok(Vec::new()), |until| causes_named(until, config))?;
        Ok(Self { until, names })
    }

    pub(super) fn is_any_new(&self) -> bool {
        self.until.as_deref() == Some("new")
    }

    /// True if it is the violated property. An entry then has such a violation, even if its cause has worse ones.
    pub(super) fn is_property_of(&self, case: &Case) -> bool {
        self.names.iter().any(|name| name == case.property_name())
    }
}

/// The violations of one design, with one entry per cause.
#[derive(Clone, Default)]
pub(super) struct Found {
    pub(super) entries: Vec<Entry>,
    pub(super) wanted: Wanted,
    /// How often a property was violated for a cause that looked known.
    repeats: HashMap<(String, usize), u32>,
    /// The number of searches for a worse violation of each entry.
    follow_ups: HashMap<String, u32>,
    /// The names of the properties that each cause was seen to violate.
    violated: HashMap<String, BTreeSet<&'static str>>,
    /// The first violation of each guessed cause and property.
    pub(super) guessed: BTreeMap<(String, &'static str), Case>,
}

impl Found {
    pub(super) fn new(wanted: Wanted) -> Self {
        Self { wanted, ..Self::default() }
    }

    /// The same knowledge about the causes, with these entries instead.
    pub(super) fn with_entries(&self, entries: impl IntoIterator<Item = Entry>) -> Self {
        let mut found = Self { entries: Vec::new(), ..self.clone() };
        for entry in entries {
            found.record(entry);
        }
        found
    }

    /// Keeps the entry, unless its cause has a more telling one.
    pub(super) fn record(&mut self, entry: Entry) {
        let name = entry.name();
        self.note(entry.cause(), &entry.case);
        let rank = |entry: &Entry| {
            let effect = (!entry.is_added(), !entry.is_undecided(), !entry.is_new());
            let is_wanted = self.wanted.is_property_of(&entry.case);
            (entry.needs_fixes, effect, !is_wanted, entry.harm().1, !entry.loses(), entry.harm())
        };
        if self.entry(&name).is_some_and(|known| rank(known) <= rank(&entry)) {
            return;
        }
        self.entries.retain(|known| known.name() != name);
        self.entries.push(entry);
    }

    /// The violations of the design itself.
    pub(super) fn shown(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| !entry.needs_fixes)
    }

    pub(super) fn judged(&self, entry: &Entry, policy: &Policy) -> Judged {
        Judged::new(entry.clone(), self.properties_of(entry), policy)
    }

    /// True if an entry is the one that `--until` waits for.
    pub(super) fn has_wanted(&self, policy: &Policy) -> bool {
        let is_wanted = |entry: &Entry, name: &str| {
            entry.name() == name && (entry.cause().finding().is_none() || entry.harm().1 == 0)
                || entry.stands_for(name)
                || entry.cause().brings_back(name, &entry.case)
                || self.properties_of(entry).contains(&name)
                || name == "new" && entry.is_new() && self.judged(entry, policy).is_new()
        };
        self.wanted.names.iter().any(|name| self.shown().any(|entry| is_wanted(entry, name)))
    }

    pub(super) fn note(&mut self, cause: &Cause, case: &Case) {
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
    pub(super) fn hides_cause(&self, repair: &Repair, config: &ComparedConfig) -> bool {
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
    pub(super) fn has_added(&self, guess: &Cause, case: &Case) -> bool {
        self.entry(&name(guess, case)).is_some_and(|entry| entry.is_added() && entry.harm().1 <= harm(guess, case))
    }

    /// False if the violation would not improve an entry. Its cause is only a guess, so some repeats count as news.
    pub(super) fn is_news(&mut self, guess: &Cause, case: &Case) -> bool {
        let name = name(guess, case);
        let known = self.entry(&name).is_some_and(|entry| entry.harm() <= (false, harm(guess, case), false));
        let certain = guess.repair().is_some_and(|repair| !self.hides_cause(&repair, &case.config));
        // A violation to which no known cause fits is never skipped.
        let is_unexplained = matches!(guess, Cause::Unknown) && self.entry(&name).is_none();
        self.is_due(name, case) && !(known && certain) || is_unexplained
    }

    /// Counts a violation. Returns true at ever longer intervals.
    pub(super) fn is_due(&mut self, name: String, case: &Case) -> bool {
        let repeats = self.repeats.entry((name, case.property)).or_default();
        *repeats += 1;
        repeats.is_power_of_two()
    }
}
