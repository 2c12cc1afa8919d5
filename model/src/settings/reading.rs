//! Assigns the keys of a file to a broker, a topic or a client.

use super::syntax::{self, Origin, Owner, Pair, Section};
use super::table::{Kind, Scope, Setting};
use super::{Entity, Role, Settings, Value, manifests, tree};

/// A longer value in an error message could be a line that was joined by mistake.
const LONGEST_QUOTED_VALUE: usize = 30;

const COMMANDS: &str = "\
These commands print a cluster's settings in a form that --config reads:
  kafka-configs.sh --bootstrap-server BROKER --describe --all --entity-type brokers
  kafka-topics.sh --bootstrap-server BROKER --describe
  kafka-features.sh --bootstrap-server BROKER describe";

impl Settings {
    /// Adds the settings in one file. The error has the file's name and the line.
    pub(crate) fn read(&mut self, file: &str, bytes: &[u8]) -> Result<(), String> {
        let sections = sections(file, &syntax::decode(bytes)).map_err(|cause| format!("{cause}\n{COMMANDS}"))?;
        let mut kinds = Vec::new();
        for (index, Section { owner, mut pairs }) in sections.into_iter().enumerate() {
            pairs.iter_mut().for_each(normalise);
            // Two files can describe nodes with one id, or two clients.
            let place = format!("{} {index}", self.files.len());
            let (role, name) = match &owner {
                Owner::Unnamed | Owner::Part if pairs.is_empty() => continue,
                Owner::Unnamed => (identify(&pairs), place.clone()),
                Owner::Part => (identify(&pairs).as_part(), place.clone()),
                Owner::Node { .. } | Owner::Running => (role_of_node(&pairs), place.clone()),
                Owner::Topic(name) => (Role::Topic, name.clone()),
                Owner::Dynamic(id) => (Role::Dynamic, id.clone()),
                Owner::Cluster => (Role::Cluster, String::new()),
                Owner::Other => (Role::Other, String::new()),
            };
            let entity = self.entity(role, &name);
            let id = value(&pairs, "node.id").or_else(|| value(&pairs, "broker.id")).map(str::to_owned);
            entity.id = if role == Role::Dynamic { Some(name.clone()) } else { id };
            entity.has_more = owner == Owner::Node { is_whole: false };
            entity.is_running = owner == Owner::Running;
            let topic = matches!(owner, Owner::Topic(_)).then(|| format!("topic {name}"));
            let holder = Holder { file, role, name: &name, place: &place, topic };
            // `log.dirs` replaces `log.dir`, wherever they stand.
            let is_set = |pair: &Pair| !pair.value.is_empty() || pair.origin == Origin::Unresolved;
            let has_dirs = pairs.iter().any(|pair| pair.key == "log.dirs" && is_set(pair));
            for pair in &pairs {
                match pair.key.as_str() {
                    "log.dir" if !has_dirs => self.add(&holder, "log.dirs", pair)?,
                    "log.dirs" if !has_dirs => self.ignored += 1,
                    key => self.add(&holder, key, pair)?,
                }
            }
            kinds.push(role.noun());
        }
        kinds.sort_unstable();
        kinds.dedup();
        if kinds.iter().all(|kind| *kind == Role::Other.noun()) {
            self.warnings.push(format!("{file} is no known kind of Kafka settings, and rules out nothing\n{COMMANDS}"));
        }
        self.files.push((file.to_owned(), kinds.join(", ")));
        Ok(())
    }

    fn entity(&mut self, role: Role, name: &str) -> &mut Entity {
        self.entities.entry((role, name.to_owned())).or_default()
    }

    fn add(&mut self, holder: &Holder<'_>, key: &str, pair: &Pair) -> Result<(), String> {
        let Holder { file, role, name, place: section, .. } = *holder;
        let place = format!("{file}:{}", pair.line);
        let setting = if role == Role::Other { None } else { Setting::named(key) };
        let Some(setting) = setting else {
            self.ignored += 1;
            return Ok(());
        };
        let (is_client, is_topic) =
            (matches!(role, Role::Consumer | Role::Producer | Role::Client), role == Role::Topic);
        let (role, name, own_name) = match setting.scope {
            // One file can have the settings of several programs.
            Scope::Consumer => (if role == Role::Consumer { role } else { Role::Client }, section, setting.name),
            Scope::Producer => (Role::Producer, section, setting.name),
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
        // A broker's printed default says nothing about the topics, as in a file that leaves it out.
        if pair.origin == Origin::Default && !is_topic && setting.per_topic {
            return Ok(());
        }
        let text = match setting.parse(&pair.value).map_err(|allowed| unreadable(&place, setting, key, pair, &allowed))
        {
            _ if pair.origin == Origin::Unresolved => None,
            Ok(text) => Some(text),
            Err(error) if setting.is_lenient => {
                self.warnings.push(error);
                None
            }
            Err(error) => return Err(error),
        };
        let source = if role == Role::Topic { holder.topic.clone().unwrap_or(place) } else { place };
        let file = self.files.len();
        let values = self.entity(role, name).values.entry(setting.name).or_default();
        // Within a file, the last line counts.
        values.retain(|value| value.file != file);
        values.push(Value { name: own_name, text, source, file });
        Ok(())
    }
}

/// Whose keys are being read.
struct Holder<'a> {
    file: &'a str,
    role: Role,
    name: &'a str,
    /// The name of a client whose settings stand among them.
    place: &'a str,
    /// The source of a named topic's values.
    topic: Option<String>,
}

impl Role {
    /// The role of a file that has only some of its owner's settings.
    fn as_part(self) -> Self {
        match self {
            Self::Broker | Self::Controller | Self::Combined => Self::Part,
            Self::Consumer => Self::Client,
            other => other,
        }
    }
}

/// Recognises the file's syntax. The error says why the file cannot be read.
fn sections(file: &str, text: &str) -> Result<Vec<Section>, String> {
    let unknown = |place: String| {
        format!(
            "{place}: this is neither a properties file, nor the output of Kafka's tools, nor YAML for Docker Compose, \
             a ConfigMap or Strimzi, so it rules out nothing"
        )
    };
    let at_line = |line| unknown(format!("{file}:{line}"));
    if text.contains('\0') {
        return Err(unknown(file.to_owned()));
    }
    let is_yaml = [".yaml", ".yml", ".json"].iter().any(|end| file.to_ascii_lowercase().ends_with(end));
    if is_yaml && !text.trim().is_empty() || syntax::is_nested(text) {
        let documents = tree::documents(text)
            .map_err(|line| format!("{file}:{line}: this is not valid YAML or JSON, so it rules out nothing"))?;
        let sections: Vec<_> = documents.iter().flat_map(|document| manifests::sections(document)).collect();
        return if sections.is_empty() { Err(unknown(file.to_owned())) } else { Ok(sections) };
    }
    let sections = syntax::sections(text).map_err(at_line)?;
    if sections.len() == 1 && sections[0].pairs.iter().all(|pair| pair.value.is_empty() || !is_key(&pair.key)) {
        return Err(format!("{file}: the file has no settings"));
    }
    Ok(sections)
}

fn unreadable(place: &str, setting: &Setting, key: &str, pair: &Pair, allowed: &str) -> String {
    let is_one_word = pair.value.len() <= LONGEST_QUOTED_VALUE && !pair.value.contains(['=', ':', ' ']);
    let may_quote = is_one_word && pair.origin != Origin::Joined && !matches!(setting.kind, Kind::Paths | Kind::Text);
    let value = if may_quote { format!(" `{}`", pair.value) } else { String::new() };
    let hint = match pair.origin {
        Origin::Joined => "; the backslash at the end of the line joins the next line to it",
        _ if pair.value.contains('#') => "; a comment must have its own line",
        _ => "",
    };
    format!("{place}: cannot read the value{value} of {key}; allowed: {allowed}{hint}")
}

fn value<'a>(pairs: &'a [Pair], key: &str) -> Option<&'a str> {
    pairs.iter().rfind(|pair| pair.key == key).map(|pair| pair.value.as_str())
}

fn role_of_node(pairs: &[Pair]) -> Role {
    match value(pairs, "process.roles").map(str::trim) {
        Some("broker") => Role::Broker,
        Some("controller") => Role::Controller,
        _ => Role::Combined,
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
    // librdkafka's name.
    if pair.key == "request.required.acks" {
        "acks".clone_into(&mut pair.key);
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

/// Decides by its keys which program a properties file is for.
fn identify(pairs: &[Pair]) -> Role {
    let has = |keys: &[&str]| keys.iter().any(|key| value(pairs, key).is_some());
    let known = || pairs.iter().filter_map(|pair| Some((pair.key.as_str(), Setting::named(&pair.key)?)));
    let has_scope = |scope: Scope| known().any(|(_, setting)| setting.scope == scope);
    let is_consumer = has_scope(Scope::Consumer) || has(&["group.id", "key.deserializer", "value.deserializer"]);
    let is_client = has(&["bootstrap.servers"]) || is_consumer && has(&["zookeeper.connect"]);
    // Every node's file has one of these, so a file without them is only a part.
    if has(&["node.id", "broker.id", "process.roles"]) || has(&["zookeeper.connect"]) && !is_client {
        return role_of_node(pairs);
    }
    let is_of_topic = known().any(|(key, setting)| key != setting.broker_name());
    let has_default_for_topics = known().any(|(_, setting)| matches!(setting.scope, Scope::Topic(_))) && !is_of_topic;
    let is_of_server =
        has_scope(Scope::Broker) || has_default_for_topics || known().any(|(key, setting)| key != setting.name);
    match () {
        () if is_of_server && !is_client => Role::Part,
        () if is_consumer => Role::Consumer,
        () if has_scope(Scope::Producer) || has(&["key.serializer", "value.serializer"]) => Role::Producer,
        () if is_client => Role::Client,
        () if is_of_topic => Role::Topic,
        () if has_scope(Scope::Feature) => Role::Cluster,
        () => Role::Other,
    }
}
