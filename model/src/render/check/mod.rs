//! The result of `check` in each of its formats.
//!
//! `answer` decides what each question's result means. `summary` and `ci` only format those answers, and hunts use the same
//! `counterexample` and `markdown`. `details` has the paragraphs of the table format, which `--verbose` adds to a summary.

pub(crate) mod answer;
pub(crate) mod ci;
mod comparison;
pub(crate) mod counterexample;
mod details;
mod grid;
mod kip;
pub(crate) mod markdown;
pub(crate) mod named;
mod overview;
pub(crate) mod scope;
pub(crate) mod summary;
pub(crate) mod table;

/// The width of wrapped text.
const COLUMNS: usize = 100;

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

/// What the models of the named releases assume. Empty if no release needs that.
pub(crate) fn assumptions(all: &[String]) -> String {
    let paragraphs: String = all.iter().map(|one| paragraph(one)).collect();
    if all.is_empty() { paragraphs } else { format!("Assumptions:\n{paragraphs}") }
}

/// Lists `items` after `start`, and continues on lines that are indented by `indent`.
pub(crate) fn wrapped(start: &str, indent: usize, items: impl IntoIterator<Item = String>) -> String {
    let mut pieces: Vec<_> = std::iter::once(start.to_owned()).chain(items).collect();
    pieces.iter_mut().skip(1).rev().skip(1).for_each(|item| item.push(','));
    let lines = fencepost_fixtures::program::wrap_pieces(&pieces, [COLUMNS, COLUMNS - indent]);
    lines.join(&format!("\n{:indent$}", "")) + "\n"
}
