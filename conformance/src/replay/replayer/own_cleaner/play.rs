//! Sends one operation to a log, judges its response, and reads the log back to see what it has done.

use std::borrow::Cow;
use std::collections::BTreeSet;

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{Answer, Compaction, Configure, Crash, Isolation, Operation, Read, State};
use fencepost_fixtures::trace::Behaviour;

use super::contract::{Contract, Owed};
use crate::protocols::compaction::phrases;
use crate::protocols::replayable::{Difference, Replayable as _};
use crate::replay::cause::{Cause, Mismatch, Promise};
use crate::replay::reason::{Part, Reason};
use crate::replay::replayer::{End, Run, answered_phrase, is_internal_error, lacks, result_of, skipped};
use crate::replay::verdict::{Failure, PastStep};
use crate::targets::{Action, Answered, Fault, Feature, Kind, Place};

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Play<'a, 'r> {
    pub(crate) run: &'a mut Run<'r, Compaction>,
    pub(crate) contract: Contract,
    pub(crate) configure: &'a Configure,
    /// The features that the operations may use.
    pub(crate) features: BTreeSet<Feature>,
    /// The number of a trace's steps. A history has none, because it numbers its operations.
    pub(crate) steps: usize,
    pub(crate) at: Place,
    before: Vec<PastStep>,
    /// The lookups by time so far. The ending repeats them, because a cleaner may rewrite their batches only then.
    pub(crate) look_ups: Vec<Operation>,
    /// The fetches that reached the readable end before the cleaning that is in progress.
    last_fetches: Vec<Read>,
    /// The highest in the trace's markers. The log rejects a marker with a lower one.
    pub(crate) coordinator_epoch: Option<i32>,
    pub(crate) has_cleaned: bool,
    /// True once records or producers were discarded on request. In a cleaned log, the end offset and the known producers
    /// then depend on the batches that the cleaner has kept.
    pub(crate) has_discarded: bool,
    pub(crate) has_restarted: bool,
    pub(crate) is_ending: bool,
    /// The write before the latest cleaning of the ending.
    pub(crate) last_write: Option<Operation>,
    /// False while the ending repeats the operations that prepare a cleaning.
    pub(crate) shows_preparation: bool,
}

/// Resets the log. The segment size only steers Kafka's cleaner, so a log that lacks this setting may lose no test.
pub(crate) fn reset(
    run: &mut Run<'_, Compaction>,
    mut inputs: Behaviour<Compaction>,
    is_segment_size_optional: bool,
) -> Result<(), End> {
    match run.reset(&inputs) {
        Err(End::Inconclusive(Reason::Skipped(..)))
            if is_segment_size_optional && inputs.configure.segment_bytes.is_some() =>
        {
            inputs.configure.segment_bytes = None;
            run.reset(&inputs).map(drop)
        }
        ready => ready.map(drop),
    }
}

/// A trace that has only these settings.
pub(crate) fn without_steps(configure: &Configure) -> Behaviour<Compaction> {
    Behaviour { configure: configure.clone(), setup: Vec::new(), start: State::default(), steps: Vec::new() }
}

impl<'a, 'r> Play<'a, 'r> {
    pub(crate) fn new(
        run: &'a mut Run<'r, Compaction>,
        configure: &'a Configure,
        features: BTreeSet<Feature>,
        steps: usize,
    ) -> Self {
        Self {
            run,
            contract: Contract::new(configure),
            configure,
            features,
            steps,
            at: Place::START,
            before: Vec::new(),
            look_ups: Vec::new(),
            last_fetches: Vec::new(),
            coordinator_epoch: None,
            has_cleaned: false,
            has_discarded: false,
            has_restarted: false,
            is_ending: false,
            last_write: None,
            shows_preparation: true,
        }
    }

    /// Performs an operation that no trace has, and gives it the next number.
    pub(crate) fn perform_next(&mut self, operation: &Operation) -> Result<(), End> {
        self.at = Place::step(self.at.step.max(self.steps) + 1);
        self.perform(operation)
    }

    /// Sends an operation, and judges its response by the contract alone.
    pub(crate) fn perform(&mut self, operation: &Operation) -> Result<(), End> {
        let got = self.send(operation)?;
        let too_large = [KafkaError::MessageTooLarge, KafkaError::RecordListTooLarge].map(|error| error.to_string());
        let has_size_limit = self.steps > 0 || self.has_segment_size();
        if has_size_limit && matches!(&got, Answered::Error(error) if too_large.contains(error)) {
            return Err(End::other("the trace's size limit allows no further write"));
        }
        let mut right = self.contract.right_responses(operation);
        let has_result = is_read(operation) && right == [Answered::Nothing];
        if has_result && !matches!(got, Answered::Error(_)) {
            self.judge_result(operation, &got)?;
        } else if !right.contains(&got) {
            self.reject(operation, right.pop().expect("some response is right"), &got)?;
        }
        self.proceed(operation, &got)
    }

    pub(crate) fn send(&mut self, operation: &Operation) -> Result<Answered<Compaction>, End> {
        if let Some(feature) = Compaction::operation_lacks(operation, self.configure, &self.features) {
            return Err(lacks(feature, Part::At(self.at)));
        }
        if matches!(operation, Operation::Clean(_)) {
            self.last_fetches = self.fetches_to_the_end()?;
        }
        let action = if self.at.step == 0 { Action::Setup(operation) } else { Action::Operation(operation) };
        match self.run.ask(self.at, None, action, false)?.answered {
            Answered::Skipped(reason) if self.is_required(operation) => Err(self.skipped_required(operation, &reason)),
            Answered::Skipped(reason) => Err(skipped(Part::At(self.at), reason)),
            Answered::Answer(it) if it == Answer::default() || matches!(operation, Operation::Clean(_)) => {
                Ok(Answered::Nothing)
            }
            answered => Ok(answered),
        }
    }

    /// True if every log has this operation. The writes and offsets of a trace or a history can have fields or values that a log lacks.
    fn is_required(&self, operation: &Operation) -> bool {
        match operation {
            Operation::Roll(_) | Operation::Clean(_) => true,
            Operation::Append(_) | Operation::HighWatermark(_) => self.is_ending,
            _ => false,
        }
    }

    fn skipped_required(&self, operation: &Operation, reason: &str) -> End {
        End::broken(self.at, Fault::skipped_required(&phrases::operation(operation), reason))
    }

    /// Judges what a read or a lookup has found.
    pub(crate) fn judge_result(&mut self, operation: &Operation, got: &Answered<Compaction>) -> Result<(), End> {
        let answer = if let Answered::Answer(answer) = got { answer } else { &Answer::default() };
        let judged = match operation {
            Operation::Read(read) => {
                let mut records = Cow::from(answer.records.as_deref().unwrap_or(&[]));
                if self.shows_markers() {
                    records = self.contract.without_markers(&records).into();
                }
                let all = self.contract.check_read(read, &records, read.batches.and(answer.next));
                return all.into_iter().try_for_each(|wrong| self.wrong_read(operation, wrong, got));
            }
            Operation::LookUpMs(time_ms) => self.contract.check_look_up(*time_ms, Isolation::ReadUncommitted, answer),
            Operation::LookUp(it) => self.contract.check_look_up(it.timestamp_ms, it.isolation, answer),
            Operation::LookUpMaxTimestamp(isolation) => self.contract.check_max_timestamp(*isolation, answer),
            _ => unreachable!("only reads and lookups find records"),
        };
        judged.or_else(|breach| self.note_breach(phrases::operation(operation), breach, answered_phrase(got)))
    }

    /// Notes a wrong response. The play goes on if the operation has changed nothing either way.
    pub(crate) fn reject(
        &mut self,
        operation: &Operation,
        expected: Answered<Compaction>,
        got: &Answered<Compaction>,
    ) -> Result<(), End> {
        let difference =
            Difference { part: "answer".to_owned(), expected: answered_phrase(&expected), got: answered_phrase(got) };
        let is_rejected =
            matches!((&expected, got), (Answered::Error(_), Answered::Error(_))) && !is_internal_error(got);
        let mismatch = Mismatch::of_results::<Compaction, _>(result_of(expected), result_of(got.clone()));
        let cause = Cause::new::<Compaction>(operation, mismatch);
        let wrong = self.wrong(phrases::operation(operation), vec![difference], cause);
        if is_rejected || is_read(operation) { self.run.go_on(wrong) } else { Err(wrong) }
    }

    /// Notes an operation whose effect is known, and judges what it has done to the log.
    pub(crate) fn proceed(&mut self, operation: &Operation, got: &Answered<Compaction>) -> Result<(), End> {
        let is_repeated_look_up = self.is_ending && is_read(operation);
        if self.shows_preparation && !is_repeated_look_up {
            let doing = phrases::operation(operation);
            self.before.push(PastStep { step: self.at.step, doing, answered: answered_phrase(got) });
        }
        let Ok(answer) = result_of(got.clone()) else {
            self.contract.note_refusal(operation);
            return Ok(());
        };
        self.has_restarted |= matches!(operation, Operation::Restart(_) | Operation::Crash(_));
        match operation {
            Operation::Clean(_) => self.has_cleaned = true,
            Operation::EndTransaction(end) => {
                self.coordinator_epoch = self.coordinator_epoch.max(end.coordinator_epoch);
            }
            Operation::Truncate(offset) | Operation::Crash(Crash { loses_from: Some(offset), .. }) => {
                if let Some(why) = self.contract.doubt_about_cut(*offset) {
                    return Err(End::other(format!("the target has its own cleaner, and {why}")));
                }
                self.has_discarded = true;
            }
            Operation::DeleteRecords(_) | Operation::ExpireProducers(_) => self.has_discarded = true,
            _ => {}
        }
        self.contract.apply(operation, answer.and_then(|answer| answer.first));
        let changes_no_read = is_read(operation) || matches!(operation, Operation::Append(_) | Operation::Roll(_));
        if changes_no_read {
            return Ok(());
        }
        self.read_back()?;
        let fetches = std::mem::take(&mut self.last_fetches);
        self.repeat_fetches(&fetches)
    }

    fn read_back(&mut self) -> Result<(), End> {
        let has_transactions = self.contract.has_transactions();
        for isolation in
            [Isolation::ReadUncommitted].into_iter().chain(has_transactions.then_some(Isolation::ReadCommitted))
        {
            let read = Operation::Read(Read { isolation, from: self.contract.start, batches: None });
            let got = match self.run.ask(self.at, None, Action::Operation(&read), false)?.answered {
                Answered::Skipped(reason) if isolation == Isolation::ReadUncommitted => {
                    return Err(self.skipped_required(&read, &reason));
                }
                Answered::Skipped(reason) => return Err(skipped(Part::At(self.at), reason)),
                Answered::Error(error) => {
                    let breach = (Promise::ReadsAreExact, "the log's records".to_owned());
                    self.note_breach(phrases::operation(&read), breach, format!("error {error}"))?;
                    continue;
                }
                got => got,
            };
            self.judge_result(&read, &got)?;
            if isolation == Isolation::ReadUncommitted && self.shows_markers() && !self.run.has(Kind::State) {
                let records = if let Answered::Answer(answer) = &got { answer.records.as_deref() } else { None };
                for breach in self.contract.check_markers_in_read(records.unwrap_or_default()) {
                    self.note_breach(phrases::operation(&read), breach, answered_phrase(&got))?;
                }
            }
        }
        if has_transactions && let Some(State { log: Some(log), .. }) = self.state()? {
            for breach in self.contract.check_markers_in_state(&log) {
                self.note_breach("read the batches".to_owned(), breach, phrases::log(&log))?;
            }
        }
        Ok(())
    }

    pub(crate) fn has_segment_size(&self) -> bool {
        self.configure.segment_bytes.is_some()
    }

    fn shows_markers(&self) -> bool {
        self.run.hello.features.contains(&Feature::Markers)
    }

    pub(crate) fn state(&mut self) -> Result<Option<State>, End> {
        if !self.run.has(Kind::State) {
            return Ok(None);
        }
        let state = self.run.ask(self.at, None, Action::Observe, true)?.state;
        state.map(Some).ok_or_else(|| self.run.no_state(&without_steps(self.configure), self.at))
    }

    /// The contract still knows the log after a broken promise, so the play goes on.
    pub(crate) fn note_breach(&mut self, doing: String, breach: Owed, got: String) -> Result<(), End> {
        let wrong = self.breach(doing, breach, got);
        self.run.go_on(wrong)
    }

    pub(crate) fn breach(&self, doing: String, (promise, expected): Owed, got: String) -> End {
        let cause = Cause::from(Mismatch::Promise(promise));
        self.wrong(doing, vec![Difference { part: "answer".to_owned(), expected, got }], cause)
    }

    pub(crate) fn wrong(&self, doing: String, differences: Vec<Difference>, cause: Cause) -> End {
        let is_about_time = cause.promise().is_some_and(Promise::depends_on_time);
        let mut failure = Failure::new(self.at, self.steps.max(self.at.step), doing, differences, cause);
        // A wrong read repeats after every step, and only the first failure of a harm is shown.
        let harm = failure.harm();
        if self.run.failure.iter().flat_map(Failure::each_harm).all(|earlier| earlier.harm() != harm) {
            failure.before.clone_from(&self.before);
            failure.notes.extend(is_about_time.then(|| self.contract.describe_times(self.at)));
        }
        End::Wrong(Box::new(failure))
    }
}

pub(crate) fn is_read(operation: &Operation) -> bool {
    matches!(
        operation,
        Operation::Read(_) | Operation::LookUp(_) | Operation::LookUpMs(_) | Operation::LookUpMaxTimestamp(_)
    )
}
