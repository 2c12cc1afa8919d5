//! Names the messages and the actors, for the monitor's sentences and for every view.

use super::Setting;
use super::message::{Commit, Fetch, Heartbeat, Msg};
use super::partitions::Partitions;

/// Returns the name of the member in `slot`: the consumer's letter, plus a number after a restart (`a`, `a2`).
#[must_use]
pub fn member(members: u8, slot: u8) -> String {
    let consumer = char::from(b'a' + slot % members);
    match slot / members {
        0 => consumer.to_string(),
        restarts => format!("{consumer}{}", restarts + 1),
    }
}

/// Describes a message and its main fields in one line.
#[must_use]
pub fn message(setting: &Setting, msg: &Msg) -> String {
    let topics = setting.bounds.topics;
    message_words(setting.bounds.members, msg, |partitions| topics.words(partitions))
}

pub(crate) fn message_words(members: u8, msg: &Msg, partitions: impl Fn(Partitions) -> String) -> String {
    let ending = |commit: bool| if commit { "commit" } else { "abort" };
    let outcome = |error: Option<fencepost_terms::KafkaError>| match error {
        Some(error) => error.to_string(),
        None => "accepted".to_owned(),
    };
    match msg {
        Msg::Heartbeat(Heartbeat { epoch, owned, full, .. }) => {
            let owned = owned.map_or(String::new(), |owned| format!(", owns {}", partitions(owned)));
            let full = if *full { ", full request" } else { "" };
            format!("heartbeat (epoch {epoch}{owned}{full})")
        }
        Msg::HeartbeatAnswer { epoch, assigned, .. } => match assigned {
            Some(assigned) => format!("heartbeat response (epoch {epoch}, assignment {})", partitions(*assigned)),
            None => format!("heartbeat response (epoch {epoch})"),
        },
        Msg::HeartbeatRefusal { error, .. } => error.to_string(),
        Msg::Commit(Commit { epoch, partitions: set, id, .. }) => {
            format!("commit #{id} for {} (epoch {epoch})", partitions(*set))
        }
        Msg::CommitAnswer { id, error } => format!("commit #{id}: {}", outcome(*error)),
        Msg::Target(target) => {
            let each: Vec<_> = (0..members)
                .map(|consumer| {
                    let nibble = (target >> (4 * consumer) & 0xf).to_le_bytes()[0];
                    format!("{}: {}", member(members, consumer), partitions(Partitions(nibble)))
                })
                .collect();
            format!("target {}", each.join("; "))
        }
        Msg::Leave { epoch, .. } => format!("leave request (epoch {epoch})"),
        Msg::Fetch(Fetch { epoch, partition, .. }) => {
            format!("offset fetch for {} (epoch {epoch})", partitions(Partitions::one(*partition)))
        }
        Msg::FetchAnswer { partition, id, error } => match (error, id) {
            (Some(error), _) => error.to_string(),
            (None, 0) => format!("{}: no offset", partitions(Partitions::one(*partition))),
            (None, id) => format!("{}: offset of commit #{id}", partitions(Partitions::one(*partition))),
        },
        Msg::Hand(Commit { epoch, partitions: set, id, .. }) => {
            format!("offsets #{id} for {} (epoch {epoch})", partitions(*set))
        }
        Msg::TxnCommit(Commit { epoch, partitions: set, id, .. }) => {
            format!("transactional commit #{id} for {} (epoch {epoch})", partitions(*set))
        }
        Msg::TxnAnswer { id, error } => format!("transactional commit #{id}: {}", outcome(*error)),
        Msg::EndTransaction { commit } => format!("marker: {}", ending(*commit)),
        Msg::TransactionEnded { commit } => format!("marker written: {}", ending(*commit)),
        Msg::Handed { committed, .. } => format!("transaction ended: {}", ending(*committed)),
    }
}
