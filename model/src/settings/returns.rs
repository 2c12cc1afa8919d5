//! Decides whether the user's settings switch off the fix of a bug in Kafka's history.

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;

use super::mode::USES_ZOOKEEPER;
use super::{Effect, Settings};

/// What the settings mean for a fix that the release has.
#[derive(Default)]
pub(crate) struct Returns {
    /// The conditions that bring the bug back for this user.
    pub(crate) met: Vec<&'static str>,
    /// The values that meet them, each with where it is set.
    pub(crate) values: Vec<String>,
    /// The conditions on settings that the user has not given.
    pub(crate) unknown: Vec<&'static str>,
}

impl Settings {
    pub(crate) fn returns(&self, bug: &'static Bug, release: KafkaRelease) -> Returns {
        let mut returns = Returns::default();
        for condition in bug.return_conditions().filter(|_| bug.is_fixed_in(release)) {
            match self.meeting(condition, release) {
                None => returns.unknown.push(condition),
                Some(values) if values.is_empty() => {}
                Some(values) => {
                    returns.met.push(condition);
                    returns.values.extend(values);
                }
            }
        }
        returns
    }

    /// The values that meet the condition and take effect. `None` if only a value that was not given could.
    fn meeting(&self, condition: &'static str, release: KafkaRelease) -> Option<Vec<String>> {
        if condition == USES_ZOOKEEPER {
            let is_used = self.mode.uses_zookeeper(release)?;
            return Some(Vec::from_iter(
                self.mode.zookeeper().filter(|_| is_used).map(|at| format!("ZooKeeper ({at})")),
            ));
        }
        let check = self.check(condition, Effect::Permits, release);
        let Some(check) = check.filter(|check| !self.ignores(check.setting, release)) else { return Some(Vec::new()) };
        if !check.meeting.is_empty() || !check.is_partly_unknown {
            return Some(check.meeting);
        }
        check.unsafe_default.map(|default| vec![default])
    }

    /// True if Kafka is known to ignore the setting in this cluster.
    fn ignores(&self, setting: &str, release: KafkaRelease) -> bool {
        let is_from_3_0 = Some(release) >= KafkaRelease::named("3.0");
        match setting {
            "metadata.version" => self.mode.uses_zookeeper(release) == Some(true),
            "inter.broker.protocol.version" => is_from_3_0 && self.mode.uses_zookeeper(release) == Some(false),
            // `LogConfig#shouldIgnoreMessageFormatVersion` (KIP-724).
            "message.format.version" if is_from_3_0 => self
                .meeting("inter.broker.protocol.version is before 3.0-IV1", release)
                .is_some_and(|old| old.is_empty()),
            _ => false,
        }
    }
}
