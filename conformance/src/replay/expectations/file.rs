//! The text of an expectation list. An update keeps all comments, and the formatting of unchanged entries.

use std::collections::HashSet;
use std::fmt::Write as _;

use fencepost_fixtures::validated;
use fencepost_fixtures::yaml::{self, YamlError};
use serde::{Deserialize, Deserializer, Serialize};

use super::pins::Pins;
use super::{Entry, TargetRecord};
use crate::replay::harms::Harms;

/// One item of the top-level sequence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub(super) enum Item {
    Entry(Entry),
    Target { target: TargetRecord },
    Pins { pinned: Pins },
}

impl<'de> Deserialize<'de> for Item {
    // This is not derived, because serde's error for an untagged enum would not say which field is wrong.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Default, Deserialize, PartialEq)]
        #[serde(deny_unknown_fields)]
        struct Fields {
            trace: Option<String>,
            step: Option<String>,
            message: Option<String>,
            harms: Option<Harms>,
            release: Option<String>,
            #[serde(default, deserialize_with = "validated::written")]
            reason: Option<String>,
            link: Option<String>,
            target: Option<TargetRecord>,
            pinned: Option<Pins>,
        }
        validated::mapping(deserializer, "an entry", |mut fields: Fields| {
            let required = |value: Option<String>, name| value.ok_or_else(|| format!("missing field `{name}`"));
            if let Some(target) = fields.target.take() {
                let is_alone = fields == Fields::default();
                return is_alone
                    .then_some(Self::Target { target })
                    .ok_or("`target` must be a separate item of the list".to_owned());
            }
            match fields.pinned.take() {
                Some(pinned) if fields == Fields::default() => pinned.check().map(|()| Self::Pins { pinned }),
                Some(_) => Err("`pinned` must be a separate item of the list".to_owned()),
                None => Ok(Self::Entry(Entry {
                    trace: required(fields.trace, "trace")?,
                    step: required(fields.step, "step")?,
                    message: required(fields.message, "message")?,
                    harms: fields.harms.unwrap_or_default().checked()?,
                    release: fields.release,
                    reason: required(fields.reason, "reason")?,
                    link: fields.link,
                })),
            }
        })
    }
}

/// An item, or the text between two items.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Block {
    pub(super) item: Option<Item>,
    /// Where the item starts in the file, if that is known.
    pub(super) line: Option<usize>,
    /// The original text. Empty for a new item.
    text: String,
}

impl Block {
    pub(super) fn new(item: Item) -> Self {
        Self { item: Some(item), line: None, text: String::new() }
    }

    fn between(text: String) -> Self {
        Self { item: None, line: None, text }
    }

    /// The blocks that take this block's place when its item is replaced by `items`.
    pub(super) fn replaced_by(&self, items: Vec<Item>) -> Vec<Self> {
        if items == self.item.as_slice() {
            return vec![Self { line: None, ..self.clone() }];
        }
        std::iter::once(Self::between(comments(&self.text))).chain(items.into_iter().map(Self::new)).collect()
    }
}

pub(super) fn parse(text: &str) -> Result<Vec<Block>, YamlError> {
    // YAML takes a lone carriage return for a line break, but `str::lines` does not.
    let text = &text.replace("\r\n", "\n").replace('\r', "\n");
    let items = items(text)?;
    let lines: Vec<&str> = text.lines().collect();
    let dash = |line: &str| if line.split_whitespace().next() == Some("-") { line.find('-') } else { None };
    let indent = lines.iter().find_map(|line| dash(line));
    let starts: Vec<usize> = (0..lines.len()).filter(|&at| indent.is_some() && dash(lines[at]) == indent).collect();
    if items.is_empty() || starts.len() != items.len() {
        // A YAML flow sequence (`[a, b]`) cannot be split into items by line, so keep only its comments.
        return Ok(std::iter::once(Block::between(comments(text))).chain(items.into_iter().map(Block::new)).collect());
    }
    let join = |lines: &[&str]| lines.iter().flat_map(|line| [*line, "\n"]).collect::<String>();
    let mut blocks = vec![Block::between(join(&lines[..starts[0]]))];
    for (index, item) in items.into_iter().enumerate() {
        let lines = &lines[starts[index]..starts.get(index + 1).copied().unwrap_or(lines.len())];
        let trailing = lines.iter().rev().take_while(|line| is_blank_or_comment(line)).count();
        let (own, after) = lines.split_at(lines.len() - trailing);
        blocks.push(Block { item: Some(item), line: Some(starts[index] + 1), text: join(own) });
        blocks.push(Block::between(join(after)));
    }
    Ok(blocks)
}

pub(super) fn render(blocks: &[Block]) -> Result<String, YamlError> {
    let generated = |block: &Block| block.item.as_ref().map_or(Ok(String::new()), |item| yaml::to_string(&[item]));
    let kept = blocks.iter().map(|block| if block.text.is_empty() { generated(block) } else { Ok(block.text.clone()) });
    let kept = kept.collect::<Result<String, _>>()?;
    if items(&kept).is_ok_and(|items| items.iter().eq(blocks.iter().filter_map(|block| block.item.as_ref()))) {
        return Ok(kept);
    }
    // Old and new text do not combine, for example because the list is indented or a removed entry had an anchor.
    blocks.iter().map(|block| Ok(comments(&block.text) + &generated(block)?)).collect()
}

fn items(text: &str) -> Result<Vec<Item>, YamlError> {
    if text.lines().all(is_blank_or_comment) { Ok(Vec::new()) } else { yaml::from_str(text) }
}

fn is_blank_or_comment(line: &str) -> bool {
    line.trim_start().chars().next().is_none_or(|first| first == '#')
}

/// The comments of `text`, one per line.
///
/// The parser does not report comments. Each `#` therefore gets a numbered mark, and starts a comment if the parsed value
/// lacks that mark.
fn comments(text: &str) -> String {
    const MARK: char = '\u{e000}';
    let follows_space = |start: &usize| text[..*start].chars().next_back().is_none_or(char::is_whitespace);
    let starts: Vec<usize> = text.match_indices('#').map(|(start, _)| start).filter(follows_space).collect();
    let (mut marked, mut copied) = (String::new(), 0);
    for &start in &starts {
        let _ = write!(marked, "{}{MARK}{start}{MARK}", &text[copied..=start]);
        copied = start + 1;
    }
    let value = yaml::from_str::<serde_json::Value>(&(marked + &text[copied..])).unwrap_or_default().to_string();
    let in_value: HashSet<usize> = value.split(MARK).filter_map(|part| part.parse().ok()).collect();
    let (mut found, mut end) = (String::new(), 0);
    for start in starts {
        if start >= end && !in_value.contains(&start) {
            end = text[start..].find('\n').map_or(text.len(), |length| start + length);
            found.extend([&text[start..end], "\n"]);
        }
    }
    found
}
