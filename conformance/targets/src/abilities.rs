//! What a subject can do, apart from the features in its `hello`. Judges and reports ask this, and never what it is.

use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Abilities {
    /// Its name in sentences about its errors.
    pub kind: TargetKind,
    /// True if the replayer calls the subject's code. The subject then describes itself in `hello`, and takes steps that
    /// no client can send. Otherwise its `hello` is ours, and only its responses show what it has.
    pub is_driven: bool,
    /// False if it runs only the brokers' steps of a consumer's trace. No variant changes those.
    pub runs_consumer: bool,
    /// True if it runs all of a design: its changed rules and all its mutants. Any other runs only the closest variant.
    pub changes_rules: bool,
}

impl Abilities {
    pub const DRIVER: Self =
        Self { kind: TargetKind::Driver, is_driven: true, runs_consumer: true, changes_rules: false };
    /// An unmodified consumer under `serve`.
    pub const CLIENT: Self = Self { kind: TargetKind::Client, is_driven: false, ..Self::DRIVER };
}

/// What a crash or a time-out is attributed to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub enum TargetKind {
    Driver,
    Broker,
    Client,
}

/// The habits of a subject that works between two requests, and may respond differently to the same history.
#[derive(Clone, Copy)]
pub struct Live {
    /// How long a group may take to converge.
    pub patience: Duration,
    /// True if each subscription is sent with an empty pattern.
    pub sends_pattern: bool,
}
