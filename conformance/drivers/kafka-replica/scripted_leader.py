"""The leader from which a running broker replicates in a trace that is judged by its outcome.

It answers Fetch, OffsetsForLeaderEpoch and ListOffsets in any version and order. Outside a replication step, it hands
out no records. A fetch then waits until the next step, or for the time that the follower has set, as at any leader.
"""

import itertools
import os
import threading
import time
from dataclasses import dataclass

import records
from clients import CLIENT
from fetch_sessions import LeaderSessions
from peers import ScriptedReplica
from records import Record
from vocabulary import BROKER, CODES, TIMESTAMPS
from wire import Json, Request

# Only a follower that has given up is silent for this long.
SILENCE_SECONDS = float(os.environ.get("FENCEPOST_SILENCE_SECONDS", 15))


@dataclass
class Progress:
    """One replication step."""

    leader: str
    rounds_left: int
    # The follower's log end before the step, and then the offset of each of its fetches.
    log_ends: list[int]
    # The second fetch at the log end shows that the follower has applied the high watermark.
    fetches_at_end: int = 0

    def has_converged(self) -> bool:
        return self.fetches_at_end > 1

    def is_over(self) -> bool:
        return self.has_converged() or self.rounds_left < 0


class ScriptedLeader:
    def __init__(self, topic: str, topic_id: bytes, follower: str, changed: threading.Condition) -> None:
        self.topic, self.topic_id, self.follower, self.changed = topic, topic_id, follower, changed
        # The offset of each record's batch, by the record's id.
        self.batch_of: dict[str, int] = {}
        self.progress: Progress | None = None
        self.reported_high_watermarks: dict[str, int] = {}
        # The leader and the epoch that the running broker was last given.
        self.term = ("", -1)

    def replicate(self, progress: Progress) -> None:
        """Serve the follower until it has caught up, has used its rounds, or falls silent."""
        with self.changed:
            self.progress = progress
            self.changed.notify_all()
            while not progress.is_over() and self.changed.wait(SILENCE_SECONDS):
                pass
            self.progress = None

    def handle(self, request: Request, replica: ScriptedReplica | None, sessions: LeaderSessions) -> None:
        def answer(topic: Json, asked: Json) -> Json:
            index = asked.get("Partition", asked.get("PartitionIndex"))
            part = {"Partition": index, "PartitionIndex": index}
            is_ours = self.topic_id == topic.get("TopicId") or self.topic in (topic.get("Topic"), topic.get("Name"))
            if not is_ours or replica is None:
                return part
            error = "UNKNOWN_TOPIC_OR_PARTITION" if index else self.rejection(request, asked, replica)
            if progress:
                progress.rounds_left -= 1
                self.changed.notify_all()
            if error:
                return part | {"ErrorCode": CODES[error], "HighWatermark": -1}
            return part | self.answer(request, asked, replica, progress)

        with self.changed:
            step = self.progress
            progress = step if step and replica and step.leader == replica.name and not step.is_over() else None
            if request.api == "Fetch":
                response = sessions.respond(request.body, answer)
            else:
                topics = request.body["Topics"]
                response = {"Topics": [it | {"Partitions": [answer(it, p) for p in it["Partitions"]]} for it in topics]}
            if progress is None:
                self.changed.wait(request.body.get("MaxWaitMs", 0) / 1000)
        request.respond(response)

    def rejection(self, request: Request, asked: Json, replica: ScriptedReplica) -> str | None:
        """Kafka's checks in `Partition#getLocalLog` and `Partition#followerReplicaOrThrow`."""
        epoch = asked.get("CurrentLeaderEpoch", -1)
        if epoch not in (-1, replica.leader_epoch):
            return "FENCED_LEADER_EPOCH" if epoch < replica.leader_epoch else "UNKNOWN_LEADER_EPOCH"
        if self.term != (replica.name, replica.leader_epoch):
            return "NOT_LEADER_OR_FOLLOWER"
        if request.api == "Fetch" and sender(request) >= 0 and sender(request) != BROKER:
            return "NOT_LEADER_OR_FOLLOWER" if epoch == -1 else "UNKNOWN_LEADER_EPOCH"
        return None

    def answer(self, request: Request, asked: Json, replica: ScriptedReplica, progress: Progress | None) -> Json:
        if request.api == "OffsetForLeaderEpoch":
            if not 0 <= asked["LeaderEpoch"] <= replica.leader_epoch:
                return {"LeaderEpoch": -1, "EndOffset": -1}
            epoch, end = replica.end_of(asked["LeaderEpoch"])
            return {"LeaderEpoch": epoch, "EndOffset": end}
        if request.api == "ListOffsets":
            latest = replica.high_watermark if sender(request) == CLIENT else replica.log_end()
            return {"Offset": latest if asked["Timestamp"] == TIMESTAMPS["latest"] else 0}
        return self.fetch(request, asked, replica, progress)

    def fetch(self, request: Request, asked: Json, replica: ScriptedReplica, progress: Progress | None) -> Json:
        offset, last_epoch = asked["FetchOffset"], asked.get("LastFetchedEpoch", -1)
        if progress:
            progress.log_ends.append(offset)
        part: Json = {"LogStartOffset": 0, "Records": b""}
        diverging = replica.serve({"offset": offset, "last_fetched_epoch": last_epoch}).get("diverging")
        if last_epoch > replica.leader_epoch or offset < 0 or (offset > replica.log_end() and not diverging):
            part["ErrorCode"] = CODES["OFFSET_OUT_OF_RANGE"]
        elif diverging:
            part["DivergingEpoch"] = {"Epoch": diverging["epoch"], "EndOffset": diverging["end_offset"]}
        elif progress and not progress.is_over():
            # A consumer's fetch is no progress, and gets only committed records.
            is_follower = sender(request) == BROKER
            replica.raise_high_watermark({self.follower: offset} if is_follower else {})
            self.reported_high_watermarks[replica.name] = replica.high_watermark
            progress.fetches_at_end += offset == replica.log_end()
            limit = min(asked["PartitionMaxBytes"], request.body.get("MaxBytes", 1 << 31))
            part["Records"] = self.read(replica.log[: None if is_follower else replica.high_watermark], offset, limit)
        reported = self.reported_high_watermarks.get(replica.name, 0)
        return part | {"HighWatermark": reported, "LastStableOffset": reported}

    def read(self, log: list[Record], offset: int, limit: int) -> bytes:
        """As in Kafka, the limit in bytes can cut any batch but the first."""
        groups = (list(group) for _, group in itertools.groupby(log, lambda it: self.batch_of.get(it.value, it.offset)))
        batches = [
            records.batch(group[0].offset, group[0].epoch, [it.value.encode() for it in group], now_ms())
            for group in groups
            if group[-1].offset >= offset
        ]
        return b"".join(batches)[: max(limit, len(batches[0]))] if batches else b""


def sender(request: Request) -> int:
    """From version 15 on, a Fetch request has the replica id in a tagged field."""
    return int(request.body.get("ReplicaState", request.body).get("ReplicaId", CLIENT))


def now_ms() -> int:
    """The broker's retention would delete records with older timestamps."""
    return time.time_ns() // 1_000_000
