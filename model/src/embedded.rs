//! The files that `check --bless` and `export` write, compiled in so that an installed program needs no sources.

/// The files of one built-in protocol.
pub(crate) struct Files {
    protocol: &'static str,
    /// The expected verdicts, as YAML.
    pub(crate) matrix: &'static str,
    /// The list of traces that `export` omits because they are a prefix of another trace, as YAML.
    pub(crate) goals: &'static str,
}

macro_rules! files {
    ($($protocol:literal)*) => {
        &[$(Files {
            protocol: $protocol,
            matrix: include_str!(concat!("../matrix/", $protocol, ".yaml")),
            goals: include_str!(concat!("../goals/", $protocol, ".yaml")),
        }),*]
    };
}

static FILES: &[Files] = files!(
    "fencing" "compaction" "replication" "consumer" "tla-parity" "tla-parity-async-isr" "classic" "gaps" "controller"
);

impl Files {
    /// Returns `None` for a protocol that is not built in.
    pub(crate) fn of(protocol: &str) -> Option<&'static Self> {
        FILES.iter().find(|files| files.protocol == protocol)
    }
}

#[cfg(test)]
mod tests {
    use super::FILES;
    use crate::registry::shipped::Shipped;

    #[test]
    fn every_built_in_protocol_has_its_files() {
        let embedded: Vec<_> = FILES.iter().map(|files| files.protocol).collect();
        assert_eq!(embedded, Shipped::all().iter().map(|shipped| shipped.name).collect::<Vec<_>>());
    }
}
