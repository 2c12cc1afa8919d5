//! The traces of `replay`. Files are validated before the run starts; standard input is read during the run.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::task::Poll;
use std::thread::{self, JoinHandle};

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::trace::Body;
use fencepost_fixtures::{Document, Fixture, Protocol, ReadError, Trace, TraceId};

use crate::assessment::Requirements;
use crate::protocols::replayable::{Replayable, involves};
use crate::protocols::with_trace;
use crate::replay::bugs::{exported_for, names_bugs};
use crate::replay::plan::{Selected, Selector};
use crate::replay::selection::{STANDARD_INPUT, STANDARD_INPUT_NAME, checked, names_built_in_traces, select_with};
use crate::targets::driver::process::CANCEL_INTERVAL;

/// How many parsed traces may wait for the target.
const READ_AHEAD: usize = 8;
/// Reading standard input stops after this many invalid documents.
const ERROR_LIMIT: usize = 100;

#[derive(Default)]
pub(super) struct Input {
    only: Option<BrokerName>,
    protocols: Vec<Protocol>,
    stream: Option<Receiver<Result<Fixture, ReadError>>>,
    /// The thread that reads standard input, so that a stalled writer of the pipe cannot block Ctrl-C.
    reading: Option<JoinHandle<Reader>>,
    /// The traces that name a bug wait for the end of the stream, because a twin and its counterexample are planned together.
    waiting: Vec<Selected>,
    /// One message per invalid document on standard input.
    pub(super) errors: Vec<String>,
    /// The traces that have no step at the broker named by `--at`.
    pub(super) left_out: Vec<TraceId>,
    /// The user's arguments and files. Standard input counts as a file.
    pub(super) requirements: Requirements,
    /// The traces whose input has no final newline.
    pub(super) unterminated: BTreeSet<TraceId>,
}

impl Input {
    /// Returns the reader of standard input, and the traces from all other sources.
    pub(super) fn open(
        arguments: &[String],
        only: Option<&BrokerName>,
        protocols: &[Protocol],
        list: Option<&Path>,
    ) -> Result<(Self, Vec<Selected>), Vec<ReadError>> {
        let stored: Vec<String> = arguments.iter().filter(|argument| *argument != STANDARD_INPUT).cloned().collect();
        let streams = stored.len() < arguments.len();
        let protocols = if protocols.is_empty() { &Protocol::ALL } else { protocols };
        let (mut reader, mut requirements) = (Reader::leaving_out(list), Requirements::default());
        let fixtures = if arguments.is_empty() {
            select_with(&mut reader, &[], protocols)?
        } else {
            requirements.select(&mut reader, &stored)?
        };
        let mut input = Self {
            only: only.cloned(),
            protocols: protocols.to_vec(),
            unterminated: reader.unterminated().iter().cloned().collect(),
            requirements,
            ..Self::default()
        };
        if streams {
            let (sender, receiver) = mpsc::sync_channel(READ_AHEAD);
            input.stream = Some(receiver);
            input.reading = Some(thread::spawn(move || {
                let stream = reader.stream(STANDARD_INPUT_NAME, std::io::stdin().lock());
                for item in stream.map(checked) {
                    if sender.send(item).is_err() {
                        break;
                    }
                }
                reader
            }));
        }
        let selectors = selectors(&input.requirements.arguments);
        let mut selected = Vec::new();
        for fixture in fixtures {
            let own = selectors.get(fixture.id()).map_or(&[Selector::BuiltIn][..], Vec::as_slice);
            let by = own.iter().map(|selector| selector.of(&fixture.source)).collect();
            selected.extend(input.accept(fixture, by));
        }
        Ok((input, selected))
    }

    /// Waits briefly for the next traces on standard input. `Ready(None)` means end of input.
    pub(super) fn poll(&mut self, cancelled: &AtomicBool) -> Poll<Option<Vec<Selected>>> {
        let Some(stream) = &self.stream else {
            let waiting = std::mem::take(&mut self.waiting);
            return Poll::Ready((!waiting.is_empty()).then_some(waiting));
        };
        match stream.recv_timeout(CANCEL_INTERVAL) {
            Ok(Ok(fixture)) => {
                if let Some(selected) = self.accept(fixture, vec![Selector::File(STANDARD_INPUT_NAME.to_owned())]) {
                    return Poll::Ready(Some(vec![selected]));
                }
            }
            // Ctrl-C also stops the program that writes to the pipe, usually in the middle of a trace, so ignore the
            // parse error.
            Ok(Err(_)) if cancelled.load(Ordering::Relaxed) => {}
            Ok(Err(error)) => {
                self.errors.push(error.to_string());
                if self.errors.len() == ERROR_LIMIT {
                    self.errors.push(format!("stopped reading standard input after {ERROR_LIMIT} invalid documents"));
                    self.stream = None;
                }
            }
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => {
                if let Some(reading) = self.reading.take() {
                    self.unterminated =
                        reading.join().expect("the reader does not panic").unterminated().iter().cloned().collect();
                }
                self.stream = None;
            }
        }
        Poll::Pending
    }

    fn accept(&mut self, fixture: Fixture, by: Vec<Selector>) -> Option<Selected> {
        if !self.protocols.contains(&fixture.document.header().protocol) {
            return None;
        }
        if self.only.as_ref().is_some_and(|broker| !has_a_step_at(&fixture.document, broker)) {
            self.left_out.push(fixture.id().clone());
            return None;
        }
        let selected = Selected { trace: fixture.document, by };
        if self.stream.is_some() && selected.trace.header().bug.is_some() {
            self.waiting.push(selected);
            return None;
        }
        Some(selected)
    }
}

/// The kinds of the arguments that have selected each trace. A file's selector still has the argument as its path.
fn selectors(arguments: &BTreeMap<String, Vec<TraceId>>) -> BTreeMap<TraceId, Vec<Selector>> {
    let mut all = BTreeMap::<_, Vec<_>>::new();
    for (argument, ids) in arguments {
        let is_exported_id = exported_for(argument).is_some() && !Path::new(argument).exists();
        let selector = if names_built_in_traces(argument) || is_exported_id {
            Selector::BuiltIn
        } else if names_bugs(argument) {
            Selector::Bug(argument.clone())
        } else {
            Selector::File(argument.clone())
        };
        for id in ids {
            all.entry(id.clone()).or_default().push(selector.clone());
        }
    }
    all
}

/// True if the trace has a step at `broker`.
fn has_a_step_at(document: &Document, broker: &BrokerName) -> bool {
    fn any<V: Replayable>(trace: &Trace<V>, broker: &BrokerName) -> bool {
        match &trace.body {
            Body::Behaviour(behaviour) => behaviour.steps.iter().any(|step| involves(step, broker)),
            Body::Function(_) => false,
        }
    }
    with_trace!(document, |trace| any(trace, broker))
}
