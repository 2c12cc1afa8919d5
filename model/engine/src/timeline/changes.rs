//! Compares the tables (`Scene`) of two consecutive states, to show what a step changed.

use crate::scene::{Cell, Row, Scene};

/// Copies the cells that have disappeared into `new`, marked as removed.
pub(super) fn keep_removed(old: &Scene, new: &mut Scene, step: usize) {
    for row in &mut new.rows {
        let (Some(verb), Some(old)) = (row.removal, old.row(&row.name)) else { continue };
        for cell in &old.cells {
            if row.cell(cell.column).is_none() {
                let mut cell = cell.clone();
                if !std::mem::replace(&mut cell.removed, true) {
                    cell.notes.push(format!("{verb} at step {step}"));
                }
                row.cells.push(cell);
            }
        }
    }
}

/// One line per row that differs.
pub(super) fn changes(old: &Scene, new: &Scene) -> Vec<String> {
    let absent = Row::default();
    let lines = new.rows.iter().filter_map(|row| {
        let before = old.row(&row.name).unwrap_or(&absent);
        let mut parts: Vec<_> = row
            .cells
            .iter()
            .filter(|cell| before.cell(cell.column) != Some(cell))
            .map(|cell| {
                let column =
                    new.columns.get(usize::from(cell.column)).expect("a cell is in one of the scene's columns");
                match row.removal {
                    Some(verb) if cell.removed => format!("{column} {verb}"),
                    _ => format!("{column} = {}", describe(cell, before.cell(cell.column))),
                }
            })
            .collect();
        parts.extend(values(&before.facts, &row.facts));
        parts.extend(values(&before.pointers, &row.pointers));
        (!parts.is_empty()).then(|| format!("{}: {}", row.name, parts.join("; ")))
    });
    lines.collect()
}

/// Formats a cell's text, with those of its notes that it did not have `before` the step.
fn describe(cell: &Cell, before: Option<&Cell>) -> String {
    let is_new = |note: &&String| before.is_none_or(|before| before.removed || !before.notes.contains(note));
    let notes: Vec<_> = cell.notes.iter().filter(is_new).map(String::as_str).collect();
    if notes.is_empty() { cell.text.clone() } else { format!("{} ({})", cell.text, notes.join(", ")) }
}

fn values<T: PartialEq + std::fmt::Display>(old: &[(&str, T)], new: &[(&str, T)]) -> Vec<String> {
    let changed = new.iter().filter_map(|(name, value)| match old.iter().find(|(known, _)| known == name) {
        Some((_, before)) => (before != value).then(|| format!("{name} {before} -> {value}")),
        None => Some(format!("{name} {value}")),
    });
    let cleared = old.iter().filter(|(name, _)| new.iter().all(|(kept, _)| kept != name));
    changed.chain(cleared.map(|(name, _)| format!("{name} cleared"))).collect()
}
