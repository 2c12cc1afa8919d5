//! The entry points of a replica. Each runs a handler of [`next`], and then shows its input and its result to the
//! [`monitor`].
//!
//! A whole cleaning round can be one step of the model. The monitor still sees each of its parts.

use super::bounds::Isolation;
use super::broker::{Broker, Effect};
use super::labels::Labels;
use super::log::Log;
use super::message::{Msg, Timer};
use super::recovery::{Moment, recover_swap};
use super::round::Round;
use super::{Setting, monitor, next};
#[cfg(test)]
use fencepost_unit_tests::corruption;

impl Broker {
    /// Takes a step that the replica starts by itself.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Effect {
        self.time_out_from(&self.clone(), setting, timer)
    }

    /// Like [`Self::time_out`], for a caller that already has `before`, a copy of this replica.
    pub(crate) fn time_out_from(&mut self, before: &Self, setting: &Setting, timer: Timer) -> Effect {
        let mut step = Step { setting, before, broker: self, effect: Effect::default() };
        match timer {
            // These handlers call the monitor between their parts.
            Timer::Clean { .. } | Timer::CleanGroup => next::replica_starts(&mut step, timer),
            Timer::Crash { moment, .. } if moment != Moment::Between => {
                step.interrupted_group(moment);
                step.event(&step.broker.log.clone(), timer);
            }
            _ => step.event(&before.log, timer),
        }
        step.broker.tidy_history(setting);
        step.effect
    }

    pub fn receive(&mut self, setting: &Setting, msg: Msg) -> Effect {
        let mut effect = Effect::default();
        if let Msg::Fetch { from } = msg {
            effect.sends = Some(self.serve_consumer(setting, from, &mut effect.labels));
            return effect;
        }
        let before = self.clone();
        effect.sends = next::replica_receives(self, setting, msg, &mut effect.labels);
        #[cfg(test)]
        corruption::apply(&before, &msg, &mut effect.sends, self);
        self.observe_message(setting, &before, msg, &mut effect.sends);
        self.tidy_history(setting);
        effect
    }

    /// Responds to the consumer's fetch. The replica stays as it is, so a step property judges the response.
    pub(crate) fn serve_consumer(&self, setting: &Setting, from: u8, labels: &mut Labels) -> Msg {
        let isolation = setting.bounds.reader.unwrap_or(Isolation::ReadUncommitted);
        let response = &mut self.read(setting, isolation, from, labels);
        #[cfg(test)]
        corruption::apply(self, &from, response, &mut self.clone());
        *response
    }
}

/// A local event in progress. Each method's `log` is the replica's log before that part of the event.
pub(crate) struct Step<'a> {
    pub(crate) setting: &'a Setting,
    before: &'a Broker,
    pub(crate) broker: &'a mut Broker,
    pub(crate) effect: Effect,
}

impl Step<'_> {
    fn event(&mut self, log: &Log, timer: Timer) {
        self.handle(timer);
        self.broker.observe_event(self.setting, (log, &self.before.world), timer);
    }

    #[inline]
    fn handle(&mut self, timer: Timer) {
        let round = self.broker.round;
        next::replica_starts(self, timer);
        self.broker.tidy_snapshots(self.setting);
        #[cfg(test)]
        corruption::apply(self.before, &timer, &mut (), self.broker);
        self.broker.observe_round(self.setting, self.before, round.as_ref(), timer);
    }

    pub(super) fn next_group(&mut self) {
        self.group(&self.before.log);
        self.broker.observe_tracker(self.setting, self.before);
    }

    pub(super) fn whole_round(&mut self, entries: u8) {
        self.handle(Timer::StartRound);
        self.handle(Timer::BuildMap { entries });
        self.group(&self.before.log);
        while self.broker.round.as_ref().is_some_and(Round::has_group) {
            self.group(&self.broker.log.clone());
        }
        self.effect.round = self.broker.round;
        self.handle(Timer::FinishRound);
    }

    /// Rewrites the round's next group of segments, and swaps it in.
    fn group(&mut self, log: &Log) {
        let (broker, labels) = (&mut *self.broker, &mut self.effect.labels);
        let Some((mut output, round)) = broker.rewritten(self.setting, labels) else { return };
        #[cfg(test)]
        corruption::apply(self.before, &round, &mut output.batches, broker);
        broker.pass(self.setting, &round).observe_copy(monitor::Scanned::since(self.before), &mut output, labels);
        broker.swap_group(self.setting, log, &output, round, labels);
        #[cfg(test)]
        corruption::apply(self.before, &Timer::CleanGroup, &mut (), broker);
        broker.observe_swap(self.setting, log, &output, &round);
    }

    /// Like [`Self::group`], but the broker crashes at `moment` of the swap.
    fn interrupted_group(&mut self, moment: Moment) {
        let (broker, log, unseen) = (&mut *self.broker, &self.before.log, &mut Labels::default());
        let Some((mut output, round)) = broker.rewritten(self.setting, unseen) else { return };
        // A cleaner that fails while it copies the group never begins the swap.
        if output.failed {
            return;
        }
        broker.pass(self.setting, &round).observe_copy(monitor::Scanned::since(self.before), &mut output, unseen);
        recover_swap(&mut broker.log, &output, moment, self.setting.bugs, &mut self.effect.labels);
        broker.swap_snapshots(self.setting, log, &output, moment);
        broker.observe_recovery(self.setting, log, &output, &round);
    }
}
