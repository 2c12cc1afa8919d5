//! Decides whether a cluster runs with `ZooKeeper` or with `KRaft`.
//!
//! A broker's setting proves `ZooKeeper` mode. The same words in a script, a pod or a command line are only a sign,
//! which counts unless some node has the roles of `KRaft`.

use fencepost_bugs::KafkaRelease;
use fencepost_fixtures::program::lines;

/// The condition of the history for a fix that needs `KRaft`.
pub(super) const USES_ZOOKEEPER: &str = "the cluster uses ZooKeeper";

/// In lower case, and with dots for underscores. The last one starts the output of `kafka-configs.sh --zookeeper`.
const SIGNS: [&str; 6] = [
    "zookeeper.connect",
    "zookeeper.session",
    "zookeeper.set.acl",
    "zookeeper.ssl",
    "--zookeeper",
    "configs for topic '",
];

#[derive(Default)]
pub(crate) struct Mode {
    /// The first place that puts a broker into `ZooKeeper` mode.
    proof: Option<String>,
    sign: Option<String>,
    has_kraft_node: bool,
    is_migrating: bool,
}

impl Mode {
    pub(crate) fn last_with_zookeeper() -> KafkaRelease {
        KafkaRelease::named("3.9.2").expect("a known release")
    }

    pub(crate) fn supports_zookeeper(release: KafkaRelease) -> bool {
        release <= Self::last_with_zookeeper() || release.shares_branch(Self::last_with_zookeeper())
    }

    /// The place that shows `ZooKeeper` mode.
    pub(crate) fn zookeeper(&self) -> Option<&str> {
        self.proof.as_deref().or(self.sign.as_deref().filter(|_| !self.has_kraft_node))
    }

    pub(crate) fn is_proved(&self) -> bool {
        self.proof.is_some()
    }

    /// True if the files prove `ZooKeeper` mode, and nothing points to a migration.
    pub(crate) fn lacks_kraft_controller(&self, release: KafkaRelease) -> bool {
        Self::supports_zookeeper(release) && self.is_proved() && !self.has_kraft_node && !self.is_migrating
    }

    /// Returns `None` if neither the release nor the files decide it.
    pub(super) fn uses_zookeeper(&self, release: KafkaRelease) -> Option<bool> {
        if !Self::supports_zookeeper(release) {
            return Some(false);
        }
        if self.zookeeper().is_some() { Some(true) } else { self.has_kraft_node.then_some(false) }
    }

    pub(super) fn prove(&mut self, place: String) {
        self.proof.get_or_insert(place);
    }

    /// The name of the cluster's release says `KRaft`, so a leftover key of `ZooKeeper` is no sign.
    pub(crate) fn state_kraft(&mut self) {
        self.has_kraft_node = true;
    }

    /// Handles one `--set`. Returns false if the key does not select the mode.
    pub(crate) fn set(&mut self, key: &str, value: &str) -> bool {
        match key {
            "zookeeper.connect" if !value.is_empty() => self.prove("--set".to_owned()),
            "process.roles" if !value.is_empty() => *self = Self { has_kraft_node: true, ..Self::default() },
            _ => return false,
        }
        true
    }

    /// Looks for signs of either mode in a whole file, including the parts that are not understood.
    pub(super) fn scan(&mut self, file: &str, text: &str) {
        for (line, number) in lines(text).zip(1..) {
            let line = anstream::adapter::strip_str(line).to_string().to_ascii_lowercase().replace('_', ".");
            let line = line.split('#').next().unwrap_or_default().trim();
            let line = line.split_once(" sensitive=").map_or(line, |(setting, _)| setting);
            let is_enabled = line.contains("strimzi.io/kraft") && line.contains("enabled");
            self.has_kraft_node |= is_enabled || sets(line, "process.roles");
            self.is_migrating |= line.contains("zookeeper.metadata.migration.enable") && !line.contains("false");
            let is_image = line.trim_start_matches(['-', ' ', '"']).starts_with("image") && line.contains("zookeeper");
            if is_image || SIGNS.iter().any(|sign| sets(line, sign)) {
                self.sign.get_or_insert_with(|| format!("{file}:{number}"));
            }
        }
    }
}

/// True if the line has the key, and does not give it an empty value. In a pod, the value is on the next line.
fn sets(line: &str, key: &str) -> bool {
    let Some((_, rest)) = line.split_once(key).filter(|_| !line.starts_with('!')) else { return false };
    let value = rest.trim_start_matches([' ', '"', '\'']).strip_prefix(['=', ':']);
    value.is_none_or(|value| !matches!(value.trim_matches([' ', '"', '\'', ',']), "" | "null"))
}
