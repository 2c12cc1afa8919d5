//! Tests an unmodified consumer: serves the reference's brokers on loopback, and judges what the application receives.
//!
//! ```text
//! trace -> script -> player -> cluster <- server <- the user's program  -> outcome -+-> verdict
//!                    player -> cluster <- the reference's client        -> outcome -+
//! ```
//!
//! The same script is played to the program and to the reference's client. A harmful outcome fails, unless the fixed
//! variant has it too (no client can avoid it) or the chosen Kafka release has it (a known bug).

mod cluster;
mod exchange;
mod experience;
mod outcome;
mod phase;
mod player;
mod program;
mod script;
mod server;
mod simulation;
#[cfg(test)]
mod tests;
mod verdict;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::Document;

use self::cluster::Cluster;
use self::program::{Program, Visitor};
use self::script::Script;
use self::server::Server;
use self::verdict::Judgement;
use crate::replay::annotation::Annotations;
use crate::replay::replayer::{Breakdown, Verdict};
use crate::replay::runner::{Run, TraceResult};
use crate::targets::{Fault, FaultKind, Hello, Kind, Place};

/// Reports leave out the command line, because it may contain secrets.
pub(crate) const TARGET_NAME: &str = "client";
pub(crate) const FIXED_VARIANT: &str = "strict";
pub(crate) const PLAIN_TRUNCATION: &str = "consumer/s20/goes-where-the-logs-part-earliest";
pub(crate) const DEFAULT_TRACES: [&str; 12] = [
    // Controls: nothing that the consumer has read is truncated.
    "consumer/fetch/up-to-the-high-watermark",
    "consumer/regression/kafka-7747-position-is-validated",
    "consumer/late-answers/fetch-fenced",
    "consumer/s20/zombie-leader-refuses",
    // The log is truncated while the consumer runs.
    PLAIN_TRUNCATION,
    "consumer/s20/goes-where-the-logs-part-latest",
    "consumer/s20/truncation-is-seen",
    "consumer/s15/replaced-record-accepted-earliest",
    // The log is truncated while the consumer is down.
    "consumer/regression/librdkafka-5158-committed-pair-is-validated",
    "consumer/commit/pair-restarts-validated",
    "consumer/regression/kafka-19902-committed-with-epoch",
    "consumer/regression/kafka-19902-committed-without-epoch-earliest",
];

pub(crate) struct Options<'a> {
    /// The program and its arguments. If it is empty, the user starts the client.
    pub(crate) command: &'a [String],
    /// The consumer variant whose bugs the program may share.
    pub(crate) variant: &'a str,
    pub(crate) port: u16,
    pub(crate) start_timeout: Duration,
    pub(crate) step_timeout: Duration,
    pub(crate) cancelled: &'a Arc<AtomicBool>,
}

pub(crate) struct Served {
    pub(crate) run: Run,
    pub(crate) annotations: Annotations,
    /// `ID: OUTCOME` for each trace that was judged.
    pub(crate) outcomes: Vec<String>,
}

pub(crate) fn run(traces: &[&Document], options: &Options<'_>, on_played: &dyn Fn()) -> Served {
    let begin = Instant::now();
    let mut results: Vec<TraceResult> = traces.iter().map(|trace| TraceResult::not_run(trace)).collect();
    let (mut annotations, mut outcomes) = (Annotations::new(), Vec::new());
    for (trace, result) in traces.iter().zip(&mut results) {
        let begin = Instant::now();
        let judgement = match Script::of(trace) {
            Ok(script) => serve(&script, options),
            Err(reason) => Verdict::Inconclusive(format!("cannot be played: {reason}")).into(),
        };
        if options.cancelled.load(Ordering::Relaxed) {
            break;
        }
        outcomes.extend(judgement.outcome.map(|outcome| format!("{}: {outcome}", result.id)));
        annotations.insert(result.id.clone(), judgement.annotation);
        result.verdict = Some(judgement.verdict);
        result.compared.answers = usize::from(result.was_compared());
        result.elapsed = begin.elapsed();
        on_played();
        // A program that does not start or connect would only repeat that for every trace.
        if matches!(&result.verdict, Some(Verdict::Broken(broken)) if broken.fault.kind == FaultKind::NotStarted) {
            break;
        }
    }
    let interrupted = options.cancelled.load(Ordering::Relaxed);
    let hello =
        Hello { protocols: [Protocol::Consumer].into(), kinds: [Kind::Wire].into(), ..Hello::named(TARGET_NAME) }
            .released();
    Served { run: Run { hello, results, elapsed: begin.elapsed(), interrupted, gave_up: None }, annotations, outcomes }
}

fn serve(script: &Script, options: &Options<'_>) -> Judgement {
    let broken = |at, fault| Verdict::Broken(Box::new(Breakdown { at, fault })).into();
    let server = match Server::start(Cluster::new(script), options.port) {
        Ok(server) => server,
        Err(error) => {
            let message = format!("cannot listen on 127.0.0.1:{}: {error}", options.port);
            return broken(None, Fault::new(FaultKind::NotStarted, message));
        }
    };
    let played = if options.command.is_empty() {
        player::play(script, server.cluster(), &mut Visitor::new(&server, &script.configure, options))
    } else {
        player::play(script, server.cluster(), &mut Program::new(&server, &script.configure, options))
    };
    let traffic = std::mem::take(&mut *server.traffic());
    match played {
        Ok(play) => match verdict::obstacle(script, &play, &traffic, options) {
            Some(reason) => Verdict::Inconclusive(reason.to_owned()).into(),
            None => verdict::judge(script, &play, options.variant, traffic.rejected),
        },
        Err(mut fault) => {
            fault.message.extend(traffic.rejected.map(|rejected| format!("; {rejected}")));
            broken(Some(Place::step(player::lock(server.cluster()).phase.step)), fault)
        }
    }
}
