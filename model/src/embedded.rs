//! The one table of the built-in models and their data files, which are compiled in so that an installed program needs no
//! sources. Scripts read the names from `fencepost-model --help`.

use fencepost_fixtures::yaml;
use serde::{Deserialize, Serialize};

/// The files that `check --bless` and `export` write for one protocol.
pub struct Files {
    pub protocol: &'static str,
    /// The expected verdicts, as YAML.
    pub(crate) matrix: &'static str,
    /// The list of traces that `export` omits because they are a prefix of another trace, as YAML.
    pub(crate) goals: &'static str,
}

/// A model of Kafka.
pub struct Model {
    pub(crate) files: Files,
    /// The plan of `hunt`, as YAML.
    pub(crate) plan: &'static str,
    /// The counterexamples that `hunt` replays besides those of the findings, as YAML.
    pub(crate) paths: &'static str,
    /// Its line in `--help`.
    pub(crate) summary: &'static str,
    /// Its name within a sentence.
    pub(crate) subject: &'static str,
    /// Conditions on Kafka's settings that each switch off what it models.
    pub(crate) off_if: &'static [&'static str],
    /// Conditions on Kafka's settings, each with the bounds that stand for it. A condition without bounds always holds.
    pub(crate) conditions: &'static [(&'static str, &'static str)],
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
const CLEAN: &str = "unclean.leader.election.enable is false";
/// A model with this condition acknowledges only committed records.
const ACKS_ALL: (&str, &str) = ("acks is all", "");
const TWO_IN_SYNC: (&str, &str) = ("min.insync.replicas is 2", "min_isr=2");
const NO_STATICS: (&str, &str) = ("group.instance.id is unset", "statics=none");
/// No record becomes old enough for the cleaner.
const NEVER_CLEANED: &str = "min_lag=60:max_lag=none:patience=none";

macro_rules! files {
    ($name:literal) => {
        Files {
            protocol: $name,
            matrix: include_str!(concat!("../matrix/", $name, ".yaml")),
            goals: include_str!(concat!("../data/goals/", $name, ".yaml")),
        }
    };
}

macro_rules! model {
    (
        $name:literal, $summary:literal, $subject:literal, off if $off_if:expr, under $conditions:expr,
        $property:literal fails with $change:expr
    ) => {
        Model {
            files: files!($name),
            plan: include_str!(concat!("../data/hunt/", $name, ".yaml")),
            paths: include_str!(concat!("../data/hunt/paths/", $name, ".yaml")),
            summary: $summary,
            subject: $subject,
            off_if: &$off_if,
            conditions: &$conditions,
            starter: Starter { property: $property, unsafe_change: $change },
        }
    };
}

pub static MODELS: &[Model] = &[
    model!(
        "replication",
        "leader epochs, the ISR and the high watermark",
        "replication",
        off if ["replication.factor is 1"],
        under [
            ACKS_ALL,
            TWO_IN_SYNC,
            (CLEAN, "unclean=0"),
            ("replication.factor is 1", "brokers=1:min_isr=1:start.leader=A:start.isr=A"),
            ("log.dirs has one entry", "moves=none:outages=0"),
        ],
        "no-acked-record-lost" fails with UNCLEAN
    ),
    model!(
        "gaps",
        "leader epochs on a log that is compacted or loses its start",
        "logs with gaps",
        off if ["replication.factor is 1"],
        under [
            TWO_IN_SYNC,
            (CLEAN, "unclean=false"),
            ("cleanup.policy lacks compact", "cleanings=0"),
            ("log.cleaner.enable is false", "cleanings=0"),
        ],
        "committed-value-kept" fails with UNCLEAN
    ),
    model!(
        "controller",
        "reassignments, eligible leader replicas, settings and disks",
        "the controller",
        off if [],
        under [
            ACKS_ALL,
            TWO_IN_SYNC,
            (CLEAN, ""),
            ("replication.factor is 1", "replicas=1"),
            ("eligible.leader.replicas.version is 0", "elr=false"),
            // A broker stops when its only directory fails, so it reports no failure.
            ("log.dirs has one entry", "disk_failures=0"),
        ],
        "leader-has-acked" fails with "--set min.insync.replicas=1"
    ),
    model!(
        "tiering",
        "remote segments, their metadata and new replicas (KIP-405)",
        "tiered storage",
        off if ["remote.log.storage.system.enable is false"],
        under [
            ("follower.fetch.last.tiered.offset.enable is false", "last_tiered=false"),
            ("retention.bytes is -1", "retention_size=none"),
        ],
        "committed-record-readable" fails with
            "--set switches=2 --rule tiering-enabled-again=undone --rule rechecks_uploads=false"
    ),
    model!(
        "compaction",
        "the log cleaner, tombstones and transaction markers",
        "compaction",
        off if ["cleanup.policy lacks compact", "log.cleaner.enable is false"],
        under [
            ("cleanup.policy lacks compact", NEVER_CLEANED),
            ("log.cleaner.enable is false", NEVER_CLEANED),
            ("max.compaction.lag.ms is unset", "max_lag=none:patience=none"),
            ("transaction.version is 0", "protocol=1"),
            ("transaction.version is 1", "protocol=1"),
        ],
        "delete-retention-honoured" fails with "--rule KIP-534=undone"
    ),
    model!(
        "consumer",
        "how a consumer detects a truncated log",
        "the consumer",
        off if [],
        under [
            (CLEAN, "unclean=0"),
            ("replica.selector.class is unset", "preferred=none"),
            ("auto.offset.reset is none", "reset=none"),
        ],
        "consumed-record-kept" fails with UNCLEAN
    ),
    model!(
        "fencing",
        "offset commits in consumer groups (KIP-848)",
        "the consumer group protocol",
        off if ["group.protocol is classic"],
        under [NO_STATICS],
        "no-zombie-commit" fails with "--rule commit_check=none"
    ),
    model!(
        "classic",
        "offset commits in classic groups",
        "classic groups",
        off if ["group.protocol is consumer"],
        under [NO_STATICS],
        "no-zombie-commit" fails with "--rule transaction_metadata=false"
    ),
];

/// The ports of the public TLA+ modules. They have no plan, known limits or findings.
static PORTS: &[Files] = &[files!("tla-parity"), files!("tla-parity-async-isr")];

/// An entry of a file in `model/data/hunt/paths`.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    pub about: String,
    pub configuration: String,
    pub property: String,
    #[serde(default)]
    pub path: String,
}

pub fn records(model: &Model) -> Vec<Record> {
    yaml::from_checked_str(model.paths).expect("the built-in paths are valid")
}

impl Model {
    /// Returns `None` for a port, and for a protocol that is not built in.
    pub fn named(protocol: &str) -> Option<&'static Self> {
        MODELS.iter().find(|model| model.name() == protocol)
    }

    pub fn name(&self) -> &'static str {
        self.files.protocol
    }
}

impl Files {
    pub fn all() -> impl Iterator<Item = &'static Self> {
        MODELS.iter().map(|model| &model.files).chain(PORTS)
    }

    /// Returns `None` for a protocol that is not built in.
    pub(crate) fn of(protocol: &str) -> Option<&'static Self> {
        Self::all().find(|files| files.protocol == protocol)
    }
}
