//! Building blocks for turning a path of a model into the steps of a trace.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::str::FromStr;

use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::{Step, Vocabulary};

use crate::engine::world::Envelope;

/// Parses a name that the model made up. An invalid one is a bug.
pub(in crate::harness) fn parsed<T: FromStr<Err = String>>(name: &str) -> T {
    name.parse().expect("the model's names are valid")
}

/// A step that has no expectations yet.
pub(in crate::harness) fn bare_step<V: Vocabulary>(at: Option<BrokerName>, operation: V::Operation) -> Step<V> {
    let (sends, completes) = (BTreeMap::new(), BTreeMap::new());
    Step { at, operation, answer: None, error: None, sends, completes, state: None, refuse: Vec::new(), note: None }
}

/// The names that a trace gives to the model's messages.
pub(in crate::harness) struct MessageNames<M> {
    pub(in crate::harness) in_flight: Vec<(Envelope<M>, MessageName)>,
    counts: BTreeMap<char, usize>,
}

impl<M: Copy + PartialEq + Debug> MessageNames<M> {
    pub(in crate::harness) fn new() -> Self {
        Self { in_flight: Vec::new(), counts: BTreeMap::new() }
    }

    /// The next unused name with this letter: `f1`, `f2` and so on.
    pub(in crate::harness) fn next(&mut self, letter: char) -> MessageName {
        let count = self.counts.entry(letter).or_default();
        *count += 1;
        parsed(&format!("{letter}{count}"))
    }

    pub(in crate::harness) fn name_of(&self, envelope: &Envelope<M>) -> Result<MessageName, String> {
        let found = self.in_flight.iter().find(|(sent, _)| sent == envelope);
        found.map(|(_, name)| name.clone()).ok_or_else(|| format!("{envelope:?} was not sent"))
    }

    pub(in crate::harness) fn find(&self, wanted: &MessageName, dst: u8) -> Option<Envelope<M>> {
        Some(self.in_flight.iter().find(|(envelope, name)| name == wanted && envelope.dst == dst)?.0)
    }

    /// Removes the oldest copy of a message.
    pub(in crate::harness) fn remove(&mut self, envelope: &Envelope<M>) {
        if let Some(at) = self.in_flight.iter().position(|(sent, _)| sent == envelope) {
            self.in_flight.remove(at);
        }
    }
}
