//! Which `min.insync.replicas` applies with eligible leader replicas (ELR), and the advice that changes it.
//!
//! When ELR is switched on, the controller stores its own value as the cluster-wide default, unless there is one
//! (`ConfigurationControlManager#maybeGenerateElrSafetyRecords`). That overrides every node's file from then on. Each
//! later change of it clears every ELR, even if the value stays the same (`#createClearElrRecordsAsNeeded`).
//!
//! In a piece of advice, backticks enclose a command.

use fencepost_bugs::KafkaRelease;

use super::syntax::Listing;
use super::{Effect, Entity, Role, Setting, Settings};

pub(super) const MINIMUM: &str = "min.insync.replicas";
pub(super) const ELR: &str = "eligible.leader.replicas.version";
pub(super) const WITHOUT_ELR: &str = "eligible.leader.replicas.version is 0";

const TOOL: &str = "kafka-configs.sh --bootstrap-server BROKER --entity-type brokers --entity-default";

fn setting() -> &'static Setting {
    Setting::named(MINIMUM).expect("a known setting")
}

impl Settings {
    /// False if the release lacks ELR, if the user has it off, or if the upgrade from `installed` leaves it off.
    pub(super) fn may_have_elr(&self, release: KafkaRelease, installed: KafkaRelease) -> bool {
        let check = self.check(WITHOUT_ELR, Effect::Permits, release);
        check.is_some_and(|check| check.met.map_or_else(|| installed.has("KIP-966"), |is_off| !is_off))
    }

    /// True if the user gave a value that no cluster-wide one can override, or an output that would show that one.
    pub(super) fn settles_minimum(&self) -> bool {
        let has_it = |entity: &Entity| entity.values.contains_key(MINIMUM);
        let is_merged = |topic: &Entity| topic.listings.iter().any(|one| matches!(one, Listing::Merged { .. }));
        self.has_cluster_defaults()
            || [Role::CommandLine, Role::Cluster].into_iter().any(|role| self.with_role(role).any(has_it))
            || self.entities.values().any(|node| node.is_running && has_it(node))
            || self.has_topics() && self.with_role(Role::Topic).all(|topic| has_it(topic) || is_merged(topic))
    }

    /// True for the minimum in a cluster with ELR, which rejects a value for a single broker.
    pub(super) fn has_one_minimum(&self, setting: &Setting) -> bool {
        let elr = Setting::named(ELR).expect("a known setting");
        let levels = self.get(Role::CommandLine, "", elr).or_else(|| self.get(Role::Features, "", elr));
        setting.name == MINIMUM && levels.is_some_and(|all| all.iter().all(|level| level.text.as_deref() == Some("1")))
    }

    /// The value for the whole cluster. It is at least 2, and lowers no node's value.
    fn wanted_minimum(&self, release: KafkaRelease) -> u64 {
        let given = self.get(Role::CommandLine, "", setting());
        let values = given.unwrap_or_else(|| self.of_unlisted_topics(setting(), release).values);
        values.iter().filter_map(|value| value.text.as_ref()?.parse().ok()).fold(2, u64::max)
    }

    /// How to raise the minimum in a cluster with ELR.
    pub(super) fn raise_minimum(&self, release: KafkaRelease) -> String {
        let value = self.wanted_minimum(release);
        format!(
            "Set {MINIMUM}={value} cluster-wide, unless it is higher there, because that overrides every file: \
             `{TOOL} --alter --add-config {MINIMUM}={value}` \
             Do this only while every ISR is full, because it clears every ELR. Pause the producers until every broker \
             has applied it, or the change can lose records. \
             Then raise the topics that have a lower value of their own. Below the minimum, writes with acks=all fail."
        )
    }

    /// How to find the minimum that applies in a cluster with ELR.
    pub(super) fn check_minimum(&self, release: KafkaRelease) -> String {
        format!(
            "With ELR, a cluster-wide {MINIMUM} overrides your files. Add this command's output with --config: \
             `{TOOL} --describe` If it shows no value, your files apply. If it shows 1, a record can have one copy. {}",
            self.raise_minimum(release)
        )
    }

    /// How to switch ELR on without lowering the minimum.
    pub(super) fn switch_elr_on(&self, release: KafkaRelease) -> String {
        format!(
            "While every ISR is full, store your minimum cluster-wide, or ELR can replace it with the controller's \
             value. Use a higher one if your brokers have it: `{TOOL} --alter --add-config {MINIMUM}={}` \
             Then set eligible.leader.replicas.version=1 with kafka-features.sh. ELR has bugs of its own, so \
             first read this report for that value.",
            self.wanted_minimum(release)
        )
    }
}
