//! The parts of a job's summary in Markdown.

use fencepost_fixtures::program::{escape_markdown, printable};

/// Keeps a summary well below the 1 MiB that GitHub accepts.
const MOST_BYTES: usize = 500_000;

/// An indented code block. A fenced block could be closed early by backticks in the text.
pub(crate) fn code_block(text: &str) -> String {
    text.lines().map(|line| format!("    {}", printable(line)).trim_end().to_owned() + "\n").collect()
}

/// A row of the table. The result of a failure is bold.
pub(crate) fn row(name: &str, failure: Option<&str>, covered: &str) -> String {
    let result = failure.map_or_else(|| "PASS".to_owned(), |text| format!("**{}**", escape_markdown(text.trim())));
    format!("| {} | {result} | {} |\n", escape_markdown(name), escape_markdown(covered))
}

/// A whole summary. Each section ends in an empty line, and `details` are plain text that stays folded.
pub(crate) fn page(title: &str, rows: &str, sections: impl IntoIterator<Item = String>, details: &str) -> String {
    let mut out = format!("## {title}\n\n");
    let table = (!rows.is_empty()).then(|| format!("| Question | Result | Covered |\n| --- | --- | --- |\n{rows}\n"));
    let folded = (!details.is_empty()).then(|| {
        format!(
            "<details><summary>Bounds, properties and assumptions</summary>\n\n{}\n</details>\n",
            code_block(details)
        )
    });
    for part in table.into_iter().chain(sections).chain(folded) {
        if out.len() + part.len() > MOST_BYTES {
            return out + "More results are in the JSON report.\n";
        }
        out += &part;
    }
    out
}
