//! The events of a play in words. Reports show them to explain a verdict, which never depends on them.

use std::collections::{BTreeMap, VecDeque};

use fencepost_reference::coordinator::ErrorCode;

use crate::replay::verdict::PastStep;
use crate::scenarios::{Partition, Partitions};
use crate::serve::coordinator::{Call, Reply};

const EVENTS_LIMIT: usize = 500;

#[derive(Default)]
pub(super) struct EventLog {
    /// The number of the scenario's current step; 0 is the start.
    pub(super) step: usize,
    /// Each event, with its partitions if it concerns only some.
    events: VecDeque<(Partitions, PastStep)>,
    /// The latest request and response of each API, so that a periodic request appears only when it changes.
    latest: BTreeMap<&'static str, (String, String)>,
}

impl EventLog {
    pub(super) fn add(&mut self, about: impl IntoIterator<Item = Partition>, doing: &str, answered: String) {
        if self.events.len() == EVENTS_LIMIT {
            self.events.pop_front();
        }
        let event = PastStep { step: self.step, doing: doing.to_owned(), answered };
        self.events.push_back((about.into_iter().collect(), event));
    }

    pub(super) fn add_call(&mut self, about: Partitions, call: &Call, answered: String) {
        let (api, fields) = describe_call(call);
        let exchange = (format!("{api}{fields}"), answered);
        let is_periodic = !matches!(call, Call::Join(_) | Call::Sync(_));
        if self.latest.insert(api, exchange.clone()).as_ref() != Some(&exchange) || !is_periodic {
            self.add(about, &exchange.0, exchange.1);
        }
    }

    /// Leaves out the events that concern only other partitions.
    pub(super) fn about(&self, partition: Option<Partition>) -> Vec<PastStep> {
        let is_relevant = |about: &Partitions| about.is_empty() || partition.is_none_or(|one| about.contains(&one));
        self.events.iter().filter(|(about, _)| is_relevant(about)).map(|(_, event)| event.clone()).collect()
    }
}

pub(super) fn list(partitions: &Partitions) -> String {
    format!("[{}]", partitions.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "))
}

fn describe_call(call: &Call) -> (&'static str, String) {
    let owned = call.owned().map_or_default(|owned| format!(", owns {}", list(&owned)));
    match call {
        Call::FindCoordinator => ("FindCoordinator", String::new()),
        Call::Heartbeat(request) => ("ConsumerGroupHeartbeat", format!(" (epoch {}{owned})", request.member_epoch)),
        Call::Join(join) if join.member_id.is_empty() => ("JoinGroup", format!(" (no member id{owned})")),
        Call::Join(join) => ("JoinGroup", format!(" ({}{owned})", join.member_id)),
        Call::Sync(sync) => ("SyncGroup", format!(" (generation {})", sync.generation)),
        Call::ClassicHeartbeat(.., generation) => ("Heartbeat", format!(" (generation {generation})")),
        Call::Leave(_) => ("LeaveGroup", String::new()),
        Call::Commit(request) => {
            let offsets = request.partitions.iter().map(|one| format!(", p{} offset {}", one.partition, one.offset));
            let mut offsets: Vec<String> = offsets.collect();
            offsets.sort();
            ("OffsetCommit", format!(" (epoch {}{})", request.member_epoch, offsets.concat()))
        }
        Call::OffsetFetch(request) => {
            let epoch =
                if request.member_epoch.0 < 0 { String::new() } else { format!("epoch {}, ", request.member_epoch) };
            ("OffsetFetch", format!(" ({epoch}require_stable={})", request.require_stable))
        }
    }
}

pub(super) fn describe_reply(reply: &Reply) -> String {
    let assignment = reply.assignment().map(|assigned| format!("assignment {}", list(&assigned)));
    let parts: Vec<String> = match reply {
        Reply::Coordinator(broker) => vec![format!("broker {broker}")],
        Reply::Heartbeat(response) => {
            [format!("epoch {}", response.member_epoch)].into_iter().chain(assignment).collect()
        }
        Reply::Joined(joined) => vec![format!("generation {}", joined.generation)],
        Reply::Synced(_) => assignment.into_iter().collect(),
        Reply::ClassicHeartbeat => Vec::new(),
        Reply::Left(results) => results.iter().filter_map(|result| Some(result.err()?.to_string())).collect(),
        Reply::Committed(response) => {
            let errors = response.partitions.iter().filter(|(.., error)| *error != ErrorCode::None);
            errors.map(|(_, index, error)| format!("p{index} {error}")).collect()
        }
        Reply::Offsets(response) => {
            let offsets = response.partitions.iter().map(|one| match one.error {
                ErrorCode::None => format!("p{} offset {}", one.partition.partition, one.offset),
                error => format!("p{} {error}", one.partition.partition),
            });
            offsets.collect()
        }
        Reply::MemberIdRequired(_) | Reply::Error(_) => reply.error().iter().map(ToString::to_string).collect(),
    };
    if parts.is_empty() { "ok".to_owned() } else { parts.join(", ") }
}
