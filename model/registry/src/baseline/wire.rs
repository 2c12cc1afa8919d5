//! The calls between a patched program and its baseline.
//!
//! The baseline first writes [`GREETING`]. It then reads one frame with a [`Call`], and writes one with its [`Outcome`] and
//! one with its result. A frame is a length and that many bytes of `postcard`.

use std::io::{self, Read, Write};
use std::time::Duration;

use fencepost_distributed::fingerprint::Fingerprint;
use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::comparison::Timing;
use fencepost_engine::effort::Prices;
use fencepost_engine::path::Indices;
use fencepost_engine::script::NamedScript;
use fencepost_engine::simulate::Random;
use serde::{Deserialize, Serialize};

use crate::Query;
use crate::config::Question;

/// Raise the number with any change to a type that a call or a result has.
pub(super) const GREETING: &str = "fencepost baseline protocol 2\n";
/// That of a program without [`Method::Digest`] and [`Method::DigestedGraph`].
pub(super) const GREETING_WITHOUT_DIGESTS: &str = "fencepost baseline protocol 1\n";

#[derive(Serialize, Deserialize)]
pub(super) struct Call {
    pub(super) question: Question,
    pub(super) method: Method,
    pub(super) prices: Prices,
    /// The counted work that it may take.
    pub(super) work: Duration,
    /// The fields of `Limits`.
    pub(super) time: Option<Duration>,
    pub(super) states: Option<u64>,
    pub(super) memory_bytes: Option<u64>,
}

/// The counted work of a call, or the model's panic.
pub(super) type Outcome = Result<Duration, FailedAssertion>;

/// Most are methods of a `ModelInstance`, and have their results. A number is the baseline's index of a property.
#[derive(Serialize, Deserialize)]
pub(super) enum Method {
    /// Its result is the [`Keys`], or why the question is invalid. Every other method needs a valid question.
    Configure,
    Find(Query),
    /// Its result is the limit that has ended it, if any, and then the graph's own bytes.
    Graph(Timing, Option<Steps>),
    FailedAssertion,
    Sample {
        start: Indices,
        random: Random,
        steps: usize,
        unmet: u64,
    },
    FairRuns {
        random: Random,
        steps: usize,
    },
    Stall(Indices),
    Violated(Indices),
    EventsOn(Indices, usize),
    /// The path's steps by their names, unless it does not fit.
    Named(Indices),
    Replayed(Steps),
    Settled(Steps),
    Follow(Steps, usize),
    Varied(Steps, usize),
    /// Its result is a path.
    Shortened(Steps, usize),
    FlagsAfter(Steps),
    Narrate(Indices),
    Timeline(Indices),
    FixedTimeline(Indices),
    Repeated(Steps),
    NextActions(Indices),
    /// The path as a trace in YAML, or why it has none.
    Trace(Indices),
    /// Its result is the [`digest`] of the graph's bytes, or the limit that has ended it.
    Digest(Timing, Option<Steps>),
    /// As `Graph`, after a `Digest` that has paid for it.
    DigestedGraph(Timing, Option<Steps>),
}

#[derive(Serialize, Deserialize)]
pub(super) enum Steps {
    /// A path of the baseline itself.
    Path(Question, Indices),
    Named(NamedScript),
}

/// The names that a configuration has in one program, in that program's order.
#[derive(Serialize, Deserialize)]
pub(super) struct Keys {
    pub(super) bounds: Vec<String>,
    pub(super) rules: Vec<String>,
    pub(super) properties: Vec<String>,
    pub(super) conditions: Vec<String>,
}

pub(super) fn encoded(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("it is plain data")
}

pub(super) fn digest(bytes: &[u8]) -> u128 {
    Fingerprint::of(bytes)
}

pub(super) fn write_frame(to: &mut dyn Write, bytes: &[u8]) -> io::Result<()> {
    to.write_all(&(bytes.len() as u64).to_le_bytes())?;
    to.write_all(bytes)
}

pub(super) fn read_frame(from: &mut dyn Read, most_bytes: u64) -> io::Result<Vec<u8>> {
    let mut length = [0; 8];
    from.read_exact(&mut length)?;
    let length = u64::from_le_bytes(length);
    if length > most_bytes {
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, "its response is larger than the memory limit"));
    }
    let mut bytes = Vec::new();
    if from.take(length).read_to_end(&mut bytes)? as u64 != length {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(bytes)
}
