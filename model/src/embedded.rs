//! The one table of the built-in models and their data files, which are compiled in so that an installed program needs no
//! sources. Scripts read the names from `fencepost-model --help`.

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
    /// The known violations without a finding, as YAML.
    pub(crate) limits: &'static str,
    /// Its line in `--help`.
    pub(crate) summary: &'static str,
    /// Its name within a sentence.
    pub(crate) subject: &'static str,
    /// Conditions on Kafka's settings that each switch off what it models.
    pub(crate) off_if: &'static [&'static str],
}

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
    ($name:literal, $summary:literal, $subject:literal, $off_if:expr) => {
        Model {
            files: files!($name),
            plan: include_str!(concat!("../hunt/", $name, ".yaml")),
            limits: include_str!(concat!("../causes/", $name, ".yaml")),
            summary: $summary,
            subject: $subject,
            off_if: &$off_if,
        }
    };
}

pub(crate) static MODELS: &[Model] = &[
    model!("replication", "leader epochs, the ISR and the high watermark", "replication", ["replication.factor is 1"]),
    model!(
        "gaps",
        "leader epochs on a log that is compacted or loses its start",
        "logs with gaps",
        ["replication.factor is 1"]
    ),
    model!("controller", "reassignments, eligible leader replicas, settings and disks", "the controller", []),
    model!(
        "compaction",
        "the log cleaner, tombstones and transaction markers",
        "compaction",
        ["cleanup.policy lacks compact", "log.cleaner.enable is false"]
    ),
    model!("consumer", "how a consumer detects a truncated log", "the consumer", []),
    model!(
        "fencing",
        "offset commits in consumer groups (KIP-848)",
        "the consumer group protocol",
        ["group.protocol is classic"]
    ),
    model!("classic", "offset commits in classic groups", "classic groups", ["group.protocol is consumer"]),
];

/// The ports of the public TLA+ modules. They have no plan, known limits or findings.
static PORTS: &[Files] = &[files!("tla-parity"), files!("tla-parity-async-isr")];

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
