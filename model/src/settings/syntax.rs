//! Splits a file of settings into keys and values: Java properties, or the output of Kafka's admin tools.

use std::collections::BTreeMap;

use fencepost_fixtures::program::lines;
use fencepost_fixtures::program::properties::{self, InvalidLine, Line};

/// A longer name in a report could be a value, and so a password.
const LONGEST_NAME: usize = 60;

/// A key with its value, and the line on which it starts.
#[derive(Debug, PartialEq)]
pub(super) struct Pair {
    pub(super) key: String,
    pub(super) value: String,
    pub(super) line: usize,
    pub(super) origin: Origin,
    pub(super) weight: Weight,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Origin {
    Plain,
    /// A backslash has joined several lines. One of them may be a password, so no message may quote the value.
    Joined,
    /// Another tool supplies the value.
    Unresolved,
    /// Kafka's default.
    Default,
    /// A broker has printed the cluster's dynamic default.
    Cluster,
    /// A broker has printed a value of its own for a topic.
    Broker,
    /// `kafka-topics.sh` has printed it, and does not say whether the topic has inherited it.
    Merged,
}

impl Origin {
    /// True if a topic with this value has not inherited it.
    pub(super) fn is_own(self) -> bool {
        matches!(self, Self::Plain | Self::Joined | Self::Unresolved)
    }
}

/// What a value means for the other values of its key in one section.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    /// The last line counts.
    Replaces,
    /// Any of them may apply.
    Competes,
    /// Its program may not read this key, so the value can keep a bug but never rule it out.
    MayBeIgnored,
}

/// The form in which a file describes a topic.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Listing {
    /// All of its own values, and no others.
    Own,
    /// Every value, with its source.
    All,
    /// The values that are not Kafka's default, and the replicas of all but `unlisted` partitions.
    Merged { unlisted: usize },
    /// Only the replicas of some partitions.
    Replicas,
}

impl Pair {
    pub(super) fn new(key: &str, value: &str, line: usize, origin: Origin) -> Self {
        Self { key: key.to_owned(), value: value.to_owned(), line, origin, weight: Weight::Replaces }
    }

    /// For a format whose tool replaces variables.
    pub(super) fn allow_variable(&mut self) {
        if self.value.contains('$') || self.value.contains("{{") {
            self.origin = Origin::Unresolved;
        }
    }
}

/// Whose settings a section has.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Owner {
    /// The file does not say.
    Unnamed,
    /// The file does not say, and has only some of its owner's settings.
    Part,
    /// A broker or a controller.
    Node,
    /// A node in Docker Compose. It may add to the service with this name in an earlier file.
    Service {
        name: String,
        is_overriding: bool,
    },
    /// A group, whose settings override the brokers' for itself.
    Group,
    Topic(String, Listing),
    /// The dynamic settings of the node with this id.
    Dynamic(String),
    /// All settings of the running broker with this id.
    Running(String),
    /// The dynamic defaults of all brokers.
    Cluster,
    Features,
    /// A user, a client's quota or a logger.
    Other,
    /// Another kind of entity in a tool's output.
    Unknown,
}

pub(super) struct Section {
    pub(super) owner: Owner,
    pub(super) pairs: Vec<Pair>,
}

impl Section {
    /// Adds the line of a partition to its topic's section. Returns any other section.
    fn absorb(&mut self, next: Self) -> Option<Self> {
        let (Owner::Topic(name, listing), Owner::Topic(other, Listing::Replicas)) = (&mut self.owner, &next.owner)
        else {
            return Some(next);
        };
        match listing {
            _ if name != other => return Some(next),
            Listing::Merged { unlisted } => *unlisted = unlisted.saturating_sub(1),
            Listing::Replicas => {}
            Listing::Own | Listing::All => return Some(next),
        }
        for pair in next.pairs {
            if !self.pairs.iter().any(|own| (&own.key, &own.value) == (&pair.key, &pair.value)) {
                self.pairs.push(pair);
            }
        }
        None
    }
}

/// What a file says.
#[derive(Default)]
pub(super) struct Content {
    pub(super) sections: Vec<Section>,
    /// By line, the parts that may set Kafka's settings, and that are not understood.
    pub(super) unread: BTreeMap<usize, String>,
    /// By line, the versions of Kafka that it names.
    pub(super) releases: BTreeMap<usize, String>,
}

impl Content {
    pub(super) fn skip(&mut self, line: usize, part: &str) {
        let is_name = part.len() <= LONGEST_NAME && !part.contains(['=', ':']);
        self.unread.entry(line).or_insert_with(|| String::from(if is_name { part } else { "this part" }));
    }

    pub(super) fn name_release(&mut self, line: usize, version: &str) {
        if version.len() <= LONGEST_NAME {
            self.releases.insert(line, version.to_owned());
        }
    }

    /// Adds a file that starts after this many lines of a manifest.
    pub(super) fn embed(&mut self, mut file: Self, lines: usize) {
        for pair in file.sections.iter_mut().flat_map(|section| &mut section.pairs) {
            pair.line += lines;
            pair.allow_variable();
        }
        self.sections.extend(file.sections);
        self.unread.extend(file.unread.into_iter().map(|(line, part)| (line + lines, part)));
    }
}

/// The setting that a container image makes of a variable.
pub(super) fn key_of_variable(variable: &str) -> Option<String> {
    let rest = variable.strip_prefix("KAFKA_CFG_").or_else(|| variable.strip_prefix("KAFKA_"))?;
    Some(rest.to_ascii_lowercase().replace('_', "."))
}

/// False for the first word of a sentence, such as a tool's error message.
pub(super) fn is_key(key: &str) -> bool {
    key.contains(['.', '_']) && !key.ends_with('.') || key == "acks" || key == "listeners" || key == "retries"
}

/// True if the text has the output of one of Kafka's tools.
pub(super) fn is_output_of_tool(text: &str) -> bool {
    properties::lines(text).any(|line| heading(&uncoloured(&line), line.number).is_some())
}

/// A copy of a terminal can have colour codes.
fn uncoloured(line: &Line) -> String {
    anstream::adapter::strip_str(&line.text).to_string().trim().to_owned()
}

/// True if the text has the nesting of YAML or JSON.
pub(super) fn is_nested(text: &str) -> bool {
    let mut lines = lines(text).map(str::trim_end).filter(|line| !line.trim_start().starts_with(['#', '!', '$']));
    let opens = |line: &str| line.strip_suffix(':').is_some_and(|key| !key.trim().contains([' ', '=', '.']));
    let is_start = |line: &str| line == "---" || line.starts_with("apiVersion:") || line.starts_with(['{', '%']);
    // No manifest starts a line with an assignment, whereas a property's value can continue with any text.
    let is_property = |line: &str| {
        line.split_once('=').is_some_and(|(key, _)| is_key(key) && !key.trim_end().contains([' ', ':', '"']))
    };
    !lines.clone().any(is_property) && lines.any(|line| is_start(line) || opens(line))
}

/// Why a text is no file of settings.
pub(super) enum Refusal {
    /// Much of it has another syntax, such as TOML, XML, HCL or source code. This is the first such line.
    Foreign(usize),
    Invalid(InvalidLine),
}

pub(super) fn content(text: &str) -> Result<Content, Refusal> {
    let mut sections = vec![Section { owner: Owner::Unnamed, pairs: Vec::new() }];
    let (mut content, mut foreign) = (Content::default(), Vec::new());
    for mut whole in properties::lines(text) {
        let (start, line) = (&uncoloured(&whole), whole.number);
        if start.starts_with('[') && start.trim_end().ends_with(']') && !start.trim_end().contains(' ') {
            return Err(Refusal::Foreign(line));
        }
        // `$` starts the command in a copy of a terminal, and the others a comment or a tool's log message.
        if start.is_empty() || start.starts_with(['#', '!', '$', '[']) || start.starts_with("SLF4J") {
            if start.starts_with("${") || start.starts_with("$(") {
                content.skip(line, "a variable");
            }
            continue;
        }
        if let Some(section) = heading(start.trim_end(), line) {
            if section.owner == Owner::Unknown {
                content.skip(line, "an unknown kind of entity");
            }
            // The newest metadata version that a node supports is named after its release.
            if column(start, "Feature:") == Some("metadata.version")
                && let Some((version, _)) = column(start, "SupportedMaxVersion:").and_then(|max| max.split_once("-IV"))
            {
                content.name_release(line, version);
            }
            let last = sections.last_mut().expect("there is a first section");
            if let Some(section) = last.absorb(section) {
                sections.push(section);
            }
            continue;
        }
        let Section { owner, pairs } = sections.last_mut().expect("there is a first section");
        if let Some((setting, rest)) = start.split_once(" sensitive=") {
            let (key, value) = setting.split_once('=').unwrap_or((setting, "null"));
            // `null` is unset, or hidden.
            let value = if value == "null" { "" } else { value };
            // The first synonym is the one in force.
            let source = rest.split_once("synonyms={").and_then(|(_, all)| all.split_once(':')).map(|(first, _)| first);
            let origin = match source {
                Some("DEFAULT_CONFIG") => Origin::Default,
                Some("DYNAMIC_DEFAULT_BROKER_CONFIG") => Origin::Cluster,
                Some("DYNAMIC_TOPIC_CONFIG") => Origin::Plain,
                _ if matches!(owner, Owner::Topic(_, Listing::All)) => Origin::Broker,
                _ => Origin::Plain,
            };
            pairs.push(Pair::new(key, value, line, origin));
            continue;
        }
        if whole.text.starts_with("export KAFKA_") {
            whole.text.drain(.."export ".len());
        }
        let (key, value) = whole.pair().map_err(Refusal::Invalid)?;
        let pair =
            Pair::new(&key, value.trim_ascii(), line, if whole.is_continued { Origin::Joined } else { Origin::Plain });
        let is_foreign = pair.key.contains(['"', '(', '{', '}', '<', ';']);
        let has_separator =
            whole.text.get(pair.key.len()..).is_some_and(|rest| rest.trim_start().starts_with(['=', ':']));
        if is_foreign || pair.key.is_empty() || pair.key.contains(['/', '$']) || !(has_separator || is_key(&pair.key)) {
            content.skip(line, "a line that is no setting");
        }
        foreign.extend(is_foreign.then_some(line));
        pairs.push(pair);
    }
    let pairs: usize = sections.iter().map(|section| section.pairs.len()).sum();
    if 4 * foreign.len() > pairs { Err(Refusal::Foreign(foreign[0])) } else { Ok(Content { sections, ..content }) }
}

/// `kafka-topics.sh --describe` and `kafka-features.sh describe` print `Name: value` columns.
fn column<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.split_once(name).and_then(|(_, rest)| rest.split_whitespace().next())
}

/// Reads a line that names whose settings follow, or that has them all.
fn heading(text: &str, line: usize) -> Option<Section> {
    let pair = |key: &str, value: &str| Pair::new(key, value, line, Origin::Plain);
    let column = |name| column(text, name);
    if text.starts_with("Topic:") {
        let name = column("Topic:")?.to_owned();
        let factor = |count: &str| Pair {
            weight: Weight::Competes,
            ..Pair::new("replication.factor", count, line, Origin::Merged)
        };
        if column("Partition:").is_some() {
            // `ReplicationFactor` counts only the replicas of partition 0.
            let count = column("Replicas:").map(|replicas| factor(&replicas.split(',').count().to_string()));
            return Some(Section { owner: Owner::Topic(name, Listing::Replicas), pairs: Vec::from_iter(count) });
        }
        let unlisted =
            column("PartitionCount:").and_then(|count| count.parse().ok()).filter(|count| *count > 1).unwrap_or(0);
        let configs = text.split_once("Configs:").map_or_default(|(_, list)| listed(list, line, Origin::Merged));
        let pairs = column("ReplicationFactor:").map(factor).into_iter().chain(configs).collect();
        return Some(Section { owner: Owner::Topic(name, Listing::Merged { unlisted }), pairs });
    }
    if text.starts_with("Feature:") {
        return Some(Section {
            owner: Owner::Features,
            pairs: vec![pair(column("Feature:")?, column("FinalizedVersionLevel:")?)],
        });
    }
    // `kafka-configs.sh --describe`, such as `Dynamic configs for topic t are:` or `Configs for topic 't' are a=1,b=2`.
    let (start, rest) = text.split_once("onfigs for ").filter(|(start, _)| !start.contains(['=', ':']))?;
    let (entity, list) =
        rest.split_once(" are ").or_else(|| Some((rest.trim_end_matches(':').strip_suffix(" are")?, "")))?;
    let (kind, name) = entity.split_once(' ').unwrap_or((entity, ""));
    let name = name.trim_matches('\'').to_owned();
    let owner = match kind {
        "topic" | "topics" => Owner::Topic(name, if start.starts_with("All") { Listing::All } else { Listing::Own }),
        "broker" | "brokers" if start.starts_with("Default") || name.contains("default") => Owner::Cluster,
        "broker" | "brokers" if start.starts_with("All") => Owner::Running(name),
        "broker" | "brokers" => Owner::Dynamic(name),
        "group" | "groups" => Owner::Group,
        _ if ["user", "client", "broker-logger", "ip", "the"].iter().any(|known| kind.starts_with(known)) => {
            Owner::Other
        }
        _ => Owner::Unknown,
    };
    Some(Section { owner, pairs: listed(list, line, Origin::Plain) })
}

/// Splits `a=1,b=2,3,c=4`, in which a value can have commas too.
fn listed(list: &str, line: usize, origin: Origin) -> Vec<Pair> {
    let mut pairs: Vec<Pair> = Vec::new();
    for item in list.split('\t').find(|column| !column.trim().is_empty()).unwrap_or_default().trim().split(',') {
        match (item.split_once('='), pairs.last_mut()) {
            (Some((key, value)), _) => pairs.push(Pair::new(key.trim(), value, line, origin)),
            (None, Some(pair)) => pair.value.extend([",", item]),
            (None, None) => {}
        }
    }
    pairs
}
