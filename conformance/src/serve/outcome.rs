//! What an application can experience in a scenario.

use std::collections::BTreeSet;
use std::fmt;

/// What the consuming application experienced. Expectation lists store the displayed text, so it must not change.
#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
pub enum PlayResult {
    /// The application received every record of the final log once.
    Correct,
    /// The consumer lost its position, and `auto.offset.reset=earliest` made it read these offsets again.
    ResetToEarliest(Offsets),
    /// The consumer had no valid position, and `auto.offset.reset=latest` made it skip these offsets.
    ResetToLatest(Offsets),
    /// The application got an error after the records that it had consumed at these offsets were truncated.
    TruncationReported(Offsets),
    /// The consumer has no reset policy, but the application got no error when these offsets were truncated.
    TruncationNotReported(Offsets),
    Skipped(Offsets),
    Repeated(Offsets),
    /// The application printed records that were aborted, never sent, or sent in another order.
    WrongRecords(Offsets),
    /// A commit did not have the leader epoch of its last record, so a later validation would be wrong.
    WrongCommitEpoch,
    /// The application got an error although no broker response had shown a truncation.
    FalseAlarm,
    /// The consumer did not get past this offset.
    Stalled(Option<i64>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Offsets(pub(super) BTreeSet<i64>);

impl PlayResult {
    pub fn is_safe(&self) -> bool {
        matches!(self, Self::Correct | Self::ResetToEarliest(_) | Self::ResetToLatest(_) | Self::TruncationReported(_))
    }
}

impl Offsets {
    /// Returns `None` if there are no offsets.
    pub(super) fn of(offsets: impl IntoIterator<Item = i64>) -> Option<Self> {
        Some(Self(offsets.into_iter().collect())).filter(|offsets| !offsets.0.is_empty())
    }
}

impl fmt::Display for PlayResult {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Correct => write!(out, "correct"),
            Self::ResetToEarliest(offsets) => write!(out, "correct (the reset policy repeats {offsets})"),
            Self::ResetToLatest(offsets) => write!(out, "correct (the reset policy skips {offsets})"),
            Self::TruncationReported(offsets) => write!(out, "truncation reported ({offsets})"),
            Self::TruncationNotReported(offsets) => write!(out, "truncation not reported ({offsets})"),
            Self::Skipped(offsets) => write!(out, "records skipped silently ({offsets})"),
            Self::Repeated(offsets) => write!(out, "records repeated ({offsets})"),
            Self::WrongRecords(offsets) => write!(out, "wrong records ({offsets})"),
            Self::WrongCommitEpoch => write!(out, "committed a wrong leader epoch"),
            Self::FalseAlarm => write!(out, "false alarm"),
            Self::Stalled(Some(offset)) => write!(out, "stalled (offset {offset})"),
            Self::Stalled(None) => write!(out, "stalled (no position)"),
        }
    }
}

impl fmt::Display for Offsets {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let offsets: Vec<String> = self.0.iter().map(i64::to_string).collect();
        write!(out, "{} {}", if offsets.len() == 1 { "offset" } else { "offsets" }, offsets.join(", "))
    }
}
