//! A state as a table of named values, from which the pictures and the lists of changes are derived.
//!
//! Columns are offsets or partitions, and rows are replicas, members or clients. Two scenes are compared by the names of
//! their rows, facts and pointers, so a protocol only describes the present.

use std::fmt::Display;
use std::ops::Range;

use serde::{Deserialize, Serialize};

/// A state, and what the step that led to it did. A protocol without pictures uses the empty default.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Scene {
    pub columns: Vec<String>,
    pub rows: Vec<Row>,
    /// The step in words, if the states before and after it say more than its action does.
    pub action: Option<String>,
    /// The lane in which the step happens, if that depends on the state or is no actor's.
    pub lane: Option<String>,
    /// Who caused the step, if the model has no message for that: a producer, the cleaner or the controller.
    pub cause: Option<String>,
    /// The lanes that the step reaches without a message of their own.
    pub targets: Vec<String>,
    /// The harm that this step does after an earlier state has violated the property with this id.
    pub outcomes: Vec<(&'static str, Harm)>,
    pub events: Vec<Event>,
}

impl Scene {
    /// A scene with one column per offset below `end`, and at least one.
    #[must_use]
    pub fn of_offsets(end: u8) -> Self {
        Self { columns: (0..end.max(1)).map(|offset| format!("offset {offset}")).collect(), ..Self::default() }
    }

    /// Creates a scene whose rows can have a cell in each of these columns. Rows with only facts need none.
    pub fn new(columns: impl IntoIterator<Item = impl Display>) -> Self {
        Self { columns: columns.into_iter().map(|name| name.to_string()).collect(), ..Self::default() }
    }

    /// Adds a row for an actor. Rows are compared by their names from one step to the next.
    #[expect(clippy::missing_panics_doc, reason = "it cannot panic")]
    pub fn add_row(&mut self, name: impl Display) -> &mut Row {
        self.rows.push(Row { name: name.to_string(), ..Row::default() });
        self.rows.last_mut().expect("a row was just added")
    }

    pub(crate) fn row(&self, name: &str) -> Option<&Row> {
        self.rows.iter().find(|row| row.name == name)
    }

    /// Notes a decision or an effect that the state alone does not explain.
    pub fn note(&mut self, text: String) {
        self.events.push(Event { text, from: None, to: None });
    }

    pub fn note_if(&mut self, applies: bool, text: impl Display) {
        if applies {
            self.note(text.to_string());
        }
    }

    /// Notes an output to a party that is not an actor of the model.
    pub fn output(&mut self, to: &'static str, text: String) {
        self.events.push(Event { text, from: None, to: Some(to) });
    }

    /// Like [`Self::output`], for a step that reaches several lanes.
    pub fn output_from(&mut self, from: &'static str, to: &'static str, text: String) {
        self.events.push(Event { text, from: Some(from), to: Some(to) });
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Event {
    pub text: String,
    /// The lane that an output comes from, if it is not the step's.
    pub(crate) from: Option<&'static str>,
    pub(crate) to: Option<&'static str>,
}

/// One actor in a [`Scene`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Row {
    pub(crate) name: String,
    /// Named values, such as the leader epoch.
    pub facts: Vec<(&'static str, String)>,
    /// The names of the facts that only show what a rule reads. Two runs that differ in them have not yet decided differently.
    inputs: Vec<&'static str>,
    /// Named positions at the left edge of a column, such as the high watermark.
    pub pointers: Vec<(&'static str, u8)>,
    /// Named groups of columns, such as segments.
    pub spans: Vec<(String, Range<u8>)>,
    pub(crate) cells: Vec<Cell>,
    /// If set, a cell that disappears stays visible, struck out and labelled with this word.
    pub removal: Option<&'static str>,
    /// The lane that has this row's status, if its name is not the row's.
    pub lane: Option<String>,
    pub status: Status,
    /// The values in which the actor's metadata is out of date.
    pub(crate) beliefs: Vec<Belief>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, strum::IntoStaticStr, Deserialize)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Status {
    #[default]
    Running,
    /// The process runs, but the controller or the coordinator has fenced it.
    Fenced,
    Stopped,
    Crashed,
}

impl Status {
    pub(crate) fn is_down(self) -> bool {
        matches!(self, Self::Stopped | Self::Crashed)
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Belief {
    pub(crate) name: &'static str,
    pub(crate) believed: String,
    pub(crate) actual: String,
}

impl Row {
    /// Adds a named value, such as an epoch.
    pub fn fact(&mut self, name: &'static str, value: impl Display) -> &mut Self {
        self.facts.push((name, value.to_string()));
        self
    }

    pub fn fact_if(&mut self, shown: bool, name: &'static str, value: impl Display) -> &mut Self {
        if shown { self.fact(name, value) } else { self }
    }

    /// Adds a fact that a rule reads.
    pub fn input_if(&mut self, shown: bool, name: &'static str, value: impl Display) -> &mut Self {
        self.inputs.push(name);
        self.fact_if(shown, name, value)
    }

    /// The row without those facts, and without the labels of its spans.
    pub(crate) fn decided(&self) -> Self {
        let facts = self.facts.iter().filter(|(name, _)| !self.inputs.contains(name)).cloned().collect();
        let spans = self.spans.iter().map(|(_, columns)| (String::new(), columns.clone())).collect();
        Self { facts, spans, inputs: Vec::new(), ..self.clone() }
    }

    /// Records a value of the actor's metadata, if the controller or the coordinator has another.
    pub fn believes(&mut self, name: &'static str, believed: impl Display, actual: impl Display) -> &mut Self {
        let (believed, actual) = (believed.to_string(), actual.to_string());
        self.beliefs.extend((believed != actual).then_some(Belief { name, believed, actual }));
        self
    }

    /// Adds a box in the column with this index, which the scene must have. Equal numbers in `colour` get equal colours.
    pub fn add_cell(&mut self, column: u8, colour: u8, text: impl Display, notes: Vec<String>) {
        self.cells.push(Cell { column, colour, text: text.to_string(), notes, removed: false });
    }

    /// The names of its facts and pointers.
    pub(crate) fn value_names(&self) -> impl Iterator<Item = &'static str> {
        self.facts.iter().map(|(name, _)| *name).chain(self.pointers.iter().map(|(name, _)| *name))
    }

    /// The value of a fact or a pointer.
    pub(crate) fn value(&self, name: &str) -> Option<String> {
        let fact = self.facts.iter().find(|(own, _)| *own == name).map(|(_, value)| value.clone());
        fact.or_else(|| self.pointers.iter().find(|(own, _)| *own == name).map(|(_, column)| column.to_string()))
    }

    #[must_use]
    pub fn cell(&self, column: u8) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.column == column)
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Cell {
    pub(crate) column: u8,
    /// An index into the palette. The text or the notes must say the same in words.
    pub(crate) colour: u8,
    pub(crate) text: String,
    pub(crate) notes: Vec<String>,
    pub(crate) removed: bool,
}

impl Cell {
    pub(crate) fn words(&self) -> String {
        if self.notes.is_empty() { self.text.clone() } else { format!("{} ({})", self.text, self.notes.join(", ")) }
    }
}

/// A violation in concrete values.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Harm {
    pub text: String,
    /// The cells that break the property: a row's name, a column and a short label.
    pub(crate) marks: Vec<(String, u8, String)>,
    /// The cells that are right, and that show why the marked ones are wrong.
    pub(crate) evidence: Vec<(String, u8, String)>,
    /// The facts or pointers that break the property: a row's name and theirs.
    pub(crate) facts: Vec<(String, &'static str)>,
    /// If the violation concerns a message in flight: its index in the network, and what would happen if it arrived.
    pub delivery: Option<(usize, &'static str)>,
}

impl Harm {
    /// Creates the description of a violation from one or two sentences of text.
    #[must_use]
    pub fn new(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    /// Highlights one of a row's facts or pointers.
    #[must_use]
    pub fn mark_fact(mut self, row: impl Display, fact: &'static str) -> Self {
        self.facts.push((row.to_string(), fact));
        self
    }

    /// Highlights a cell with a short label.
    #[must_use]
    pub fn mark(self, row: impl Display, column: u8, label: &'static str) -> Self {
        self.mark_as(row, column, label)
    }

    #[must_use]
    pub fn mark_as(mut self, row: impl Display, column: u8, label: impl Display) -> Self {
        self.marks.push((row.to_string(), column, label.to_string()));
        self
    }

    /// Points to a cell that the culprit should agree with.
    #[must_use]
    pub fn compare(mut self, row: impl Display, column: u8, label: impl Display) -> Self {
        self.evidence.push((row.to_string(), column, label.to_string()));
        self
    }

    /// True if the row has a culprit.
    pub(crate) fn blames(&self, row: &str) -> bool {
        self.marks.iter().any(|(name, ..)| name == row) || self.facts.iter().any(|(name, _)| name == row)
    }
}

/// Returns the label of a cell in a list of marks.
pub(crate) fn label_at<'a>(marks: &'a [(String, u8, String)], row: &str, column: u8) -> Option<&'a str> {
    marks.iter().find(|(name, at, _)| name == row && *at == column).map(|(.., label)| label.as_str())
}

/// The last step of a path: the state before it, its action and the state after it.
pub fn last_step<S, A>(walk: &[(S, Option<A>)]) -> Option<(&S, &A, &S)> {
    let [.., (before, Some(action)), (after, _)] = walk else { return None };
    Some((before, action, after))
}

/// Says when `holds` last became true: "at step 3", or "before step 1".
pub fn when<S, A>(walk: &[(S, A)], holds: impl Fn(&S) -> bool) -> String {
    let step = walk.windows(2).rposition(|pair| !holds(&pair[0].0) && holds(&pair[1].0));
    step.map_or_else(|| "before step 1".to_owned(), |index| format!("at step {}", index + 1))
}
