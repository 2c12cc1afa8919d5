//! The entry points of a replica. Each runs a handler, and then shows its input and its result to the
//! [`monitor`].
//!
//! A whole cleaning round can be one step of the model. The monitor still sees each of its parts.

use super::added::Added;
use super::bounds::{Isolation, Setting};
use super::broker::{Broker, Effect};
use super::labels::Trail;
use super::log::Log;
use super::message::{Msg, Timer};
use super::monitor;
use super::mutant::Mutant;
use super::recopy::{Output, Pass, Rewrite};
use super::recovery::{Moment, recover_swap};
use super::round::Round;
use super::transactions::Tracker;
#[cfg(test)]
use crate::protocols::shared::corruption;
use crate::protocols::shared::tunable::Bugs;

impl Broker {
    /// Handles a local event, such as a write, a step of the cleaner or a fault.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Effect {
        self.time_out_with(setting, &Added::default(), timer)
    }

    pub(super) fn time_out_with(&mut self, setting: &Setting, added: &Added, timer: Timer) -> Effect {
        self.time_out_from(&self.clone(), setting, added, timer)
    }

    /// Like [`Self::time_out_with`], for a caller that already has `before`, a copy of this replica.
    pub(super) fn time_out_from(&mut self, before: &Self, setting: &Setting, added: &Added, timer: Timer) -> Effect {
        let mut step = Step { setting, added, before, broker: self, effect: Effect::default() };
        match timer {
            Timer::Clean { entries } => step.whole_round(entries),
            Timer::CleanGroup => {
                step.group(&before.log);
                step.broker.observe_tracker(setting, before);
            }
            Timer::Crash { moment, .. } if moment != Moment::Between => {
                step.interrupted_group(moment);
                step.event(&step.broker.log.clone(), timer);
            }
            _ => step.event(&before.log, timer),
        }
        step.broker.tidy_history(setting);
        step.effect
    }

    /// Handles a message from the consumer or the other replica.
    pub fn receive(&mut self, setting: &Setting, msg: Msg) -> Effect {
        self.receive_with(setting, &Added::implied_by(setting.rules), msg)
    }

    pub(super) fn receive_with(&mut self, setting: &Setting, added: &Added, msg: Msg) -> Effect {
        let mut effect = Effect::default();
        if let Msg::Fetch { from } = msg {
            effect.sends = Some(self.serve_consumer(setting, added, from, &mut effect.trail));
            return effect;
        }
        let before = self.clone();
        effect.sends = self.handle_message(setting, added, msg, &mut effect.trail);
        #[cfg(test)]
        corruption::apply(&before, &msg, &mut effect.sends, self);
        self.observe_message(setting, &before, msg, &mut effect.sends);
        self.tidy_history(setting);
        effect
    }

    /// Responds to the consumer's fetch. The replica stays as it is, so a step property judges the response.
    pub(super) fn serve_consumer(&self, setting: &Setting, added: &Added, from: u8, trail: &mut Trail) -> Msg {
        let isolation = setting.bounds.reader.unwrap_or(Isolation::ReadUncommitted);
        let response = &mut self.read_with(setting, added, isolation, from, trail);
        #[cfg(test)]
        corruption::apply(self, &from, response, &mut self.clone());
        *response
    }
}

/// A local event in progress. Each method's `log` is the replica's log before that part of the event.
struct Step<'a> {
    setting: &'a Setting,
    added: &'a Added,
    before: &'a Broker,
    broker: &'a mut Broker,
    effect: Effect,
}

impl Step<'_> {
    fn event(&mut self, log: &Log, timer: Timer) {
        self.handle(timer);
        self.broker.observe_event(self.setting, (log, &self.before.world), timer);
    }

    #[inline]
    fn handle(&mut self, timer: Timer) {
        let round = self.broker.round;
        self.broker.handle_timer(self.setting, self.added, timer, &mut self.effect);
        #[cfg(test)]
        corruption::apply(self.before, &timer, &mut (), self.broker);
        self.broker.observe_round(self.setting, self.before, round.as_ref(), timer);
    }

    fn whole_round(&mut self, entries: u8) {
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
        let (broker, trail) = (&mut *self.broker, &mut self.effect.trail);
        let Some((mut output, round)) = broker.rewritten(self.setting, self.added, trail) else { return };
        #[cfg(test)]
        corruption::apply(self.before, &round, &mut output.batches, broker);
        broker.pass(self.setting, &round).observe_copy(monitor::Scanned::since(self.before), &mut output, trail);
        broker.swap_group(self.added, log, &output, round, trail);
        #[cfg(test)]
        corruption::apply(self.before, &Timer::CleanGroup, &mut (), broker);
        broker.observe_swap(self.setting, log, &output, &round);
    }

    /// Like [`Self::group`], but the broker crashes at `moment` of the swap.
    fn interrupted_group(&mut self, moment: Moment) {
        let (broker, log, unseen) = (&mut *self.broker, &self.before.log, &mut Trail::default());
        let Some((mut output, round)) = broker.rewritten(self.setting, self.added, unseen) else { return };
        // A cleaner that fails while it copies the group never begins the swap.
        if output.failed {
            return;
        }
        broker.pass(self.setting, &round).observe_copy(monitor::Scanned::since(self.before), &mut output, unseen);
        recover_swap(&mut broker.log, &output, moment, self.added.bugs(self.setting), &mut self.effect.trail);
        broker.swap_snapshots(self.added, log, &output, moment);
        broker.observe_recovery(self.setting, log, &output, &round);
    }
}

impl Pass<'_> {
    /// Rewrites the round's next group of segments. The same `tracker` must be passed for all groups of a round.
    #[must_use]
    pub fn clean(&self, tracker: &mut Tracker, trail: &mut Trail) -> Output {
        let scanned = monitor::Scanned { log: self.log, from: self.round.next, earlier: *tracker };
        let mut output = Rewrite::new(*self, &Added::implied_by(self.setting.rules)).clean(tracker, trail);
        self.observe_copy(scanned, &mut output, trail);
        output
    }
}

/// Changes `log` to the result of recovering from a crash at `moment`, while `output` was being swapped in.
///
/// Returns true if `swap-survives-crash` (S15) holds: the group is now the old segments, the new segment, or the new
/// segment followed by a suffix of the old ones.
#[must_use]
pub fn recover(log: &mut Log, output: &Output, moment: Moment, mutant: Mutant, trail: &mut Trail) -> bool {
    let before = log.clone();
    recover_swap(log, output, moment, Bugs::of([mutant]), trail);
    *log == before || monitor::is_recovered(&before, log, output)
}
