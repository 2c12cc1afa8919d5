//! A state as a table of named values, from which the pictures and the lists of changes are derived.
//!
//! Columns are offsets or partitions, and rows are replicas, members or clients. Two scenes are compared by the names of
//! their rows, facts and pointers, so a protocol only describes the present.

use std::fmt::Display;
use std::ops::Range;

/// A state, and what the step that led to it did. A protocol without pictures uses the empty default.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    pub(crate) columns: Vec<String>,
    pub(crate) rows: Vec<Row>,
    /// Who caused the step, if the model has no message for that: a producer, the cleaner or the controller.
    pub(crate) cause: Option<&'static str>,
    #[doc(hidden)]
    pub events: Vec<Event>,
}

impl Scene {
    /// A scene with one column per offset below `end`, and at least one.
    pub(crate) fn of_offsets(end: u8) -> Self {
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
        self.events.push(Event { text, to: None });
    }

    /// Notes an output to a party that is not an actor of the model.
    pub(crate) fn output(&mut self, to: &'static str, text: String) {
        self.events.push(Event { text, to: Some(to) });
    }
}

#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)]
pub struct Event {
    pub text: String,
    pub(crate) to: Option<&'static str>,
}

/// One actor in a [`Scene`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Row {
    pub(crate) name: String,
    /// Named values, such as the leader epoch.
    pub(crate) facts: Vec<(&'static str, String)>,
    /// Named positions at the left edge of a column, such as the high watermark.
    pub(crate) pointers: Vec<(&'static str, u8)>,
    /// Named groups of columns, such as segments.
    pub(crate) spans: Vec<(String, Range<u8>)>,
    pub(crate) cells: Vec<Cell>,
    /// If set, a cell that disappears stays visible, struck out and labelled with this word.
    pub(crate) removal: Option<&'static str>,
}

impl Row {
    /// Adds a named value, such as an epoch.
    pub fn fact(&mut self, name: &'static str, value: impl Display) -> &mut Self {
        self.facts.push((name, value.to_string()));
        self
    }

    pub(crate) fn fact_if(&mut self, shown: bool, name: &'static str, value: impl Display) -> &mut Self {
        if shown { self.fact(name, value) } else { self }
    }

    /// Adds a box in the column with this index, which the scene must have. Equal numbers in `colour` get equal colours.
    pub fn add_cell(&mut self, column: u8, colour: u8, text: impl Display, notes: Vec<String>) {
        self.cells.push(Cell { column, colour, text: text.to_string(), notes, removed: false });
    }

    pub(crate) fn cell(&self, column: u8) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.column == column)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cell {
    pub(crate) column: u8,
    /// An index into the palette. The text or the notes must say the same in words.
    pub(crate) colour: u8,
    pub(crate) text: String,
    pub(crate) notes: Vec<String>,
    pub(crate) removed: bool,
}

/// A violation in concrete values.
#[derive(Clone, Debug)]
pub struct Harm {
    #[doc(hidden)]
    pub text: String,
    /// The offending cells: a row's name, a column and a short label.
    pub(crate) marks: Vec<(String, u8, &'static str)>,
    /// The offending facts: a row's name and the fact's.
    pub(crate) facts: Vec<(String, &'static str)>,
    /// If the violation concerns a message in flight: its index in the network, and what would happen if it arrived.
    pub(crate) delivery: Option<(usize, &'static str)>,
}

impl Harm {
    /// Creates the description of a violation from one or two sentences of text.
    #[must_use]
    pub fn new(text: String) -> Self {
        Self { text, marks: Vec::new(), facts: Vec::new(), delivery: None }
    }

    /// Highlights one of a row's facts.
    pub(crate) fn mark_fact(mut self, row: impl Display, fact: &'static str) -> Self {
        self.facts.push((row.to_string(), fact));
        self
    }

    /// Highlights a cell with a short label.
    #[must_use]
    pub fn mark(mut self, row: impl Display, column: u8, label: &'static str) -> Self {
        self.marks.push((row.to_string(), column, label));
        self
    }
}

/// The last step of a path: the state before it, its action and the state after it.
pub(crate) fn last_step<S, A>(walk: &[(S, Option<A>)]) -> Option<(&S, &A, &S)> {
    let [.., (before, Some(action)), (after, _)] = walk else { return None };
    Some((before, action, after))
}

/// Says when `holds` last became true: "at step 3", or "before step 1".
pub(crate) fn when<S, A>(walk: &[(S, A)], holds: impl Fn(&S) -> bool) -> String {
    let step = walk.windows(2).rposition(|pair| !holds(&pair[0].0) && holds(&pair[1].0));
    step.map_or_else(|| "before step 1".to_owned(), |index| format!("at step {}", index + 1))
}
