//! Assigns the keys of a file to a broker, a topic or a client.

use super::syntax::{self, Owner, Pair};
use super::table::{Kind, Scope, Setting};
use super::{Entity, Role, Settings, Value};

/// A longer value in an error message could be a line that was joined by mistake.
const LONGEST_QUOTED_VALUE: usize = 30;

impl Settings {
    /// Adds the settings in one file. The error has the file's name and the line.
    pub(crate) fn read(&mut self, file: &str, bytes: &[u8]) -> Result<(), String> {
        let text = syntax::decode(bytes);
        let is_yaml = || text.lines().any(|line| line.starts_with("apiVersion:") || line.trim_end() == "services:");
        if text.contains('\0') || text.trim_start().starts_with(['{', '<']) || is_yaml() {
            return Err(format!(
                "{file}: this is neither a properties file nor the output of kafka-configs.sh --describe"
            ));
        }
        let sections = syntax::sections(&text);
        if sections.len() == 1 && sections[0].pairs.iter().all(|pair| pair.value.is_empty() || !is_key(&pair.key)) {
            return Err(format!("{file}: the file has no settings"));
        }
        let mut roles = Vec::new();
        for mut section in sections.into_iter().filter(|one| one.owner != Owner::Unnamed || !one.pairs.is_empty()) {
            section.pairs.iter_mut().for_each(normalise);
            let (role, name) = match section.owner {
                Owner::Unnamed => identify(&section.pairs, file),
                Owner::Topic(name) => (Role::Topic, name),
                Owner::Broker(id) => (Role::DynamicBroker, id),
                Owner::Cluster => (Role::Cluster, String::new()),
                Owner::Other => (Role::Other, String::new()),
            };
            roles.push(role);
            self.entity(role, &name);
            // `log.dirs` replaces `log.dir`, wherever they stand.
            let has_dirs = section.pairs.iter().any(|pair| pair.key == "log.dirs" && !pair.value.is_empty());
            for pair in &section.pairs {
                match pair.key.as_str() {
                    "log.dir" if !has_dirs => self.add(file, role, &name, "log.dirs", pair)?,
                    "log.dirs" if !has_dirs => self.ignored += 1,
                    key => self.add(file, role, &name, key, pair)?,
                }
            }
        }
        let mut kinds: Vec<_> = roles.into_iter().map(Role::noun).collect();
        kinds.sort_unstable();
        kinds.dedup();
        self.files.push((file.to_owned(), kinds.join(", ")));
        Ok(())
    }

    fn entity(&mut self, role: Role, name: &str) -> &mut Entity {
        self.entities.entry((role, name.to_owned())).or_default()
    }

    fn add(&mut self, file: &str, role: Role, name: &str, key: &str, pair: &Pair) -> Result<(), String> {
        let place = format!("{file}:{}", pair.line);
        let Some(setting) = Setting::named(key).filter(|_| role != Role::Other) else {
            self.ignored += 1;
            return Ok(());
        };
        let (is_client, is_topic) =
            (matches!(role, Role::Consumer | Role::Producer | Role::Client), role == Role::Topic);
        let (role, name, own_name) = match setting.scope {
            // One file can have the settings of several programs.
            Scope::Consumer => (if role == Role::Consumer { role } else { Role::Client }, file, setting.name),
            Scope::Producer => (Role::Producer, file, setting.name),
            Scope::Feature => (Role::Cluster, "", setting.name),
            Scope::Topic(_) if is_topic => (role, name, setting.name),
            _ if is_client || is_topic => {
                self.ignored += 1;
                return Ok(());
            }
            _ => (role, name, setting.broker_name()),
        };
        if key != own_name {
            self.warnings.push(format!("{place}: Kafka ignores `{key}` here; the name is `{own_name}`"));
            self.ignored += 1;
            return Ok(());
        }
        let text = setting.parse(&pair.value).map_err(|allowed| {
            let is_short = pair.value.len() <= LONGEST_QUOTED_VALUE && !pair.value.contains('=');
            let value = if is_short && !matches!(setting.kind, Kind::Paths | Kind::Text) {
                format!(" `{}`", pair.value)
            } else {
                String::new()
            };
            let hint = if pair.value.contains('#') { "; a comment must have its own line" } else { "" };
            format!("{place}: cannot read the value{value} of {key}; allowed: {allowed}{hint}")
        })?;
        let source = if role == Role::Topic && name != file { format!("topic {name}") } else { place };
        self.entity(role, name).insert(setting.name, Value { name: own_name, text, source });
        Ok(())
    }
}

/// False for the first word of a sentence, such as a tool's error message.
fn is_key(key: &str) -> bool {
    key.contains(['.', '_']) && !key.ends_with('.') || key == "acks" || key == "listeners" || key == "retries"
}

/// Removes the prefixes of Kafka Connect, Kafka Streams and container images from a key.
fn normalise(pair: &mut Pair) {
    if let Some(variable) = pair.key.strip_prefix("KAFKA_CFG_").or_else(|| pair.key.strip_prefix("KAFKA_")) {
        pair.key = variable.to_ascii_lowercase().replace('_', ".");
        pair.value = pair.value.trim_matches(['"', '\'']).to_owned();
    }
    for prefix in ["main.consumer.", "consumer.override.", "producer.override.", "consumer.", "producer."] {
        let is_of_client = |key: &&str| {
            Setting::named(key).is_some_and(|known| matches!(known.scope, Scope::Consumer | Scope::Producer))
        };
        if let Some(key) = pair.key.strip_prefix(prefix).filter(is_of_client) {
            pair.key = key.to_owned();
        }
    }
}

/// Decides by its keys which program a properties file is for. Returns its role and its name.
fn identify(pairs: &[Pair], file: &str) -> (Role, String) {
    let value = |key: &str| pairs.iter().rfind(|pair| pair.key == key).map(|pair| pair.value.as_str());
    let has = |keys: &[&str]| keys.iter().any(|key| value(key).is_some());
    let known = || pairs.iter().filter_map(|pair| Some((pair.key.as_str(), Setting::named(&pair.key)?)));
    let has_scope = |scope: Scope| known().any(|(_, setting)| setting.scope == scope);
    let is_consumer = has_scope(Scope::Consumer) || has(&["group.id", "key.deserializer", "value.deserializer"]);
    let is_client = has(&["bootstrap.servers"]) || is_consumer && has(&["zookeeper.connect"]);
    let id = value("node.id").or_else(|| value("broker.id"));
    let is_server = id.is_some()
        || has(&["process.roles"])
        || !is_client
            && (has(&["listeners", "zookeeper.connect"])
                || has_scope(Scope::Broker)
                || known().any(|(key, setting)| key != setting.name)
                || pairs.iter().any(|pair| pair.key.starts_with("log.") || pair.key.starts_with("num.")));
    let role = match value("process.roles") {
        Some("controller") => Role::Controller,
        _ if is_server => Role::Broker,
        _ if is_consumer => Role::Consumer,
        _ if has_scope(Scope::Producer) || has(&["key.serializer", "value.serializer"]) => Role::Producer,
        _ if is_client => Role::Client,
        _ if known().any(|(key, setting)| key != setting.broker_name()) => Role::Topic,
        _ if known().any(|(_, setting)| setting.scope != Scope::Feature) => Role::Broker,
        _ => Role::Other,
    };
    (role, id.filter(|id| id.parse::<u32>().is_ok()).unwrap_or(file).to_owned())
}
