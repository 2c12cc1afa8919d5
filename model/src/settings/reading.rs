//! Assigns the keys of a file to a broker, a topic or a client.

use fencepost_fixtures::program::{Encoding, decode, properties};

use super::compose::Services;
use super::manifests::{Reader, is_among};
use super::programs::{self, identify, role_of_node, value};
use super::syntax::{self, Content, Listing, Origin, Owner, Pair, Refusal, Section, Weight, is_key};
use super::table::{Kind, Scope, Setting};
use super::versions::{Mention, Version};
use super::{Entity, Role, Settings, Value, tree};

/// A longer value in an error message could be a line that was joined by mistake.
const LONGEST_QUOTED_VALUE: usize = 30;

const COMMANDS: &str = "\
These commands print a cluster's settings in a form that --config reads:
  kafka-configs.sh --bootstrap-server BROKER --describe --all --entity-type brokers
  kafka-topics.sh --bootstrap-server BROKER --describe
  kafka-features.sh --bootstrap-server BROKER describe";

impl Settings {
    /// Adds the settings in one file. The error has the file's name and the line.
    pub fn read(&mut self, file: &str, bytes: &[u8]) -> Result<(), String> {
        let text = decode(bytes, encoding(file, bytes)).map_err(|error| format!("{file}: {error}"))?;
        self.mode.scan(file, &text);
        let mut content = content(file, &text, &mut self.services).map_err(|cause| format!("{cause}\n{COMMANDS}"))?;
        let mut sections = std::mem::take(&mut content.sections);
        for section in &mut sections {
            programs::normalise(&mut section.pairs);
            content.unread.extend(programs::joined_files(section));
        }
        let is_of_features =
            sections.iter().all(|section| !matches!(section.owner, Owner::Node | Owner::Service { .. }))
                && sections.iter().any(|section| section.owner == Owner::Features);
        for (line, name) in content.releases {
            let place = format!("{file}:{line}");
            match Version::named(&name) {
                Some(version) => self.versions.push(Mention { version, place, is_of_features }),
                None => self.warnings.push(format!("{place}: `{name}` is no release that fencepost knows")),
            }
        }
        let mut kinds = Vec::new();
        for (index, section) in sections.iter().enumerate() {
            // Two files can describe nodes with one id, or two clients.
            let place = format!("{} {index}", self.files.len());
            let Some((role, name)) = self.holder_of(section, &place) else { continue };
            let Section { owner, pairs } = section;
            let is_client = matches!(role, Role::Consumer | Role::Producer | Role::Client);
            let prefixed = pairs.iter().filter(|pair| is_client && programs::has_unknown_prefix(&pair.key));
            content.unread.extend(prefixed.map(|pair| (pair.line, "a client's setting with a prefix".to_owned())));
            if matches!(role, Role::Combined | Role::Controller | Role::Part)
                && let Some(line) = programs::zookeeper_line(pairs)
            {
                self.mode.prove(format!("{file}:{line}"));
            }
            if role == Role::Consumer && programs::has_producer(pairs) {
                self.entity(Role::Producer, &name);
            }
            let entity = self.entity(role, &name);
            entity.listings.push(if let Owner::Topic(_, listing) = owner { *listing } else { Listing::Own });
            let id = value(pairs, "node.id").or_else(|| value(pairs, "broker.id")).map(str::to_owned);
            entity.id = match owner {
                Owner::Dynamic(id) | Owner::Running(id) => Some(id.clone()),
                _ => id.or(entity.id.take()),
            };
            entity.has_more |= !content.unread.is_empty();
            entity.is_running = matches!(owner, Owner::Running(_));
            if let Owner::Service { name, is_overriding } = owner {
                entity.service = Some(name.clone());
                // Without any variable, an image takes its own file.
                entity.has_more |= pairs.is_empty() && !is_overriding;
            }
            let topic = matches!(owner, Owner::Topic(..)).then(|| format!("topic {name}"));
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
            // It can have a client's or a broker's settings under other names, as Spring's has, and contradict the other files.
            self.clients_are_unread = true;
            self.cluster_is_unread = true;
            self.unread.push(format!("a file of no known kind ({file})"));
            self.warnings.push(format!("{file} is no known kind of Kafka settings, and rules out nothing\n{COMMANDS}"));
        }
        self.files.push((file.to_owned(), kinds.join(", ")));
        Ok(())
    }

    /// The role and the name of a section's owner, or `None` if it says nothing.
    fn holder_of(&self, Section { owner, pairs }: &Section, place: &str) -> Option<(Role, String)> {
        let role = match owner {
            Owner::Unnamed | Owner::Part if pairs.is_empty() => return None,
            Owner::Topic(name, _) => return Some((Role::Topic, name.clone())),
            Owner::Dynamic(id) => return Some((Role::Dynamic, id.clone())),
            Owner::Cluster => return Some((Role::Cluster, String::new())),
            Owner::Features => return Some((Role::Features, String::new())),
            Owner::Service { name, is_overriding: true } if value(pairs, "process.roles").is_none() => {
                let earlier = self.entities.iter().rfind(|(_, entity)| entity.service.as_ref() == Some(name));
                return earlier.map(|(key, _)| key.clone());
            }
            Owner::Unnamed => identify(pairs),
            Owner::Part => identify(pairs).as_part(),
            Owner::Node | Owner::Service { .. } | Owner::Running(_) => role_of_node(pairs),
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
        if let Some(character) = properties::first_invisible(key) {
            return Err(format!("{place}: the key has {character}"));
        }
        let setting = if role == Role::Other { None } else { Setting::named(key) };
        let Some(setting) = setting else {
            self.ignored += 1;
            return Ok(());
        };
        let (is_client, is_topic) = (
            matches!(role, Role::Consumer | Role::Producer | Role::Client),
            matches!(role, Role::Topic | Role::SomeTopics),
        );
        let is_node = matches!(role, Role::Broker | Role::Controller | Role::Combined);
        let (role, name, own_name) = match setting.scope {
            // One file can have the settings of several programs.
            Scope::Consumer => (if role == Role::Consumer { role } else { Role::Client }, section, setting.name),
            Scope::Producer => (if role == Role::Client { role } else { Role::Producer }, section, setting.name),
            Scope::Feature if is_node || is_client => {
                self.warnings.push(format!("{place}: Kafka ignores `{key}` here; kafka-features.sh shows its value"));
                self.ignored += 1;
                return Ok(());
            }
            Scope::Feature => (Role::Features, "", setting.name),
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
        let is_misplaced = is_node && matches!(setting.scope, Scope::Consumer | Scope::Producer);
        let weight = if is_misplaced { Weight::MayBeIgnored } else { pair.weight };
        let value = Value { name: own_name, text, source, section: section.to_owned(), origin: pair.origin, weight };
        if pair.origin == Origin::Cluster && role != Role::Cluster {
            let values = self.entity(Role::Cluster, "").values.entry(setting.name).or_default();
            if values.iter().all(|other| other.text != value.text) {
                values.push(Value {
                    name: setting.broker_name(),
                    source: format!("{file}:{}", pair.line),
                    ..value.clone()
                });
            }
        }
        let values = self.entity(role, name).values.entry(setting.name).or_default();
        values
            .retain(|other| (other.weight, weight) != (Weight::Replaces, Weight::Replaces) || other.section != section);
        values.extend((weight == Weight::MayBeIgnored).then(|| Value { text: None, ..value.clone() }));
        values.push(value);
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
        _ => properties::first_invisible(&pair.value).map_or_default(|name| format!("; the value has {name}")),
    };
    format!("{place}: cannot read the value{value} of {key}; allowed: {allowed}{hint}")
}
