//! Replays a compaction trace on a log that has its own cleaner.
//!
//! The trace supplies the inputs, and the responses that no cleaning can change. Where one can, the contract decides.

use std::collections::BTreeSet;

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{Compaction, Crash, Operation, State};
use fencepost_fixtures::trace::{Behaviour, Step, Trace};

use super::play::{Play, is_read, reset};
use crate::protocols::compaction::phrases;
use crate::protocols::replayable::Replayable as _;
use crate::replay::cause::{Cause, Mismatch};
use crate::replay::reason::Reason;
use crate::replay::replayer::{End, Run, is_internal_error};
use crate::replay::verdict::Replay;
use crate::targets::{Answered, Hello, Kind, Place, Settings, Target};

/// Replays `behaviour`, which is the body of `trace`.
pub(crate) fn replay_with_own_cleaner(
    trace: &Trace<Compaction>,
    behaviour: &Behaviour<Compaction>,
    hello: &Hello,
    target: &mut dyn Target<Compaction>,
    settings: Settings<'_>,
) -> Replay {
    let mut run = Run::new(&trace.header.id, hello, target, settings);
    run.promises = Some(BTreeSet::new());
    let end = replay(&mut run, behaviour, trace.header.decisive.unwrap_or(behaviour.steps.len()));
    run.conclude(end, trace)
}

fn replay(run: &mut Run<'_, Compaction>, behaviour: &Behaviour<Compaction>, decisive: usize) -> Result<(), End> {
    if !run.has(Kind::Wire) {
        return Err(End::other("a log with its own cleaner is judged by its reads, which need the kind `wire`"));
    }
    if let Some(subject) = kafka_subject(behaviour) {
        return Err(End::other(format!("the target has its own cleaner, and the trace is about {subject}")));
    }
    reset(run, Behaviour { start: State::default(), ..behaviour.clone() }, !depends_on_segment_size(behaviour))?;
    let features = run.hello.features.clone();
    let mut play = Play::new(run, &behaviour.configure, features, behaviour.steps.len());
    let end = play.trace(behaviour, decisive);
    let contract = play.contract;
    run.promises = Some(contract.tested);
    run.situations = contract.situations;
    end
}

/// The part of Kafka's design without which the trace's inputs have no meaning.
fn kafka_subject(Behaviour { configure, setup, steps, .. }: &Behaviour<Compaction>) -> Option<&'static str> {
    if configure.replicas.as_ref().is_some_and(|replicas| replicas.len() > 1) {
        return Some("the batches that a follower copies");
    }
    if configure.min_cleanable_dirty_percent > Some(0) {
        return Some("Kafka's schedule");
    }
    let mut operations = setup.iter().chain(steps.iter().map(|step| &step.operation));
    let has_retention = configure.retention_ms.is_some()
        || configure.retention_bytes.is_some()
        || operations.clone().any(|it| matches!(it, Operation::Alter(alter) if alter.retention_ms.is_some()));
    operations.find_map(|operation| match operation {
        Operation::StartRound(_)
        | Operation::BuildMap(_)
        | Operation::CleanGroup(_)
        | Operation::FinishRound(_)
        | Operation::AbortRound(_) => Some("the steps of Kafka's round"),
        Operation::AppendBytes(_) | Operation::Crash(Crash { damage: Some(_), .. }) => Some("Kafka's files"),
        Operation::DeleteSegments(_) if has_retention => Some("Kafka's segments"),
        _ => None,
    })
}

fn depends_on_segment_size(Behaviour { steps, .. }: &Behaviour<Compaction>) -> bool {
    let refusals = steps.iter().flat_map(|step| &step.refuse).map(|refusal| refusal.error);
    steps.iter().filter_map(|step| step.error).chain(refusals).any(|error| error == KafkaError::RecordListTooLarge)
}

impl Play<'_, '_> {
    fn trace(&mut self, behaviour: &Behaviour<Compaction>, decisive: usize) -> Result<(), End> {
        for (operation, number) in behaviour.setup.iter().zip(1..) {
            self.at = Place::within(0, number);
            self.set_up(operation)?;
        }
        let mut is_shown = false;
        for (step, number) in behaviour.steps.iter().zip(1..) {
            is_shown |= self.trace_step(step, number, number == decisive)? && number >= decisive;
        }
        if self.has_cleaned {
            self.ending()?;
        }
        if is_shown { Ok(()) } else { Err(End::Inconclusive(Reason::HiddenSubject(decisive))) }
    }

    /// An operation of the setup must succeed, but a driver need not respond to it.
    fn set_up(&mut self, operation: &Operation) -> Result<(), End> {
        let got = self.send(operation)?;
        let written = match operation {
            Operation::Append(append) if append.sequence.is_none() => {
                self.contract.appended(append.records.len()).pop()
            }
            Operation::EndTransaction(end) if end.epoch.is_none() => self.contract.appended(1).pop(),
            _ => None,
        };
        if matches!(got, Answered::Error(_)) {
            self.reject(operation, written.unwrap_or(Answered::Nothing), &got)?;
            return self.proceed(operation, &got);
        }
        self.proceed(operation, &written.unwrap_or(got))
    }

    /// Returns true if the step expects something that a client can see, and the target has shown it.
    fn trace_step(&mut self, step: &Step<Compaction>, number: usize, is_decisive: bool) -> Result<bool, End> {
        self.at = Place::step(number);
        let operation = &step.operation;
        let expected = match (&step.answer, step.error) {
            (_, Some(error)) => Answered::Error(error.to_string()),
            (answer, None) => answer.clone().map_or(Answered::Nothing, Answered::Answer),
        };
        let got = match self.send(operation) {
            // Later steps do not depend on a read.
            Err(End::Inconclusive(_)) if is_read(operation) && !is_decisive => return Ok(false),
            got => got?,
        };
        self.run.compared.answers += 1;
        let is_refused = matches!(expected, Answered::Error(_)) || matches!(got, Answered::Error(_));
        match operation {
            Operation::Clean(_) => self.compare(operation, Answered::Nothing, &got)?,
            Operation::Read(_) if !is_refused => self.judge_result(operation, &got)?,
            Operation::LookUp(_) | Operation::LookUpMs(_) if !is_refused && self.has_cleaned => {
                self.judge_result(operation, &got)?;
            }
            _ => self.compare(operation, expected, &got)?,
        }
        self.proceed(operation, &got)?;
        if step.error.is_none() && matches!(operation, Operation::LookUp(_) | Operation::LookUpMs(_)) {
            self.look_ups.push(operation.clone());
        }
        let has_response = step.error.is_some() || (step.answer.is_some() && !matches!(operation, Operation::Clean(_)));
        let mut is_shown = is_read(operation) || (has_response && !Compaction::is_about_state(step));
        if let Some(state) = &step.state {
            is_shown |= self.compare_offsets(operation, state)? || (state.log.is_some() && self.has_cleaned);
        }
        let refused = self.run.compared.refusals;
        for (refusal, index) in step.refuse.iter().zip(1..) {
            self.at = Place::within(number, index);
            let got = match self.send(&refusal.operation) {
                Err(End::Inconclusive(_)) => continue,
                got => got?,
            };
            self.run.compared.refusals += 1;
            self.compare(&refusal.operation, Answered::Error(refusal.error.to_string()), &got)?;
        }
        Ok(if step.refuse.is_empty() { is_shown } else { self.run.compared.refusals > refused })
    }

    /// Requires the trace's response, unless the cleaner can have changed it and the contract does not rule out this one.
    fn compare(
        &mut self,
        operation: &Operation,
        expected: Answered<Compaction>,
        got: &Answered<Compaction>,
    ) -> Result<(), End> {
        if expected == *got {
            return Ok(());
        }
        let right = self.contract.right_responses(operation);
        // Kafka recognises retries of five batches, and after a restart of one. Another log may remember more.
        if matches!(&expected, Answered::Error(error) if error == "OUT_OF_ORDER_SEQUENCE_NUMBER")
            && matches!(got, Answered::Answer(answer) if answer.first < Some(self.contract.lowest_end))
            && right.contains(got)
        {
            return Ok(());
        }
        let depends_on_cleaner = match operation {
            Operation::LookUpMaxTimestamp(_) => true,
            // The contract has no rule for a response that only Kafka's sizes or its verification explain.
            _ => self.has_discarded && (right.contains(got) || !right.contains(&expected)),
        };
        if self.has_cleaned && depends_on_cleaner && !is_internal_error(got) {
            return Err(End::other(
                "the target has its own cleaner, and a response depends on the batches that it has kept",
            ));
        }
        self.reject(operation, expected, got)
    }

    /// Compares the offsets that a client can ask for. Returns true if the step expects nothing else.
    fn compare_offsets(&mut self, operation: &Operation, written: &State) -> Result<bool, End> {
        let &State { log_start, log_end, last_stable, .. } = written;
        let expected = State { log_start, log_end, last_stable, ..State::default() };
        let is_hidden = Compaction::differences(&expected, &State::default(), &self.run.unseen).is_empty();
        if is_hidden || (self.has_cleaned && self.has_discarded) {
            return Ok(false);
        }
        let Some(got) = self.state()? else { return Ok(false) };
        self.run.compared.states += 1;
        let differences = Compaction::differences(&expected, &got, &self.run.unseen);
        if differences.is_empty() {
            return Ok(expected == *written);
        }
        let mismatch = Mismatch::of_states::<Compaction>(&expected, &got, &self.run.unseen);
        Err(self.wrong(phrases::operation(operation), differences, Cause::new::<Compaction>(operation, mismatch)))
    }
}
