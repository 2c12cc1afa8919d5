//! The losses of acknowledged records that settings permit, without any bug.
//!
//! Each loss depends on one setting, so making a setting less safe can only add to the list.

use fencepost_bugs::KafkaRelease;
use schemars::JsonSchema;
use serde::Serialize;

use super::minimum::{ELR, MINIMUM, WITHOUT_ELR};
use super::{Effect, Role, Setting, Settings};

pub struct Kind {
    pub condition: &'static str,
    /// What to do, and what that costs. With ELR, `minimum` has the advice instead.
    action: &'static str,
    /// Completes "With this value, ...".
    harm: &'static str,
    /// The arguments of `check` that show the loss.
    example: Option<&'static str>,
}

pub const KINDS: [Kind; 5] = [
    Kind {
        condition: "acks is below all",
        action: "Set acks=all. Each write then waits for the whole ISR.",
        harm: "any change of leader can lose records",
        // The models acknowledge only committed records.
        example: None,
    },
    Kind {
        condition: "replication.factor is 1",
        action: "Give each topic 3 replicas.",
        harm: "one crash can lose records",
        example: Some("controller/kafka-4.4/starter --set replication.factor=1"),
    },
    Kind {
        condition: "unclean.leader.election.enable is true",
        action: "Set unclean.leader.election.enable=false, also where a topic or a dynamic value overrides the \
                 controllers' files. A partition then has no leader until a complete replica returns.",
        harm: "a stale replica can lead",
        example: Some("replication/kafka-4.4/starter --set unclean.leader.election.enable=true"),
    },
    Kind {
        condition: "min.insync.replicas is 1",
        action: "Set min.insync.replicas=2, also where a topic or a dynamic value overrides the brokers' files. \
                 Below the minimum, writes with acks=all fail.",
        harm: "a record can have one copy",
        example: Some("controller/kafka-4.4/starter --set min.insync.replicas=1"),
    },
    Kind {
        condition: WITHOUT_ELR,
        action: "",
        harm: "one crash can lose records (KIP-966)",
        example: Some("replication/latest/last-replica-standing --set eligible.leader.replicas.version=0"),
    },
];

#[derive(Debug, Serialize, JsonSchema)]
pub struct Loss {
    pub setting: &'static str,
    /// Whole sentences. Backticks enclose a command.
    pub(crate) action: String,
    pub(crate) harm: &'static str,
    /// The values that permit it, each with where it is set.
    pub(crate) values: Vec<String>,
    /// True if the user's value is unknown, and Kafka's default permits it.
    pub(crate) assumed: bool,
    pub(crate) check: Option<&'static str>,
}

/// What the settings mean for acknowledged records.
#[derive(Default)]
pub struct Losses {
    pub permitted: Vec<Loss>,
    /// The settings that are unknown, and may permit others.
    pub unknown: Vec<&'static str>,
    /// The advice for a minimum that is safe in the user's files, but that ELR can override.
    pub(crate) doubt: Option<String>,
    /// True if the brokers' dynamic values would decide an unknown setting.
    pub(crate) needs_dynamic_values: bool,
}

impl Losses {
    /// The unknown settings that `doubt` does not explain.
    pub(crate) fn not_given(&self) -> Vec<&'static str> {
        self.unknown.iter().copied().filter(|setting| *setting != MINIMUM || self.doubt.is_none()).collect()
    }
}

impl Loss {
    pub(crate) fn needs_elr(&self) -> bool {
        self.setting == ELR
    }

    /// True if this condition permits a loss, so that no advice may recommend it.
    pub(crate) fn is_permitted_by(condition: &str) -> bool {
        KINDS.iter().any(|kind| kind.condition == condition)
    }
}

impl Settings {
    /// A node's value that meets the condition. The listed topics may all override it, but a list can be partial, and a
    /// new topic inherits it.
    fn permitted_for_other_topics(&self, condition: &str, release: KafkaRelease) -> Option<String> {
        let (name, wanted) = condition.split_once(" is ")?;
        let setting = Setting::named(name).filter(|_| [MINIMUM, "unclean.leader.election.enable"].contains(&name))?;
        let is_open = self.has_topics() && self.get(Role::CommandLine, "", setting).is_none();
        let values = self.of_unlisted_topics(setting, release).values;
        // With ELR, a cluster-wide minimum can override every file.
        let is_settled = name != MINIMUM || !release.has("KIP-966") || self.has_cluster_defaults();
        let value = values.iter().find(|value| is_open && is_settled && value.text.as_deref() == Some(wanted))?;
        Some(format!("{name}={wanted} ({}, for topics without their own value)", value.source))
    }

    /// The losses that the settings permit in `release`. `installed` is the release that the cluster comes from,
    /// because an upgrade keeps the levels of features.
    pub fn losses(&self, release: KafkaRelease, installed: KafkaRelease) -> Losses {
        let (mut losses, mut unknown, mut doubt) = (Vec::new(), Vec::new(), None);
        let mut needs_dynamic_values = false;
        for Kind { condition, action, harm, example } in KINDS {
            let is_cluster_wide = condition.starts_with(MINIMUM) && self.may_have_elr(release, installed);
            let action = match condition {
                WITHOUT_ELR => self.switch_elr_on(release),
                _ if is_cluster_wide => self.raise_minimum(release),
                _ => action.to_owned(),
            };
            let loss = |setting, values, assumed| Loss {
                setting,
                action: action.clone(),
                harm,
                values,
                assumed,
                check: example,
            };
            let Some(check) = self.check(condition, Effect::Permits, release) else {
                let setting = condition.split_once(' ').expect("a setting and a test").0;
                let lacks = |what| loss(setting, vec![format!("Kafka {release}, which has no {what}")], false);
                losses.push(if setting == ELR {
                    lacks("ELR")
                } else {
                    Loss { action: action.replacen("Set", "Upgrade, and set", 1), ..lacks("such setting") }
                });
                continue;
            };
            let before = self.check(condition, Effect::Permits, installed);
            let stays_off = check.setting == ELR && check.met.is_none() && before.is_none_or(|old| old.is_possible());
            if !check.meeting.is_empty() {
                losses.push(loss(check.setting, check.meeting, false));
            } else if let Some(default) = check.unsafe_default {
                losses.push(loss(check.setting, vec![default], true));
            } else if let Some(value) = self.permitted_for_other_topics(condition, release) {
                losses.push(loss(check.setting, vec![value], false));
            } else if stays_off {
                losses.push(loss(ELR, vec![format!("{ELR}=0 (an upgrade leaves it off)")], true));
            } else if is_cluster_wide && !self.settles_minimum() {
                unknown.push(MINIMUM);
                doubt = Some(self.check_minimum(release));
            } else if check.is_partly_unknown {
                needs_dynamic_values |= check.needs_dynamic_values;
                unknown.push(check.setting);
            }
        }
        Losses { permitted: losses, unknown, doubt, needs_dynamic_values }
    }
}
