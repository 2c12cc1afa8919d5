//! Plays a script, phase by phase, to any kind of consumer.

use std::sync::Mutex;

use super::batch::stuck_at;
use super::cluster::Cluster;
use super::exchange::Exchange;
use super::outcome::PlayResult;
use super::phase::{Phase, Start};
use super::script::Script;
use crate::replay::verdict::PastStep;
// A poisoned lock means that the play has panicked, and its result is then discarded.
use crate::targets::Fault;
pub(super) use crate::targets::sync::lock;

/// A consuming application.
pub(super) trait Application {
    fn start(&mut self) -> Result<(), Fault>;
    /// Stops the application if it is running.
    fn stop(&mut self) -> Result<(), Fault>;
    /// Lets the application run until `reached` holds. Returns false if it does not get there.
    fn run_until(&mut self, reached: &dyn Fn(&Cluster) -> bool) -> Result<bool, Fault>;
}

/// The result of playing a script.
#[derive(Debug)]
pub struct Play {
    /// The worst harm, or the safe outcome.
    pub outcome: PlayResult,
    pub(super) further_harms: Vec<PlayResult>,
    /// True if the trace's decisive step has happened.
    pub is_decisive: bool,
    /// True if a wait for a commit timed out, although the client has committed before.
    pub(super) is_commit_late: bool,
    pub(super) last_phase: Phase,
    pub exchanges: Vec<Exchange>,
    pub(super) history: Vec<PastStep>,
    /// What the program itself did or failed to do, if that explains the outcome.
    pub cause: Option<String>,
}

impl Play {
    pub(super) fn outcomes(&self) -> impl Iterator<Item = &PlayResult> {
        std::iter::once(&self.outcome).chain(&self.further_harms)
    }
}

/// Runs the application until `goal` holds. Returns false if it stalls, or if the scenario is over.
///
/// A phase can take many responses. A client that still fetches new records has not stalled, so its limit starts again.
fn reaches(
    application: &mut dyn Application,
    cluster: &Mutex<Cluster>,
    goal: fn(&Cluster) -> bool,
) -> Result<bool, Fault> {
    let is_done = |cluster: &Cluster| cluster.experience.is_over() || goal(cluster);
    loop {
        let before = lock(cluster).experience.progress();
        if !application.run_until(&|cluster| is_done(cluster) || cluster.experience.progress() > before)? {
            return Ok(false);
        }
        let cluster = lock(cluster);
        if is_done(&cluster) {
            return Ok(!cluster.experience.is_over());
        }
    }
}

pub(super) fn play(
    script: &Script,
    cluster: &Mutex<Cluster>,
    application: &mut dyn Application,
) -> Result<Play, Fault> {
    let reaches = |application: &mut dyn Application, goal| reaches(application, cluster, goal);
    let (mut uncommitted, mut is_decisive) = (None, false);
    for (index, phase) in script.phases.iter().enumerate() {
        if matches!(phase.start, Some(Start::Resume { .. })) && !reaches(application, Cluster::has_committed_all)? {
            uncommitted = lock(cluster).experience.next_offset();
            break;
        }
        if phase.start.is_some() {
            application.stop()?;
        }
        lock(cluster).enter(phase);
        if phase.start.is_some() {
            application.start()?;
        }
        // Only the last record or an error ends the last phase.
        let is_last = index + 1 == script.phases.len();
        let mut goes_on = reaches(application, if is_last { |_| false } else { Cluster::is_settled })?;
        if !is_decisive && index >= script.decisive.phase {
            if script.decisive.is_commit && goes_on && !reaches(application, Cluster::has_committed_all)? {
                (uncommitted, goes_on) = (lock(cluster).experience.next_offset(), false);
            }
            let cluster = lock(cluster);
            is_decisive =
                if script.decisive.is_commit { goes_on && cluster.has_committed } else { cluster.has_seen_phase };
        }
        if !goes_on {
            break;
        }
    }
    let cluster = lock(cluster);
    let experience = &cluster.experience;
    let cause = match (&experience.error, uncommitted, experience.unprinted()) {
        (Some(error), ..) => Some(format!("printed `error {error}`")),
        (_, Some(offset), _) => Some(format!("never sent OffsetCommit (offset {offset})")),
        (.., Some(offset)) => Some(format!("fetched offset {offset} but never printed it; is the output flushed?")),
        _ if !experience.is_over() && cluster.remnant.is_some() => cluster.remnant.map(stuck_at),
        _ => cluster.resumed_without_epoch.map(|offset| format!("committed offset {offset} without its leader epoch")),
    };
    let mut outcomes = experience.outcomes(cluster.phase.real_leader());
    let causes: Vec<_> = experience.misread().or(cause).into_iter().chain(experience.wrong_commit.clone()).collect();
    let cause = (!causes.is_empty()).then(|| causes.join("; "));
    Ok(Play {
        outcome: outcomes.remove(0),
        further_harms: outcomes,
        is_decisive,
        is_commit_late: uncommitted.is_some() && cluster.has_committed && !cluster.experience.is_over(),
        last_phase: cluster.phase.clone(),
        exchanges: cluster.exchanges.clone(),
        history: cluster.history(),
        cause,
    })
}
