//! Replays the stored counterexamples under the user's rules and pins: those of the findings, and those in `model/hunt/paths`.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use fencepost_fixtures::variants::history::{Bug, history};
use indexmap::IndexMap;

use super::Hunt;
use super::plan::Change;
use super::searches::{Task, internal};
use crate::cause::{Case, Lab, Repair};
use crate::embedded::{Model, records};
use crate::engine::keys::text;
use crate::engine::script::Script;
use crate::findings::{FINDINGS, Finding};
use crate::registry::custom::{Custom, Question};
use crate::registry::names::Name;
use crate::registry::{GENERAL, Registry};

/// The longest search in the bounds of one path, if the design is expected to have its cause, and otherwise.
const LIKELY_TIME: Duration = Duration::from_secs(3);
const UNLIKELY_TIME: Duration = Duration::from_millis(150);
/// The longest search in one of the plan's probes.
const PROBE_TIME: Duration = Duration::from_millis(60);
const LONG_PROBE_TIME: Duration = Duration::from_millis(200);

/// The key that counts the brokers or members which start outside the ISR or the group.
const OUTSIDE: &str = "outside";

/// The key that counts a model's brokers or members, and its value.
fn nodes(custom: &Custom) -> Option<(&'static str, u64)> {
    ["brokers", "members"].into_iter().find_map(|key| Some((key, custom.bound(key)?.as_u64()?)))
}

/// A counterexample in a form that fits any design of its model.
pub(super) struct Stored {
    /// The name of its cause, or a rejected rule as `KEY=VALUE`.
    pub(super) about: String,
    /// The question that it was found in.
    origin: Question,
    /// How many of its brokers or members start inside, if the model has the key [`OUTSIDE`].
    inside: Option<u64>,
    /// The keys in which it differs from the general bounds.
    pub(super) bounds: Change,
    pub(super) property: usize,
    /// `None` if the model was edited, and no longer has the path's steps.
    pub(super) script: Option<Script>,
}

impl Stored {
    pub(super) fn all(registry: &Registry, protocol: &str) -> Vec<Self> {
        let Some(model) = Model::named(protocol) else { return Vec::new() };
        let build = |name: &str| {
            Question::parse(name).and_then(|question| registry.customize(&question)).expect("a built-in name is valid")
        };
        let general = build(&format!("{protocol}/fixed/{GENERAL}"));
        let load = |about: &str, configuration: &str, property: &str, path: &str| {
            let custom = build(configuration);
            let raised = custom.bounds.iter().zip(&general.bounds).filter(|(own, least)| own.value != least.value);
            let path = path.parse().expect("a stored path is valid");
            // A mistake can break an invariant in the path's own design, which need not be the hunted one.
            let script = catch_unwind(AssertUnwindSafe(|| internal(&custom).stored_script(&path).ok()));
            Self {
                about: about.to_owned(),
                inside: nodes(&custom).and_then(|(_, all)| all.checked_sub(custom.bound(OUTSIDE)?.as_u64()?)),
                origin: Question::parse(configuration).expect("a built-in name is valid"),
                bounds: Change(raised.map(|(key, _)| (key.name.clone(), text(&key.value))).collect()),
                property: custom.subject.find_property(property).expect("a stored path names its property"),
                script: script.ok().flatten(),
            }
        };
        let findings = FINDINGS.iter().filter(|finding| finding.notes.protocol == protocol);
        let findings = findings.map(|one| load(one.name, one.configuration, one.properties[0], one.path));
        let others =
            records(model).into_iter().map(|one| load(&one.about, &one.configuration, &one.property, &one.path));
        findings.chain(others).collect()
    }

    /// Lets the brokers or members that the path does not know start outside, so that no step waits for them.
    fn idle_among(&self, all: u64) -> Option<Change> {
        Some(Change(vec![(OUTSIDE.to_owned(), all.checked_sub(self.inside?)?.to_string())]))
    }

    /// True if the path still leads to its violation in its own design, within the bounds of `question`.
    fn fits(&self, lab: &Lab<'_>, question: &Question) -> bool {
        let base = Name { bounds: GENERAL, ..Name::of(&self.origin.base) }.to_string();
        let own = Question { base, bounds: question.bounds.clone(), ..self.origin.clone() };
        catch_unwind(AssertUnwindSafe(|| self.case(lab, own).is_some())).unwrap_or(false)
    }

    /// The violation of its property to which the path leads under this question.
    pub(super) fn case(&self, lab: &Lab<'_>, question: Question) -> Option<Case> {
        lab.case(question, self.property, self.script.as_ref()?)
    }
}

/// The bounds of stored paths that no longer lead to their violation.
pub(super) struct Misfit {
    question: Question,
    /// The properties of those paths, one bit each.
    properties: u64,
    /// True if the design is expected to have the cause of one of them.
    is_likely: bool,
}

impl Misfit {
    /// Its part of the time that is `left` for it and for `others` more.
    pub(super) fn time(&self, left: Duration, others: usize) -> Duration {
        if self.is_likely {
            return (left / 2).min(LIKELY_TIME);
        }
        (left / u32::try_from(others + 1).expect("there are few paths")).min(UNLIKELY_TIME)
    }
}

impl Hunt<'_> {
    /// Enters the violations to which the paths still lead. Returns the bounds of the others, the likeliest first.
    pub(super) fn replay_stored(&self) -> Vec<Misfit> {
        let mut paths: Vec<_> = self.stored.iter().filter(|_| self.options.replays_stored).collect();
        paths.sort_by_key(|stored| !self.is_asked_for(stored));
        let (mut misfits, mut others) = (IndexMap::<String, Misfit>::new(), Vec::new());
        // A short time limit must leave room for the searches that give the hunt its evidence.
        let (now, deadline) = (Instant::now(), self.limits.deadline.filter(|_| self.options.effort.is_none()));
        let half_time = deadline.map(|end| now + end.saturating_duration_since(now) / 2);
        let goes_on = || {
            half_time.is_none_or(|end| Instant::now() < end)
                && !self.has_found_wanted()
                && self.limits.stopped().is_none()
        };
        for stored in paths.into_iter().take_while(|_| goes_on()) {
            let Some((question, custom)) = self.bounds_of(stored) else {
                self.work().tally.stored.unfit += 1;
                continue;
            };
            let case = stored.case(&self.lab, question.clone());
            if let Some(script) = &stored.script {
                if case.is_some() || self.question.bounds.is_empty() || stored.fits(&self.lab, &question) {
                    self.work().tally.stored.replayed += 1;
                } else {
                    self.work().tally.stored.unfit += 1;
                }
                let violated = (0..custom.subject.properties().len())
                    .filter(|property| *property != stored.property)
                    .filter(|property| internal(&custom).follow(script, *property).is_some());
                // In another design, a finding's path may reach only a milder harm of that finding.
                let finding = Finding::named(&stored.about).filter(|_| case.is_none());
                for other in violated.filter_map(|property| self.lab.case(question.clone(), property, script)) {
                    let own = finding.filter(|finding| finding.properties.contains(&other.property_id()));
                    others.push((other, own.map(|finding| finding.name)));
                }
            } else {
                self.work().tally.stored.skipped += 1;
            }
            if let Some(case) = case {
                self.work().tally.note_stored(&case);
                let further = self.wanted_violation(stored, &case);
                self.triage_stored(case, Some(&stored.about));
                if let Some(case) = further {
                    self.triage_stored(case, None);
                }
            } else {
                let new = Misfit { question, properties: 0, is_likely: false };
                let misfit = misfits.entry(custom.subject.name().to_owned()).or_insert(new);
                misfit.properties |= 1 << stored.property;
                misfit.is_likely |= self.is_asked_for(stored) || self.lacks_fix(stored);
            }
        }
        // Most of these have a cause that a path of its own has already named.
        others.into_iter().take_while(|_| goes_on()).for_each(|(case, about)| self.triage_stored(case, about));
        self.found().entries.iter_mut().for_each(|entry| entry.is_stored = true);
        let short = self.plan.probes.iter().map(|bounds| (bounds, PROBE_TIME));
        let probes = short.chain(self.plan.long_probes.iter().map(|bounds| (bounds, LONG_PROBE_TIME)));
        for (bounds, time) in probes.take_while(|_| self.options.replays_stored && goes_on()) {
            let Some((question, _)) = self.within(bounds.clone()) else { continue };
            let properties = !self.found().unrepairable(self.question.unconditional);
            let probe = Misfit { question, properties, is_likely: false };
            let enter = (self.search_stored(&probe, time).search)();
            enter();
        }
        let mut misfits: Vec<_> = misfits.into_values().collect();
        misfits.sort_by_key(|misfit| !misfit.is_likely);
        misfits
    }

    /// A path ends at one harm. If `--until` names another property of its finding, searches the path's bounds for that.
    fn wanted_violation(&self, stored: &Stored, case: &Case) -> Option<Case> {
        let (subject, finding) = (&case.custom.subject, Finding::named(&stored.about)?);
        let id = finding.properties[1..]
            .iter()
            .find(|id| self.wanted.iter().any(|name| name == subject.property_name(id)))?;
        self.lab.searched(case.question.clone(), subject.find_property(id).ok()?, &self.lab.limits)
    }

    pub(super) fn search_stored(&self, misfit: &Misfit, time: Duration) -> Task<'_> {
        let (_, own) = self.with_fixes(&misfit.question, &[]);
        let fixes = self.fixes(&|found, repair| found.hides_cause(repair, &own));
        let (question, custom) = self.with_fixes(&misfit.question, &fixes);
        let wanted = misfit.properties;
        let search = move |custom: &Custom| self.survey(custom, wanted, time);
        Task::new(custom, time, search, move |custom, searched| {
            self.enter((&question, custom), &searched, &fixes);
            let tally = &mut self.work().tally;
            tally.stored.searched += 1;
            if searched.counted.cut.is_none() && searched.counted.failed == 0 {
                tally.exhaust(custom, &searched);
            }
        })
    }

    /// The user's design in the path's bounds, raised as far as the pins need, and without the events that are off.
    fn bounds_of(&self, stored: &Stored) -> Option<(Question, Custom)> {
        let mut bounds = stored.bounds.clone();
        bounds.0.retain(|(key, _)| !self.plan.off.contains_key(key));
        let is_valid = |bounds: &Change| self.within(bounds.clone()).is_some();
        let raised = self.plan.raised(&bounds, &self.general, &self.question.bounds, &is_valid);
        let (question, custom) = self.within(raised.clone())?;
        let idle =
            nodes(&custom).filter(|_| !self.question.bounds.is_empty()).and_then(|(_, all)| stored.idle_among(all));
        let idle = idle.and_then(|idle| self.within(raised.with(&idle)));
        idle.filter(|(idle, _)| stored.fits(&self.lab, idle)).or(Some((question, custom)))
    }

    /// True if the path is about the cause of `--until`, the user's mutant or one of the user's rules.
    fn is_asked_for(&self, stored: &Stored) -> bool {
        let about = Some(stored.about.as_str());
        let fix = Finding::named(&stored.about).and_then(|finding| finding.notes.rule);
        let mutant = Name::of(&self.question.base).mutant;
        let is_undone = |bug: &Bug| {
            mutant.is_some() && bug.mutant.as_deref() == mutant
                || self.base.has_changed(&bug.key())
                || bug.fixed_rules().any(|(key, _)| self.base.has_changed(key))
        };
        self.wanted.contains(&stored.about)
            || mutant == about
            || history().bugs.iter().any(|bug| bug.id == stored.about && is_undone(bug))
            || self.base.has_changed_to(&stored.about)
            || fix.is_some_and(|(key, _)| self.base.has_changed(key)) && self.lacks_fix(stored)
    }

    fn lacks_fix(&self, stored: &Stored) -> bool {
        Finding::named(&stored.about).and_then(Repair::of).is_some_and(|fix| self.repairs.contains(&fix))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_path_still_fails_with_one_more_idle_broker_or_member() {
        let registry = Registry::shipped();
        let (lab, mut lost) = (Lab::quick(&registry), Vec::new());
        for model in crate::embedded::MODELS.iter().map(Model::name) {
            for stored in Stored::all(&registry, model) {
                let (mut question, custom) =
                    (stored.origin.clone(), registry.customize(&stored.origin).expect("valid"));
                let Some((key, count)) = nodes(&custom) else { continue };
                question.bounds.push((key.to_owned(), (count + 1).to_string()));
                question.bounds.extend(stored.idle_among(count + 1).unwrap_or_default().0);
                // Convergence is judged only after every broker or member has acted, so there none can stay idle.
                let id = custom.subject.properties()[stored.property].id;
                let is_convergence = ["L", "P7", "G5", "T9", "T10"].iter().any(|start| id.starts_with(start));
                if !is_convergence && registry.customize(&question).is_ok() && stored.case(&lab, question).is_none() {
                    lost.push(format!("{model} {}", stored.about));
                }
            }
        }
        assert!(lost.is_empty(), "{lost:?}");
    }
}
