"""A compacted log whose cleaner walks from the newest record to the oldest. It has no offset map and no checkpoint.

A table beside the log says since when each tombstone or marker has been useless. The results of transactions are only
in memory, and a restart finds them again from the markers.
"""

from dataclasses import dataclass
from typing import Any

from lines import Json, KafkaError, Perform, serve

SETTINGS = {"delete_retention_ms", "min_compaction_lag_ms"}
IGNORED = {"now_ms", "map_entries", "index_interval_bytes", "transaction_protocol"}


@dataclass
class Entry:
    offset: int
    batch: int
    time: int
    key: str | None
    # A marker has no key, and its value is its result.
    value: str | None
    producer: str | None


class Log:
    def __init__(self, configure: Json) -> None:
        self.settings = {"min_compaction_lag_ms": 0}
        self.alter({key: value for key, value in configure.items() if key not in IGNORED})
        self.now: int = configure["now_ms"]
        # These are on the disk.
        self.entries: list[Entry] = []
        self.useless_since: dict[int, int] = {}
        self.end = self.closed = 0
        self.restart({})

    def restart(self, _: Json) -> None:
        self.watermark = 0
        self.index_transactions()

    def crash(self, crash: Json) -> None:
        if "loses_from" in crash:
            self.truncate(crash["loses_from"])
        self.restart({})

    def index_transactions(self) -> None:
        self.open: dict[str | None, list[int]] = {}
        # The marker of each transactional record.
        self.markers: dict[int, Entry] = {}
        for entry in self.entries:
            self.track(entry)

    def track(self, entry: Entry) -> None:
        if entry.key is None:
            self.markers |= dict.fromkeys(self.open.pop(entry.producer, []), entry)
        elif entry.producer:
            self.open.setdefault(entry.producer, []).append(entry.offset)

    def write(self, entries: list[Entry]) -> Json:
        for entry in entries:
            self.entries.append(entry)
            self.track(entry)
        self.end += len(entries)
        return {"first": entries[0].offset, "last": entries[-1].offset}

    def append(self, batch: Json) -> Json:
        producer = batch["producer"] if batch.get("transactional") else None
        if {"epoch", "sequence"} & set(batch) or batch.get("producer") != producer:
            raise NotImplementedError("idempotent producers")
        if any(record["key"] is None for record in batch["records"]):
            raise KafkaError("INVALID_RECORD")
        records = enumerate(batch["records"], self.end)
        return self.write(
            [
                Entry(at, self.end, it.get("timestamp_ms", self.now), it["key"], it["value"], producer)
                for at, it in records
            ]
        )

    def end_transaction(self, marker: Json) -> Json:
        return self.write([Entry(self.end, self.end, self.now, None, marker["result"], marker["producer"])])

    def truncate(self, offset: int) -> None:
        cut = next((entry.batch for entry in self.entries if entry.offset == offset), offset)
        self.entries = [entry for entry in self.entries if entry.offset < cut]
        self.useless_since = {at: time for at, time in self.useless_since.items() if at < cut}
        self.end = min(self.end, offset)
        self.closed = min(self.closed, offset)
        self.watermark = min(self.watermark, offset)
        self.index_transactions()

    def roll(self, _: Json) -> None:
        self.closed = self.end

    def high_watermark(self, offset: int) -> None:
        self.watermark = min(offset, self.end)

    def clock_ms(self, now: int) -> None:
        self.now = now

    def alter(self, settings: Json) -> None:
        if unknown := set(settings) - SETTINGS:
            raise NotImplementedError(min(unknown))
        self.settings |= settings

    def stable(self) -> int:
        undecided = [offsets[0] for offsets in self.open.values()]
        undecided += [offset for offset, marker in self.markers.items() if marker.offset >= self.watermark]
        return min([self.watermark, *undecided])

    def is_aborted(self, entry: Entry) -> bool:
        return entry.offset in self.markers and self.markers[entry.offset].value == "abort"

    def limit(self, isolation: str) -> int:
        return self.stable() if isolation == "read_committed" else self.watermark

    def read(self, read: Json) -> Json:
        if "batches" in read:
            raise NotImplementedError("reads of single batches")
        if not 0 <= read["from"] <= self.end:
            raise KafkaError("OFFSET_OUT_OF_RANGE")
        limit = self.limit(read["isolation"])
        found = [entry for entry in self.entries if read["from"] <= entry.offset < limit]
        if read["isolation"] == "read_committed":
            found = [entry for entry in found if not self.is_aborted(entry)]
        return {"records": [[entry.offset, entry.key, entry.value] for entry in found]}

    def clean(self, _: Json) -> None:
        lag = self.settings["min_compaction_lag_ms"]
        young = [entry.offset for entry in self.entries if lag and entry.time > self.now - lag]
        bound = min(self.closed, self.stable(), *young)
        seen, kept = set(), []
        for entry in reversed(self.entries):
            if entry.offset < bound and entry.key is not None:
                if self.is_aborted(entry) or entry.key in seen:
                    continue
                seen.add(entry.key)
                if entry.value is None and self.has_expired(entry):
                    continue
            kept.append(entry)
        needed = {self.markers[entry.offset].offset for entry in kept if entry.offset in self.markers}
        self.entries = [
            entry
            for entry in reversed(kept)
            if entry.key is not None or entry.offset >= bound or entry.offset in needed or not self.has_expired(entry)
        ]
        self.index_transactions()

    def has_expired(self, entry: Entry) -> bool:
        since = self.useless_since.setdefault(entry.offset, self.now)
        return self.now >= since + self.settings["delete_retention_ms"]

    def perform(self, _: str, operation: str, value: Any) -> Json | None:
        if not hasattr(self, operation):
            raise NotImplementedError(operation)
        answer: Json | None = getattr(self, operation)(value)
        return answer


def reset(configure: Json) -> Perform:
    return Log(configure).perform


serve("backwards", "compaction", ["transactions", "restart", "followers", "markers"], reset)
