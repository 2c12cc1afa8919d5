"""The AlterPartition requests of the trace's partition.

The broker has one such request in flight, and puts all its waiting proposals into the next one. So the driver provokes
a proposal for the probe partition. If the trace's partition has made one, it arrives no later than that.
"""

import queue
import time

from broker import PROBE_TOPIC_ID, Broker
from vocabulary import CODES, PROBE_FOLLOWER, Broken, error_code
from wire import PATIENCE_SECONDS, Json, Request

# The controller returns these for a whole request.
REQUEST_ERRORS = ("STALE_BROKER_EPOCH", "NOT_CONTROLLER")


class Proposals:
    def __init__(self, broker: Broker, topic_id: bytes) -> None:
        self.broker, self.topic_id = broker, topic_id
        self.held: Request | None = None
        # The name under which the held request was reported.
        self.label: str | None = None

    def proposal(self) -> Json | None:
        topics = self.held.body["Topics"] if self.held else []
        return next((dict(topic["Partitions"][0]) for topic in topics if topic["TopicId"] == self.topic_id), None)

    def settle(self) -> None:
        """Return when the broker has handled the last response, and the partition's proposal is held if it has one."""
        # The first request may have been waiting since before the step.
        for _ in range(2):
            if self.held is None:
                self.held, self.label = self.next_request(), None
                if self.proposal() is None:
                    self.respond({})

    def next_request(self) -> Request:
        position = {"FetchOffset": 0, "CurrentLeaderEpoch": 0, "PartitionMaxBytes": 1}
        fetch: Json = {"ReplicaState": {"ReplicaId": PROBE_FOLLOWER, "ReplicaEpoch": 1}}
        fetch["Topics"] = [{"TopicId": PROBE_TOPIC_ID, "Partitions": [position]}]
        deadline, requests = time.monotonic() + PATIENCE_SECONDS, self.broker.controller.proposals
        while time.monotonic() < deadline:
            if requests.empty():
                self.broker.call("Fetch", 15, fetch)
            try:
                return requests.get(timeout=0.005)
            except queue.Empty:
                continue
        raise Broken("the broker sends no AlterPartition request for a follower that has caught up")

    def respond(self, part: Json) -> None:
        """Other partitions' proposals are rejected, which makes the broker discard them."""
        assert self.held
        request, self.held, self.label = self.held, None, None
        rejected = {"ErrorCode": CODES["INELIGIBLE_REPLICA"]}
        parts = {topic["TopicId"]: rejected for topic in request.body["Topics"]}
        if self.topic_id in parts:
            parts[self.topic_id] = part
        request.respond({"Topics": [{"TopicId": topic, "Partitions": [parts[topic]]} for topic in parts]})

    def reply(self, reply: Json, ids: dict[str, int]) -> None:
        """Answer the held request with a trace's reply."""
        assert self.held
        if reply.get("error") in REQUEST_ERRORS:
            request, self.held, self.label = self.held, None, None
            request.respond({"ErrorCode": error_code(reply)})
            return
        state = {"LeaderEpoch": reply.get("leader_epoch"), "PartitionEpoch": reply.get("partition_epoch")}
        members = {"LeaderId": ids.get(reply.get("leader", "")), "Isr": [ids[name] for name in reply.get("isr", [])]}
        self.respond({"ErrorCode": error_code(reply)} | state | members)

    def fail(self) -> None:
        assert self.held
        request, self.held, self.label = self.held, None, None
        request.disconnect()
