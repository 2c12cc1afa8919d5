//! GitHub's workflow commands, which mark the failing question files in a pull request.

use std::fmt::Write;

use super::results::Subject;

/// One `::error` line per question or hunt that does not pass.
pub(crate) fn annotations(subjects: &[Subject]) -> String {
    let mut lines = String::new();
    for subject in subjects {
        let Some(failure) = &subject.failure else { continue };
        let mut properties = vec![format!("title={}", property(&format!("fencepost: {}", subject.design)))];
        // GitHub compares the path with those of the repository as text.
        properties.extend(subject.file.iter().map(|file| format!("file={}", property(file.trim_start_matches("./")))));
        let _ = writeln!(lines, "::error {}::{}", properties.join(","), data(failure));
    }
    lines
}

fn data(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}
