"""A compacted log that copies itself into a new file in each cleaning.

The log is one file with a line per batch, so it has no segments, indexes, checkpoints or snapshots. A cleaning copies
the records that are still needed, and stamps a tombstone or a marker with its expiry once it guards nothing. The
headers of a producer's batches stay even if they are empty, so sequence numbers and transactions are always read from
the log itself. A restart parses the file again.
"""

import json
import sys
from dataclasses import dataclass, field, replace
from typing import Any

type Json = dict[str, Any]

SEQUENCES = 2**31
REMEMBERED_BATCHES = 5
UNSUPPORTED = {"segment_bytes", "max_message_bytes", "verification", "padding_kib", "coordinator_epoch", "damage"}


class Refusal(Exception):
    """A request is refused with one of Kafka's error names."""


@dataclass(frozen=True)
class Record:
    offset: int
    key: str | None
    value: str | None
    born_ms: int
    expires_ms: int | None = None


@dataclass(frozen=True)
class Batch:
    first: int
    last: int
    records: list[Record]
    producer: str | None = None
    epoch: int = 0
    sequence: int = 0
    transactional: bool = False
    result: str | None = None


@dataclass
class Disk:
    lines: list[str] = field(default_factory=list)
    end: int = 0


def encode(batch: Batch) -> str:
    return json.dumps(batch, default=vars)


def decode(line: str) -> Batch:
    fields = json.loads(line)
    return Batch(**fields | {"records": [Record(**record) for record in fields["records"]]})


class Log:
    def __init__(self, settings: Json, disk: Disk) -> None:
        self.settings = settings
        self.disk = disk
        self.batches = [decode(line) for line in disk.lines]
        self.end = disk.end
        self.high_watermark = 0

    @property
    def now(self) -> int:
        return int(self.settings["now_ms"])

    @property
    def compacted(self) -> bool:
        return "compact" in self.settings.get("cleanup_policy", ["compact"])

    def write(self, batch: Batch) -> Json:
        self.batches.append(batch)
        self.disk.lines.append(encode(batch))
        self.end = self.disk.end = batch.last + 1
        return {"first": batch.first, "last": batch.last}

    def rewrite(self, batches: list[Batch]) -> None:
        self.batches = batches
        self.disk.lines = [encode(batch) for batch in batches]

    def history(self, producer: str | None) -> list[Batch]:
        return [batch for batch in self.batches if producer is not None and batch.producer == producer]

    def append(self, request: Json) -> Json:
        if self.compacted and any(entry["key"] is None for entry in request["records"]):
            raise Refusal("INVALID_RECORD")
        count = len(request["records"])
        producer, transactional = request.get("producer"), request.get("transactional", False)
        history = self.history(producer)
        epoch = request.get("epoch", history[-1].epoch if history else 0)
        if history and epoch < history[-1].epoch:
            raise Refusal("INVALID_PRODUCER_EPOCH")
        recent = [batch for batch in history if batch.epoch == epoch and not batch.result][-REMEMBERED_BATCHES:]
        expected = (recent[-1].sequence + recent[-1].last - recent[-1].first + 1) % SEQUENCES if recent else 0
        sequence = request.get("sequence", expected)
        for batch in recent:
            if batch.sequence == sequence and batch.last - batch.first + 1 == count:
                return {"first": batch.first, "last": batch.last}
        starts_at_zero = self.end == 0 or transactional and self.settings.get("transaction_protocol") == 2
        if sequence != expected and (history or starts_at_zero):
            raise Refusal("OUT_OF_ORDER_SEQUENCE_NUMBER")
        if history and history[-1].transactional and not transactional:
            raise Refusal("INVALID_TXN_STATE")
        records = []
        for offset, entry in enumerate(request["records"], self.end):
            stamped = self.settings.get("timestamp_type") == "log_append_time"
            born_ms = self.now if stamped else min(self.now, entry.get("timestamp_ms", self.now))
            records.append(Record(offset, entry["key"], entry["value"], born_ms))
        return self.write(Batch(self.end, self.end + count - 1, records, producer, epoch, sequence, transactional))

    def end_transaction(self, producer: str, result: str) -> Json:
        history = self.history(producer)
        epoch = (history[-1].epoch if history else 0) + (self.settings.get("transaction_protocol") == 2)
        marker = Record(self.end, None, result, self.now)
        return self.write(Batch(self.end, self.end, [marker], producer, epoch, result=result))

    def truncate(self, offset: int) -> None:
        if offset < self.end:
            self.rewrite([batch for batch in self.batches if batch.last < offset])
            self.end = self.disk.end = offset
            self.high_watermark = min(self.high_watermark, offset)

    def lose(self, offset: int) -> None:
        self.truncate(min([offset, *(batch.first for batch in self.batches if batch.last >= offset)]))

    def transactions(self) -> tuple[int, set[int]]:
        """Returns the last stable offset, and the first offsets of the aborted batches."""
        undecided: dict[str | None, list[int]] = {}
        aborted: set[int] = set()
        for batch in self.batches:
            if batch.transactional:
                undecided.setdefault(batch.producer, []).append(batch.first)
            elif batch.result and batch.first < self.high_watermark:
                firsts = undecided.pop(batch.producer, [])
                if batch.result == "abort":
                    aborted.update(firsts)
        return min([self.high_watermark, *(firsts[0] for firsts in undecided.values())]), aborted

    def age(self, record: Record) -> Record | None:
        """Starts the retention of a tombstone or a marker that guards nothing, or ends it."""
        if record.expires_ms is None:
            return replace(record, expires_ms=self.now + self.settings["delete_retention_ms"])
        return record if self.now < record.expires_ms else None

    def clean(self) -> None:
        if not self.compacted:
            return
        stable, aborted = self.transactions()
        newest: dict[str | None, int] = {}
        for batch in self.batches:
            if not batch.result and batch.first not in aborted:
                newest.update((record.key, record.offset) for record in batch.records if record.offset < stable)
        lag_ms = self.settings.get("min_compaction_lag_ms", 0)
        keys_left: set[str | None] = set()
        producers_left: set[str | None] = set()

        def sift(batch: Batch, record: Record) -> Record | None:
            if record.offset >= stable or self.now < record.born_ms + lag_ms:
                return record
            if batch.result:
                return record if batch.producer in producers_left else self.age(record)
            if batch.first in aborted:
                return None
            if record.key is None or record.value is None and record.key in keys_left:
                return record
            if record.offset < newest[record.key]:
                return None
            return self.age(record) if record.value is None else record

        copy = []
        for batch in self.batches:
            kept = []
            for record in batch.records:
                if survivor := sift(batch, record):
                    kept.append(survivor)
                    keys_left.add(survivor.key)
            if batch.result:
                producers_left.discard(batch.producer)
            elif kept and batch.transactional:
                producers_left.add(batch.producer)
            if kept or batch.producer is not None:
                copy.append(replace(batch, records=kept))
        self.rewrite(copy)

    def read(self, isolation: str, start: int, limit: int | None) -> Json:
        if not 0 <= start <= self.end:
            raise Refusal("OFFSET_OUT_OF_RANGE")
        bound, hidden = self.transactions() if isolation == "read_committed" else (self.high_watermark, set())
        batches = [batch for batch in self.batches if batch.last >= start and batch.first < bound]
        records = [record for batch in batches[:limit] if batch.first not in hidden for record in batch.records]
        rows = [[record.offset, record.key, record.value] for record in records if start <= record.offset < bound]
        if limit is None:
            return {"records": rows}
        return {"records": rows, "next": batches[limit - 1].last + 1 if len(batches) > limit else max(start, bound)}


class Driver:
    def __init__(self) -> None:
        self.log = Log({}, Disk())

    def step(self, operation: Json) -> Json:
        log = self.log
        if any(isinstance(fields, dict) and UNSUPPORTED & fields.keys() for fields in operation.values()):
            return {"skipped": "a field is not implemented"}
        match operation:
            case {"append": request}:
                return {"ok": {"answer": log.append(request)}}
            case {"end_transaction": request} if "epoch" not in request:
                return {"ok": {"answer": log.end_transaction(request["producer"], request["result"])}}
            case {"read": request}:
                return {"ok": {"answer": log.read(request["isolation"], request["from"], request.get("batches"))}}
            case {"roll": _}:
                pass
            case {"high_watermark": offset}:
                log.high_watermark = max(log.high_watermark, min(offset, log.end))
            case {"clock_ms": now_ms}:
                log.settings["now_ms"] = now_ms
            case {"alter": changes}:
                log.settings.update(changes)
            case {"clean": _}:
                log.clean()
            case {"truncate": offset}:
                log.truncate(offset)
            case {"restart": options} | {"crash": options}:
                if "loses_from" in options:
                    log.lose(options["loses_from"])
                self.log = Log(log.settings, log.disk)
            case _:
                return {"skipped": "not implemented"}
        return {"ok": {}}

    def handle(self, command: Json) -> Json:
        if command["cmd"] == "hello":
            about = {"protocol_version": 0, "name": "copying log", "version": "1", "protocols": ["compaction"]}
            features = ["transactions", "markers", "restart"]
            return {"hello": about | {"kinds": ["wire"], "features": features, "unseen": ["cleaner"]}}
        if command["cmd"] == "reset":
            if UNSUPPORTED & command["configure"].keys():
                return {"skipped": "a setting is not implemented"}
            self.log = Log(command["configure"], Disk())
            return {"ok": {}}
        try:
            return self.step(command["do"])
        except Refusal as refusal:
            return {"error": str(refusal)}
        except Exception as error:
            return {"error": f"UNKNOWN_SERVER_ERROR\n{error!r}"}


def main() -> None:
    driver = Driver()
    for line in sys.stdin:
        command = json.loads(line)
        if command["cmd"] == "bye":
            break
        echo = {key: command[key] for key in ("trace", "at") if key in command}
        print(json.dumps(echo | driver.handle(command)), flush=True)


if __name__ == "__main__":
    main()
