//! YAML or JSON as a tree whose nodes know their lines.

use std::collections::HashMap;
use std::rc::Rc;

use fencepost_fixtures::error::Place;
use fencepost_fixtures::program::invisible;
use fencepost_fixtures::yaml::{reindented, stray_character};
use saphyr_parser::{Event, Parser, ScalarStyle};

/// No file of settings is nested this deeply, and dropping a deeper tree could exhaust the stack.
const DEEPEST: usize = 64;

pub(super) struct Node {
    pub(super) line: usize,
    content: Content,
    /// The levels below it. An alias can make that more than the file's own nesting.
    height: usize,
    /// True for a collection with another tool's tag, such as Compose's `!override`.
    pub(super) is_tagged: bool,
}

enum Content {
    Text(String),
    List(Vec<Rc<Node>>),
    Map(Vec<(Rc<Node>, Rc<Node>)>),
    Null,
    /// A value with a tag that another tool resolves.
    Unknown,
}

/// Returns the documents, or the line of the first error and a clause that names an invisible cause. The parser's message
/// is dropped, because it can quote the file.
pub(super) fn documents(text: &str) -> Result<Vec<Rc<Node>>, (usize, String)> {
    let parsed = parse(text).or_else(|line| reindented(text).and_then(|text| parse(&text).ok()).ok_or(line));
    parsed.map_err(|line| match stray_character(text, Some(Place { line, column: 0 })) {
        Some((place, name)) => (place.line, format!(", because of {name} in column {}", place.column)),
        None => (line, String::new()),
    })
}

/// True for an unquoted key or value that has swallowed a character which was meant as a space.
fn has_false_blank(scalar: &str) -> bool {
    let is_invisible = |character| invisible(character).is_some();
    scalar.ends_with(is_invisible)
        || scalar.split(':').any(|part| part.trim_start_matches('-').starts_with(is_invisible))
}

fn parse(text: &str) -> Result<Vec<Rc<Node>>, usize> {
    // Each open collection has its line, its anchor, whether it has a tag, and its children. The first holds the documents.
    let mut open = vec![(0, 0, false, Vec::<Rc<Node>>::new())];
    let mut anchors: HashMap<usize, Rc<Node>> = HashMap::new();
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| error.marker().line())?;
        let line = span.start.line();
        let (node, anchor) = match event {
            Event::SequenceStart(anchor, tag) | Event::MappingStart(anchor, tag) if open.len() <= DEEPEST => {
                open.push((line, anchor, tag.is_some_and(|tag| !tag.is_yaml_core_schema()), Vec::new()));
                continue;
            }
            Event::SequenceStart(..) | Event::MappingStart(..) => return Err(line),
            Event::SequenceEnd | Event::MappingEnd => {
                let (line, anchor, is_tagged, children) = open.pop().expect("the parser pairs starts and ends");
                let height = 1 + children.iter().map(|child| child.height).max().unwrap_or(0);
                let pairs = children.as_chunks().0.iter().map(|[key, value]| (Rc::clone(key), Rc::clone(value)));
                let content =
                    if event == Event::MappingEnd { Content::Map(pairs.collect()) } else { Content::List(children) };
                (Rc::new(Node { line, content, height, is_tagged }), anchor)
            }
            Event::Scalar(text, ScalarStyle::Plain, ..) if has_false_blank(&text) => return Err(line),
            Event::Scalar(text, style, anchor, tag) => {
                // The span of a block starts at its indicator, and its text on the next line.
                let line = line + usize::from(matches!(style, ScalarStyle::Literal | ScalarStyle::Folded));
                let is_null = style == ScalarStyle::Plain && matches!(&*text, "" | "~" | "null");
                let content = match tag {
                    Some(tag) if !tag.is_yaml_core_schema() => Content::Unknown,
                    _ if is_null => Content::Null,
                    _ => Content::Text(text.into_owned()),
                };
                (Rc::new(Node { line, content, height: 0, is_tagged: false }), anchor)
            }
            Event::Alias(anchor) => (anchors.get(&anchor).cloned().ok_or(line)?, 0),
            _ => continue,
        };
        if node.height > DEEPEST {
            return Err(line);
        }
        anchors.insert(anchor, Rc::clone(&node));
        open.last_mut().expect("the first entry is never closed").3.push(node);
    }
    Ok(open.swap_remove(0).3)
}

impl Node {
    pub(super) fn text(&self) -> Option<&str> {
        if let Content::Text(text) = &self.content { Some(text) } else { None }
    }

    /// True if [`Self::entries`] shows all of it.
    pub(super) fn is_plain_map(&self) -> bool {
        let is_plain = |(key, value): &(Rc<Self>, Rc<Self>)| {
            key.text().is_some_and(|key| key != "<<" || matches!(value.content, Content::Map(_) | Content::List(_)))
        };
        match &self.content {
            Content::Map(pairs) => !self.is_tagged && pairs.iter().all(is_plain),
            Content::List(items) => !self.is_tagged && items.is_empty(),
            Content::Null => true,
            Content::Text(_) | Content::Unknown => false,
        }
    }

    /// True for a map, unless it is a template such as `{{ name }}`.
    pub(super) fn has_keys(&self) -> bool {
        matches!(&self.content, Content::Map(pairs) if pairs.first().is_some_and(|(key, _)| key.text().is_some()))
    }

    /// Empty unless it is a list.
    pub(super) fn items(&self) -> &[Rc<Self>] {
        if let Content::List(items) = &self.content { items } else { &[] }
    }

    /// The entries of a map, with those that `<<` merges into it. Of two with one key, the later one counts.
    pub(super) fn entries(&self) -> Vec<(&str, &Self)> {
        let (mut entries, mut visited) = (Vec::new(), Vec::new());
        self.add_entries(&mut entries, &mut visited);
        entries.reverse();
        entries
    }

    /// Adds the entries in the order of precedence. A map that is merged twice is read once.
    fn add_entries<'a>(&'a self, entries: &mut Vec<(&'a str, &'a Self)>, visited: &mut Vec<*const Self>) {
        let Content::Map(pairs) = &self.content else { return };
        if visited.contains(&std::ptr::from_ref(self)) {
            return;
        }
        visited.push(self);
        let pairs = pairs.iter().rev().filter_map(|(key, value)| Some((key.text()?, &**value)));
        let (merged, own): (Vec<_>, Vec<_>) = pairs.partition(|(key, _)| *key == "<<");
        entries.extend(own);
        for (_, other) in merged {
            other.add_entries(entries, visited);
            other.items().iter().for_each(|item| item.add_entries(entries, visited));
        }
    }

    /// Follows a path of keys.
    pub(super) fn get(&self, path: &[&str]) -> Option<&Self> {
        path.iter().try_fold(self, |node, key| Some(node.entries().into_iter().rfind(|(own, _)| own == key)?.1))
    }

    pub(super) fn text_at(&self, path: &[&str]) -> Option<&str> {
        self.get(path)?.text()
    }
}
