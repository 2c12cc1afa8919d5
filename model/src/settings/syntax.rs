//! Splits a file of settings into keys and values: Java properties, or the output of Kafka's admin tools.

/// A key with its value, and the line on which it starts.
#[derive(Debug, PartialEq)]
pub(super) struct Pair {
    pub(super) key: String,
    pub(super) value: String,
    pub(super) line: usize,
    pub(super) origin: Origin,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Origin {
    Plain,
    /// A backslash has joined several lines. One of them may be a password, so no message may quote the value.
    Joined,
    /// A running broker has printed Kafka's default.
    Default,
    /// Another tool supplies the value.
    Unresolved,
}

impl Pair {
    pub(super) fn new(key: &str, value: &str, line: usize, origin: Origin) -> Self {
        Self { key: key.to_owned(), value: value.to_owned(), line, origin }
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
    /// A broker or a controller. Unless it is whole, it has other settings too.
    Node {
        is_whole: bool,
    },
    Topic(String),
    /// The dynamic settings of the node with this id.
    Dynamic(String),
    /// All settings of a running broker.
    Running,
    /// The dynamic defaults of all brokers, and the features.
    Cluster,
    /// A user, a client's quota, a group or a logger.
    Other,
}

pub(super) struct Section {
    pub(super) owner: Owner,
    pub(super) pairs: Vec<Pair>,
}

/// Decodes UTF-8, UTF-16 with a byte order mark, or else Latin-1, which Kafka itself assumes.
pub(super) fn decode(bytes: &[u8]) -> String {
    let utf16 = |rest: &[u8], unit: fn([u8; 2]) -> u16| {
        String::from_utf16_lossy(&rest.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect::<Vec<_>>())
    };
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        _ => str::from_utf8(bytes).map_or_else(|_| bytes.iter().copied().map(char::from).collect(), str::to_owned),
    };
    // Joined files can have a byte order mark in the middle, and text from a web page has no-break spaces.
    text.replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace(['\u{feff}', '\u{200b}', '\u{1a}'], "")
        .replace('\u{a0}', " ")
}

/// True if the text has the nesting of YAML or JSON.
pub(super) fn is_nested(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim_end).filter(|line| !line.trim_start().starts_with(['#', '!', '$']));
    let opens = |line: &str| line.strip_suffix(':').is_some_and(|key| !key.trim().contains([' ', '=', '.']));
    let is_start = |line: &str| line == "---" || line.starts_with("apiVersion:") || line.starts_with(['{', '%']);
    lines.any(|line| is_start(line) || opens(line))
}

/// The error is a line that belongs to another syntax, such as TOML, XML, HCL or source code.
pub(super) fn sections(text: &str) -> Result<Vec<Section>, usize> {
    let mut sections = vec![Section { owner: Owner::Unnamed, pairs: Vec::new() }];
    // A copy of a terminal can have colour codes.
    let text = anstream::adapter::strip_str(text).to_string();
    let mut lines = text.lines().map(str::trim_start).zip(1..);
    while let Some((start, line)) = lines.next() {
        if start.starts_with('[') && start.trim_end().ends_with(']') && !start.trim_end().contains(' ') {
            return Err(line);
        }
        // `$` starts the command in a copy of a terminal, and `[` a tool's log message.
        if start.is_empty() || start.starts_with(['#', '!', '$', '[']) || start.starts_with("SLF4J") {
            continue;
        }
        let start = start.strip_prefix("export ").unwrap_or(start);
        if let Some(section) = heading(start.trim_end(), line) {
            sections.push(section);
            continue;
        }
        let pairs = &mut sections.last_mut().expect("there is a first section").pairs;
        if let Some((setting, rest)) = start.split_once(" sensitive=") {
            let (key, value) = setting.split_once('=').unwrap_or((setting, "null"));
            // `null` is unset, or hidden.
            let value = if value == "null" { "" } else { value };
            // The first synonym is the one in force.
            let is_default = rest.contains("synonyms={DEFAULT_CONFIG:");
            pairs.push(Pair::new(key, value, line, if is_default { Origin::Default } else { Origin::Plain }));
            continue;
        }
        let mut whole = start.to_owned();
        while whole.chars().rev().take_while(|last| *last == '\\').count() % 2 == 1 {
            whole.pop();
            whole.push_str(lines.next().map_or("", |(next, _)| next));
        }
        let pair = property(&whole, line, if whole == start { Origin::Plain } else { Origin::Joined });
        // A value can be any text, so only a key shows another syntax. A here-document ends with a line of its own.
        let delimiter = pair.value.strip_prefix("<<").map(|rest| rest.trim_matches(['-', '\'', '"', ' ']));
        let is_document = delimiter.is_some_and(|end| !end.is_empty() && text.lines().any(|other| other.trim() == end));
        if pair.key.contains(['"', '(', '{', '}', '<', ';']) || is_document {
            return Err(line);
        }
        pairs.push(pair);
    }
    Ok(sections)
}

/// Reads a line that names whose settings follow, or that has them all.
fn heading(text: &str, line: usize) -> Option<Section> {
    let pair = |key: &str, value: &str| Pair::new(key, value, line, Origin::Plain);
    // `kafka-topics.sh --describe` and `kafka-features.sh describe` print `Name: value` columns.
    let column = |name: &str| text.split_once(name).and_then(|(_, rest)| rest.split_whitespace().next());
    if text.starts_with("Topic:") {
        let factor = column("ReplicationFactor:").map(|factor| pair("replication.factor", factor));
        let configs = text.split_once("Configs:").map(|(_, list)| listed(list, line)).unwrap_or_default();
        let owner = Owner::Topic(column("Topic:")?.to_owned());
        return Some(Section { owner, pairs: factor.into_iter().chain(configs).collect() });
    }
    if text.starts_with("Feature:") {
        return Some(Section {
            owner: Owner::Cluster,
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
        "topic" | "topics" => Owner::Topic(name),
        "broker" | "brokers" if start.starts_with("Default") || name.contains("default") => Owner::Cluster,
        "broker" | "brokers" if start.starts_with("All") => Owner::Running,
        "broker" | "brokers" => Owner::Dynamic(name),
        _ => Owner::Other,
    };
    Some(Section { owner, pairs: listed(list, line) })
}

/// Splits `a=1,b=2,3,c=4`, in which a value can have commas too.
fn listed(list: &str, line: usize) -> Vec<Pair> {
    let mut pairs: Vec<Pair> = Vec::new();
    for item in list.split('\t').find(|column| !column.trim().is_empty()).unwrap_or_default().trim().split(',') {
        match (item.split_once('='), pairs.last_mut()) {
            (Some((key, value)), _) => pairs.push(Pair::new(key.trim(), value, line, Origin::Plain)),
            (None, Some(pair)) => pair.value = format!("{},{item}", pair.value),
            (None, None) => {}
        }
    }
    pairs
}

/// Splits a line as `java.util.Properties` does: at the first unescaped `=`, `:` or white space.
fn property(text: &str, line: usize, origin: Origin) -> Pair {
    let mut is_escaped = false;
    let end = text.find(|letter: char| {
        let separates = !is_escaped && (letter == '=' || letter == ':' || letter.is_whitespace());
        is_escaped = !is_escaped && letter == '\\';
        separates
    });
    let (key, rest) = text.split_at(end.unwrap_or(text.len()));
    let value = rest.trim_start().strip_prefix(['=', ':']).unwrap_or(rest);
    Pair { key: unescaped(key), value: unescaped(value.trim()), line, origin }
}

fn unescaped(text: &str) -> String {
    let (mut out, mut letters) = (String::new(), text.chars());
    while let Some(letter) = letters.next() {
        out.extend(match letter {
            '\\' => match letters.next() {
                Some('u') => {
                    u32::from_str_radix(&letters.by_ref().take(4).collect::<String>(), 16).ok().and_then(char::from_u32)
                }
                Some('t' | 'n' | 'r' | 'f') => Some(' '),
                other => other,
            },
            _ => Some(letter),
        });
    }
    out
}
