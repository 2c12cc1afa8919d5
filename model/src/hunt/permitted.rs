//! Shows the loss that a user's setting permits, such as unclean elections.
//!
//! The property is switched off after such an event, so the other searches cannot find the loss. These walks check it anyway.

use super::plan::Permit;
use super::{Hunt, SAMPLE_STEPS};
use crate::cause::repaired;
use crate::engine::path::Indices;
use crate::engine::simulate::Random;
use crate::registry::custom::Question;

impl Hunt<'_> {
    /// A setting whose loss has no entry yet.
    pub(super) fn open_permit(&self, random: &mut Random) -> Option<&Permit> {
        let found = self.found();
        let is_shown = |when: &str| found.entries.iter().any(|entry| entry.cause.permitted() == Some(when));
        let open: Vec<_> = self.plan.permits.values().filter(|permit| !is_shown(&permit.when)).collect();
        random.choose(open.len()).map(|index| open[index])
    }

    pub(super) fn seek_permitted(&self, permit: &Permit, question: &Question, levels: &[usize], random: &mut Random) {
        let fixes = self.fixes(&|_, _| false);
        self.sample(question, &fixes, None, levels, random);
        let own = Question { unconditional: true, ..question.clone() };
        let custom = self.lab.registry.customize(&repaired(&own, &fixes)).expect("the conditions can be dropped");
        let Some(internal) = custom.subject.internal() else { return };
        let property = custom.subject.find_property(&permit.property).expect("the plan names a property");
        let sample = internal.sample(&Indices(vec![0]), random, SAMPLE_STEPS, 0, &self.options.limits);
        let case =
            sample.violations.get(&property).and_then(|path| self.lab.case(own, property, &internal.script(path)));
        let entry = case.filter(|case| self.lab.permitted(case).is_some()).and_then(|case| self.examine(case, &[]));
        if let Some(entry) = entry.filter(|entry| entry.cause.permitted() == Some(&permit.when)) {
            self.work().tally.note_permitted(&entry.case.custom, &self.design, &permit.when);
            self.record(entry);
        }
    }
}
