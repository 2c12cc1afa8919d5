"""A driver for a log whose cleaner is unlike Kafka's. It has no offset map or counters.

Each argument adds a trait. These are correct: `eager` also cleans the active segment, `lazy` works in every third
cleaning, `slow` removes one record per cleaning, `late` keeps a tombstone at its horizon, `whole-seconds` rounds a
horizon up, `keeps-aborted` never removes an aborted record, and `truncates` adds that operation.
All others are bugs.
"""

import json
import sys
from dataclasses import dataclass
from typing import Any

TRAITS = set(sys.argv[1:])
HELLO = {"protocol_version": 0, "name": "own log", "version": "1", "protocols": ["compaction"], "kinds": ["wire"]}
ROUNDING_MS = 1000 if "whole-seconds" in TRAITS else 2000 if "two-seconds" in TRAITS else 1
FEATURES = ["transactions", "restart", "isolated_look_up"]
Json = dict[str, Any]


@dataclass
class Record:
    offset: int
    key: str
    value: str | None
    time: int
    transaction: str | None
    # The offset after its batch.
    batch_end: int
    # The offset of its marker, or its own if it is in no transaction.
    decided_at: int
    is_aborted: bool = False
    horizon: int | None = None
    ended: str | None = None


class Log:
    def __init__(self, settings: Json) -> None:
        if "cleanup_policy" in settings:
            raise NotImplementedError
        self.now, self.retention = settings["now_ms"], settings["delete_retention_ms"]
        self.lag = settings.get("min_compaction_lag_ms", 0)
        self.has_append_times = settings.get("timestamp_type") == "log_append_time"
        self.records: list[Record] = []
        self.end = self.rolled = self.replicated = self.cleanings = 0

    def append(self, batch: Json) -> Json:
        transaction = batch["producer"] if batch.get("transactional") else None
        if {"epoch", "sequence"} & set(batch) or batch.get("producer") != transaction:
            raise NotImplementedError
        if any(it["key"] is None for it in batch["records"]):
            raise NotImplementedError
        first, self.end = self.end, self.end + len(batch["records"])
        for offset, it in enumerate(batch["records"], first):
            time = self.now if self.has_append_times else it.get("timestamp_ms", self.now)
            decided_at = sys.maxsize if transaction else offset
            self.records.append(Record(offset, it["key"], it["value"], time, transaction, self.end, decided_at))
        return {"first": first, "last": self.end - 1}

    def end_transaction(self, marker: Json) -> Json:
        for it in self.records:
            if it.transaction == marker["producer"]:
                it.transaction, it.decided_at, it.is_aborted = None, self.end, marker["result"] == "abort"
                it.ended = marker["producer"]
        self.end += 1
        return {"first": self.end - 1, "last": self.end - 1}

    def truncate(self, offset: int) -> None:
        if "truncates" not in TRAITS:
            raise NotImplementedError
        self.records = [it for it in self.records if it.batch_end <= offset]
        for it in self.records:
            if it.ended and it.decided_at >= offset:
                it.transaction, it.decided_at, it.is_aborted = it.ended, sys.maxsize, False
        self.end, self.rolled, self.replicated = (min(it, offset) for it in (self.end, self.rolled, self.replicated))

    def roll(self, _: Json) -> None:
        self.rolled = self.end

    def high_watermark(self, offset: int) -> None:
        self.replicated = offset

    def clock_ms(self, now: int) -> None:
        self.now = now

    def alter(self, settings: Json) -> None:
        if set(settings) - {"delete_retention_ms", "min_compaction_lag_ms"}:
            raise NotImplementedError
        if "ignores-alter" not in TRAITS:
            self.retention = settings.get("delete_retention_ms", self.retention)
            self.lag = settings.get("min_compaction_lag_ms", self.lag)

    def crash(self, crash: Json) -> None:
        if "loses_from" in crash:
            raise NotImplementedError
        self.restart(crash)

    def restart(self, _: Json) -> None:
        self.replicated = 0
        if "reuses-offsets" in TRAITS:
            self.end = self.records[-1].offset + 1 if self.records else 0
        for it in self.records:
            if it.horizon is not None and "restart-expires" in TRAITS:
                it.horizon = 0

    def stable(self) -> int:
        return min([self.replicated, *(it.offset for it in self.records if it.decided_at >= self.replicated)])

    def read(self, read: Json) -> Json:
        if "batches" in read or not 0 <= read["from"] <= self.end:
            raise NotImplementedError
        found = [it for it in self.records if read["from"] <= it.offset < self.replicated]
        if read["isolation"] == "read_committed":
            stable = self.stable()
            found = [it for it in found if it.offset < stable and (not it.is_aborted or "shows-aborted" in TRAITS)]
        return {"records": [[it.offset, it.key, it.value] for it in found]}

    def look_up(self, request: Json) -> Json:
        limit = self.stable() if request["isolation"] == "read_committed" else self.replicated
        found = [it for it in self.records if it.offset < limit and it.time >= request["timestamp_ms"]]
        if self.cleanings and "loses-times" in TRAITS:
            return {"first": -1, "timestamp_ms": -1}
        if self.cleanings and "finds-end" in TRAITS:
            return {"first": limit, "timestamp_ms": request["timestamp_ms"]}
        return {"first": found[0].offset, "timestamp_ms": found[0].time} if found else {}

    def clean(self, _: Json) -> None:
        self.cleanings += 1
        if "idle" in TRAITS or ("lazy" in TRAITS and self.cleanings % 3):
            return
        closed = self.end if "eager" in TRAITS else self.rolled
        young = [it.offset for it in self.records if self.lag and it.time > self.now - self.lag]
        bound = min(closed, self.end if "open-replaces" in TRAITS else self.stable(), *young)
        cleanable = [it for it in self.records if it.offset < bound]
        latest = {it.key: it for it in cleanable if not it.is_aborted or "aborted-replaces" in TRAITS}
        for it in cleanable:
            if "keeps-aborted" not in TRAITS if it.is_aborted else latest[it.key] is not it or self.expires(it):
                self.records.remove(it)
                if "slow" in TRAITS:
                    return

    def expires(self, record: Record) -> bool:
        is_tombstone = not record.value if "empty-deletes" in TRAITS else record.value is None
        if not is_tombstone or "immortal" in TRAITS:
            return False
        if "at-once" in TRAITS:
            return True
        if record.horizon is None:
            record.horizon = (record.time if "by-record-time" in TRAITS else self.now) + self.retention
            record.horizon += -record.horizon % ROUNDING_MS
        if shares := {"oldest-horizon", "newest-horizon"} & TRAITS:
            horizons = [it.horizon for it in self.records if it.horizon is not None]
            record.horizon = min(horizons) if "oldest-horizon" in shares else max(horizons)
        has_expired: bool = self.now >= record.horizon + ("late" in TRAITS) - ("early" in TRAITS)
        if "renews" in TRAITS:
            record.horizon = self.now + self.retention
        return has_expired


def main() -> None:
    log = None
    for command in map(json.loads, sys.stdin):
        response = {key: command[key] for key in ("trace", "at") if key in command}
        try:
            if command["cmd"] == "bye":
                return
            if command["cmd"] == "hello":
                response["hello"] = HELLO | {"features": FEATURES, "unseen": ["cleaner"]}
            elif command["cmd"] == "reset":
                log, response["ok"] = Log(command["configure"]), {}
            else:
                name, body = command["do"].popitem()
                response |= {"ok": {"answer": getattr(log, name)(body)}} if hasattr(log, name) else {"skipped": name}
        except NotImplementedError:
            response["skipped"] = "the log lacks this"
        print(json.dumps(response), flush=True)


if __name__ == "__main__":
    main()
