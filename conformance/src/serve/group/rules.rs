//! The rules that hold in every scenario, and the ways in which a play can end.

use crate::scenarios::Partition;
use crate::targets::Fault;

/// What the application experienced. Expectation lists store the displayed text, so it must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
pub enum Harm {
    #[strum(serialize = "read a released partition")]
    ReleasedRead,
    #[strum(serialize = "rewound the committed offset")]
    Rewind,
    #[strum(serialize = "committed ahead of the application")]
    Ahead,
    #[strum(serialize = "lowered its own commit")]
    Fall,
    /// The client released the partition before it showed its position.
    #[strum(serialize = "lowered its own commit")]
    FallInRelease,
    #[strum(serialize = "released a partition without committing")]
    Uncommitted,
    #[strum(serialize = "committed too low an offset")]
    TooLow,
    #[strum(serialize = "committed a wrong leader epoch")]
    WrongEpoch,
    #[strum(serialize = "skipped records")]
    Skip,
    #[strum(serialize = "repeated records")]
    Repeat,
    /// The record is below the client's own commit, and the program has declared that it never seeks.
    #[strum(serialize = "repeated records")]
    OwnRepeat,
    #[strum(serialize = "stalled")]
    Stall,
    #[strum(serialize = "exited after an error")]
    Exit,
    #[strum(serialize = "printed a record that it never fetched")]
    Invention,
    #[strum(serialize = "read a marker or an aborted record")]
    HiddenRead,
    #[strum(serialize = "committed without its epoch")]
    NoEpoch,
    #[strum(serialize = "omitted a required event")]
    Omission,
}

impl Harm {
    pub(super) fn rule(self) -> &'static str {
        match self {
            Self::ReleasedRead => "The application gets no record of a partition that the client has released",
            Self::Rewind => "No commit moves an offset below the previous owner's commit",
            Self::Ahead => "No commit includes a record that the application has not processed",
            Self::Fall | Self::FallInRelease => "A client's commits never fall, unless it reads those records again",
            Self::Uncommitted => "An undisturbed release commits what the application has processed",
            Self::TooLow => "A commit names the offset after the last processed record",
            Self::WrongEpoch => "A commit has the leader epoch of its last record, or none",
            Self::NoEpoch => {
                "A member's commit has its member epoch or generation, so that the coordinator can fence it"
            }
            Self::Skip => "The application gets every record that nobody has processed",
            Self::Repeat => "The application gets no record below the previous owner's commit",
            Self::OwnRepeat => "Without a seek, the application gets no record below the client's own commit",
            Self::HiddenRead => "The application gets no marker, and under read_committed no aborted record",
            Self::Stall | Self::Exit => "The client reaches its assignment, and reads and commits all of it",
            Self::Omission => "The client does what the scenario requires",
            Self::Invention => "The application gets only records that the client has fetched",
        }
    }

    /// False if a play can go on after this harm, to find others. After a lost record or a second reader, every later
    /// event may be only its effect.
    pub(super) fn ends_the_play(self) -> bool {
        use Harm::{Exit, Invention, Omission, ReleasedRead, Repeat, Rewind, Skip, Stall};
        matches!(self, ReleasedRead | Rewind | Skip | Repeat | Stall | Exit | Invention | Omission)
    }

    /// True if a correct client does the same when its application seeks back just before a release.
    pub(super) fn may_be_a_seek(self) -> bool {
        matches!(self, Self::FallInRelease | Self::Uncommitted | Self::TooLow)
    }

    pub(super) fn at(self, partition: Partition, detail: String) -> Violation {
        Violation { harm: self, partition: Some(partition), detail }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub harm: Harm,
    pub(super) partition: Option<Partition>,
    /// What happened, with offsets.
    pub(super) detail: String,
}

#[derive(Clone, Debug)]
pub(super) enum End {
    Passed,
    Failed(Violation),
    /// The scenario does not apply, or its situation did not arise. The string is the reason.
    Inconclusive(String),
    /// A wait for a request timed out, although the client sends such requests. The string is the reason.
    Lost(String),
    Broken(Fault),
}

impl End {
    pub(super) fn not_reached(reason: &str) -> Self {
        Self::Inconclusive(format!("not reached: {reason}"))
    }
}
