//! Looks for endless work in a fixed variant, with [fair runs](fencepost_engine::fair) from the states of random walks.

use fencepost_engine::fair;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::ComparedConfig;

use super::find::Finder;
use super::searches::{SAMPLE_STEPS, Task};

/// Most stalls need certain faults, but no rare order. So these walks are this many times fewer than a sample's.
const FEWER: u16 = 20;

impl Finder<'_> {
    /// Other variants have stalls whose causes are not recorded.
    pub(super) fn takes_fair_runs(&self) -> bool {
        self.design.is_fixed_variant && self.design.config.instance.has_goals()
    }

    /// Returns `None` if the drawn bounds are invalid.
    pub(super) fn seek_stalls(&self, mut random: Random) -> Option<Task<'_>> {
        let (size, levels) = self.design.plan.draw(&mut random, None);
        let (mut question, mut config) = self.design.within(self.design.plan.combine(size, &levels))?;
        // A known stall can hide a new one, but so can its fix.
        let keeps_causes = random.choose(2) == Some(0);
        let fixes = self.fixes(&|_, _| keeps_causes);
        if !fixes.is_empty() {
            (question, config) = self.design.with_fixes(&question, &fixes);
        }
        let steps = SAMPLE_STEPS / usize::from(FEWER);
        let search = move |config: &ComparedConfig| config.instance.fair_runs(&mut random, steps, &self.limits);
        Some(Task::new(config, 2 * self.sample_time() / FEWER.into(), search, move |config, runs| {
            self.work().tally.fair_runs += runs.decided;
            for path in &runs.stalls {
                let case = self.design.diagnoser.case(question.clone(), fair::PROPERTY, &config.instance.script(path));
                self.triage(&case.expect("a fair run can be repeated"), &fixes);
            }
        }))
    }
}
