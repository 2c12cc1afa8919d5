//! Configurations for truncation inside a batch (`docs/protocols/replication.md` 2.8) and for message formats
//! before 0.11 (2.12).
//!
//! A broker with an old message format keeps no leader epochs, even if the records that it copies have them. It
//! therefore truncates to its high watermark, which can lie inside a batch.

use super::{FIXED, List};
use crate::bounds::{Bounds, LOST_MESSAGE, Start};
use fencepost_engine::protocol::Tier::{Full, Smoke};

/// Adds the configurations with old message formats or batches of two records.
pub(super) fn formats(list: &mut List) {
    list.add(Smoke, "lost-message-in-an-old-format", Bounds { old_formats: 0b01, ..LOST_MESSAGE })
        .about("the leader's message format has no epochs, so a follower truncates to its high watermark")
        .under(&["kip-320", FIXED]);
    list.add(Smoke, "lost-message-in-old-formats", Bounds { old_formats: 0b11, ..LOST_MESSAGE })
        .about("both brokers use a message format without leader epochs")
        .under(&[FIXED]);
    let bounds = Bounds {
        start: Start { leader: 1, ..Bounds::BASE.start },
        old_formats: 0b01,
        chosen: 1,
        epochs: 1,
        writes: [1, 1, 0, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "format-goes-back", bounds)
        .about("a leader with an old message format succeeds one that wrote leader epochs (KAFKA-7601)")
        .under(&["kip-320", FIXED]);
    let bounds = Bounds {
        start: Start { leader: 1, records: 1, isr: 0b10, checkpointed: true },
        old_formats: 0b10,
        pairs: 0b01,
        writes: [2, 0, 0, 0],
        fences: 1,
        fenced: 0b10,
        unclean: 1,
        unfences: 2,
        crashes: [0, 1, 0, 0],
        epochs: 3,
        ..Bounds::BASE
    };
    list.add(Smoke, "middle-of-a-batch", bounds)
        .about("a follower without epochs restarts with its high watermark inside one of the leader's batches")
        .under(&[FIXED, "batch-base-after-cut"]);
    let bounds = Bounds { chosen: 3, epochs: 3, writes: [4, 2, 0, 0], pairs: 0b11, offsets: 6, ..Bounds::BASE };
    list.add(Full, "batches-of-two", bounds)
        .about("batches have two records, and truncation by leader epoch never splits one")
        .under(&["kip-320", FIXED]);
}
