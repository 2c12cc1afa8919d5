//! What a target writes in its own words: its standard error, its stray output and its exceptions.
//!
//! Such text may contain a secret, and reports get published. So this type has no `Display` and no `Serialize`, and
//! [`FreeText::print`] is the only way to read it.

use std::fmt;
use std::io::{self, Write as _};

use fencepost_fixtures::program::printable_lines;

/// A target's own text. Only the standard error of fencepost shows it.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct FreeText(Vec<Passage>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Passage {
    /// Our words, which say what the text is.
    heading: &'static str,
    text: String,
}

impl FreeText {
    #[doc(hidden)]
    pub fn new(heading: &'static str, text: impl Into<String>) -> Self {
        let text = text.into();
        Self(if text.is_empty() { Vec::new() } else { vec![Passage { heading, text }] })
    }

    #[doc(hidden)]
    pub fn followed_by(mut self, other: Self) -> Self {
        self.0.extend(other.0);
        self
    }

    /// Prints the text to standard error.
    pub fn print(&self) {
        for Passage { heading, text } in &self.0 {
            let indented = printable_lines(text).replace('\n', "\n  ");
            // `eprintln!` would panic on a closed pipe and change the exit code.
            let _ = writeln!(io::stderr(), "{heading}:\n  {indented}");
        }
    }
}

impl fmt::Debug for FreeText {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_list().entries(self.0.iter().map(|passage| passage.heading)).finish()
    }
}
