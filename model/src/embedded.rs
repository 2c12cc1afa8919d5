//! The one table of the built-in models and their data files, which are compiled in so that an installed program needs no
//! sources. Scripts read the names from `fencepost-model --help`.

use fencepost_fixtures::yaml;
use serde::{Deserialize, Serialize};

/// The files that `check --bless` and `export` write for one protocol.
pub(crate) struct Files {
    pub(crate) protocol: &'static str,
    /// The expected verdicts, as YAML.
    pub(crate) matrix: &'static str,
    /// The list of traces that `export` omits because they are a prefix of another trace, as YAML.
    pub(crate) goals: &'static str,
}

/// A model of Kafka.
pub(crate) struct Model {
    pub(crate) files: Files,
    /// The plan of `hunt`, as YAML.
    pub(crate) plan: &'static str,
    /// The counterexamples that `hunt` replays besides those of the findings, as YAML.
    pub(crate) paths: &'static str,
    /// The known violations without a finding, as YAML.
    pub(crate) limits: &'static str,
    /// Its line in `--help`.
    pub(crate) summary: &'static str,
    /// Its name within a sentence.
    pub(crate) subject: &'static str,
    /// Conditions on Kafka's settings that each switch off what it models.
    pub(crate) off_if: &'static [&'static str],
    pub(crate) starter: Starter,
}

/// What the question file of a model's `starter` bounds guards.
pub(crate) struct Starter {
    /// The property that the file expects to hold.
    pub(crate) property: &'static str,
    /// Flags that violate the property within these bounds. `tests/engine/starter.rs` runs them.
    pub(crate) unsafe_change: &'static str,
}

const UNCLEAN: &str = "--set unclean.leader.election.enable=true";

macro_rules! files {
    ($name:literal) => {
        Files {
            protocol: $name,
            matrix: include_str!(concat!("../matrix/", $name, ".yaml")),
            goals: include_str!(concat!("../goals/", $name, ".yaml")),
        }
    };
}

macro_rules! model {
    ($name:literal, $summary:literal, $subject:literal, $off_if:expr, $property:literal fails with $change:expr) => {
        Model {
            files: files!($name),
            plan: include_str!(concat!("../hunt/", $name, ".yaml")),
            paths: include_str!(concat!("../hunt/paths/", $name, ".yaml")),
            limits: include_str!(concat!("../causes/", $name, ".yaml")),
            summary: $summary,
            subject: $subject,
            off_if: &$off_if,
            starter: Starter { property: $property, unsafe_change: $change },
        }
    };
}

pub(crate) static MODELS: &[Model] = &[
    model!(
        "replication",
        "leader epochs, the ISR and the high watermark",
        "replication",
        ["replication.factor is 1"],
        "no-acked-record-lost" fails with UNCLEAN
    ),
    model!(
        "gaps",
        "leader epochs on a log that is compacted or loses its start",
        "logs with gaps",
        ["replication.factor is 1"],
        "committed-value-kept" fails with UNCLEAN
    ),
    model!(
        "controller",
        "reassignments, eligible leader replicas, settings and disks",
        "the controller",
        [],
        "leader-has-acked" fails with "--set min.insync.replicas=1"
    ),
    model!(
        "tiering",
        "remote segments, their metadata and new replicas (KIP-405)",
        "tiered storage",
        ["remote.log.storage.system.enable is false"],
        "committed-record-readable" fails with "--set switches=2"
    ),
    model!(
        "compaction",
        "the log cleaner, tombstones and transaction markers",
        "compaction",
        ["cleanup.policy lacks compact", "log.cleaner.enable is false"],
        "consumer-sees-deletion" fails with "--set altered=0"
    ),
    model!(
        "consumer",
        "how a consumer detects a truncated log",
        "the consumer",
        [],
        "consumed-record-kept" fails with UNCLEAN
    ),
    model!(
        "fencing",
        "offset commits in consumer groups (KIP-848)",
        "the consumer group protocol",
        ["group.protocol is classic"],
        "no-zombie-commit" fails with "--rule commit_check=none"
    ),
    model!(
        "classic",
        "offset commits in classic groups",
        "classic groups",
        ["group.protocol is consumer"],
        "no-zombie-commit" fails with "--rule transaction_metadata=false"
    ),
];

/// The ports of the public TLA+ modules. They have no plan, known limits or findings.
static PORTS: &[Files] = &[files!("tla-parity"), files!("tla-parity-async-isr")];

/// An entry of a file in `model/hunt/paths`.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Record {
    pub(crate) about: String,
    pub(crate) configuration: String,
    pub(crate) property: String,
    #[serde(default)]
    pub(crate) path: String,
}

pub(crate) fn records(model: &Model) -> Vec<Record> {
    yaml::from_checked_str(model.paths).expect("the built-in paths are valid")
}

impl Model {
    /// Returns `None` for a port, and for a protocol that is not built in.
    pub(crate) fn named(protocol: &str) -> Option<&'static Self> {
        MODELS.iter().find(|model| model.name() == protocol)
    }

    pub(crate) fn name(&self) -> &'static str {
        self.files.protocol
    }
}

impl Files {
    fn all() -> impl Iterator<Item = &'static Self> {
        MODELS.iter().map(|model| &model.files).chain(PORTS)
    }

    /// Returns `None` for a protocol that is not built in.
    pub(crate) fn of(protocol: &str) -> Option<&'static Self> {
        Self::all().find(|files| files.protocol == protocol)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::Files;
    use crate::registry::shipped::Shipped;

    #[test]
    fn every_built_in_protocol_has_its_files() {
        let embedded: BTreeSet<_> = Files::all().map(|files| files.protocol).collect();
        assert_eq!(embedded, Shipped::all().iter().map(|shipped| shipped.name).collect());
    }
}
