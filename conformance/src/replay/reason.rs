//! The reasons for an inconclusive trace.

use std::fmt;

use crate::targets::{Feature, Place};

/// The start of the text of a lost trace. Expectation lists store it.
pub(crate) const LOST: &str = "lost: ";

/// The reason why a trace is inconclusive. `Display` gives the text of its verdict.
///
/// `Lost` fails the run. With any other reason the trace is *declined*, which costs nothing: the target lacks
/// something that the trace needs, and another run would end in the same way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The target lacks the feature that this part of the trace needs. The flag is true if it lacks no other.
    MissingFeature(Feature, Part, bool),
    /// The target refused this part of the trace. The string is the target's own explanation.
    Skipped(Part, String),
    /// The target cannot show the result of the decisive step, which has this number.
    HiddenResult(usize),
    /// The target agrees with the decisive step, but hides the result that the trace is about, at this step.
    HiddenSubject(usize),
    /// A time-out or a limit ended the trace, although the target has what it needs.
    Lost(String),
    /// The target failed, but so does the release that it is compared with.
    Excused(String),
    /// The trace is an exported counterexample, and its twin is in the run.
    HasTwin,
    /// The steps of a twin cannot decide its bug on this target, so its history does. The string says why.
    HasHistory(String),
    /// The trace is in a KIP's folder, and the target has only the protocol of that KIP's other bug.
    OtherProtocol,
    /// A reason that needs no special treatment in reports.
    Other(String),
}

/// The part of a trace that a target cannot run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Its `configure`.
    Configuration,
    /// Its `setup`.
    Setup,
    /// One request.
    At(Place),
    /// The call of a function trace.
    Call,
}

impl Reason {
    /// The text under which reports count this reason. It does not name a step.
    pub(crate) fn heading(&self) -> String {
        match self {
            Self::MissingFeature(feature, ..) => format!("the target lacks the feature `{feature}`"),
            Self::Skipped(_, why) => format!("skipped: {why}"),
            Self::HiddenResult(_) => "the target cannot show the result of the decisive step".to_owned(),
            Self::HiddenSubject(_) => "the target cannot show what the trace is about".to_owned(),
            Self::HasTwin => "a counterexample records a bug, so only its twin is a test".to_owned(),
            Self::Lost(why) => format!("{LOST}{why}"),
            Self::HasHistory(why) => format!("the twin's history replaces its steps, because {why}"),
            Self::OtherProtocol => "the target has only the protocol of the KIP's other bug".to_owned(),
            Self::Excused(text) | Self::Other(text) => text.lines().next().unwrap_or_default().to_owned(),
        }
    }

    /// True if another result of the run stands in for this trace's.
    pub(crate) fn is_replaced(&self) -> bool {
        matches!(self, Self::HasTwin | Self::HasHistory(_) | Self::OtherProtocol)
    }
}

impl<T: Into<String>> From<T> for Reason {
    fn from(text: T) -> Self {
        Self::Other(text.into())
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MissingFeature(feature, Part::Call, _) => {
                write!(formatter, "the target does not have the feature `{feature}`")
            }
            Self::MissingFeature(feature, input, _) => {
                write!(formatter, "{input} needs the feature `{feature}`, which the target does not have")
            }
            Self::Skipped(Part::Configuration, why) => write!(formatter, "the target can't be reset to this: {why}"),
            Self::Skipped(input, why) => write!(formatter, "the target skipped {input}: {why}"),
            Self::HiddenResult(step) | Self::HiddenSubject(step) => {
                write!(formatter, "{}, step {step}", self.heading())
            }
            Self::Lost(_) | Self::HasTwin | Self::HasHistory(_) | Self::OtherProtocol => {
                formatter.write_str(&self.heading())
            }
            Self::Excused(text) | Self::Other(text) => formatter.write_str(text),
        }
    }
}

impl fmt::Display for Part {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Configuration => formatter.write_str("the configuration"),
            Self::Setup => formatter.write_str("the setup"),
            Self::At(place) => place.fmt(formatter),
            Self::Call => formatter.write_str("the call"),
        }
    }
}
