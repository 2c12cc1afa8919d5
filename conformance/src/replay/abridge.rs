//! Shortens a failure to what differs. `--verbose` and the report files have the whole failure.

use super::verdict::Failure;

/// A text of up to this many characters is shown whole.
const WIDTH: usize = 160;
/// The characters that are kept on each side of a difference.
pub const CONTEXT: usize = 30;

impl Failure {
    pub(crate) fn abridged(&self) -> Self {
        let mut failure = self.clone();
        failure.further = self.further.iter().map(Self::abridged).collect();
        // The state of a function trace is its input.
        if failure.steps > 0 {
            failure.state_before.clear();
        }
        // The bytes only repeat a difference in the decoded log.
        if failure.differences.iter().any(|difference| difference.part == "log") {
            failure.differences.retain(|difference| difference.part != "bytes");
        }
        for difference in &mut failure.differences {
            [difference.expected, difference.got] = differing_parts(&difference.expected, &difference.got);
        }
        let earlier = failure.before.iter_mut().flat_map(|step| [&mut step.doing, &mut step.answered]);
        for text in earlier.chain(&mut failure.setup).chain([&mut failure.doing]) {
            *text = without_middle(&text.chars().collect::<Vec<_>>());
        }
        failure
    }

    /// The harm or the broken promise, or else the operation and its first difference, on one line.
    pub(crate) fn headline(&self) -> String {
        let first_difference = || {
            let mut failure = self.abridged();
            failure.differences.truncate(1);
            let message = failure.message();
            format!("{} -> {}", failure.doing, message.trim_start_matches("answer: ").trim_start_matches("outcome: "))
        };
        self.cause.headline().map_or_else(first_difference, str::to_owned)
    }
}

/// Leaves out the start and the end that two long texts have in common.
pub fn differing_parts(expected: &str, got: &str) -> [String; 2] {
    let [one, other] = [expected, got].map(|text| text.chars().collect::<Vec<_>>());
    if one.len().max(other.len()) <= WIDTH {
        return [expected, got].map(str::to_owned);
    }
    let start = one.iter().zip(&other).take_while(|(a, b)| a == b).count();
    let end = one[start..].iter().rev().zip(other[start..].iter().rev()).take_while(|(a, b)| a == b).count();
    let [start, end] = [start, end].map(|common| common.saturating_sub(CONTEXT));
    let [before, after] = [start, end].map(|omitted| if omitted > 0 { "..." } else { "" });
    [one, other].map(|text| format!("{before}{}{after}", without_middle(&text[start..text.len() - end])))
}

fn without_middle(text: &[char]) -> String {
    if text.len() <= WIDTH + CONTEXT {
        return text.iter().collect();
    }
    format!("{}...{}", String::from_iter(&text[..WIDTH / 2]), String::from_iter(&text[text.len() - WIDTH / 2..]))
}
