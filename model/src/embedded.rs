//! The expected verdicts and goal records of the shipped protocols, so that an installed program needs no sources.

/// The data files of one protocol, as YAML.
pub(crate) struct Files {
    pub(crate) matrix: &'static str,
    pub(crate) goals: &'static str,
}

/// Returns `None` for a protocol that is defined outside this crate.
pub(crate) fn files(protocol: &str) -> Option<Files> {
    macro_rules! embed {
        ($($name:literal),*) => {
            match protocol {
                $($name => Some(Files {
                    matrix: include_str!(concat!("../matrix/", $name, ".yaml")),
                    goals: include_str!(concat!("../goals/", $name, ".yaml")),
                }),)*
                _ => None,
            }
        };
    }
    embed!("fencing", "compaction", "replication", "consumer", "tla-parity", "tla-parity-async-isr")
}
