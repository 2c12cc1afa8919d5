//! The nouns that reports use for bounds. Each key says which of them it counts or limits.

/// In the order in which a report lists them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::VariantArray)]
pub enum Noun {
    Broker,
    Replica,
    Member,
    Consumer,
    Partition,
    NewBatch,
    Record,
    Key,
    Producer,
    PointInTime,
    MergedSegment,
    NewTarget,
    Commit,
    Transaction,
    Election,
    Fence,
    Crash,
}

impl Noun {
    /// The noun with its plural ending in brackets.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Broker => "broker(s)",
            Self::Replica => "replica(s)",
            Self::Member => "member(s)",
            Self::Consumer => "consumer(s)",
            Self::Partition => "partition(s)",
            Self::NewBatch => "new batch(es)",
            Self::Record => "record(s)",
            Self::Key => "key(s)",
            Self::Producer => "producer(s) with an id",
            Self::PointInTime => "point(s) in time",
            Self::MergedSegment => "merged segment(s)",
            Self::NewTarget => "new target(s)",
            Self::Commit => "commit(s) per member",
            Self::Transaction => "transaction(s)",
            Self::Election => "election(s)",
            Self::Fence => "fence(s)",
            Self::Crash => "crash(es)",
        }
    }
}
