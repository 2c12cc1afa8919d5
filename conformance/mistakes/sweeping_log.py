"""A compacted log without segments, whose cleaner sweeps backwards.

The log is one file of batches. A batch keeps its header for ever, and only loses records, so the producers and the
fate of each transaction can always be rebuilt from the headers. The cleaner has no offset map and no checkpoint. It
takes the prefix that is stable and older than the lag, walks it from the newest record to the oldest, and keeps the
first committed record that it meets for each key. Each surviving tombstone, and each marker whose data is gone, gets
its own expiry time. A restart parses the file again.
"""

import json
import sys
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

type Json = dict[str, Any]

FEATURES = ["transactions", "markers", "restart", "followers", "segment_deletion"]
FEATURES += ["time_look_up", "isolated_look_up", "max_timestamp_look_up"]
MARKERS = ("commit", "abort")
DEFAULTS = {"min_compaction_lag_ms": 0, "cleanup_policy": ["compact"], "timestamp_type": "create_time"}


class RefusedError(Exception):
    """A request is refused with Kafka's name for the error."""


class Record(NamedTuple):
    offset: int
    key: str | None
    value: str | None
    time: int
    expiry: int | None = None


@dataclass
class Batch:
    first: int
    last: int
    kind: str  # plain, transactional, commit or abort
    producer: str | None
    epoch: int
    sequence: int
    written: int
    records: list[Record]


class Log:
    def __init__(self, settings: Json) -> None:
        self.settings: Json = DEFAULTS | settings
        self.now: int = settings["now_ms"]
        self.file: list[str] = []
        self.start = self.end = self.high_watermark = 0
        self.load()

    def load(self) -> None:
        self.batches: list[Batch] = []
        self.latest: dict[str, Batch] = {}  # producer -> its newest batch or marker
        self.open: dict[str, int] = {}  # producer -> first offset of its open transaction
        self.transaction: dict[int, int] = {}  # first offset of a batch -> first offset of its transaction
        self.markers: dict[int, Batch] = {}  # first offset of a transaction -> its marker
        for row in map(json.loads, self.file):
            self.index(replace(Batch(**row), records=[Record(*record) for record in row["records"]]))

    def index(self, batch: Batch) -> None:
        self.batches.append(batch)
        if (name := batch.producer) is not None:
            self.latest[name] = batch
            if batch.kind == "transactional":
                self.transaction[batch.first] = self.open.setdefault(name, batch.first)
            elif batch.kind in MARKERS and name in self.open:
                self.transaction[batch.first] = self.open[name]
                self.markers[self.open.pop(name)] = batch

    def write(self, batch: Batch) -> Json:
        self.file.append(json.dumps(vars(batch)))
        self.index(batch)
        self.end = batch.last + 1
        return {"first": batch.first, "last": batch.last}

    def append(self, request: Json) -> Json:
        name, rows = request.get("producer"), request["records"]
        if "compact" in self.settings["cleanup_policy"] and any(row["key"] is None for row in rows):
            raise RefusedError("INVALID_RECORD")
        current = self.latest[name].epoch if name in self.latest else 0
        epoch = request.get("epoch", current)
        if epoch < current:
            raise RefusedError("INVALID_PRODUCER_EPOCH")
        sent = [b for b in self.batches if name and (b.producer, b.epoch) == (name, epoch) and b.kind not in MARKERS]
        expected = (sent[-1].sequence + sent[-1].last - sent[-1].first + 1) % 2**31 if sent else 0
        sequence = request.get("sequence", expected)
        for old in sent[-5:]:
            if old.sequence == sequence and old.last - old.first + 1 == len(rows):
                return {"first": old.first, "last": old.last}
        kind = "transactional" if request.get("transactional") else "plain"
        from_zero = self.end == 0 or (kind == "transactional" and self.settings.get("transaction_protocol") == 2)
        if sequence != expected and (name in self.latest or from_zero):  # else an unknown producer starts anywhere
            raise RefusedError("OUT_OF_ORDER_SEQUENCE_NUMBER")
        if kind == "plain" and name in self.open:
            raise RefusedError("INVALID_TXN_STATE")
        own_time = self.settings["timestamp_type"] == "create_time"
        times = [row.get("timestamp_ms", self.now) if own_time else self.now for row in rows]
        records = [Record(self.end + i, row["key"], row["value"], times[i]) for i, row in enumerate(rows)]
        return self.write(Batch(self.end, records[-1].offset, kind, name, epoch, sequence, self.now, records))

    def end_transaction(self, name: str, result: str) -> Json:
        bump = 1 if self.settings.get("transaction_protocol") == 2 else 0
        epoch = (self.latest[name].epoch if name in self.latest else 0) + bump
        marker = Record(self.end, None, result, self.now)
        return self.write(Batch(self.end, self.end, result, name, epoch, -1, self.now, [marker]))

    def aborted(self, batch: Batch) -> bool:
        marker = self.markers.get(self.transaction[batch.first]) if batch.kind == "transactional" else None
        return marker is not None and marker.kind == "abort"

    def stable_end(self) -> int:
        undecided = [begun for begun, marker in self.markers.items() if marker.first >= self.high_watermark]
        return min([self.high_watermark, *self.open.values(), *undecided])

    def age(self, record: Record) -> list[Record]:
        """Start the retention of a record that has done its work, or drop it once that is over."""
        if record.expiry is None:
            return [record._replace(expiry=self.now + self.settings["delete_retention_ms"])]
        return [record] if self.now < record.expiry else []

    def clean(self) -> None:
        newest = self.now - self.settings["min_compaction_lag_ms"]
        young = [b.first for b in self.batches if any(min(each.time, b.written) > newest for each in b.records)]
        bound = min([self.stable_end(), *young])
        prefix = [batch for batch in self.batches if batch.last < bound]
        seen: set[str | None] = set()
        for batch in reversed([each for each in prefix if each.kind not in MARKERS]):
            kept: list[Record] = []
            for record in reversed([] if self.aborted(batch) else batch.records):
                if record.key is None or record.key not in seen:
                    kept += self.age(record) if record.value is None else [record]
                seen.add(record.key)
            batch.records = kept[::-1]
        live = {self.transaction[each.first] for each in prefix if each.kind == "transactional" and each.records}
        for batch in prefix:
            if batch.kind in MARKERS and batch.records and self.transaction.get(batch.first) not in live:
                batch.records = self.age(batch.records[0])
        self.file = [json.dumps(vars(batch)) for batch in self.batches]

    def read(self, isolation: str, offset: int, batches: int | None = None) -> tuple[list[Record], int]:
        if not self.start <= offset <= self.end:
            raise RefusedError("OFFSET_OUT_OF_RANGE")
        committed = isolation == "read_committed"
        limit = self.stable_end() if committed else self.high_watermark
        visible = [batch for batch in self.batches if not (committed and self.aborted(batch))]
        groups = [found for batch in visible if (found := [r for r in batch.records if offset <= r.offset < limit])]
        records = [record for group in groups[:batches] for record in group]
        return records, records[-1].offset + 1 if batches and len(groups) > batches else max(offset, limit)

    def look_up(self, isolation: str, time: int | None) -> Json:
        records, _ = self.read(isolation, self.start)
        everything = (each for batch in self.batches for each in batch.records if each.offset >= self.start)
        wanted = max((each.time for each in everything), default=0) if time is None else time
        return next(({"first": each.offset, "timestamp_ms": each.time} for each in records if each.time >= wanted), {})

    def truncate(self, offset: int) -> None:
        self.file = [row for row, batch in zip(self.file, self.batches, strict=True) if batch.last < offset]
        self.end = min(self.end, offset)
        self.start, self.high_watermark = min(self.start, self.end), min(self.high_watermark, self.end)
        self.load()

    def step(self, operation: Json) -> Json | None:
        match operation:
            case {"append": request}:
                return self.append(request)
            case {"end_transaction": {"producer": name, "result": result}}:
                return self.end_transaction(name, result)
            case {"read": request}:
                records, after = self.read(request["isolation"], request["from"], request.get("batches"))
                return {"records": [each[:3] for each in records]} | ({"next": after} if "batches" in request else {})
            case {"look_up_ms": time}:
                return self.look_up("read_uncommitted", time)
            case {"look_up": {"timestamp_ms": time, "isolation": isolation}}:
                return self.look_up(isolation, time)
            case {"look_up_max_timestamp": isolation}:
                return self.look_up(isolation, None)
            case {"high_watermark": offset}:
                self.high_watermark = max(self.high_watermark, min(offset, self.end))
            case {"clock_ms": time}:
                self.now = time
            case {"alter": settings}:
                self.settings |= settings
            case {"clean": _} if "compact" in self.settings["cleanup_policy"]:
                self.clean()
            case {"truncate": offset}:
                self.truncate(offset)
            case {"restart": options} | {"crash": options}:
                self.load()
                self.truncate(options.get("loses_from", self.end))
                self.high_watermark = self.start
            case {"delete_records": offset}:
                if "delete" not in self.settings["cleanup_policy"]:
                    raise RefusedError("POLICY_VIOLATION")
                if offset > self.high_watermark:
                    raise RefusedError("OFFSET_OUT_OF_RANGE")
                self.start = max(self.start, offset)
            case _ if not operation.keys() & {"clean", "roll", "lose_checkpoint", "delete_segments"}:
                raise NotImplementedError
        return None


def main() -> None:
    log = Log({"now_ms": 0})
    for command in map(json.loads, sys.stdin):
        response: Json = {"ok": {}}
        if command["cmd"] == "bye":
            return
        if command["cmd"] == "hello":
            about = {"protocol_version": 0, "name": "sweeping log", "version": "1", "unseen": ["cleaner"]}
            response = {"hello": about | {"protocols": ["compaction"], "kinds": ["wire"], "features": FEATURES}}
        elif command["cmd"] == "reset":
            log = Log(command["configure"])
        else:
            try:
                response = {"ok": {"answer": log.step(command.get("do", {}))}}
            except RefusedError as error:
                response = {"error": str(error)}
            except NotImplementedError:
                response = {"skipped": "not implemented"}
        print(json.dumps({key: command[key] for key in ("trace", "at") if key in command} | response), flush=True)


if __name__ == "__main__":
    main()
