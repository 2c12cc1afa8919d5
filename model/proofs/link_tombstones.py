"""Links the proof of tombstones to the first replica of the model `compaction`, once for each key."""

from collections.abc import Hashable, Iterator, Sequence
from typing import Any, NamedTuple

import tombstones as spec
from link import Assumption, Json, Link, case
from logic import Universe
from proof import NotAllowedError, only

NONE = 255


class Record(NamedTuple):
    offset: int
    key: int
    is_tombstone: bool
    horizon: int


class Round(NamedTuple):
    time: int
    # NONE until the map is built.
    mapped: int
    swapped: int


class Response(NamedTuple):
    next: int
    records: tuple[Record, ...]


class Replica(NamedTuple):
    now: int
    retention: int
    start: int
    watermark: int
    # The last stable offset, and the committed records below it.
    end: int
    records: tuple[Record, ...]
    checkpoint: int
    round: Round | None
    is_leader: bool
    # The response that is on its way to the consumer.
    response: Response | None


def records_of(batch: Json) -> Iterator[Record]:
    is_marker = batch["head"] & 2
    for index, fields in enumerate([batch["records"] & 15, batch["records"] >> 4]):
        if fields & 1 and not is_marker:
            is_tombstone = bool(fields & 2)
            # A batch has one horizon, which matters only for its tombstones.
            yield Record(batch["base"] + index, fields >> 2, is_tombstone, batch["horizon"] if is_tombstone else 0)


class TombstonesLink(Link):
    proof, protocol = spec.PROOF, "compaction"
    fixed = "delete-horizon-repaired"
    designs = (
        {
            "stamp=clean": "length-of-the-round",
            "client_horizon=cleared": "horizon-of-a-client",
            "aborted=from-first-dirty": "stale-abort-entry",
            "snapshot_replay=always": "reopened-transaction",
        },
    )
    assumptions = (
        Assumption("stable-log", "compaction/fixed/general:offsets=2:truncations=1"),
        Assumption("log-start-stays", "compaction/fixed/general:deletes_records=true"),
        Assumption("retention-stays", "compaction/fixed/general:retention=2:altered=1"),
        Assumption("one-leader", "compaction/fixed/general:replicas=2:elects=true"),
        Assumption("committed-reads", "compaction/fixed/general:producers=1:offsets=2:reader=read_uncommitted"),
    )

    def view(self, state: Json) -> Replica:
        broker = state["actors"]["broker"]
        log, cleaning = broker["log"], broker["round"]
        unstable = min(min(producer["open"], producer["undecided"]) for producer in log["producers"])
        end = min(log["high"], unstable)
        committed = (batch for batch in log["batches"] if not broker["truth"]["aborted"] >> batch["base"] & 1)
        responses = (
            Response(message["next"], tuple(records_of(message["batch"])) if message["batch"] else ())
            for name, message in (case(envelope["msg"]) for envelope in state["network"])
            if name == "Fetched"
        )
        return Replica(
            broker["clock"],
            broker["world"]["retention"],
            log["start"],
            log["high"],
            end,
            tuple(record for batch in committed for record in records_of(batch) if record.offset < end),
            0 if log["checkpoint"] == NONE else log["checkpoint"],
            cleaning and Round(cleaning["now"], cleaning["cleaned_to"], cleaning["next"]),
            broker["role"] == "Leader",
            next(responses, None),
        )

    def hint(self, action: Json, events: list[str]) -> Hashable:
        kind, content = case(action)
        name = case(content[1])[0] if kind == "Timeout" and content[0] == 0 else None
        return name if name in ("Clean", "FinishRound", "Truncate", "Lose") else None

    def universe(self, views: Sequence[Replica]) -> Universe:
        return {"offset": range(1 + max(view.end for view in views))}

    def instances(self) -> range:
        return range(self.bounds["keys"])

    def of_key(self, records: Sequence[Record]) -> dict[int, Record]:
        return {record.offset: record for record in records if record.key == self.instance}

    def start(self, view: Replica) -> None:
        self.take(spec.start, view.retention)

    def step(self, before: Replica, hint: Any, after: Replica) -> None:
        # If the last stable offset falls although nothing below the watermark is lost, the model has a bug.
        loses_replicated = hint in ("Truncate", "Lose") and after.watermark < before.watermark
        self.assume("stable-log", after.end >= before.end or not loses_replicated)
        self.assume("log-start-stays", after.start == 0)
        self.assume("retention-stays", after.retention == before.retention)
        self.assume("one-leader", after.is_leader)
        if after.now != before.now:
            self.take(spec.tick, after.now)
        records = self.of_key(after.records)
        for offset in range(before.end, after.end):
            if offset in records:
                self.take(spec.append, records[offset].is_tombstone)
            else:
                self.take(spec.append_other)
        if hint == "Clean":
            self.take(spec.start_round)
            self.build_map(after.checkpoint)
            self.swap(after.checkpoint, records)
            self.take(spec.finish_round)
        elif hint == "FinishRound":
            self.take(spec.finish_round)
        else:
            self.continue_round(before, after)
        if after.response and not before.response:
            self.read(after.response)

    def continue_round(self, before: Replica, after: Replica) -> None:
        old, new, records = before.round, after.round, self.of_key(after.records)
        if old and new:
            if old.mapped != new.mapped:
                self.build_map(new.mapped)
            elif old.swapped != new.swapped:
                self.swap(new.swapped, records)
        elif new:
            self.take(spec.start_round)
        elif old or after.checkpoint != before.checkpoint:
            # A crash can complete a part of a swap.
            changed = [
                offset for offset, record in self.of_key(before.records).items() if records.get(offset) != record
            ]
            self.swap(max(changed, default=-1) + 1, records)
            self.take(spec.abort_round, after.checkpoint)

    def build_map(self, to: int) -> None:
        s = self.state
        self.take(spec.build_map, to, max(filter(s.stored, range(s.checkpoint, to)), default=spec.NONE))

    def swap(self, to: int, records: dict[int, Record]) -> None:
        s = self.state
        removed = [offset for offset in range(s.end) if s.stored(offset) and offset not in records]
        stamped = [offset for offset, record in records.items() if record.horizon != s.horizon(offset)]
        if to > 0:
            self.take(spec.swap, to, only(*removed), only(*stamped))

    def read(self, response: Response) -> None:
        s = self.state
        self.assume("committed-reads", response.next <= s.end or self.bounds["reader"] == "read_committed")
        expected = {offset: s.tombstone(offset) for offset in range(s.position, response.next) if s.stored(offset)}
        received = {offset: record.is_tombstone for offset, record in self.of_key(response.records).items()}
        self.assume("committed-reads", self.bounds["reader"] == "read_committed" or all(map(s.written, received)))
        if received != expected:
            raise NotAllowedError("the consumer receives other records than the proof's log has")
        while self.state.position < response.next:
            self.take(spec.read)

    def differences(self, view: Replica) -> Iterator[str]:
        s = self.state
        stored = [Record(o, self.instance, s.tombstone(o), s.horizon(o)) for o in range(s.end) if s.stored(o)]
        if (view.end, list(self.of_key(view.records).values())) != (s.end, stored):
            yield "the log"
        if view.checkpoint != s.checkpoint:
            yield "the checkpoint"
        if (view.round and view.round.time) != (s.round_time if s.cleaning else None):
            yield "the round"
