//! The Kafka settings that findings depend on: their names, types and defaults.

use fencepost_bugs::KafkaRelease;

/// Where a setting is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// On a topic. Brokers have the default under this name.
    Topic(&'static str),
    Broker,
    Consumer,
    Producer,
    /// A feature of the cluster, which `kafka-features.sh` shows.
    Feature,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Flag,
    Number,
    /// One of these words. One that ends with `:` takes a duration.
    Word(&'static [&'static str]),
    /// A list of these words.
    Words(&'static [&'static str]),
    /// A list of directories.
    Paths,
    /// Such as `2.8-IV1`.
    Version,
    Text,
}

/// The nodes whose value of a setting counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reader {
    Broker,
    Controller,
    Both,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Setting {
    pub name: &'static str,
    pub scope: Scope,
    pub(super) kind: Kind,
    /// Each default with its first release. The setting does not exist before the first. An empty default is "unset".
    defaults: &'static [(&'static str, &'static str)],
    /// The release that removed it.
    until: Option<&'static str>,
    pub(super) reader: Reader,
    /// True if `kafka-configs.sh` can change it on running nodes, so that their files do not settle it.
    pub(super) is_dynamic: bool,
    /// True if topics usually have their own value, so that the brokers' value says nothing about a cluster.
    pub(super) per_topic: bool,
    /// True if a release of fencepost has ignored the setting. A value that cannot be read is then unknown, and no error.
    pub(super) is_lenient: bool,
}

const fn setting(
    name: &'static str,
    scope: Scope,
    kind: Kind,
    defaults: &'static [(&'static str, &'static str)],
) -> Setting {
    let is_dynamic = matches!(scope, Scope::Topic(_));
    Setting {
        name,
        scope,
        kind,
        defaults,
        until: None,
        reader: Reader::Broker,
        is_dynamic,
        per_topic: false,
        is_lenient: false,
    }
}

const fn dynamic(mut setting: Setting) -> Setting {
    setting.is_dynamic = true;
    setting
}

const fn lenient(mut setting: Setting) -> Setting {
    setting.is_lenient = true;
    setting
}

/// `Long.MAX_VALUE`, which means no limit.
const UNLIMITED: &str = "9223372036854775807";

/// The characters of an ISO 8601 duration.
const DURATION: [char; 17] = ['p', 't', 'd', 'h', 'm', 's', '.', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9'];

pub(super) static SETTINGS: &[Setting] = {
    use Kind::{Flag, Number, Paths, Text, Version, Word, Words};
    use Scope::{Broker, Consumer, Feature, Producer, Topic};
    const UNCLEAN: &str = "unclean.leader.election.enable";
    &[
        Setting {
            reader: Reader::Controller,
            is_dynamic: false,
            per_topic: true,
            ..setting("replication.factor", Topic("default.replication.factor"), Number, &[("0.8", "1")])
        },
        // The controller's value counts only with ELR; see `minimum`.
        Setting {
            reader: Reader::Both,
            ..setting("min.insync.replicas", Topic("min.insync.replicas"), Number, &[("0.8.2", "1")])
        },
        Setting {
            until: Some("4.0"),
            ..lenient(setting("message.format.version", Topic("log.message.format.version"), Version, &[("0.10", "")]))
        },
        Setting {
            until: Some("4.0"),
            ..lenient(setting("inter.broker.protocol.version", Broker, Version, &[("0.9", "")]))
        },
        lenient(setting("metadata.version", Feature, Version, &[("3.3", "")])),
        dynamic(lenient(setting("transaction.partition.verification.enable", Broker, Flag, &[("3.6", "true")]))),
        Setting {
            reader: Reader::Controller,
            ..setting(UNCLEAN, Topic(UNCLEAN), Flag, &[("0.8.2", "true"), ("0.11", "false")])
        },
        Setting {
            per_topic: true,
            ..setting(
                "cleanup.policy",
                Topic("log.cleanup.policy"),
                Words(&["compact", "delete"]),
                &[("0.8.1", "delete")],
            )
        },
        setting("delete.retention.ms", Topic("log.cleaner.delete.retention.ms"), Number, &[("0.8.1", "86400000")]),
        Setting {
            per_topic: true,
            ..setting("max.compaction.lag.ms", Topic("log.cleaner.max.compaction.lag.ms"), Number, &[("2.3", "")])
        },
        Setting {
            reader: Reader::Controller,
            ..setting("auto.leader.rebalance.enable", Broker, Flag, &[("0.8.1", "false"), ("0.8.2", "true")])
        },
        setting("log.dirs", Broker, Paths, &[("0.8", "/tmp/kafka-logs")]),
        setting("min.compaction.lag.ms", Topic("log.cleaner.min.compaction.lag.ms"), Number, &[("0.10.1", "0")]),
        setting("log.cleaner.enable", Broker, Flag, &[("0.8.1", "false"), ("0.9.0.1", "true")]),
        dynamic(setting("log.cleaner.threads", Broker, Number, &[("0.8.1", "1")])),
        dynamic(setting(
            "log.cleaner.dedupe.buffer.size",
            Broker,
            Number,
            &[("0.8.1", "524288000"), ("0.9.0.1", "134217728")],
        )),
        dynamic(setting("producer.id.expiration.ms", Broker, Number, &[("3.4", "86400000")])),
        lenient(setting("remote.log.storage.system.enable", Broker, Flag, &[("3.0", "false")])),
        dynamic(lenient(setting("follower.fetch.last.tiered.offset.enable", Broker, Flag, &[("4.3", "false")]))),
        Setting {
            per_topic: true,
            ..lenient(setting("retention.bytes", Topic("log.retention.bytes"), Number, &[("0.8", "-1")]))
        },
        setting("replica.selector.class", Broker, Text, &[("2.4", "")]),
        setting(
            "group.coordinator.rebalance.protocols",
            Broker,
            Words(&["classic", "consumer", "share", "streams"]),
            &[("3.7", "classic"), ("4.0", "classic,consumer"), ("4.1", "classic,consumer,streams")],
        ),
        dynamic(setting("group.consumer.assignment.interval.ms", Broker, Number, &[("4.3", "1000")])),
        // An upgraded cluster keeps its level, so files of settings never imply this default.
        setting("transaction.version", Feature, Number, &[("4.0", "2")]),
        setting("eligible.leader.replicas.version", Feature, Number, &[("4.0", "0"), ("4.1", "1")]),
        setting("group.protocol", Consumer, Word(&["classic", "consumer", "streams"]), &[("3.7", "classic")]),
        setting("enable.auto.commit", Consumer, Flag, &[("0.9", "true")]),
        setting(
            "auto.offset.reset",
            Consumer,
            // The last five are librdkafka's.
            Word(&["earliest", "latest", "none", "by_duration:", "smallest", "beginning", "largest", "end", "error"]),
            &[("0.9", "latest")],
        ),
        setting("client.rack", Consumer, Text, &[("2.3", "")]),
        setting("max.poll.interval.ms", Consumer, Number, &[("0.10.1", "300000")]),
        setting("session.timeout.ms", Consumer, Number, &[("0.9", "30000"), ("0.10.1", "10000"), ("3.0", "45000")]),
        setting("group.instance.id", Consumer, Text, &[("2.3", "")]),
        setting("acks", Producer, Word(&["all", "-1", "0", "1"]), &[("0.8", "0"), ("0.8.2", "1"), ("3.0", "all")]),
    ]
};

/// The numbers by which Kafka orders a version such as `2.8-IV1`. `internal` stands in for a missing `-IV` part.
pub(super) fn version(text: &str, internal: u8) -> Option<[u8; 4]> {
    let text = text.to_ascii_lowercase();
    let (release, internal) = match text.split_once("-iv") {
        Some((release, own)) => (release, own.parse().ok()?),
        None => (text.as_str(), internal),
    };
    let numbers: Vec<u8> = release.split('.').map(|part| part.parse().ok()).collect::<Option<_>>()?;
    let number = |at: usize| numbers.get(at).copied().unwrap_or(0);
    // From 1.0, the third number is a patch release, which has no version of its own.
    Some([number(0), number(1), if number(0) == 0 { number(2) } else { 0 }, internal])
}

impl Setting {
    /// Finds a setting by the topic's name or the broker's.
    pub fn named(name: &str) -> Option<&'static Self> {
        SETTINGS.iter().find(|setting| setting.name == name || setting.broker_name() == name)
    }

    /// All names that [`Self::named`] knows.
    pub(crate) fn names() -> impl Iterator<Item = &'static str> {
        SETTINGS.iter().flat_map(|setting| [setting.name, setting.broker_name()])
    }

    pub(super) fn broker_name(&self) -> &'static str {
        if let Scope::Topic(name) = self.scope { name } else { self.name }
    }

    /// Returns `None` if the release does not have the setting.
    pub(crate) fn default(&self, release: KafkaRelease) -> Option<&'static str> {
        let applies = |since: &str| KafkaRelease::named(since).expect("a known release") <= release;
        let default = self.defaults.iter().rfind(|(since, _)| applies(since)).map(|(_, value)| *value);
        if self.until.is_some_and(applies) { None } else { default }
    }

    /// Returns the value in its one spelling, or the values that are allowed.
    pub(crate) fn parse(&self, value: &str) -> Result<String, String> {
        let (value, lower) = (value.trim_ascii(), value.trim_ascii().to_ascii_lowercase());
        let items = |list: &str| {
            let items = list.trim_start_matches('[').trim_end_matches(']').split(',').map(str::trim_ascii);
            items.filter(|item| !item.is_empty()).map(str::to_owned).collect::<Vec<_>>()
        };
        // Only the presence of a text matters, so a variable will do there.
        if self.kind != Kind::Text && (value.contains("${") || value.contains("{{")) {
            return Err("the value itself instead of a variable".to_owned());
        }
        match self.kind {
            Kind::Flag if matches!(lower.as_str(), "true" | "false") => Ok(lower),
            Kind::Flag => Err("true, false".to_owned()),
            // Some limits are switched off by their negative default.
            Kind::Number if value.starts_with('-') && value == self.defaults[0].1 => Ok(lower),
            Kind::Number => match value.parse::<u64>().map(|number| number.to_string()) {
                Ok(number) if number == UNLIMITED && self.defaults[0].1.is_empty() => Ok(String::new()),
                Err(_) if self.defaults[0].1.starts_with('-') => {
                    Err(format!("a whole number, or {}", self.defaults[0].1))
                }
                number => number.map_err(|_| "a whole number".to_owned()),
            },
            Kind::Word(words) => {
                let is_duration = |text: &str| text.starts_with('p') && text.trim_matches(DURATION).is_empty();
                let fits = |word: &&str| match lower.strip_prefix(word) {
                    Some(argument) if word.ends_with(':') => is_duration(argument),
                    rest => rest == Some(""),
                };
                if words.iter().any(fits) { Ok(lower) } else { Err(words.join(", ")) }
            }
            Kind::Words(words) if items(&lower).iter().all(|item| words.contains(&item.as_str())) => {
                Ok(items(&lower).join(","))
            }
            Kind::Words(words) => Err(format!("a list of {}", words.join(", "))),
            Kind::Paths => Ok(items(value).join(",")),
            // A bare number is the level of a feature, which has another order.
            Kind::Version if (lower.contains('.') || self.scope != Scope::Feature) && version(&lower, 0).is_some() => {
                Ok(lower)
            }
            Kind::Version => Err("a version, such as 2.8-IV1".to_owned()),
            Kind::Text => Ok(value.to_owned()),
        }
    }

    /// A value with its name, for a report. Free text is left out: a stray backslash can join a password's line to it.
    pub(super) fn describe(&self, name: &str, value: &str) -> String {
        match (self.kind, value.split(',').count()) {
            _ if value.is_empty() => format!("no {name}"),
            (Kind::Paths, 1) => format!("one entry in {name}"),
            (Kind::Paths, count) => format!("{count} entries in {name}"),
            (Kind::Text, _) => format!("a {name}"),
            _ => format!("{name}={value}"),
        }
    }
}
