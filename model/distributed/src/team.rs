//! Runs a list of searches in order, each on all workers of all processes.
//!
//! If one process stops early, all processes stop without a verdict. The causes are a worker panic, a peer that dies,
//! hangs or disconnects, a limit, and Ctrl-C. The first process to detect the cause notifies the others, so they all
//! report the same one.

use std::sync::Arc;
use std::sync::mpsc;
use std::time::Duration;

use timely::worker::Worker;

use fencepost_engine::limits::{Limits, Progress, StopReason};

use super::hosts::Host;
use super::link;
use super::live::{Live, Stopped};
use super::meet::{Common, MeetError, Peer, meet, warning};
use super::settle::Explored;
use super::threads::{connect, start};
use super::watch::{Event, Link, Watch};

/// One search. Every worker calls the function to run its share.
pub type Task = Arc<dyn Fn(&mut Worker, &Live) -> Result<Explored, Stopped> + Send + Sync>;

/// The processes and workers that share a search.
#[derive(Clone, Debug)]
pub struct Team {
    /// The number of workers per process.
    pub workers: usize,
    /// The addresses of all processes. Empty for a search within one process.
    pub hosts: Vec<Host>,
    /// This process's index in `hosts`.
    pub process: usize,
    /// How long to wait for the other processes at startup.
    pub wait: Duration,
}

impl Team {
    /// Describes a process for an error message.
    pub(crate) fn name(&self, process: usize) -> String {
        match self.hosts.get(process) {
            Some(host) => format!("process {process} ({host})"),
            None => "this process".to_owned(),
        }
    }
}

/// Receives the progress of a list of tasks.
pub trait Shown {
    /// Reports the progress of the task with this index, summed over all processes.
    fn progress(&self, task: usize, progress: Progress);
    /// Reports that the task with this index has finished.
    fn finished(&self, task: usize);
    /// Reports the properties that this process found violated, one bit each, in the task that a limit or signal ended.
    fn cut_short(&self, violated: u64) {
        let _ = violated;
    }
}

/// The result of a finished task.
#[derive(Clone, Debug, PartialEq)]
pub struct Done {
    /// The state counts and violations.
    pub explored: Explored,
    /// The elapsed wall-clock time, in seconds.
    pub seconds: f64,
}

/// The result of [`run`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ran {
    /// The finished tasks, in order.
    pub done: Vec<Done>,
    /// The reason for an early stop, if any, and the progress of the task that was running.
    pub cut: Option<(StopReason, Progress)>,
}

/// A failure that leaves [`run`] without a result.
#[derive(Debug, thiserror::Error)]
pub enum TeamError {
    /// The startup handshake failed.
    #[error(transparent)]
    Meet(#[from] MeetError),
    /// The operating system could not create a thread or socket.
    #[error("the workers could not be started: {0}")]
    Start(String),
    /// A process or a worker failed.
    #[error("{0}; the run ended without a verdict")]
    Fault(String),
}

/// Runs the tasks in order, each on all workers of all processes.
pub fn run(
    team: &Team,
    tasks: Vec<Task>,
    common: &Common,
    limits: &Limits,
    shown: &dyn Shown,
) -> Result<Ran, TeamError> {
    if let Some(cut) = limits.reached(0) {
        return Ok(Ran { done: Vec::new(), cut: Some((cut, Progress::default())) });
    }
    let (tell, events) = mpsc::channel();
    let live = Arc::new(Live::new(team.workers));
    let peers = assemble(team, common, limits)?;
    let mut links = Vec::new();
    for Peer { process, link, .. } in &peers {
        let clone = || link.try_clone().map_err(|error| TeamError::Start(error.to_string()));
        let (listening, beating) = (clone()?, clone()?);
        let (tell, process) = (tell.clone(), *process);
        std::thread::spawn(move || {
            // A send fails only after the run has ended.
            link::listen(listening, |heard| drop(tell.send(Event::Peer(process, heard))));
        });
        links.push(Link::new(process, beating));
    }
    let (builders, others) = connect(team, peers, &tell).map_err(TeamError::Start)?;
    let count = tasks.len();
    let guards = start(builders, others, tasks, &live, &tell).map_err(TeamError::Start)?;
    let ran = Watch::new(team, &live, limits, shown, links, count).over(guards, &events, &tell)?;
    if ran.done.len() < count {
        shown.cut_short(live.violated(ran.done.len()));
    }
    Ok(ran)
}

/// Builds with the same version number can exchange different messages. Raise the format's number when those change.
const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), " (message format 2)");

/// Performs the handshake with the other processes, if there are any.
fn assemble(team: &Team, common: &Common, limits: &Limits) -> Result<Vec<Peer>, TeamError> {
    if team.hosts.len() < 2 {
        return Ok(Vec::new());
    }
    if let Some(warning) = team.hosts.get(team.process).and_then(warning) {
        eprintln!("warning: {warning}");
    }
    let interrupted = || limits.reached(0).is_some();
    Ok(meet(&team.hosts, team.process, common, VERSION, team.wait, &interrupted)?)
}
