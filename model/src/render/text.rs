//! Paragraphs and lists for a terminal.

use std::fmt::Write;

/// The width of wrapped text.
pub(crate) const COLUMNS: usize = 100;

/// Wraps text, indented by two spaces.
pub(crate) fn paragraph(text: &str) -> String {
    format!("  {}\n", fencepost_fixtures::program::wrap(text, COLUMNS - 2).join("\n  "))
}

/// Wraps text beside `start`, or below it if that leaves too little room.
pub(crate) fn hanging(start: &str, text: &str) -> String {
    const DEEPEST: usize = 56;
    if start.len() > DEEPEST {
        return format!("{}\n{}", start.trim_end(), hanging(&" ".repeat(9), text));
    }
    let lines = fencepost_fixtures::program::wrap(text, COLUMNS - start.len());
    format!("{start}{}\n", lines.join(&format!("\n{}", " ".repeat(start.len()))))
}

/// Lists the first `most` items, and counts the others as in "2 other faults".
pub(crate) fn first_of(items: &[impl ToString], most: usize, others: &str) -> Vec<String> {
    let shown = if items.len() > most + 1 { most } else { items.len() };
    let rest = (shown < items.len()).then(|| format!("{} {others}", items.len() - shown));
    items[..shown].iter().map(ToString::to_string).chain(rest).collect()
}

/// Lists `items` after `start`, and continues on lines that are indented by `indent`.
pub(crate) fn wrapped(start: &str, indent: usize, items: impl IntoIterator<Item = String>) -> String {
    let mut pieces: Vec<_> = std::iter::once(start.to_owned()).chain(items).collect();
    pieces.iter_mut().skip(1).rev().skip(1).for_each(|item| item.push(','));
    let lines = fencepost_fixtures::program::wrap_pieces(&pieces, [COLUMNS, COLUMNS - indent]);
    lines.join(&format!("\n{:indent$}", "")) + "\n"
}

/// Formats steps as a numbered list, with continuation lines indented.
#[must_use]
pub(crate) fn numbered(steps: &[String]) -> String {
    let mut text = String::new();
    for (number, step) in steps.iter().enumerate() {
        for (place, line) in step.lines().enumerate() {
            if place == 0 {
                let _ = writeln!(text, "{:>4}  {line}", number + 1);
            } else {
                let _ = writeln!(text, "      {line}");
            }
        }
    }
    text
}

/// Aligns the cells of each row, indented by two spaces. The last cell of a row can be wider than its column.
pub(crate) fn aligned(rows: &[Vec<String>]) -> String {
    let most = rows.iter().map(Vec::len).max().unwrap_or(0);
    let width = |column: usize| {
        let cells = rows.iter().filter(|row| column + 1 < row.len()).map(|row| row[column].len());
        cells.max().unwrap_or(0) + 3
    };
    let widths: Vec<_> = (0..most).map(width).collect();
    let line = |row: &Vec<String>| {
        let line = row.iter().zip(&widths).fold("  ".to_owned(), |line, (cell, width)| format!("{line}{cell:width$}"));
        line.trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}

/// What a run covered, and what it did not. An empty text gets no line.
pub(crate) fn covered(texts: &[String; 2]) -> String {
    let lines = ["Covered:     ", "Not covered: "].into_iter().zip(texts).filter(|(_, text)| !text.is_empty());
    lines.map(|(start, text)| hanging(start, text)).collect()
}

/// Formats a number with thousands separators, as in `128,883`.
#[must_use]
pub(crate) fn grouped(number: u64) -> String {
    indicatif::HumanCount(number).to_string()
}
