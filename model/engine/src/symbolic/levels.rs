//! Chooses the levels of the decision diagram, and the level that stores each message.
//!
//! A message is usually stored with the lower one of its two actors. The last of three brokers then has a value for each
//! combination of its own state and its two connections. With a level for each connection, they cost only their sum.
//!
//! ```text
//! without channels    controller  A  B+AB  C+AC+BC
//! with channels       controller  A  B  AB  C  AC  BC
//! ```

use crate::reads::Reads;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Level {
    Actor(u8),
    /// The messages between two actors, in both directions.
    Channel(u8, u8),
}

impl Level {
    pub(super) fn channel(one: u8, other: u8) -> Self {
        Self::Channel(one.min(other), one.max(other))
    }

    pub(super) fn actor(self) -> Option<u8> {
        if let Self::Actor(id) = self { Some(id) } else { None }
    }
}

/// The levels of the actors in `order`. Each pair of the first `peers` actors gets one too, directly below the lower one.
pub(super) fn with_channels(order: &[u8], peers: u8) -> Vec<Level> {
    let mut levels = Vec::new();
    for (place, &id) in order.iter().enumerate() {
        levels.push(Level::Actor(id));
        let above = order[..place].iter().filter(|other| id.max(**other) < peers);
        levels.extend(above.map(|other| Level::channel(id, *other)));
    }
    levels
}

/// The actor whose state or entries the actor `id` needs a copy of.
pub(super) fn read_by<P: Reads>(protocol: &P, id: u8) -> Option<u8> {
    let last = u8::try_from(protocol.actors().len() - 1).expect("an actor's index fits a byte");
    if P::PRUNES && id != last { Some(last) } else { protocol.timers_read(id).filter(|other| *other != id) }
}

/// Orders the actors into the levels of the decision diagram. A step changes only its own level and those below, so an
/// actor comes before those that read it. The actors in `late`, which has one bit for each, come as low as they can.
pub(super) fn order<P: Reads>(protocol: &P, late: u8) -> Result<Vec<u8>, &'static str> {
    let ids = (0..).take(protocol.actors().len());
    if protocol.actors().len() < 2 {
        return Err("it has only one actor");
    }
    let reads_entries =
        |id| protocol.timers_read(id).is_none_or(|other| other == id || read_by(protocol, id) == Some(other));
    if P::PRUNES && (protocol.hints().merge_entries.is_none() || !ids.clone().all(reads_entries)) {
        return Err("it prunes entries without declaring how to merge them");
    }
    let mut order = Vec::new();
    let placeable =
        |order: &[u8], id: &u8| !order.contains(id) && read_by(protocol, *id).is_none_or(|read| order.contains(&read));
    while let Some(id) = ids.clone().filter(|id| placeable(&order, id)).min_by_key(|id| late >> id & 1) {
        order.push(id);
    }
    if order.len() == protocol.actors().len() { Ok(order) } else { Err("its actors' timers read each other") }
}
