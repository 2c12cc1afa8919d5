//! Ghost code that records what a cleaning round did to the log.
//!
//! A whole round can be one step of the model, so the properties cannot see the log between its swaps. These functions
//! compare the log before and after a swap, and return bits for `Broker::wrong`. No decision of a broker reads those bits.

use super::batch::{Batch, NONE};
use super::history::Truth;
use super::log::Log;
use super::recopy::Output;
use super::round::Round;

/// The properties about steps, by their place in `properties::CLAIMS`.
pub mod bit {
    /// S1.
    pub const S1: u32 = 1;
    /// S3.
    pub const S3: u32 = 1 << 2;
    /// S3'.
    pub const S3_FULL: u32 = 1 << 3;
    /// S4.
    pub const S4: u32 = 1 << 4;
    /// S5.
    pub const S5: u32 = 1 << 5;
    /// S6.
    pub const S6: u32 = 1 << 6;
    /// S7.
    pub const S7: u32 = 1 << 7;
    /// S12.
    pub const S12: u32 = 1 << 12;
    /// S14.
    pub const S14: u32 = 1 << 14;
    /// S15.
    pub const S15: u32 = 1 << 15;
    /// L1.
    pub const L1: u32 = 1 << 20;
    /// L2.
    pub const L2: u32 = 1 << 21;
    /// L3.
    pub const L3: u32 = 1 << 22;
    /// L4.
    pub const L4: u32 = 1 << 23;
    /// L5.
    pub const L5: u32 = 1 << 24;
}

/// S4, S14 and the headers of L1, when a group has been swapped in.
#[must_use]
pub fn swapped(truth: &Truth, before: &Log, after: &Log, output: &Output, round: &Round) -> u32 {
    let mut wrong = 0;
    let needed = |header: &Batch| {
        let producer = match header.producer() {
            0 => None,
            producer => Some(before.producer(producer)),
        };
        let of_producer = producer.is_some_and(|producer| {
            producer.exists
                && (producer.last_data == header.last()
                    || producer.last_data == NONE && header.is_control() && producer.epoch == header.epoch)
        });
        of_producer || header.next() == round.bound || header.next() == before.high
    };
    if output.batches.iter().any(|batch| batch.is_empty() && !needed(batch)) {
        wrong |= bit::L1;
    }
    let old = |base: u8| before.batches.iter().find(|batch| batch.base == base);
    let ascending = after.batches.windows(2).all(|pair| pair[0].last() < pair[1].base);
    let taken = output.batches.iter().all(|new| {
        old(new.base).is_some_and(|old| old.image()[1..3] == new.image()[1..3] && new.image()[4] & !old.image()[4] == 0)
    });
    if !ascending || !taken {
        wrong |= bit::S4;
    }
    let stable = after.stable();
    for stamped in output
        .batches
        .iter()
        .filter(|new| new.horizon != 0 && new.has_tombstone() && old(new.base).is_some_and(|old| old.horizon == 0))
    {
        let below = after.batches.iter().take_while(|batch| batch.base < stamped.base);
        let superseded = below
            .filter(|batch| truth.is_committed(stable, batch))
            .flat_map(Batch::keyed)
            .any(|(offset, record)| is_superseded(round, offset, record.key));
        if superseded {
            wrong |= bit::S14;
        }
    }
    wrong
}

fn is_superseded(round: &Round, offset: u8, key: u8) -> bool {
    let newer = round.map[usize::from(key)];
    newer != NONE && offset < newer
}

/// L1 and L5, when a round ends.
#[must_use]
pub fn finished(log: &Log, round: &Round) -> u32 {
    let mut wrong = 0;
    let left =
        log.batches.iter().flat_map(Batch::keyed).any(|(offset, record)| is_superseded(round, offset, record.key));
    if left {
        wrong |= bit::L1;
    }
    if round.cleaned_to <= round.from && round.cleaned_to < round.bound {
        wrong |= bit::L5;
    }
    wrong
}
