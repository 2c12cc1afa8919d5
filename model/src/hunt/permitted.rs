//! Shows the loss that a user's setting permits, such as unclean elections.
//!
//! The property is switched off after such an event, so the other searches cannot find the loss. These walks check it anyway.

use fencepost_engine::path::Indices;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::{ComparedConfig, Question};

use super::find::Finder;
use super::plan::Permit;
use super::searches::{SAMPLE_STEPS, Task};
use super::triage::Care;

impl Finder<'_> {
    /// A setting whose loss has no entry yet.
    pub(super) fn open_permit(&self, random: &mut Random) -> Option<&Permit> {
        let found = self.found();
        let is_shown = |when: &str| found.entries.iter().any(|entry| entry.cause().permitted() == Some(when));
        let open: Vec<_> = self.design.plan.permits.values().filter(|permit| !is_shown(&permit.when)).collect();
        random.choose(open.len()).map(|index| open[index])
    }

    pub(super) fn seek_permitted<'h>(
        &'h self,
        permit: &'h Permit,
        question: &Question,
        mut random: Random,
    ) -> Task<'h> {
        let fixes = self.fixes(&|_, _| false);
        // The same faults can also violate the properties that stay on.
        if random.choose(2) == Some(0) {
            return self.sample(question, fixes, None, Vec::new(), random);
        }
        let own = Question { unconditional: true, ..question.clone() };
        let (_, config) = self.design.with_fixes(&own, &fixes);
        let property = config.instance.find_property(&permit.property).expect("the plan names a property");
        let search = move |config: &ComparedConfig| {
            let sample = config.instance.sample(&Indices(vec![0]), &mut random, SAMPLE_STEPS, 0, &self.limits);
            self.design.diagnoser.case(own, property, &config.instance.script(sample.violations.get(&property)?))
        };
        Task::new(config, self.sample_time(), search, move |_, case| {
            let permitted = case.filter(|case| self.design.diagnoser.permitted(case).is_some());
            let entry = permitted.and_then(|case| self.examine(&case, &[], Care::Full));
            if let Some(entry) = entry.filter(|entry| entry.cause().permitted() == Some(&permit.when)) {
                self.work().tally.note_permitted(&entry.case.config, &self.design.config, &permit.when);
                self.record(entry);
            }
        })
    }
}
