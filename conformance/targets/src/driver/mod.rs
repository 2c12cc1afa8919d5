//! A driver as a target: a child process that exchanges JSON lines with the replayer ([`lines`]).
//!
//! A crash, timeout or invalid response becomes a [`Fault`] with a message for the driver's author. The driver is then
//! killed, and the runner starts a new one for the next trace.

pub mod journal;
pub mod lines;
pub mod process;

use std::fmt::Display;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::json;
use fencepost_fixtures::replication::Replication;
use fencepost_fixtures::trace::Vocabulary;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::driver::journal::Journal;
use crate::driver::lines::{AnswerLine, Command, Doing, HelloLine, MessageLine, Ok as OkAnswer};
use crate::driver::process::{NoLine, Process};
use crate::implementation::{Implementation, ProtocolTarget};
use crate::{
    Action, Answered, Decision, Delivery, Fault, FaultKind, FreeText, Hello, Input, PROTOCOL_VERSION, Place, Prepared,
    Question, Ready, Reply, Reset, Settings, Target,
};

/// The most characters of an invalid response, and of a command, that an error shows.
const RESPONSE_SHOWN: usize = 300;
const COMMAND_SHOWN: usize = 1000;
/// The most lines of an exception that a run shows.
const EXCEPTION_LINES: usize = 12;
/// Replaces an `error` that is a sentence, and not a name.
const UNNAMED_ERROR: &str = "UNNAMED_ERROR";
/// Replaces the lines of an exception.
const SEE_STANDARD_ERROR: &str = "the driver's exception is on the standard error of fencepost";

/// A driver's command line and time limits. No error quotes the command line, because it may contain secrets.
#[derive(Clone, Debug)]
pub struct DriverCommand {
    program: String,
    arguments: Vec<String>,
    start_limit: Duration,
    step_limit: Duration,
    cancelled: Arc<AtomicBool>,
    journal: Arc<Journal>,
}

impl DriverCommand {
    /// Splits `command` into words with shell quoting, but expands nothing. Fails if it is empty or has an unclosed
    /// quote.
    pub fn parse(
        command: &str,
        start_limit: Duration,
        step_limit: Duration,
        cancelled: Arc<AtomicBool>,
        journal: Journal,
    ) -> Result<Self, String> {
        let mut words = shlex::split(command).ok_or("the driver's command has an unclosed quote")?.into_iter();
        let program = words.next().ok_or("the command is empty; write the program and its arguments")?;
        Ok(Self { program, arguments: words.collect(), start_limit, step_limit, cancelled, journal: Arc::new(journal) })
    }

    pub fn journal(&self) -> &Journal {
        &self.journal
    }
}

/// A running driver process.
#[derive(Debug)]
pub struct Driver {
    command: DriverCommand,
    process: Process,
    hello: Hello,
    /// The commands of the current test. Every error ends with the last one.
    commands: Vec<String>,
    /// True if the driver has skipped or rejected every command since its last successful step.
    is_in_doubt: bool,
}

impl Drop for Driver {
    fn drop(&mut self) {
        self.end_test();
    }
}

impl Driver {
    /// Starts the driver, sends `hello`, and checks its protocol version.
    pub fn start(command: DriverCommand) -> Result<Self, Fault> {
        let mut program = std::process::Command::new(&command.program);
        program.args(&command.arguments);
        let process = Process::spawn(program, Stdio::piped(), Arc::clone(&command.cancelled));
        let mut process = process.map_err(|error| not_started("driver", &error))?;
        let asked: Command<'_, Fencing> = Command::Hello { protocol_version: PROTOCOL_VERSION };
        let line = exchange(&mut process, &to_line(&asked), command.start_limit, &"hello")?;
        let HelloLine { hello } = parse(&mut process, &line, &"hello")?;
        if hello.protocol_version != PROTOCOL_VERSION {
            let message = format!(
                "the driver uses protocol version {}, but this program uses {PROTOCOL_VERSION}",
                hello.protocol_version
            );
            return Err(ended(&mut process, FaultKind::Garbage, message));
        }
        Ok(Self { command, process, hello, commands: Vec::new(), is_in_doubt: false })
    }

    fn ask<V: Vocabulary>(
        &mut self,
        command: &Command<'_, V>,
        trace: &TraceId,
        at: Option<Place>,
    ) -> Result<AnswerLine<V>, Fault> {
        let is_call = matches!(command, Command::Step { call: Some(_), .. });
        if at.is_none() || is_call {
            self.end_test();
        }
        self.commands.push(to_line(command));
        let mut answer = self.answer(trace, at).map_err(|fault| self.with_last_command(fault))?;
        let journal = &self.command.journal;
        if let Some(exception) = answer.error.as_mut().and_then(take_free_text) {
            journal.note_exception(exception);
        }
        if answer.skipped.is_some() {
            journal.note_skipped(self.last_command());
        }
        if answer.ok.is_none() {
            self.is_in_doubt = true;
        } else if at.is_some() {
            self.is_in_doubt = false;
            if is_call || self.commands.len() == 2 {
                journal.control.get_or_init(|| self.commands.clone());
            }
        }
        Ok(answer)
    }

    fn end_test(&mut self) {
        self.command.journal.transcribe(&std::mem::take(&mut self.commands));
    }

    fn last_command(&self) -> &str {
        self.commands.last().expect("a command was sent")
    }

    fn with_last_command(&self, fault: Fault) -> Fault {
        Fault { message: format!("{fault}; its last command was {}", cut(self.last_command(), COMMAND_SHOWN)), ..fault }
    }

    /// Tells a driver that lacks an operation from one that has stopped working: only the first can repeat its first step.
    fn repeat_control(&mut self) -> Result<(), Fault> {
        self.end_test();
        let what = "the repetition of its first step";
        for command in self.command.journal.control.get().cloned().unwrap_or_default() {
            let line = exchange(&mut self.process, &command, self.command.step_limit, &what);
            self.commands.push(command);
            let line = line?;
            if parse::<serde_json::Value>(&mut self.process, &line, &what)?["ok"].is_null() {
                let message = "the driver has stopped working: a command that had succeeded now fails".to_owned();
                return Err(ended_after(&mut self.process, FaultKind::Broken, message, response(&line)));
            }
        }
        Ok(())
    }

    /// Sends the last command, and checks the form of the response.
    fn answer<V: Vocabulary>(&mut self, trace: &TraceId, at: Option<Place>) -> Result<AnswerLine<V>, Fault> {
        let what = at.as_ref().map_or(&"reset" as &dyn Display, |at| at);
        let command = self.commands.last().expect("there is a command to send");
        let line = exchange(&mut self.process, command, self.command.step_limit, what)?;
        let answer: AnswerLine<V> = parse(&mut self.process, &line, what)?;
        if answer.trace != trace.as_str() || answer.at != at {
            let place = answer.at.map_or_else(|| "reset".to_owned(), |at| at.to_string());
            let other = answer.trace.parse::<TraceId>().map_or_else(|_| "no trace".to_owned(), |id| id.to_string());
            let message = format!(
                "the command was for {what} of {trace}, but the driver answered {place} of {other}; each command has \
                 exactly one answer, which repeats its `trace` and `at`"
            );
            return Err(ended(&mut self.process, FaultKind::WrongStep, message));
        }
        if let Some(context) = answer.broken {
            let message = "the driver reported an internal error".to_owned();
            let context = FreeText::new("The driver's internal error is", context);
            return Err(ended_after(&mut self.process, FaultKind::Broken, message, context));
        }
        let results = [answer.ok.is_some(), answer.error.is_some(), answer.skipped.is_some()];
        if results.into_iter().filter(|present| *present).count() != 1 {
            let message = format!("the answer to {what} must have exactly one of `ok`, `error`, `skipped`");
            return Err(ended_after(&mut self.process, FaultKind::Garbage, message, response(&line)));
        }
        Ok(answer)
    }

    fn garbage(&mut self, message: &str) -> Fault {
        let fault = ended(&mut self.process, FaultKind::Garbage, message.to_owned());
        self.with_last_command(fault)
    }
}

/// The fault of a command line that could not be run. It quotes no part of that line.
pub fn not_started(noun: &str, error: &std::io::Error) -> Fault {
    let interrupted = error.kind() == std::io::ErrorKind::Interrupted;
    let kind = if interrupted { FaultKind::Interrupted } else { FaultKind::NotStarted };
    let advice = "its first word must be a program, because no shell runs it";
    Fault::new(kind, format!("the {noun}'s command could not be started: {error}; {advice}"))
}

pub fn cut(line: &str, shown: usize) -> String {
    if line.chars().count() <= shown { line.to_owned() } else { line.chars().take(shown).collect::<String>() + "..." }
}

fn to_line(command: &impl Serialize) -> String {
    serde_json::to_string(command).expect("a command has only strings as keys")
}

/// Kills the driver, and returns a fault that includes the end of its standard error.
fn ended(process: &mut Process, kind: FaultKind, message: String) -> Fault {
    ended_after(process, kind, message, FreeText::default())
}

/// Like [`ended`], with the driver's own `text` that has caused the fault.
fn ended_after(process: &mut Process, kind: FaultKind, message: String, text: FreeText) -> Fault {
    Fault { kind, message, free_text: text.followed_by(process.kill()) }
}

fn response(line: &str) -> FreeText {
    FreeText::new("The driver has printed this line", cut(line, RESPONSE_SHOWN))
}

/// Leaves only the name in an `error`, and returns the driver's other text.
fn take_free_text(error: &mut String) -> Option<FreeText> {
    let first = error.lines().next().unwrap_or_default();
    let is_name = first.chars().all(|letter| letter.is_ascii_alphanumeric() || "_-.".contains(letter));
    if is_name && !error.trim_end().contains('\n') {
        return None;
    }
    let lines: Vec<_> = error.lines().take(EXCEPTION_LINES + 1).map(|line| cut(line, RESPONSE_SHOWN)).collect();
    *error = format!("{}\n{SEE_STANDARD_ERROR}", if is_name { first } else { UNNAMED_ERROR });
    Some(FreeText::new("The driver has sent this error", lines.join("\n")))
}

fn exchange(process: &mut Process, line: &str, limit: Duration, what: &dyn Display) -> Result<String, Fault> {
    process.write(line);
    let (kind, message) = match process.read(limit) {
        Ok(line) => return Ok(line),
        Err(NoLine::TimedOut) => {
            (FaultKind::TimedOut, format!("the driver did not answer {what} within {} s", limit.as_secs_f64()))
        }
        Err(NoLine::Ended(Some(status))) => {
            (FaultKind::Died, format!("the driver exited ({status}) instead of answering {what}"))
        }
        Err(NoLine::Ended(None)) => {
            (FaultKind::Died, format!("the driver closed its standard output instead of answering {what}"))
        }
        Err(NoLine::TooLong(bytes)) => (
            FaultKind::Garbage,
            format!("the driver's answer to {what} is longer than {bytes} B, without a line break"),
        ),
        Err(NoLine::NotText(shown)) => {
            let message = format!("the driver's answer to {what} is not UTF-8");
            return Err(ended_after(process, FaultKind::Garbage, message, response(&shown)));
        }
        Err(NoLine::Cancelled) => (FaultKind::Interrupted, format!("the run was interrupted at {what}")),
    };
    Err(ended(process, kind, message))
}

fn parse<T: DeserializeOwned>(process: &mut Process, line: &str, what: &dyn Display) -> Result<T, Fault> {
    json::from_str(line).map_err(|error| {
        // The parser's error quotes parts of the line.
        let text = response(line).followed_by(FreeText::new("It is invalid", cut(&error.to_string(), COMMAND_SHOWN)));
        let message = format!("the driver's answer to {what} is not a valid protocol message");
        ended_after(process, FaultKind::Garbage, message, text)
    })
}

impl<V: Vocabulary> Target<V> for Driver {
    fn hello(&mut self) -> Result<Hello, Fault> {
        Ok(self.hello.clone())
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault> {
        let &Reset { trace, configure, settings: Settings { variant, mutant, only, .. } } = reset;
        let command: Command<'_, V> = Command::Reset { trace, configure, variant, mutant, only };
        let answer = self.ask(&command, trace, None)?;
        match answer {
            AnswerLine { ok: Some(OkAnswer { first_epoch, unseen, .. }), .. } => {
                Ok(Ready::Ok(Prepared { first_epoch, unseen: unseen.into_iter().collect() }))
            }
            AnswerLine { skipped: Some(reason), .. } => Ok(Ready::Skipped(reason)),
            _ => Err(self.garbage("`error` is not a valid response to reset; use `ok`, `skipped` or `broken`")),
        }
    }

    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
        let operation = match input.action {
            Action::Setup(operation) => Some(Doing::Setup(operation)),
            Action::Operation(operation) => Some(Doing::Operation(operation)),
            Action::Observe => None,
        };
        let command: Command<'_, V> = Command::Step {
            trace: input.trace,
            at: input.at,
            broker: input.broker,
            operation,
            message: input.message.as_ref().map(|&Delivery { from, label, reply_to, content }| MessageLine {
                from,
                label,
                reply_to,
                content,
            }),
            observe: Some(input.observe),
            given: None,
            call: None,
            variant: None,
        };
        let answer = self.ask(&command, input.trace, Some(input.at))?;
        Ok(match answer {
            AnswerLine { ok: Some(OkAnswer { answer, sends, completes, state, .. }), .. } => {
                let answered = answer.map_or(Answered::Nothing, Answered::Answer);
                Reply { answered, sends, completes, state }
            }
            AnswerLine { error: Some(error), completes, state, .. } => {
                Reply { completes, state, ..Reply::new(Answered::Error(error)) }
            }
            AnswerLine { skipped, .. } => Reply::new(Answered::Skipped(skipped.unwrap_or_default())),
        })
    }

    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        let at = Place::step(1);
        let command: Command<'_, V> = Command::Step {
            trace: question.trace,
            at,
            broker: None,
            operation: None,
            message: None,
            observe: None,
            given: Some(question.given),
            call: Some(question.call),
            variant: question.settings.variant,
        };
        let answer = self.ask(&command, question.trace, Some(at))?;
        match answer {
            AnswerLine { ok: Some(OkAnswer { outcome: Some(outcome), .. }), .. } => Ok(Decision::Outcome(outcome)),
            AnswerLine { ok: Some(_), .. } => Err(self.garbage("the answer to a call has no `outcome` in its `ok`")),
            AnswerLine { error: Some(error), .. } => Ok(Decision::Error(error)),
            AnswerLine { skipped, .. } => Ok(Decision::Skipped(skipped.unwrap_or_default())),
        }
    }

    fn bye(&mut self) -> Result<(), Fault> {
        if self.is_in_doubt
            && let Err(fault) = self.repeat_control()
        {
            let fault = self.with_last_command(fault);
            if fault.kind != FaultKind::Interrupted {
                self.command.journal.note_fault(fault.clone());
            }
            return Err(fault);
        }
        let command: Command<'_, V> = Command::Bye {};
        self.process.write(&to_line(&command));
        match self.process.end() {
            Some(status) if status.success() => Ok(()),
            Some(status) => {
                Err(ended(&mut self.process, FaultKind::Died, format!("the driver exited ({status}) at bye")))
            }
            None => Err(ended(&mut self.process, FaultKind::TimedOut, "the driver did not exit after bye".to_owned())),
        }
    }
}

impl Implementation for Driver {
    fn hello(&mut self) -> Result<Hello, Fault> {
        Ok(self.hello.clone())
    }

    fn fencing(&mut self) -> ProtocolTarget<'_, Fencing> {
        Some(Box::new(self))
    }

    fn compaction(&mut self) -> ProtocolTarget<'_, Compaction> {
        Some(Box::new(self))
    }

    fn replication(&mut self) -> ProtocolTarget<'_, Replication> {
        Some(Box::new(self))
    }

    fn consumer(&mut self) -> ProtocolTarget<'_, Consumer> {
        Some(Box::new(self))
    }

    fn bye(&mut self) -> Result<(), Fault> {
        <Self as Target<Fencing>>::bye(self)
    }
}
