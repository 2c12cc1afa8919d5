//! Batches of two records, and message formats before 0.11: cuts inside a batch (2.8), and leaders whose records have no
//! epoch (2.12 d).
//!
//! Who has an old format keeps no epochs, whatever the records are that it copies. So it truncates to its high watermark,
//! which may lie inside a batch.

use super::{List, ORACLE};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::replication::bounds::{Bounds, LOST_MESSAGE, Start};

/// The rows.
pub(super) fn formats(list: &mut List) {
    list.add(Smoke, "lost-message-in-an-old-format", Bounds { old_formats: 0b01, ..LOST_MESSAGE })
        .about("2.12 (d): the leader's message format has no epochs, so that the high watermark is all there is (S1)")
        .under(&["kip-320", ORACLE]);
    list.add(Smoke, "lost-message-in-old-formats", Bounds { old_formats: 0b11, ..LOST_MESSAGE })
        .about("2.12 (d): nobody's message format has epochs")
        .under(&[ORACLE]);
    let bounds = Bounds {
        start: Start { leader: 1, ..Bounds::BASE.start },
        old_formats: 0b01,
        chosen: 1,
        epochs: 1,
        writes: [1, 1, 0, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "format-goes-back", bounds)
        .about("KAFKA-7601: a leader of an old format follows one whose records have epochs")
        .under(&["kip-320", ORACLE]);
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
        .about("2.8: a follower of an old format comes back with a high watermark inside a batch of its leader")
        .under(&[ORACLE, "batch-base-after-cut"]);
    let bounds = Bounds { chosen: 3, epochs: 3, writes: [4, 2, 0, 0], pairs: 0b11, offsets: 6, ..Bounds::BASE };
    list.add(Full, "batches-of-two", bounds)
        .about("2.8: with epochs every cut is at the border of a batch")
        .under(&["kip-320", ORACLE]);
}
