//! Exports paths as replication traces of format version 1.

use super::Tiering;
use super::configurations::FIXED;
use super::setting::{Rules, Setting};
use crate::engine::protocol::{Exported, Goal};
use crate::protocols::tunable::Bugs;

pub(super) fn goals() -> Vec<Goal> {
    Vec::new()
}

impl Exported for Tiering {
    fn errors() -> &'static [fencepost_fixtures::KafkaError] {
        &[]
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((FIXED, Self::new(FIXED, Setting { rules: Rules::FIXED, mutants: Bugs::default(), ..*self.setting() })))
    }
}
