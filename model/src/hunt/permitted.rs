//! Shows the loss that a user's setting permits, such as unclean elections.
//!
//! The property is switched off after such an event, so the other searches cannot find the loss. These searches check it anyway.

use std::time::Duration;

use fencepost_engine::effort;
use fencepost_engine::path::Indices;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::{ComparedConfig, Question};

use super::find::Finder;
use super::plan::Permit;
use super::searches::{SAMPLE_STEPS, Task};
use super::triage::Care;
use crate::cause::Case;

/// For the exhaustive search of one set of faults.
const SEARCH_TIME: Duration = Duration::from_millis(200);

impl Finder<'_> {
    fn is_shown(&self, permit: &Permit) -> bool {
        self.found().entries.iter().any(|entry| entry.cause().permitted() == Some(&permit.when))
    }

    /// A setting whose loss has no entry yet.
    pub(super) fn open_permit(&self, random: &mut Random) -> Option<&Permit> {
        let open: Vec<_> = self.design.plan.permits.values().filter(|permit| !self.is_shown(permit)).collect();
        random.choose(open.len()).map(|index| open[index])
    }

    /// If such a loss fails the hunt, searches the smallest size for it, so that no effort is too low to show it.
    pub(super) fn search_refused(&self) {
        let (plan, diagnoser) = (&self.design.plan, &self.design.diagnoser);
        for permit in plan.permits.values().filter(|_| self.policy.unconditional) {
            for faults in permit.with.iter().take_while(|_| !self.is_shown(permit)) {
                let Some((question, config)) = self.design.within(plan.sizes[0].clone().with(faults)) else { continue };
                let property = config.instance.find_property(&permit.property).expect("the plan names a property");
                let own = Question { unconditional: true, ..question };
                let case = effort::within(SEARCH_TIME, || diagnoser.searched(own, property, &self.limits));
                self.enter_permitted(permit, case, Care::Brief);
            }
        }
    }

    fn enter_permitted(&self, permit: &Permit, violation: Option<Case>, care: Care) {
        let permitted = violation.filter(|case| self.design.diagnoser.permitted(case).is_some());
        let entry = permitted.and_then(|case| self.examine(&case, &[], care));
        if let Some(entry) = entry.filter(|entry| entry.cause().permitted() == Some(&permit.when)) {
            self.work().tally.note_permitted(&entry.case.config, &self.design.config, &permit.when);
            self.record(entry);
        }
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
        Task::new(config, self.sample_time(), search, move |_, case| self.enter_permitted(permit, case, Care::Full))
    }
}
