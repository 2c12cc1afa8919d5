//! The names of one play's topic and group.
//!
//! Each play has a new log, so it needs new names: a program may keep offsets of its own by topic and group. The brokers
//! also serve the same topic and group as `fencepost`, for programs that do not read `$TOPIC` and `$GROUP`. The backends
//! know only that fixed name.

use std::sync::OnceLock;

use uuid::Uuid;

use crate::serve::coordinator::{GROUP, TOPIC, TOPIC_ID};

pub(super) struct Topic {
    pub(super) name: String,
    pub(super) id: Uuid,
}

pub(super) struct Names {
    /// The topic under the play's own name, and under the fixed one.
    topics: [Topic; 2],
    /// True if the client's first subscription or offset request had the play's own name.
    uses_own: OnceLock<bool>,
}

impl Names {
    pub(super) fn new() -> Self {
        let id = Uuid::new_v4();
        let own = Topic { name: format!("{TOPIC}-{:016x}", id.as_u64_pair().1), id };
        let fixed = Topic { name: TOPIC.to_owned(), id: Uuid::from_bytes(TOPIC_ID.0) };
        Self { topics: [own, fixed], uses_own: OnceLock::new() }
    }

    /// The play's name for its topic, its group and its cluster.
    pub(super) fn own(&self) -> &str {
        &self.topics[0].name
    }

    /// The list of all topics. It has both names only until the client has chosen one.
    pub(super) fn topics(&self) -> &[Topic] {
        if self.uses_own.get().is_some() { std::slice::from_ref(self.subscribed()) } else { &self.topics }
    }

    pub(super) fn by_name(&self, name: &str) -> Option<&Topic> {
        self.topics.iter().find(|topic| topic.name == name)
    }

    pub(super) fn by_id(&self, id: Uuid) -> Option<&Topic> {
        self.topics.iter().find(|topic| topic.id == id)
    }

    /// The backends' name for a topic.
    pub(super) fn topic<'a>(&self, name: &'a str) -> &'a str {
        if name == self.own() { TOPIC } else { name }
    }

    /// The backends' name for a group.
    pub(super) fn group<'a>(&self, name: &'a str) -> &'a str {
        if name == self.own() { GROUP } else { name }
    }

    /// Takes a topic's name, a pattern, or a classic member's encoded subscription.
    pub(super) fn note_subscription(&self, subscription: &[u8]) {
        let contains = |part: &str| subscription.windows(part.len()).any(|window| window == part.as_bytes());
        if contains(TOPIC) {
            // A pattern may escape the hyphen, so only the digits are compared.
            self.uses_own.get_or_init(|| contains(&self.own()[TOPIC.len() + 1..]));
        }
    }

    /// The topic as the client's assignments must name it.
    pub(super) fn subscribed(&self) -> &Topic {
        &self.topics[usize::from(self.uses_own.get() == Some(&false))]
    }
}
