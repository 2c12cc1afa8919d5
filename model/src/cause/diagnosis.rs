//! The one function that names a violation's cause. `docs/internals/causes.md` has its decision table.

use fencepost_bugs::Bug;
use fencepost_engine::path::Indices;
use fencepost_registry::ComparedInstance;
use fencepost_registry::config::Question;

use super::fitting_limits;
use super::limits::judges_a_handler;
use super::repair::fixed_bugs;
use super::{Case, Cause, Diagnoser, Repair, rejected_in};

/// What every command and report says about the cause of one violation.
#[derive(Clone, Debug)]
pub struct Diagnosis {
    pub cause: Cause,
    /// The bug of Kafka's history that the user's rules or mutant have brought back. The cause is still new in the design.
    pub(super) undone: Option<Cause>,
    /// True if the cause is a bug that came after the design's release. That release is then not blamed for it.
    pub came_later: bool,
    /// The name of the violated property.
    pub(crate) property: &'static str,
}

impl Diagnosis {
    /// A cause before [`Diagnoser::diagnose`] has confirmed it, as a hunt has it while it searches.
    pub(crate) fn preliminary(cause: Cause, case: &Case) -> Self {
        Self { cause, undone: None, came_later: false, property: case.property_name() }
    }

    /// The finding, bug, limit or permission that a report may name.
    pub fn known(&self) -> Option<&Cause> {
        self.undone.as_ref().or(Some(&self.cause).filter(|cause| !cause.is_new() && !self.came_later))
    }

    pub fn kafka_bug(&self) -> Option<&'static Bug> {
        self.known()?.kafka_bug()
    }
}

impl Diagnoser<'_> {
    /// Names the cause. Unless it is on record, the experiments first shrink the path and all bounds, even pinned ones,
    /// because a property can have several causes within large bounds. A known cause must also fit the path as it was
    /// given, which is the one that the user sees.
    pub fn diagnose(&self, case: &Case) -> Diagnosis {
        let cause = self.recorded(case).filter(|_| self.uses_record).unwrap_or_else(|| {
            let cause = self.single_cause(case);
            if cause.is_new() {
                let earlier = || self.uses_record.then(|| self.quickened().reached_earlier(&cause, case))?;
                return self.quickened().overlapping_bugs(case).or_else(earlier).unwrap_or(cause);
            }
            // A handler's unknown mistake can open a way to a known bug that Kafka does not have.
            let is_ours = matches!(cause, Cause::Finding(_) | Cause::Limit(_));
            let of_handlers = |id| judges_a_handler(&case.config, id);
            if is_ours && self.quickened().follows_a_new_cause(case, &of_handlers) { Cause::Unknown } else { cause }
        });
        let undone = self.undone(&cause, case);
        // The name has only the rules that differ from its design, however the question has spelled them.
        let came_later = cause.is_later_than(case.config.question());
        Diagnosis { undone, came_later, ..Diagnosis::preliminary(cause, case) }
    }

    /// [`Self::diagnose`] for a path. Returns `None` if its model cannot repeat steps, as that of another crate cannot.
    pub(crate) fn diagnose_path(
        &self,
        instance: &dyn ComparedInstance,
        path: &Indices,
        property: &str,
    ) -> Option<Diagnosis> {
        Some(self.diagnose(&self.case_at(instance, path, property)?))
    }

    /// A bug's own example has that bug, and so has a configuration that a finding lists.
    fn recorded(&self, case: &Case) -> Option<Cause> {
        // The record describes no patch.
        if case.config.is_patched {
            return None;
        }
        let name = &Question { is_unpatched: false, ..case.config.question().clone() }.to_string();
        let id = case.property_id();
        let has_steps = |path: &&str| path.parse::<Indices>().is_ok_and(|own| own.0.starts_with(&case.path.0));
        let example = |bug: &'static Bug| {
            let [design, property, path @ ..] = &bug.example[..] else { return None };
            let own = || self.registry.resolve(&format!("{}/{design}", bug.protocol));
            let is_own = path.first().map_or(*property == id, has_steps) && own().is_ok_and(|own| own.name() == name);
            let fix = Repair::of(bug).filter(|fix| is_own && !self.survives(case, [fix]))?;
            let is_in_release = fix.kafka_bugs(&case.config).contains(&bug);
            Some(if is_in_release { Cause::FixedInKafka(bug, fix) } else { Cause::Design(fix) })
        };
        let lists_it = |one: &&Bug| {
            one.properties.contains(&id) && (one.shows_in(case.config.model(), name) || one.story().0 == name)
        };
        let finding = || Bug::modelled_findings().filter(lists_it).map(Cause::Finding).find(|cause| cause.fits(case));
        fixed_bugs(&case.config).find_map(example).or_else(finding)
    }

    /// A rule or a patch of the user's can open a shorter way to a known cause. That cause's conditions are then on the path, and its
    /// fix stops the violation although the rule stays. A rule that has a flaw on record keeps the blame.
    fn reached_earlier(&self, cause: &Cause, case: &Case) -> Option<Cause> {
        let Cause::Design(undoing @ (Repair::Rule { .. } | Repair::Patch)) = cause else { return None };
        let has_flaw = !rejected_in(&case.config).is_empty() || self.undone(cause, case).is_some();
        if has_flaw || !undoing.undoes_a_change(&case.config) {
            return None;
        }
        let has_harm = |one: &&Bug| one.protocol == case.config.model() && one.properties.contains(&case.property_id());
        let findings = Bug::modelled_findings().filter(has_harm).map(Cause::Finding).filter(|known| known.fits(case));
        let stops = |fix: Repair| {
            !matches!(undoing, Repair::Rule { key, .. } if fix.changes(key))
                && !self.survives(case, [&fix])
                && self.remaining(&self.lowered(case.clone()), [&fix]).is_none()
        };
        findings.chain(fitting_limits(case).map(Cause::Limit)).find(|known| known.repair().is_some_and(stops))
    }

    /// The repair is the bug's fix, its own key, or today's value of a rule that several fixes have changed.
    fn undone(&self, cause: &Cause, case: &Case) -> Option<Cause> {
        let (bugs, repair) = (Bug::past().filter(|bug| cause.brings_back(bug.name, case)), cause.repair()?);
        let stops = |fix: &Repair| *fix == repair || !self.survives(case, [fix]);
        let fixes = bugs.filter_map(|bug| Some((bug, Repair::of(bug).filter(stops)?)));
        let (bug, fix) = fixes.min_by_key(|(bug, fix)| (*fix != repair, bug.violates.is_empty()))?;
        Some(Cause::FixedInKafka(bug, fix))
    }
}
