//! Supervises a distributed search: handles events from workers and peers, enforces the limits, and decides the
//! outcome.

use std::net::TcpStream;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};

use timely::communication::WorkerGuards;

use fencepost_engine::limits::{Limits, Progress, StopReason};

use super::link::{self, HEARTBEAT_INTERVAL, Message, PEER_TIMEOUT, Received};
use super::live::Live;
use super::settle::Explored;
use super::team::{Done, Ran, Shown, Team, TeamError};

/// How often the supervisor checks the limits and reports progress.
const INTERVAL: Duration = Duration::from_millis(50);
/// After a connection is lost, how long to wait for a peer's message with the root cause.
const GRACE: Duration = Duration::from_millis(700);
/// How long to wait before exiting, so that the last message reaches the peers.
const EXIT_DELAY: Duration = Duration::from_millis(300);

/// The prefix of the message with which `timely` panics in a worker after a connection is lost.
pub const ENGINE_QUEUE: &str = "MergeQueue";

/// An event from a worker or a connection.
pub(crate) enum Event {
    Done(usize, Explored, f64),
    /// A local worker has finished all tasks.
    Ended,
    /// A local worker exited because the stop flag was set.
    Stopped,
    /// The local worker with this index panicked with this message.
    Panicked(usize, String),
    /// An event on the control connection to the peer with this index.
    Peer(usize, Received),
    /// The data connection to the peer with this index was lost.
    DataConnectionLost(usize, String),
    /// All data connections have closed cleanly.
    Closed,
}

/// The control connection to a peer, and the peer's last reported progress.
pub(crate) struct Link {
    process: usize,
    stream: TcpStream,
    progress: Progress,
    /// True once the peer has reported that it finished normally.
    gone: bool,
}

impl Link {
    pub(crate) fn new(process: usize, stream: TcpStream) -> Self {
        Self { process, stream, progress: Progress::default(), gone: false }
    }
}

/// The supervisor's state.
pub(crate) struct Watch<'a> {
    team: &'a Team,
    live: &'a Live,
    limits: &'a Limits,
    shown: &'a dyn Shown,
    links: Vec<Link>,
    count: usize,
    done: Vec<Done>,
    /// The time at which a connection was first lost, and the error to report if no peer sends the root cause.
    lost: Option<(Instant, Option<String>)>,
}

impl<'a> Watch<'a> {
    pub(crate) fn new(
        team: &'a Team,
        live: &'a Live,
        limits: &'a Limits,
        shown: &'a dyn Shown,
        links: Vec<Link>,
        count: usize,
    ) -> Self {
        Self { team, live, limits, shown, links, count, done: Vec::new(), lost: None }
    }
}

impl Watch<'_> {
    /// Handles events until all processes have finished all tasks, or a limit or failure stops them.
    pub(crate) fn over(
        mut self,
        guards: WorkerGuards<()>,
        events: &Receiver<Event>,
        tell: &Sender<Event>,
    ) -> Result<Ran, TeamError> {
        let mut guards = Some(guards);
        let mut ended = 0;
        let mut beat = Instant::now();
        let verdict = loop {
            match events.recv_timeout(INTERVAL) {
                Ok(Event::Done(number, explored, seconds)) => {
                    let cut = self.limits.exceeded(explored.unique());
                    self.done.push(Done { explored, seconds });
                    self.shown.finished(number);
                    if let Some(cut) = cut {
                        break Err(Ok(cut));
                    }
                }
                Ok(Event::Ended) => {
                    ended += 1;
                    if ended == self.team.workers
                        && let Some(guards) = guards.take()
                    {
                        let tell = tell.clone();
                        // Join on another thread: joining blocks until all peers finish, and panics if one is lost.
                        std::thread::spawn(move || {
                            if catch_unwind(AssertUnwindSafe(|| drop(guards.join()))).is_ok() {
                                let _ = tell.send(Event::Closed);
                            }
                        });
                    }
                }
                Ok(Event::Closed) => break Ok(()),
                Ok(Event::Stopped) => {
                    // This loop has not set the stop flag, so a worker has. Report that worker's error.
                    if let Some(why) = self.live.why_broken() {
                        break Err(Err(format!("{}: {why}", self.team.name(self.team.process))));
                    }
                }
                // A lost connection also breaks `timely`'s queues. A separate event identifies the peer.
                Ok(Event::Panicked(_, said)) if said.starts_with(ENGINE_QUEUE) => {
                    self.lost.get_or_insert((Instant::now(), None));
                }
                Ok(Event::Panicked(worker, said)) => {
                    break Err(Err(format!(
                        "worker {worker} of {} panicked: {said}",
                        self.team.name(self.team.process)
                    )));
                }
                Ok(Event::Peer(process, received)) => {
                    if let Some(end) = self.received(process, received) {
                        break Err(end);
                    }
                }
                Ok(Event::DataConnectionLost(process, cause)) => self.lose(process, &cause),
                Err(RecvTimeoutError::Timeout | RecvTimeoutError::Disconnected) => {}
            }
            let progress = self.progress();
            if self.done.len() < self.count {
                self.shown.progress(self.done.len(), progress);
            }
            if let Some(cut) = self.limits.reached(progress.unique) {
                break Err(Ok(cut));
            }
            if let Some((since, why)) = &self.lost
                && since.elapsed() >= GRACE
            {
                let why = why.clone().unwrap_or_else(|| "a connection is lost".to_owned());
                break Err(Err(why));
            }
            if beat.elapsed() >= HEARTBEAT_INTERVAL {
                beat = Instant::now();
                self.send(&Message::Beat(self.live.progress()));
            }
        };
        self.end(verdict, guards)
    }

    fn end(
        mut self,
        verdict: Result<(), Result<StopReason, String>>,
        guards: Option<WorkerGuards<()>>,
    ) -> Result<Ran, TeamError> {
        let progress = self.progress();
        let (message, result) = match verdict {
            Ok(()) => (Message::Bye, Ok(None)),
            Err(Ok(cut)) => (Message::Cut(cut), Ok(Some((cut, progress)))),
            Err(Err(why)) => (Message::Fault(why.clone()), Err(TeamError::Fault(why))),
        };
        self.send(&message);
        if message != Message::Bye {
            self.live.stop();
            // Do not join the network threads, which could wait forever for a dead peer. They end with the process.
            std::mem::forget(guards);
            if !self.links.is_empty() {
                std::thread::sleep(EXIT_DELAY);
            }
        }
        result.map(|cut| Ran { done: self.done, cut })
    }

    /// Handles an event on a peer's control connection. Returns the limit or error if the event ends the search.
    fn received(&mut self, process: usize, received: Received) -> Option<Result<StopReason, String>> {
        let name = self.team.name(process);
        let link = self.links.iter_mut().find(|link| link.process == process)?;
        match received {
            Received::Message(Message::Beat(progress)) => link.progress = progress,
            Received::Message(Message::Bye) => link.gone = true,
            Received::Message(Message::Cut(cut)) => return Some(Ok(cut)),
            Received::Message(Message::Fault(why)) => return Some(Err(why)),
            Received::Silent => return Some(Err(format!("{name} has not responded for {} s", PEER_TIMEOUT.as_secs()))),
            Received::Lost(cause) if !link.gone => self.lose(process, &cause),
            Received::Lost(_) => {}
        }
        None
    }

    fn lose(&mut self, process: usize, cause: &str) {
        let (_, why) = self.lost.get_or_insert((Instant::now(), None));
        why.get_or_insert(format!("the connection to {} is lost: {cause}", self.team.name(process)));
    }

    fn send(&mut self, message: &Message) {
        for link in &mut self.links {
            // Ignore a failed write. The thread that reads from this peer detects a broken connection.
            let _ = link::send(&mut link.stream, message);
        }
    }

    /// Returns the combined progress of all processes.
    fn progress(&self) -> Progress {
        let mut sum = self.live.progress();
        for link in &self.links {
            sum.unique += link.progress.unique;
            sum.generated += link.progress.generated;
            sum.depth = sum.depth.max(link.progress.depth);
        }
        sum
    }
}
