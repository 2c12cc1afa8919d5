//! What the question file of a model's `starter` bounds guards, and one change that makes it fail.

use crate::registry::custom::{Custom, Question};

pub(super) struct Starter {
    protocol: &'static str,
    /// The property that the file expects to hold.
    pub(super) property: &'static str,
    /// Flags that violate the property within these bounds. `tests/engine/starter.rs` runs them.
    unsafe_change: &'static str,
}

const UNCLEAN: &str = "--set unclean.leader.election.enable=true";

const fn starter(protocol: &'static str, property: &'static str, unsafe_change: &'static str) -> Starter {
    Starter { protocol, property, unsafe_change }
}

static STARTERS: &[Starter] = &[
    starter("replication", "no-acked-record-lost", UNCLEAN),
    starter("gaps", "committed-value-kept", UNCLEAN),
    starter("controller", "leader-has-acked", "--set min.insync.replicas=1"),
    starter("compaction", "consumer-sees-deletion", "--set altered=0"),
    starter("consumer", "consumed-record-kept", UNCLEAN),
    starter("fencing", "no-zombie-commit", "--rule commit_check=none"),
    starter("classic", "no-zombie-commit", "--rule transaction_metadata=false"),
];

impl Starter {
    /// Returns `None` if the configuration has other bounds.
    pub(super) fn of(custom: &Custom) -> Option<&'static Self> {
        Question::parse(custom.subject.name()).ok().filter(Question::has_starter_bounds)?;
        STARTERS.iter().find(|starter| starter.protocol == custom.protocol)
    }

    /// The comment at the top of the file.
    pub(super) fn introduction(&self) -> String {
        format!(
            "# With the starter bounds and Kafka 4.4's rules, this question passes. One unsafe change violates {}:\n\
             #   fencepost-model check --config FILE {}\n\
             # After you edit the file, try such a change again. If the question still passes, it guards nothing.\n\n",
            self.property, self.unsafe_change
        )
    }
}
