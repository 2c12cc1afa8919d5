"""The scripted leaders, and what the broker's replica fetchers ask of them.

A fetcher has one request in flight. Its next request therefore proves that it has handled the last response, and
shows what it wants now.
"""

import queue

import records
import wire
from vocabulary import CODES, TIMESTAMPS, Broken, error_code
from wire import PATIENCE_SECONDS, Json, Request

# `replica.fetch.backoff.ms`. It is long enough to tell a fetcher that backs off from one that does not.
BACKOFF_SECONDS = 0.3


class Peer:
    """Another broker's port."""

    def __init__(self) -> None:
        self.inbox: queue.Queue[Request] = queue.Queue()
        self.held: Request | None = None
        self.port = wire.listen(lambda request: self.inbox.put(request))

    def reset(self) -> None:
        self.inbox, self.held = queue.Queue(), None

    def current(self) -> Request:
        if self.held is None:
            try:
                self.held = self.inbox.get(timeout=PATIENCE_SECONDS)
            except queue.Empty:
                raise Broken("a replica fetcher has stopped sending requests") from None
        return self.held

    def respond(self, body: Json) -> Request:
        """Return the next request. An empty response has no effect on any partition."""
        request, self.held = self.current(), None
        request.respond(body)
        return self.current()

    def disconnect(self) -> None:
        request, self.held = self.current(), None
        request.disconnect()
        self.current()

    def outlast_back_offs(self) -> None:
        """Return when every back-off that has begun is over. The held request must fetch only the idle partition.

        A partition that has failed never returns, so its return cannot be awaited. An error makes the idle partition
        back off for the same time, and that one does return.
        """
        [idle] = self.current().body["Topics"]
        part = {"PartitionIndex": idle["Partitions"][0]["Partition"], "ErrorCode": CODES["NOT_LEADER_OR_FOLLOWER"]}
        request = self.respond({"Responses": [{"TopicId": idle["TopicId"], "Partitions": [part]}]})
        while request.api == "Fetch" and all(topic["TopicId"] != idle["TopicId"] for topic in request.body["Topics"]):
            request = self.respond({})


class Fetcher:
    """The trace's partition in the fetcher for one peer."""

    def __init__(self, peer: Peer, topic: str, topic_id: bytes) -> None:
        self.peer, self.topic, self.topic_id = peer, topic, topic_id
        # The name under which the held request was reported.
        self.label: str | None = None
        # A fetcher that backs off retries by itself. In a trace, that happens only at a `poll`.
        self.backs_off = False

    def part_of(self, request: Request) -> Json | None:
        for topic in request.body["Topics"]:
            if self.topic_id == topic.get("TopicId") or self.topic in (topic.get("Topic"), topic.get("Name")):
                return dict(topic["Partitions"][0])
        return None

    def is_inside_a_response(self) -> bool:
        """The fetcher holds a lock while it looks up offsets, so the broker cannot apply metadata."""
        return self.peer.held is not None and self.peer.held.api == "ListOffsets"

    def refresh(self) -> None:
        """An unreported fetch may be older than the last step."""
        if self.label is None and self.peer.current().api == "Fetch":
            self.peer.respond({})

    def poll(self) -> None:
        if self.backs_off:
            self.refresh()
            if self.part_of(self.peer.current()) is None:
                self.peer.outlast_back_offs()
                self.refresh()
        self.backs_off = False

    def back_off(self) -> None:
        self.label, self.backs_off = None, True

    def fail(self) -> None:
        self.peer.disconnect()
        self.back_off()

    def abandon(self) -> None:
        """Release a held request for a partition that has left this fetcher."""
        self.label = None
        while self.peer.held and self.part_of(self.peer.held):
            if self.peer.held.api == "Fetch":
                self.peer.respond({})
                return
            self.peer.disconnect()

    def unreported(self) -> Json | None:
        """Return the held request as a trace's message, if it is new and concerns the partition."""
        request = self.peer.current()
        if self.label is not None or self.backs_off or (part := self.part_of(request)) is None:
            return None
        epoch = {"current_leader_epoch": part["CurrentLeaderEpoch"]}
        if request.api == "ListOffsets":
            [timestamp] = (name for name, number in TIMESTAMPS.items() if number == part["Timestamp"])
            return {"list_offsets": epoch | {"timestamp": timestamp}}
        if request.api == "OffsetForLeaderEpoch":
            return {"offset_for_leader_epoch": epoch | {"epoch": part["LeaderEpoch"]}}
        position = {"offset": part["FetchOffset"], "last_fetched_epoch": part["LastFetchedEpoch"]}
        return {"fetch": epoch | position | {"broker_epoch": request.body["ReplicaState"]["ReplicaEpoch"]}}

    def respond(self, reply: Json) -> None:
        """Answer the held request with a trace's reply."""
        request = self.peer.current()
        part: Json = {"ErrorCode": error_code(reply)}
        if request.api == "Fetch":
            body = {"Responses": [self.fetched(topic, part, reply) for topic in request.body["Topics"]]}
        else:
            part |= {"Offset": reply.get("offset"), "EndOffset": reply.get("end_offset")}
            part["LeaderEpoch"] = reply.get("epoch")
            body = {"Topics": [{"Topic": self.topic, "Name": self.topic, "Partitions": [part]}]}
        self.label = None
        if self.part_of(self.peer.respond(body)) is None:
            self.back_off()

    def fetched(self, topic: Json, part: Json, reply: Json) -> Json:
        if topic["TopicId"] != self.topic_id:
            parts = [{"PartitionIndex": idle["Partition"]} for idle in topic["Partitions"]]
            return {"TopicId": topic["TopicId"], "Partitions": parts}
        batches = (records.batch(at, epoch, [value.encode()], at) for at, epoch, value in reply.get("records", []))
        part |= {"HighWatermark": reply.get("high_watermark", -1), "LogStartOffset": reply.get("log_start", 0)}
        part["Records"] = b"".join(batches)
        if diverging := reply.get("diverging"):
            part["DivergingEpoch"] = {"Epoch": diverging["epoch"], "EndOffset": diverging["end_offset"]}
        return {"TopicId": self.topic_id, "Partitions": [part]}
