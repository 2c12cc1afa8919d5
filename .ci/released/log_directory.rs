//! A user's program, written against the release. Built with the release, `write DIR` produced `log-directory/`.
//! `read DIR` checks that the directory still opens with all of its data.

use std::path::Path;
use std::sync::Arc;

use fencepost_reference::storage::batch_builder::BatchHeader;
use fencepost_reference::storage::checkpoint::TopicPartition;
use fencepost_reference::storage::control::Marker;
use fencepost_reference::storage::fs::RealFs;
use fencepost_reference::storage::log_read::Isolation;
use fencepost_reference::storage::names::{Millis, Offset, ProducerEpoch, ProducerId, Sequence};
use fencepost_reference::storage::partition::{Partition, PartitionSetup};
use fencepost_reference::storage::producer_append::TransactionProtocol;
use fencepost_reference::storage::record::Record;

const NOW: Millis = Millis(5000);

fn put(partition: &mut Partition, header: BatchHeader, key: &str, value: Option<&str>) {
    let record = Record::new(Offset(0), NOW, Some(key.as_bytes()), value.map(str::as_bytes));
    partition.append(header, vec![record]).expect("appended");
}

/// Writes a cleaned segment with a tombstone, then an aborted transaction and one more record.
fn write(partition: &mut Partition) {
    let plain = || BatchHeader::plain(Offset(0));
    put(partition, plain(), "deleted", Some("1"));
    put(partition, plain(), "deleted", None);
    put(partition, plain(), "kept", Some("2"));
    partition.roll().expect("rolled");
    partition.set_high_watermark(Offset(3));
    partition.clean().expect("cleaned").expect("the log is dirty");
    let (producer_id, producer_epoch) = (ProducerId(7), ProducerEpoch(0));
    let header = BatchHeader { transactional: true, producer_id, producer_epoch, base_sequence: Sequence(0), ..plain() };
    put(partition, header, "aborted", Some("3"));
    let abort = Marker { commit: false, coordinator_epoch: 0 };
    partition.end_transaction(producer_id, ProducerEpoch(1), abort, TransactionProtocol::Two).expect("aborted");
    put(partition, plain(), "last", Some("4"));
}

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    let setup = PartitionSetup::new(TopicPartition::new("t", 0));
    let mut partition = Partition::open(Arc::new(RealFs), Path::new(&arguments[2]), setup, NOW).expect("opened");
    if arguments[1] == "write" {
        write(&mut partition);
    }
    partition.set_high_watermark(Offset(6));
    let records = partition.read_all(Offset(0), Isolation::Committed).expect("read").records;
    let found: Vec<_> = records.into_iter().map(|record| (record.offset.0, record.key, record.value)).collect();
    let bytes = |text: &str| Some(text.as_bytes().to_vec());
    assert_eq!(found, [(1, bytes("deleted"), None), (2, bytes("kept"), bytes("2")), (5, bytes("last"), bytes("4"))]);
    partition.close().expect("closed");
}
