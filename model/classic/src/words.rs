//! Names the messages and the actors, for the monitor's sentences and for every view.

use super::message::{Assignment, Commit, Msg, Request, Response};
use super::setting::Bounds;
use fencepost_engine::parts::partitions::Partitions;

pub(crate) fn words(partitions: Partitions) -> String {
    Bounds { partitions: 3, ..Bounds::IDLE }.topics().words(partitions)
}

pub(crate) fn owners(assignment: Assignment) -> String {
    let owned = (0..).zip(assignment.0).filter_map(|(partition, owner)| Some((partition, owner?)));
    let parts: Vec<_> =
        owned.map(|(partition, owner)| format!("{} to {owner}", words(Partitions::one(partition)))).collect();
    if parts.is_empty() { "nothing".to_owned() } else { parts.join(", ") }
}

pub(crate) fn kind(commit: &Commit) -> &'static str {
    if commit.transactional { "transactional commit" } else { "commit" }
}

pub(crate) fn origin(commit: &Commit) -> String {
    let named = |(member, generation)| format!("member {member}, generation {generation}");
    commit.identity.map_or_else(|| "no member id".to_owned(), named)
}

pub(crate) fn message(msg: Msg) -> String {
    match msg {
        Msg::Request(Request::Join { member, is_new: true, .. }) => format!("first JoinGroup as {member}"),
        Msg::Request(Request::Join { member, owned, .. }) => format!("JoinGroup as {member}, owning {}", words(owned)),
        Msg::Request(Request::Sync { generation, assignment: None, .. }) => {
            format!("SyncGroup, generation {generation}")
        }
        Msg::Request(Request::Sync { generation, assignment: Some(assignment), .. }) => {
            format!("SyncGroup, generation {generation}: {}", owners(assignment))
        }
        Msg::Request(Request::Heartbeat { generation, .. }) => format!("heartbeat, generation {generation}"),
        Msg::Request(Request::Leave { member }) => format!("leave as {member}"),
        Msg::Request(Request::Commit(commit)) => {
            format!("{} of {} for {} ({})", kind(&commit), commit.offset, words(commit.partitions), origin(&commit))
        }
        Msg::Request(Request::Fetch { partitions, require_stable, .. }) => {
            format!("{}offset fetch for {}", if require_stable { "stable " } else { "" }, words(partitions))
        }
        Msg::Response(_, Response::Joined { generation, roster }) => {
            format!("joined generation {generation}{}", roster.map_or("", |_| " as leader"))
        }
        Msg::Response(_, Response::Synced(assigned)) => format!("assigned {}", words(assigned)),
        Msg::Response(_, Response::Alive) => "heartbeat accepted".to_owned(),
        Msg::Response(_, Response::Rejected(error)) => error.to_string(),
    }
}
