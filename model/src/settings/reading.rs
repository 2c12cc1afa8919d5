//! Assigns the keys of a file to a broker, a topic or a client.

use fencepost_fixtures::program::{Encoding, decode, properties};
use fencepost_fixtures::variants::KafkaRelease;

use super::compose::Services;
use super::manifests::{Reader, is_among};
use super::syntax::{self, Content, Origin, Owner, Pair, Refusal, Section, is_key, key_of_variable};
use super::table::{Kind, Scope, Setting};
use super::{Entity, Role, Settings, Value, tree};

/// A longer value in an error message could be a line that was joined by mistake.
const LONGEST_QUOTED_VALUE: usize = 30;

/// The first words of the settings that a topic can have.
const OF_TOPICS: &str = "cleanup compression delete file flush follower index leader local max message min partitions \
    preallocate remote replication retention segment unclean";

const COMMANDS: &str = "\
These commands print a cluster's settings in a form that --config reads:
  kafka-configs.sh --bootstrap-server BROKER --describe --all --entity-type brokers
  kafka-topics.sh --bootstrap-server BROKER --describe
  kafka-features.sh --bootstrap-server BROKER describe";

impl Settings {
    /// Adds the settings in one file. The error has the file's name and the line.
    pub(crate) fn read(&mut self, file: &str, bytes: &[u8]) -> Result<(), String> {
        let text = decode(bytes, encoding(file, bytes)).map_err(|error| format!("{file}: {error}"))?;
        self.mode.scan(file, &text);
        let mut content = content(file, &text, &mut self.services).map_err(|cause| format!("{cause}\n{COMMANDS}"))?;
        let mut sections = std::mem::take(&mut content.sections);
        sections.iter_mut().flat_map(|section| &mut section.pairs).for_each(normalise);
        for (line, version) in content.releases {
            match KafkaRelease::named(&version) {
                Some(release) => self.releases.push((release, format!("{file}:{line}"))),
                None => self.warnings.push(format!("{file}:{line}: `{version}` is no release that fencepost knows")),
            }
        }
        let mut kinds = Vec::new();
        for (index, section) in sections.iter().enumerate() {
            // Two files can describe nodes with one id, or two clients.
            let place = format!("{} {index}", self.files.len());
            let Some((role, name)) = self.holder_of(section, &place) else { continue };
            let Section { owner, pairs } = section;
            let is_client = matches!(role, Role::Consumer | Role::Producer | Role::Client);
            let prefixed = pairs.iter().filter(|pair| is_client && has_unknown_prefix(&pair.key));
            content.unread.extend(prefixed.map(|pair| (pair.line, "a client's setting with a prefix".to_owned())));
            if matches!(role, Role::Combined | Role::Controller | Role::Part)
                && let Some(line) = zookeeper_line(pairs)
            {
                self.mode.prove(format!("{file}:{line}"));
            }
            let entity = self.entity(role, &name);
            let id = value(pairs, "node.id").or_else(|| value(pairs, "broker.id")).map(str::to_owned);
            entity.id = if role == Role::Dynamic { Some(name.clone()) } else { id.or(entity.id.take()) };
            entity.has_more |= !content.unread.is_empty();
            entity.is_running = *owner == Owner::Running;
            if let Owner::Service { name, is_overriding } = owner {
                entity.service = Some(name.clone());
                // Without any variable, an image takes its own file.
                entity.has_more |= pairs.is_empty() && !is_overriding;
            }
            let topic = matches!(owner, Owner::Topic(_)).then(|| format!("topic {name}"));
            self.add_all(&Holder { file, role, name: &name, place: &place, topic }, pairs)?;
            kinds.push(role.noun());
        }
        if !content.unread.is_empty() {
            let is_client = |kind: &&str| is_among(kind, "consumer producer client");
            self.clients_are_unread |= kinds.iter().any(is_client);
            self.cluster_is_unread |= kinds.len() != 1 || !is_client(&kinds[0]);
            self.unread.extend(content.unread.iter().map(|(line, part)| format!("{part} ({file}:{line})")));
        }
        kinds.sort_unstable();
        kinds.dedup();
        if kinds.iter().all(|kind| *kind == Role::Other.noun()) {
            self.warnings.push(format!("{file} is no known kind of Kafka settings, and rules out nothing\n{COMMANDS}"));
        }
        self.files.push((file.to_owned(), kinds.join(", ")));
        Ok(())
    }

    /// The role and the name of a section's owner, or `None` if it says nothing.
    fn holder_of(&self, Section { owner, pairs }: &Section, place: &str) -> Option<(Role, String)> {
        let role = match owner {
            Owner::Unnamed | Owner::Part if pairs.is_empty() => return None,
            Owner::Topic(name) => return Some((Role::Topic, name.clone())),
            Owner::Dynamic(id) => return Some((Role::Dynamic, id.clone())),
            Owner::Cluster => return Some((Role::Cluster, String::new())),
            Owner::Service { name, is_overriding: true } if value(pairs, "process.roles").is_none() => {
                let earlier = self.entities.iter().rfind(|(_, entity)| entity.service.as_ref() == Some(name));
                return earlier.map(|(key, _)| key.clone());
            }
            Owner::Unnamed => identify(pairs),
            Owner::Part => identify(pairs).as_part(),
            Owner::Node | Owner::Service { .. } | Owner::Running => role_of_node(pairs),
            Owner::Group => Role::Override,
            Owner::Other | Owner::Unknown => Role::Other,
        };
        Some((role, place.to_owned()))
    }

    fn add_all(&mut self, holder: &Holder<'_>, pairs: &[Pair]) -> Result<(), String> {
        // `log.dirs` replaces `log.dir`, wherever they stand.
        let is_set = |pair: &Pair| !pair.value.is_empty() || pair.origin == Origin::Unresolved;
        let has_dirs = pairs.iter().any(|pair| pair.key == "log.dirs" && is_set(pair));
        for pair in pairs {
            match pair.key.as_str() {
                _ if holder.role == Role::Override && pair.value.is_empty() => self.ignored += 1,
                // The brokers' name for a group's setting has this prefix.
                key if holder.role == Role::Override => self.add(holder, &format!("group.{key}"), pair)?,
                "log.dir" if !has_dirs => self.add(holder, "log.dirs", pair)?,
                "log.dirs" if !has_dirs => self.ignored += 1,
                // A tiered topic shows that its brokers have tiered storage, whatever their files say.
                "remote.storage.enable" if holder.role == Role::Topic && pair.value.eq_ignore_ascii_case("true") => {
                    let brokers = Holder { role: Role::Override, name: holder.place, topic: None, ..*holder };
                    self.add(&brokers, "remote.log.storage.system.enable", pair)?;
                }
                key => self.add(holder, key, pair)?,
            }
        }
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
        let (is_client, is_topic) = (
            matches!(role, Role::Consumer | Role::Producer | Role::Client),
            matches!(role, Role::Topic | Role::SomeTopics),
        );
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
            Err(error) if setting.is_lenient || holder.role == Role::Override => {
                self.warnings.push(error);
                None
            }
            Err(error) => return Err(error),
        };
        let source = if role == Role::Topic { holder.topic.clone().unwrap_or(place) } else { place };
        let values = self.entity(role, name).values.entry(setting.name).or_default();
        // Within a section, the last line counts.
        values.pop_if(|value| value.section == section);
        values.push(Value { name: own_name, text, source, section: section.to_owned() });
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

fn has_yaml_name(file: &str) -> bool {
    [".yaml", ".yml", ".json"].iter().any(|end| file.to_ascii_lowercase().ends_with(end))
}

/// YAML and the output of a tool are Unicode. Any other file has properties, which Kafka reads as Latin-1.
fn encoding(file: &str, bytes: &[u8]) -> Encoding {
    let is_other_format = |text: String| syntax::is_nested(&text) || syntax::is_output_of_tool(&text);
    if has_yaml_name(file) || decode(bytes, Encoding::Unicode).is_ok_and(is_other_format) {
        Encoding::Unicode
    } else {
        Encoding::Latin1
    }
}

/// Recognises the file's syntax. The error says why the file cannot be read.
fn content(file: &str, text: &str, services: &mut Services) -> Result<Content, String> {
    let unknown = |place: String| {
        format!(
            "{place}: this is neither a properties file, nor the output of Kafka's tools, nor YAML for Docker Compose, \
             a ConfigMap or Strimzi, so it rules out nothing"
        )
    };
    if text.contains('\0') {
        return Err(format!(
            "{file}: the file is UTF-16 or binary; Kafka reads properties as Latin-1, so save it as ASCII"
        ));
    }
    if has_yaml_name(file) && !text.trim().is_empty() || syntax::is_nested(text) {
        let documents = tree::documents(text).map_err(|(line, cause)| {
            format!("{file}:{line}: this is not valid YAML or JSON{cause}, so it rules out nothing")
        })?;
        let mut reader = Reader::new(text.len(), services);
        for document in &documents {
            reader.object(document);
        }
        return if reader.content.sections.is_empty() { Err(unknown(file.to_owned())) } else { Ok(reader.content) };
    }
    let content = syntax::content(text).map_err(|refusal| match refusal {
        Refusal::Foreign(line) => unknown(format!("{file}:{line}")),
        Refusal::Invalid(invalid) => format!("{file}:{}: {}", invalid.line, invalid.cause),
    })?;
    let sections = &content.sections;
    if sections.len() == 1 && sections[0].pairs.iter().all(|pair| pair.value.is_empty() || !is_key(&pair.key)) {
        return Err(format!("{file}: the file has no settings"));
    }
    Ok(content)
}

fn unreadable(place: &str, setting: &Setting, key: &str, pair: &Pair, allowed: &str) -> String {
    let is_one_word =
        pair.value.len() <= LONGEST_QUOTED_VALUE && pair.value.is_ascii() && !pair.value.contains(['=', ':', ' ']);
    let may_quote = is_one_word && pair.origin != Origin::Joined && !matches!(setting.kind, Kind::Paths | Kind::Text);
    let value = if may_quote { format!(" `{}`", pair.value) } else { String::new() };
    let hint = match pair.origin {
        Origin::Joined => "; the backslash at the end of the line joins the next line to it".to_owned(),
        _ if pair.value.contains('#') => "; a comment must have its own line".to_owned(),
        _ => properties::first_invisible(&pair.value).map(|name| format!("; the value has {name}")).unwrap_or_default(),
    };
    format!("{place}: cannot read the value{value} of {key}; allowed: {allowed}{hint}")
}

fn value<'a>(pairs: &'a [Pair], key: &str) -> Option<&'a str> {
    pairs.iter().rfind(|pair| pair.key == key).map(|pair| pair.value.as_str())
}

/// The line that shows that a node's cluster has brokers in `ZooKeeper` mode.
fn zookeeper_line(pairs: &[Pair]) -> Option<usize> {
    // A node with roles runs KRaft. Its address is a leftover, which Kafka 4 ignores, unless a migration is under way.
    let is_migrating = value(pairs, "zookeeper.metadata.migration.enable") == Some("true");
    if value(pairs, "process.roles").is_some_and(|roles| !roles.is_empty()) && !is_migrating {
        return None;
    }
    let address = pairs.iter().rfind(|pair| pair.key == "zookeeper.connect")?;
    (address.origin == Origin::Unresolved || !matches!(address.value.as_str(), "" | "null")).then_some(address.line)
}

fn role_of_node(pairs: &[Pair]) -> Role {
    match value(pairs, "process.roles").map(str::trim) {
        Some("broker") => Role::Broker,
        Some("controller") => Role::Controller,
        _ => Role::Combined,
    }
}

/// True for a key such as `east.consumer.client.rack`, which another program passes to one of its clients.
fn has_unknown_prefix(key: &str) -> bool {
    let mut ends = key.match_indices('.').filter_map(|(at, _)| Setting::named(&key[at + 1..]));
    ends.any(|setting| matches!(setting.scope, Scope::Consumer | Scope::Producer))
}

/// Removes the prefixes of Kafka Connect, Kafka Streams and container images from a key.
fn normalise(pair: &mut Pair) {
    if let Some(key) = key_of_variable(&pair.key) {
        pair.key = key;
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
    // MirrorMaker and connectors have an address for each cluster.
    let has_addresses = pairs.iter().any(|pair| pair.key.ends_with(".bootstrap.servers"));
    let is_client = has(&["bootstrap.servers", "connector.class"])
        || has_addresses && has(&["clusters"])
        || is_consumer && has(&["zookeeper.connect"]);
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
        () if is_of_topic && pairs.iter().all(|pair| is_among(pair.key.split('.').next().unwrap_or(""), OF_TOPICS)) => {
            Role::Topic
        }
        // Its values can be those of some topics, but it does not describe them all.
        () if is_of_topic && !has_addresses => Role::SomeTopics,
        () if has_scope(Scope::Feature) => Role::Cluster,
        () => Role::Other,
    }
}
