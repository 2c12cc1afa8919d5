//! Draws one state: a row per replica or member, and a column per offset or partition.
//!
//! Colour never carries meaning alone. A change has a `*`, a removed record is struck out, an offending cell has a label,
//! and an offending fact has a `!`.

use super::canvas::{Canvas, LINE, MARGIN, Point, WIDTH, width_of};
use crate::scene::{Cell, Harm, Row, Status, label_at};
use crate::timeline::Timeline;

/// The left edge of the first column.
const GRID: usize = 96;
const RIGHT: usize = WIDTH - MARGIN;
/// The width in pixels that a row's named values, such as its leader epoch, need beside its cells. With less room, they
/// go above the cells.
const FACTS: usize = 270;
const COLOURS: u8 = 7;

/// Draws the state after `step`, and its violation if it has one. It marks what the step changed.
pub(super) fn draw(canvas: &mut Canvas, timeline: &Timeline, step: usize, focus: Option<&str>) {
    let frame = &timeline.frames[step];
    let title = if step == 0 { "Initial state".to_owned() } else { format!("After step {step}: {}", frame.action) };
    canvas.y = canvas.text("strong", (MARGIN, canvas.y + MARGIN), RIGHT - MARGIN, &title) + 8;
    // The diagram has the same decisions, but a long one ends below the window.
    let events = if step == 0 { &[][..] } else { &frame.scene.events[..] };
    for event in events {
        canvas.y = canvas.text("note", (MARGIN, canvas.y - 4), RIGHT - MARGIN, &format!("=> {}", event.text)) + 8;
    }
    let violation = timeline.violation(step, focus);
    if timeline.has_pictures() {
        let harm = violation.filter(|violation| violation.since == step).and_then(|violation| violation.harm.as_ref());
        let harmless = Harm::default();
        let columns = frame.scene.columns.len().max(1);
        let cell_width = (448 / columns).clamp(146, 184).min((RIGHT - GRID) / columns);
        let mut grid = Grid {
            canvas,
            columns: &frame.scene.columns,
            cell_width,
            harm: harm.unwrap_or(&harmless),
            has_header: false,
        };
        let before = &timeline.frames[step.saturating_sub(1)].scene;
        let absent = Row::default();
        for row in &frame.scene.rows {
            grid.row(row, before.row(&row.name).unwrap_or(&absent));
        }
        canvas.y = canvas.text("quiet", (MARGIN, canvas.y), RIGHT, "* changed in this step") + 4;
    }
    if let Some(violation) = violation {
        let (top, left, width) = (canvas.y, 2 * MARGIN, RIGHT - 3 * MARGIN);
        let mut y = canvas.text("wrong", (left, top + 8), width, &timeline.explain(step, violation)) + 4;
        y = canvas.text("", (left, y), width, &format!("This violates {}: {}.", violation.name, violation.statement));
        let others: Vec<_> =
            frame.violations.iter().map(|other| other.name).filter(|name| *name != violation.name).collect();
        if !others.is_empty() {
            y = canvas.text("quiet", (left, y), width, &format!("Also violated: {}.", others.join(", ")));
        }
        canvas.y = y + 8;
        canvas.rect("banner", (MARGIN, top), RIGHT - MARGIN, canvas.y - top);
    }
}

struct Grid<'a> {
    canvas: &'a mut Canvas,
    columns: &'a [String],
    cell_width: usize,
    harm: &'a Harm,
    has_header: bool,
}

impl Grid<'_> {
    fn x(&self, column: u8) -> usize {
        GRID + usize::from(column).min(self.columns.len()) * self.cell_width
    }

    fn row(&mut self, row: &Row, before: &Row) {
        let top = self.canvas.y + 7;
        self.canvas.line("rule", (MARGIN, self.canvas.y), (RIGHT, self.canvas.y));
        let on_grid = row.removal.is_some() || !row.cells.is_empty() || !row.pointers.is_empty();
        let grid_end = self.x(u8::MAX);
        let beside = on_grid && RIGHT - grid_end >= FACTS;
        let top = if beside { self.header(top) } else { top };
        let class = if self.harm.blames(&row.name) { "wrong" } else { "strong" };
        let mut named = self.canvas.text(class, (MARGIN, top + 2), GRID - MARGIN - 4, &row.name);
        if row.status != Status::Running {
            named = self.canvas.text("note", (MARGIN, named), GRID - MARGIN - 4, row.status.into());
        }
        let mut bottom = self.facts(row, before, (if beside { grid_end + 10 } else { GRID }, top));
        if on_grid {
            let mut y = if beside { top } else { self.header(bottom) };
            y = self.spans(row, y);
            bottom = bottom.max(self.cells(row, before, y));
            bottom = self.pointers(row, before, y, bottom);
        }
        if !row.beliefs.is_empty() {
            let each = row.beliefs.iter().map(|one| format!("{} {} (now {})", one.name, one.believed, one.actual));
            let text = format!("still believes: {}", each.collect::<Vec<_>>().join(", "));
            bottom = self.canvas.text("note", (GRID, bottom), RIGHT - GRID, &text);
        }
        self.canvas.y = bottom.max(named) + 5;
    }

    /// Names the columns, once.
    fn header(&mut self, top: usize) -> usize {
        if std::mem::replace(&mut self.has_header, true) {
            return top;
        }
        let bottoms = (0..)
            .zip(self.columns)
            .map(|(column, name)| self.canvas.text("quiet", (self.x(column) + 9, top), self.cell_width - 9, name));
        bottoms.max().unwrap_or(top) + 3
    }

    fn facts(&mut self, row: &Row, before: &Row, (left, top): Point) -> usize {
        let (mut x, mut y, mut bottom) = (left, top, top);
        let cleared = before.facts.iter().filter(|(name, _)| row.value(name).is_none());
        let cleared: Vec<_> = cleared.map(|(name, _)| (*name, "cleared".to_owned())).collect();
        for fact @ (name, value) in row.facts.iter().chain(&cleared) {
            let (star, class) = if before.facts.contains(fact) { ("", "chip") } else { ("*", "chip changed") };
            let is_marked = self.harm.facts.iter().any(|(at, marked)| *at == row.name && marked == name);
            let (sign, class) = if is_marked { ("!", "chip offending") } else { ("", class) };
            let text = format!("{name}: {value}{star}{sign}");
            let width = (width_of(&text) + 10).min(RIGHT - left);
            if x + width > RIGHT {
                (x, y) = (left, bottom);
            }
            let end = self.canvas.text("", (x + 5, y + 2), width - 10, &text) + 2;
            self.canvas.rect(class, (x, y), width, end - y);
            (x, bottom) = (x + width + 5, bottom.max(end + 4));
        }
        bottom
    }

    fn spans(&mut self, row: &Row, top: usize) -> usize {
        let mut bottom = top;
        for (name, columns) in row.spans.iter().filter(|(_, columns)| !columns.is_empty()) {
            let (x, width) = (self.x(columns.start) + 4, columns.len() * self.cell_width - 8);
            let end = self.canvas.text("quiet", (x + 5, top), width - 5, name);
            self.canvas.rect("chip cell", (x, top), width, end - top);
            bottom = bottom.max(end + 5);
        }
        bottom
    }

    /// Writes the cells' text first, because the tallest one sets the height of all boxes.
    fn cells(&mut self, row: &Row, before: &Row, top: usize) -> usize {
        let (mut boxes, mut bottom) = (Vec::new(), top + 2 * LINE + 8);
        for (column, _) in (0..).zip(self.columns) {
            let mark = label_at(&self.harm.marks, &row.name, column);
            let (cell, x, width) = (row.cell(column), self.x(column) + 9, self.cell_width - 14);
            let changed = cell != before.cell(column);
            let mut y = top + 4;
            if let Some(Cell { text, notes, removed, .. }) = cell {
                let class = if *removed { "strong struck" } else { "strong" };
                y = self.canvas.text(class, (x, y), width, &format!("{text}{}", if changed { "*" } else { "" }));
                for note in notes {
                    y = self.canvas.text(if *removed { "quiet" } else { "" }, (x, y), width, note);
                }
            }
            if let Some(label) = mark {
                y = self.canvas.text("wrong", (x, y), width, &label.to_uppercase());
            } else if let Some(label) = label_at(&self.harm.evidence, &row.name, column) {
                y = self.canvas.text("note", (x, y), width, label);
            }
            if cell.is_some() || mark.is_some() {
                let fill = cell
                    .filter(|cell| !cell.removed && !row.status.is_down())
                    .map_or_else(|| "gone".to_owned(), |cell| format!("c{}", cell.colour % COLOURS));
                let border = if mark.is_some() {
                    " offending"
                } else if changed {
                    " changed"
                } else {
                    ""
                };
                boxes.push((x - 5, format!("cell {fill}{border}")));
            }
            bottom = bottom.max(y + 4);
        }
        for (x, class) in boxes {
            self.canvas.rect(&class, (x, top), self.cell_width - 8, bottom - top);
        }
        bottom + 2
    }

    /// Draws a row's named offsets, such as the high watermark, one per line. The rightmost comes first, so that no bar
    /// crosses a label to its right.
    fn pointers(&mut self, row: &Row, before: &Row, top: usize, mut y: usize) -> usize {
        let mut pointers = row.pointers.clone();
        pointers.sort_by_key(|(_, column)| std::cmp::Reverse(*column));
        for pointer @ (name, column) in &pointers {
            let (star, class) = if before.pointers.contains(pointer) { ("", "") } else { ("*", "note") };
            let is_marked = self.harm.facts.iter().any(|(at, marked)| *at == row.name && marked == name);
            let (sign, class) = if is_marked { ("!", "wrong") } else { ("", class) };
            let text = format!("{name} {column}{star}{sign}");
            let (x, width) = (self.x(*column), width_of(&text));
            y = self.canvas.text(class, (if x + width < RIGHT { x + 6 } else { x - width - 6 }, y), width, &text);
            self.canvas.line("pointer", (x, top), (x, y - 2));
        }
        y
    }
}
