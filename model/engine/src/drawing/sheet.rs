//! A path as the data from which a web page draws its steps and states.
//!
//! Every step has the same columns, and every row a fixed place, so that a page can keep its layout between steps.

use serde::Serialize;

use crate::scene::{Cell, Harm, Row, Status, label_at};
use crate::timeline::{Timeline, Violation};

#[derive(Serialize)]
struct Sheet {
    lanes: Vec<String>,
    columns: Vec<String>,
    /// The number of places for rows.
    places: usize,
    steps: Vec<Step>,
    messages: Vec<Flight>,
}

#[derive(Serialize)]
struct Step {
    text: String,
    lane: usize,
    is_skipped: bool,
    /// True if the step is an arrival that changes nothing in the picture.
    is_idle: bool,
    arrows: Vec<(usize, usize)>,
    statuses: Vec<Status>,
    requests: Vec<String>,
    notes: Vec<Note>,
    rows: Vec<Line>,
    /// Indices into [`Sheet::messages`], each with the other run's message if that differs.
    in_flight: Vec<(usize, Option<String>)>,
    /// The message in flight that violates a property, and the result of its arrival.
    harmful: Option<(usize, &'static str)>,
    /// The violation that begins at this step. The marks belong to it.
    verdict: Option<Verdict>,
    /// The names of all properties that the state violates.
    violated: Vec<&'static str>,
    /// The whole state as text.
    state: String,
}

#[derive(Serialize)]
struct Verdict {
    name: &'static str,
    statement: &'static str,
    /// The violation in concrete values, if the protocol describes it.
    text: Option<String>,
}

#[derive(Serialize)]
struct Note {
    text: String,
    /// The lanes between which an output travels.
    arrow: Option<(usize, usize)>,
    /// True if the other run lacks it.
    differs: bool,
}

#[derive(Serialize)]
struct Flight {
    from: usize,
    to: usize,
    text: String,
    sent: usize,
    ended: Option<usize>,
    lost: bool,
}

#[derive(Serialize)]
struct Line {
    name: String,
    place: usize,
    status: Status,
    is_culprit: bool,
    is_stale: bool,
    facts: Vec<Value>,
    /// One per column, or none if the row has only facts.
    slots: Vec<Slot>,
    /// A name, a first column and a number of columns.
    spans: Vec<(String, u8, usize)>,
}

/// A fact or a pointer.
#[derive(Default, Serialize)]
struct Value {
    name: &'static str,
    /// `None` if only the other run or the previous state has it.
    text: Option<String>,
    is_changed: bool,
    is_culprit: bool,
    /// The controller's value, if this one is out of date.
    actual: Option<String>,
    /// The other run's value, if that differs.
    other: Option<String>,
}

#[derive(Serialize)]
struct Slot {
    text: Option<String>,
    notes: Vec<String>,
    colour: u8,
    is_removed: bool,
    is_changed: bool,
    culprit: Option<String>,
    evidence: Option<String>,
    other: Option<String>,
    /// The pointers at its left edge.
    starts: Vec<Value>,
    /// The pointers at the right edge of the last column.
    ends: Vec<Value>,
}

/// A row with everything that it is compared to.
struct Context<'a> {
    row: &'a Row,
    before: &'a Row,
    other: Option<&'a Row>,
    harm: &'a Harm,
}

impl Timeline {
    /// The data of a page. `other` is the run with or without the fix, whose differences are marked at the steps that
    /// are `compared`. Where a step violates several properties, it explains `focus`.
    #[must_use]
    pub fn sheet(&self, focus: &str, other: Option<&Self>, compared: &dyn Fn(usize) -> bool) -> impl Serialize + use<> {
        let scenes = || [self].into_iter().chain(other).flat_map(|timeline| &timeline.frames).map(|frame| &frame.scene);
        let columns = scenes().map(|scene| &scene.columns).max_by_key(|all| all.len()).cloned().unwrap_or_default();
        let mut places: Vec<&str> = Vec::new();
        for scene in scenes() {
            // A new row goes below the one that precedes it in its scene.
            let mut next = 0;
            for row in &scene.rows {
                next = 1 + places.iter().position(|name| *name == row.name).unwrap_or_else(|| {
                    places.insert(next, &row.name);
                    next
                });
            }
        }
        let step = |step| self.step_of_sheet(step, focus, other, compared(step), (&places, columns.len()));
        let messages = self.messages.iter().map(|one| Flight {
            from: one.src,
            to: one.dst,
            text: one.text.clone(),
            sent: one.sent,
            ended: one.ended,
            lost: one.lost,
        });
        let (steps, messages) = ((0..=self.steps()).map(step).collect(), messages.collect());
        Sheet { lanes: self.lanes.clone(), places: places.len(), steps, messages, columns }
    }

    fn step_of_sheet(
        &self,
        step: usize,
        focus: &str,
        other: Option<&Self>,
        is_compared: bool,
        (places, columns): (&[&str], usize),
    ) -> Step {
        let (frame, before) = (&self.frames[step], &self.frames[step.saturating_sub(1)].scene);
        let compared = if is_compared { other } else { None };
        let twin = compared.map(|other| &other.frames[step].scene);
        let fresh = frame.violations.iter().filter(|violation| violation.since == step);
        let violation = fresh.min_by_key(|violation| violation.id != focus);
        let (harm, absent) = (violation.map_or_default(|one| self.culprits(step, one)), Row::default());
        let rows = frame.scene.rows.iter().map(|row| {
            let (before, other) = (before.row(&row.name), twin.map(|twin| twin.row(&row.name).unwrap_or(&absent)));
            let place = places.iter().position(|name| *name == row.name).expect("every row has a place");
            Context { row, before: before.unwrap_or(&absent), other, harm: &harm }.line(place, columns)
        });
        let notes = frame.scene.events.iter().map(|event| Note {
            text: event.text.clone(),
            arrow: self.output(frame, event),
            differs: twin.is_some_and(|twin| !twin.events.contains(event)),
        });
        let pairs = compared.map(|other| self.paired_messages(other, step));
        let counterpart =
            |index, text| difference(Some(text), pairs.as_ref()?.get(&index).map(|other| other.text.clone()));
        let is_arrival = frame.message.is_some() || !frame.scene.targets.is_empty();
        let is_silent = frame.scene.events.is_empty() && self.messages.iter().all(|message| message.sent != step);
        Step {
            text: if frame.is_skipped { other.unwrap_or(self).headline(step) } else { self.headline(step) },
            lane: frame.lane,
            is_skipped: frame.is_skipped,
            is_idle: is_arrival && self.has_pictures() && is_silent && self.changes(step).is_empty(),
            arrows: frame.arrows.clone(),
            statuses: self.statuses(step),
            requests: self.requests(step),
            notes: notes.collect(),
            rows: rows.collect(),
            in_flight: self.in_flight(step).map(|(index, one)| (index, counterpart(index, &one.text))).collect(),
            harmful: harm.delivery,
            verdict: violation.map(|one| Verdict {
                name: one.name,
                statement: one.statement,
                text: one.harm.as_ref().map(|harm| harm.text.clone()),
            }),
            violated: frame.violations.iter().map(|violation| violation.name).collect(),
            state: frame.state.clone(),
        }
    }

    /// The property's own witness. Where a protocol gives none, the culprits are the values that the violating step has
    /// changed, or else the actor that took it.
    fn culprits(&self, step: usize, violation: &Violation) -> Harm {
        let (frame, mut harm) = (&self.frames[step], violation.harm.clone().unwrap_or_default());
        let is_marked = |harm: &Harm| frame.scene.rows.iter().any(|row| harm.blames(&row.name));
        if is_marked(&harm) {
            return harm;
        }
        for row in &frame.scene.rows {
            let before = self.frames[step.saturating_sub(1)].scene.row(&row.name);
            for name in row.value_names().filter(|name| before.and_then(|old| old.value(name)) != row.value(name)) {
                harm = harm.mark_fact(&row.name, name);
            }
            for cell in row.cells.iter().filter(|cell| before.and_then(|old| old.cell(cell.column)) != Some(cell)) {
                harm = harm.mark(&row.name, cell.column, "changed");
            }
        }
        if is_marked(&harm) { harm } else { harm.mark_fact(&self.lanes[frame.lane], "") }
    }
}

impl Context<'_> {
    fn line(&self, place: usize, columns: usize) -> Line {
        let row = self.row;
        let mut facts: Vec<_> = row.facts.iter().map(|(name, _)| self.value(name)).collect();
        for belief in &row.beliefs {
            let (name, actual) = (belief.name, Some(belief.actual.clone()));
            match facts.iter_mut().find(|fact| fact.name == name) {
                Some(fact) => fact.actual = actual,
                None => facts.push(Value { name, text: Some(belief.believed.clone()), actual, ..Value::default() }),
            }
        }
        let only_there =
            self.other.iter().flat_map(|other| other.value_names()).filter(|name| row.value(name).is_none());
        facts.extend(only_there.map(|name| self.value(name)));
        for (name, _) in &self.before.facts {
            if row.value(name).is_none() && facts.iter().all(|fact| fact.name != *name) {
                facts.push(self.value(name));
            }
        }
        let is_marked = self.harm.marks.iter().any(|(name, ..)| *name == row.name);
        let has_cells = [row].into_iter().chain(self.other).any(|row| !row.cells.is_empty());
        let is_on_grid = row.removal.is_some() || has_cells || !row.pointers.is_empty() || is_marked;
        let slots = (0..).take(if is_on_grid { columns } else { 0 }).map(|column| self.slot(column, columns));
        let spans = row.spans.iter().filter(|(_, range)| !range.is_empty());
        Line {
            name: row.name.clone(),
            place,
            status: row.status,
            is_culprit: self.harm.blames(&row.name),
            is_stale: !row.beliefs.is_empty(),
            facts,
            slots: slots.collect(),
            spans: spans.map(|(name, range)| (name.clone(), range.start, range.len())).collect(),
        }
    }

    fn value(&self, name: &'static str) -> Value {
        let text = self.row.value(name);
        Value {
            name,
            is_changed: text != self.before.value(name),
            is_culprit: self.harm.facts.iter().any(|(row, marked)| *row == self.row.name && *marked == name),
            actual: None,
            other: self.other.and_then(|other| difference(text.as_ref(), other.value(name))),
            text,
        }
    }

    fn slot(&self, column: u8, columns: usize) -> Slot {
        let cell = self.row.cell(column);
        let held = |row: &Row| row.cell(column).filter(|cell| !cell.removed).map(Cell::words);
        let pointers = |is_here: &dyn Fn(u8) -> bool| {
            self.row.pointers.iter().filter(|(_, at)| is_here(*at)).map(|(name, _)| self.value(name)).collect()
        };
        Slot {
            text: cell.map(|cell| cell.text.clone()),
            notes: cell.map_or_default(|cell| cell.notes.clone()),
            colour: cell.map_or(0, |cell| cell.colour),
            is_removed: cell.is_some_and(|cell| cell.removed),
            is_changed: cell != self.before.cell(column),
            culprit: label_at(&self.harm.marks, &self.row.name, column).map(str::to_owned),
            evidence: label_at(&self.harm.evidence, &self.row.name, column).map(str::to_owned),
            other: self.other.and_then(|other| difference(held(self.row).as_ref(), held(other))),
            starts: pointers(&|at| at == column),
            ends: pointers(&|at| at > column && usize::from(column) + 1 == columns),
        }
    }
}

/// The other run's value, if it is not this one's.
fn difference(own: Option<&String>, other: Option<String>) -> Option<String> {
    (own != other.as_ref()).then(|| other.unwrap_or_else(|| "none".to_owned()))
}
