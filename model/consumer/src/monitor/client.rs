//! Checks `poll-returns-fetched` (P5-poll), `position-follows-calls` (P5-position), `consumer-keeps-fetching` (P7e),
//! `requests-carry-epochs` (P5-epochs), and the divergent offset for `truncation-throws` (P5-exception).

use fencepost_terms::variants::Detection;

use super::{Step, is_hidden};
use crate::bounds::Commits;
use crate::budget::Budget;
use crate::client::{State, Thrown};
use crate::log::{Epoch, EpochEnd, Offset, UNDEFINED};
use crate::message::{Fetched, Input, Msg, NOBODY, Purpose, Refusal, Spec, Target, Timer};
use crate::properties::{EPOCHS, EXCEPTION, POLL, POSITION, PROGRESS};
use fencepost_engine::parts::breaches::{Breaches, require};

impl Step<'_> {
    pub(crate) fn check(&self, found: &mut Breaches) {
        self.check_poll(found);
        self.check_position(found);
        self.check_epochs(found);
        self.check_last_seen(found);
        self.check_reset(found);
        self.check_divergence(found);
        self.check_reaction(found);
        self.check_requests(found);
    }

    fn check_poll(&self, found: &mut Breaches) {
        let (from, next, returned) = (self.before.position.offset, self.after.position.offset, &self.effect.records);
        let is_exact = match self.input {
            Input::Message(Msg::FetchReply(way, fetch, Fetched::Records { log, to, .. })) if from != next => {
                let due = log
                    .iter()
                    .filter(|(at, record)| (from..next).contains(at) && !is_hidden(self.setting, log, *at, *record));
                self.is_open(way)
                    && fetch.offset <= from
                    && from < next
                    && next <= to
                    && due.eq(returned.iter().copied())
            }
            _ => returned.is_empty(),
        };
        let offsets = || returned.iter().map(|(offset, _)| *offset).collect::<Vec<_>>();
        require!(
            found,
            POLL,
            is_exact,
            "The position goes from {from} to {next} and poll returns the offsets {:?}, which does not match the fetched records.",
            offsets()
        );
        let has_policy = self.setting.bounds.reset.is_some();
        let is_due = match self.effect.exception {
            Some(Thrown::NoOffset) => !has_policy && next == UNDEFINED,
            Some(Thrown::Truncation(..) | Thrown::OutOfRange(_)) => !has_policy,
            // `epoch-errors-hidden` judges an error about an epoch.
            Some(Thrown::EpochError(_)) => true,
            None => {
                self.after.state != State::Initializing
                    || self.after.idle
                        && self.before.state == State::Initializing
                        && !matches!(self.input, Input::Timer(Timer::Poll))
            }
        };
        require!(found, POLL, is_due, "The result of poll does not follow the reset policy.");
    }

    /// The position that the application asks for. It has no offset if the client must look one up.
    fn sought(&self, target: Target) -> (Offset, Epoch) {
        let client = self.before;
        let initial = self.setting.bounds.start.stored.filter(|_| client.spent[Budget::Commits as usize] == 0);
        let stored = initial.unwrap_or((client.committed.0, client.committed.1));
        let reported = if let Some(Thrown::Truncation(_, _, at)) = client.thrown { at } else { EpochEnd::UNDEFINED };
        match target {
            Target::Offset(offset) => (offset, UNDEFINED),
            Target::Pair(offset, epoch) => (offset, epoch),
            Target::Beginning | Target::End => (UNDEFINED, UNDEFINED),
            Target::Divergence => (reported.end, reported.epoch),
            Target::DivergenceOffset => (reported.end, UNDEFINED),
            Target::Stored | Target::Nearest => stored,
            Target::StoredOffset => (stored.0, UNDEFINED),
            Target::Found => (client.found, UNDEFINED),
        }
    }

    fn check_position(&self, found: &mut Breaches) {
        let (old, new, bounds) = (self.before.position, self.after.position, &self.setting.bounds);
        let committed = (self.before.committed.0, self.before.committed.1);
        // An undefined epoch leaves the choice to the client.
        let (offset, epoch) = match self.input {
            Input::Timer(Timer::Seek(target)) => self.sought(target),
            Input::Timer(Timer::Restart) => committed,
            Input::Message(Msg::ListOffsetsReply(way, spec, _, Ok((offset, _))))
                if self.ends_reset() && self.is_open(way) && spec == self.before.strategy =>
            {
                (offset, UNDEFINED)
            }
            Input::Message(Msg::FetchReply(_, _, Fetched::Records { log, .. })) if new.offset > old.offset => {
                (new.offset, log.get(new.offset - 1).map_or(UNDEFINED, |last| bounds.visible(last.epoch())))
            }
            _ if self.gives_up() => (UNDEFINED, UNDEFINED),
            _ if self.is_moved() => (new.offset.min(old.offset), UNDEFINED),
            _ => (old.offset, old.epoch),
        };
        require!(found, POSITION, new.offset == offset, "The position is {} instead of {offset}.", new.offset);
        let has_epoch = [UNDEFINED, new.epoch].contains(&epoch) || self.setting.rules.detection == Detection::None;
        require!(found, EPOCHS, has_epoch, "The position has epoch {} instead of {epoch}.", new.epoch);
        let promised = match (self.input, bounds.committed) {
            (Input::Timer(Timer::Commit), Commits::Pair) => (old.offset, old.epoch),
            (Input::Timer(Timer::Commit), Commits::OffsetAlone) => (old.offset, UNDEFINED),
            _ => committed,
        };
        let stored = (self.after.committed.0, self.after.committed.1);
        require!(
            found,
            POSITION,
            stored == promised,
            "The committed offset and epoch are {stored:?} instead of {promised:?}."
        );
    }

    /// A broker can fence only a request that has a leader epoch, and can validate only an epoch that it has reached.
    fn check_epochs(&self, found: &mut Breaches) {
        // The Java client forgets a committed epoch, its classic seek keeps an older leader, and a recreated topic starts
        // its epochs again.
        let knows_better = self.setting.rules.keeps_early_epoch
            && !self.setting.rules.classic_seek
            && self.setting.bounds.recreations == 0;
        for request in self.effect.sends.iter().filter(|_| self.setting.fenced()) {
            let is_current = match *request {
                Msg::Fetch(_, fetch) => fetch.leader_epoch == self.after.position.leader_epoch,
                Msg::ListOffsets(_, _, epoch) => epoch == self.after.known.epoch,
                Msg::EpochEnd(_, _, sent) => sent.epoch <= sent.leader_epoch || !knows_better,
                _ => true,
            };
            require!(found, EPOCHS, is_current, "The request lacks the latest leader epoch that the client knows.");
        }
    }

    /// The client may reject metadata below its last seen epoch, so it must really have seen that epoch.
    fn check_last_seen(&self, found: &mut Breaches) {
        let told = match self.input {
            Input::Timer(Timer::Metadata(heard)) | Input::Message(Msg::Metadata(heard)) => heard.epoch,
            Input::Message(Msg::ListOffsetsReply(_, _, _, Ok((_, epoch)))) => epoch,
            // `check_position` judges the epoch of a seek or a committed offset.
            _ => self.after.position.epoch,
        };
        let seen = self.after.last_seen;
        let is_known = seen <= told.max(self.before.last_seen);
        require!(found, PROGRESS, is_known, "The client waits for leader epoch {seen}, which nobody has told it.");
    }

    /// A reset goes where the application or its policy says.
    fn check_reset(&self, found: &mut Breaches) {
        let wanted = match self.input {
            _ if self.after.state != State::AwaitReset => return,
            Input::Timer(Timer::Seek(Target::Beginning)) => Some(Spec::Earliest),
            Input::Timer(Timer::Seek(Target::End)) => Some(Spec::Latest),
            _ if self.before.state == State::AwaitReset && !self.is_call() => Some(self.before.strategy),
            // The client may guess where the logs diverge, and `no-record-skipped` judges the guess.
            Input::Message(Msg::EpochEndReply(..)) => return,
            _ => self.setting.bounds.reset,
        };
        let strategy = self.after.strategy;
        require!(
            found,
            POSITION,
            wanted == Some(strategy),
            "The client resets to {strategy:?}, which the application did not choose."
        );
    }

    /// If the position's epoch ends below it, the divergent offset is known, and is not above that end.
    fn check_divergence(&self, found: &mut Breaches) {
        let Input::Message(Msg::EpochEndReply(_, Purpose::Validate, sent, Ok((at, logs)))) = self.input else { return };
        let (property, reported) = match self.effect.exception {
            _ if sent != self.before.position || !(0..sent.offset).contains(&at.end) => return,
            Some(Thrown::Truncation(_, _, divergence)) => (EXCEPTION, divergence.end),
            _ if self.is_moved() && self.after.state == State::Fetching => (POSITION, self.after.position.offset),
            _ => return,
        };
        // A lower offset is wrong if the leader still has the record of the position's epoch that was read there.
        let is_kept = |read| logs.own.get(reported) == Some(read);
        let is_early = reported < at.end
            && self.before.view.get(reported).filter(|read| read.epoch() == sent.epoch).is_some_and(is_kept);
        let is_right = (0..=at.end).contains(&reported) && !is_early;
        require!(
            found,
            property,
            is_right,
            "The client takes {reported} as the divergent offset, but the leader's epoch {} ends at {}.",
            at.epoch,
            at.end
        );
    }

    /// The client may ignore outdated responses, but must act on a current one.
    fn check_reaction(&self, found: &mut Breaches) {
        let (old, new) = (self.before, self.after);
        let reacts = old.position != new.position || old.state != new.state || self.effect.exception.is_some();
        let is_ignored = match self.input {
            Input::Message(Msg::FetchReply(way, fetch, fetched))
                if self.is_open(way) && old.state == State::Fetching =>
            {
                let source = if old.preferred == NOBODY { old.position.leader } else { old.preferred };
                let is_current = (way.broker, fetch.offset, fetch.leader_epoch)
                    == (source, old.position.offset, old.position.leader_epoch)
                    && [NOBODY, old.known.topic].contains(&fetch.topic);
                is_current
                    && !reacts
                    && match fetched {
                        Fetched::Records { to, .. } => to > fetch.offset,
                        Fetched::Preferred(_) | Fetched::Error(Refusal::OffsetOutOfRange) => {
                            old.preferred == new.preferred
                        }
                        Fetched::Error(_) => false,
                    }
            }
            Input::Message(Msg::ListOffsetsReply(way, spec, _, Ok(_))) => {
                self.is_open(way)
                    && old.state == State::AwaitReset
                    && old.asking == way.broker
                    && spec == old.strategy
                    && !reacts
            }
            Input::Message(Msg::EpochEndReply(way, Purpose::Validate, sent, Ok(_))) => {
                let is_awaited = self.is_open(way)
                    && old.state == State::AwaitValidation
                    && old.asking == way.broker
                    && sent == old.position;
                // A search through earlier epochs goes on without a change of the position. `validation-ends` judges old brokers.
                is_awaited && !reacts && !matches!(new.strategy, Spec::At(_)) && !self.setting.bounds.old_brokers
            }
            Input::Timer(Timer::Metadata(heard)) | Input::Message(Msg::Metadata(heard)) => {
                let is_newest = heard.topic == old.known.topic && heard.epoch >= old.known.epoch.max(old.last_seen);
                let has_epoch = !self.setting.fenced() || new.position.leader_epoch == heard.epoch;
                let follows = new.position.offset == UNDEFINED || new.position.leader == heard.leader && has_epoch;
                is_newest && !(new.known == heard && follows)
            }
            _ => false,
        };
        require!(found, PROGRESS, !is_ignored, "The client ignores a current response, so it cannot advance.");
    }

    /// The client requests what it needs, and waits only for requests that it has sent.
    fn check_requests(&self, found: &mut Breaches) {
        let (new, mut fetching) = (self.after, self.before.fetching);
        match self.input {
            Input::Message(Msg::FetchReply(way, ..)) if self.is_open(way) => fetching &= !(1 << way.broker),
            Input::Timer(Timer::Fail(broker)) => fetching &= !(1 << broker),
            Input::Timer(Timer::Restart) => fetching = 0,
            _ => {}
        }
        let mut asks = self.before.asking == new.asking
            && !matches!(self.input, Input::Timer(Timer::Fail(broker)) if broker == new.asking);
        for request in &self.effect.sends {
            match *request {
                Msg::Fetch(way, fetch) if fetch.offset == new.position.offset => fetching |= 1 << way.broker,
                Msg::ListOffsets(way, spec, _) => asks = way.broker == new.asking && spec == new.strategy,
                Msg::EpochEnd(way, ..) => asks = way.broker == new.asking,
                _ => {}
            }
        }
        let are_sent = new.fetching & !fetching == 0 && (asks || new.asking == NOBODY);
        require!(found, PROGRESS, are_sent, "The client waits for the response to a request that is not in flight.");
        let is_stalled = match new.state {
            _ if self.effect.exception.is_some() || new.idle && !matches!(self.input, Input::Timer(Timer::Poll)) => {
                false
            }
            State::Fetching => fetching == 0 && new.position.leader != NOBODY && new.position.offset != UNDEFINED,
            State::AwaitReset => !new.waits && new.known.leader != NOBODY && new.known.epoch >= new.last_seen,
            // `validation-ends` judges a validation.
            State::Initializing | State::AwaitValidation => false,
        };
        require!(found, PROGRESS, !is_stalled, "The client knows its leader, but sends no request.");
    }
}
