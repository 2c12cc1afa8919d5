"""Members and consumers that mishandle a log as compaction and transactions leave it."""

from dataclasses import replace

from consumer_wire import Batch, Position, Record, StoredBatch
from flaws import STALL, TOO_LOW
from member import Member
from reader import Reader

HIDDEN = "read a marker or an aborted record"
WRONG = "wrong records"


class CountsRecords(Member):
    """Commits its first offset plus the number of records."""

    case = "consumer", "log-missing-offsets", TOO_LOW

    def store(self, record: Record) -> None:
        self.stored[record.partition] = Position(self.stored.get(record.partition, Position(record.offset)).offset + 1)


class NumbersItsRecords(Member):
    """Takes a record's offset from its place in the batch."""

    case = "eager", "log-missing-offsets", "printed a record that it never fetched"

    def unpack(self, batch: StoredBatch) -> Batch:
        return [Record(it.partition, batch.base + place, it.epoch, it.value) for place, it in enumerate(batch.data())]


class ContinuesAfterItsLastRecord(Member):
    """Ignores the last offset in a batch's header, as KafkaJS 1.11.0 does (issue 562)."""

    case = "cooperative", "log-batch-without-its-tail", STALL

    def offset_after(self, batch: StoredBatch, fetch_offset: int) -> int:
        return batch.records[-1].offset + 1 if batch.records else batch.end.offset


class IgnoresAnEmptyBatch(Member):
    """Keeps its position after a batch without records."""

    case = "consumer", "log-empty-batch", STALL

    def offset_after(self, batch: StoredBatch, fetch_offset: int) -> int:
        return batch.end.offset if batch.records else fetch_offset


class IgnoresAnEmptyMarker(Member):
    """Keeps its position after a control batch without a marker."""

    case = "eager", "log-empty-marker", STALL

    def offset_after(self, batch: StoredBatch, fetch_offset: int) -> int:
        return fetch_offset if batch.is_control and not batch.records else batch.end.offset


class DeliversMarkers(Member):
    """Takes a transaction marker for a record."""

    case = "consumer", "log-marker-at-the-end", HIDDEN

    def unpack(self, batch: StoredBatch) -> Batch:
        return batch.records if batch.is_control else batch.data()


class DeliversAbortedRecords(Member):
    """Requests `read_committed`, but ignores the list of aborted transactions."""

    case = "cooperative", "log-marker-at-the-end", HIDDEN

    def unpack(self, batch: StoredBatch) -> Batch:
        return [] if batch.is_control else batch.records


class ReaderCountsRecords(Reader):
    """Commits its first offset plus the number of records."""

    case = "truncation", "compacted/missing-offsets", STALL

    count = 0

    def to_commit(self, record: Record) -> Position:
        self.count += 1
        return Position(self.start.offset + self.count)


class ReaderContinuesAfterItsLastRecord(Reader):
    """Ignores the last offset in a batch's header."""

    case = "truncation", "compacted/batch-without-its-tail", STALL

    def position_after(self, batch: StoredBatch) -> Position:
        return batch.records[-1].after() if batch.records else batch.end


class ReaderIgnoresAnEmptyBatch(Reader):
    """Keeps its position after a batch without records."""

    case = "truncation", "compacted/empty-batch", STALL

    def position_after(self, batch: StoredBatch) -> Position:
        return batch.end if batch.records else self.position


class ReaderExpectsAMarker(Reader):
    """Reports a control batch without a marker as corrupt."""

    case = "truncation", "compacted/empty-marker", "false alarm"

    def unpack(self, batch: StoredBatch) -> Batch:
        if batch.is_control and not batch.records:
            self.give_up("a control batch has no record")
        return batch.data()


class ReaderDeliversMarkers(Reader):
    """Takes a transaction marker for a record."""

    case = "truncation", "compacted/marker-at-the-end", WRONG

    def unpack(self, batch: StoredBatch) -> Batch:
        return batch.records


class ReaderDeliversAbortedRecords(Reader):
    """Requests `read_committed`, but ignores the list of aborted transactions."""

    case = "truncation", "transactions/aborted", WRONG

    def unpack(self, batch: StoredBatch) -> Batch:
        return [] if batch.is_control else batch.records


class ReaderWaitsForTheMarker(Reader):
    """Moves past an aborted record only together with a later batch of the same response."""

    case = "truncation", "batch-by-batch/transactions/aborted", STALL

    def position_after(self, batch: StoredBatch) -> Position:
        return self.position if batch.is_aborted and not batch.is_control else batch.end


class ReaderGivesUpInALongAbort(Reader):
    """Takes a response with only aborted records for one that was too small, as librdkafka 1.8.2 does (issue 2993)."""

    case = "truncation", "batch-by-batch/transactions/long-aborted-transaction", "false alarm"

    ends_in_an_abort = False
    attempts = 0

    def unpack(self, batch: StoredBatch) -> Batch:
        self.ends_in_an_abort = batch.is_aborted and not batch.is_control
        return batch.data()

    def poll(self) -> None:
        super().poll()
        self.attempts = self.attempts + 1 if self.ends_in_an_abort else 0
        if self.attempts == 10:
            self.give_up("a record is too large to fetch")


class ReaderDropsTombstones(Reader):
    """Takes a record without a value for no record."""

    case = "truncation", "tombstones/before-a-cleaning", "records skipped silently"

    def unpack(self, batch: StoredBatch) -> Batch:
        return [record for record in batch.data() if record.value != "null"]


class ReaderTakesEmptyForNull(Reader):
    """Makes the application delete a key whose value is empty."""

    case = "truncation", "tombstones/empty-value", WRONG

    def unpack(self, batch: StoredBatch) -> Batch:
        return [replace(record, value=record.value or "null") for record in batch.data()]


class ReaderRejectsAHorizon(Reader):
    """Reports the attribute of a delete horizon as corrupt."""

    case = "truncation", "tombstones/expired", "false alarm"

    def unpack(self, batch: StoredBatch) -> Batch:
        if batch.has_horizon:
            self.give_up("a batch has an unknown attribute")
        return batch.data()


class ReaderDeliversCleanedMarkers(Reader):
    """Recognises a marker by the exact value of its attributes, which a delete horizon changes."""

    case = "truncation", "tombstones/in-transactions", WRONG

    def unpack(self, batch: StoredBatch) -> Batch:
        return batch.records if batch.has_horizon else batch.data()
