//! The one function that names a violation's cause. `docs/internals/causes.md` has its decision table.

use fencepost_fixtures::variants::history::{Bug, history};

use super::repair::fixed_bugs;
use super::{Case, Cause, Lab, Repair, bug_on_path};
use crate::engine::path::Indices;
use crate::findings::{FINDINGS, Finding};
use crate::registry::Subject;
use crate::registry::custom::Question;
use crate::registry::names::Name;

/// What every command and report says about the cause of one violation.
#[derive(Clone, Debug)]
pub(crate) struct Diagnosis {
    pub(crate) cause: Cause,
    /// The bug of Kafka's history that the user's rules or mutant have brought back. The cause is still new in the design.
    pub(super) undone: Option<Cause>,
    /// True if the cause is a bug that came after the design's release. That release is then not blamed for it.
    pub(crate) came_later: bool,
    /// The name of the violated property.
    pub(crate) property: &'static str,
}

impl Diagnosis {
    /// A cause before [`Lab::diagnose`] has confirmed it, as a hunt has it while it searches.
    pub(crate) fn preliminary(cause: Cause, case: &Case) -> Self {
        Self { cause, undone: None, came_later: false, property: case.property_name() }
    }

    /// The finding, bug, limit or permission that a report may name.
    pub(crate) fn known(&self) -> Option<&Cause> {
        self.undone.as_ref().or(Some(&self.cause).filter(|cause| !cause.is_new() && !self.came_later))
    }

    pub(crate) fn kafka_bug(&self) -> Option<&'static Bug> {
        self.known()?.kafka_bug()
    }
}

impl Lab<'_> {
    /// Names the cause. Unless it is on record, the experiments first shrink the path and all bounds, even pinned ones,
    /// because a property can have several causes within large bounds. A known cause must also fit the path as it was
    /// given, which is the one that the user sees.
    pub(crate) fn diagnose(&self, case: &Case) -> Diagnosis {
        let recorded = self.recorded(case).filter(|_| self.uses_record);
        let cause = match &recorded {
            // The design has this bug only through a mutant or a changed rule.
            Some(Cause::FixedInKafka(bug, fix)) if !fix.kafka_bugs(&case.custom).contains(bug) => {
                Cause::Design(fix.clone())
            }
            Some(cause) => cause.clone(),
            None => match self.single_cause(case) {
                cause if cause.is_new() => self.quickened().overlapping_bugs(case).unwrap_or(cause),
                cause => cause,
            },
        };
        let undone = recorded.filter(|_| cause.is_new()).or_else(|| self.undone(&cause, case));
        // The name has only the rules that differ from its design, however the question has spelled them.
        let came_later = cause.is_later_than(&Question::parse(case.custom.subject.name()).expect("it is a name"));
        Diagnosis { undone, came_later, ..Diagnosis::preliminary(cause, case) }
    }

    /// [`Self::diagnose`] for a path. Returns `None` if its model cannot repeat steps, as that of another crate cannot.
    pub(crate) fn diagnose_path(&self, subject: &dyn Subject, path: &Indices, property: &str) -> Option<Diagnosis> {
        Some(self.diagnose(&self.case_at(subject, path, property)?))
    }

    /// A bug's own steps have that bug.
    fn recorded(&self, case: &Case) -> Option<Cause> {
        let (name, id) = (case.custom.subject.name(), case.property_id());
        let has_these_steps = |path: &str| path.parse::<Indices>().is_ok_and(|own| own.0.starts_with(&case.path.0));
        let is_finding = |finding: &&Finding| {
            let own = [(finding.configuration, finding.path), finding.story()];
            finding.properties.contains(&id) && own.iter().any(|(own, path)| *own == name && has_these_steps(path))
        };
        let own = Name::of(&case.question.base);
        let example = |bug: &'static Bug| {
            let design = match (&bug.example[..], &bug.shown_by) {
                ([design, _, path], _) => has_these_steps(path).then(|| design.clone()),
                ([design, property], _) => (property == id).then(|| design.clone()),
                (_, Some([bounds, property])) if property == id => own
                    .mutant
                    .filter(|mutant| bug.mutant.as_deref() == Some(mutant))
                    .map(|mutant| format!("{}+{mutant}/{bounds}", own.variant)),
                _ => None,
            };
            let design = design.filter(|design| design.contains(&format!("/{}", own.bounds)))?;
            let is_own =
                self.registry.resolve(&format!("{}/{design}", bug.protocol)).is_ok_and(|one| one.name() == name);
            let fix = Repair::of_bug(bug).filter(|fix| is_own && !self.survives(case, [fix]))?;
            Some(Cause::FixedInKafka(bug, fix))
        };
        let example = || fixed_bugs(&case.custom).find_map(example);
        let stored = || stored_finding(name, id).map(Cause::Finding).filter(|cause| cause.fits(case));
        FINDINGS.iter().find(is_finding).map(Cause::Finding).or_else(example).or_else(stored)
    }

    fn undone(&self, cause: &Cause, case: &Case) -> Option<Cause> {
        let Cause::Design(repair) = cause else { return None };
        if let Some(bug) = bug_on_path(repair.historic_bugs(&case.custom), case) {
            return Some(Cause::FixedInKafka(bug, repair.clone()));
        }
        // The repair can also be a bug's own key, or today's value of a rule that several fixes have changed.
        history().bugs.iter().filter(|bug| cause.brings_back(&bug.id, case)).find_map(|bug| {
            let fix = Repair::of_bug(bug).filter(|fix| !self.survives(case, [fix]))?;
            Some(Cause::FixedInKafka(bug, fix))
        })
    }
}

/// The finding whose file lists this property of this configuration.
pub(crate) fn stored_finding(configuration: &str, property: &str) -> Option<&'static Finding> {
    FINDINGS.iter().find(|finding| finding.properties.contains(&property) && finding.shows_in(configuration))
}
