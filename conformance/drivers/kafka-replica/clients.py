"""The requests of producers, consumers and followers, and their responses as a trace writes them."""

import time
from dataclasses import dataclass, field
from typing import Protocol

import records
from broker import FOREVER_MS
from fetch_sessions import FINAL, FollowerSession
from vocabulary import NOT_YET_LEADER, TIMESTAMPS, Broken, error_name, wait_for
from wire import Client, Json

CLIENT = -1
# ListOffsets lets this replica id see a follower's log, and the offsets above the high watermark.
DEBUGGING_REPLICA = -2
ACKS = {"all": -1, "leader": 1, "none": 0}
VERSIONS = {"Produce": 9, "Fetch": 15, "ListOffsets": 7, "OffsetForLeaderEpoch": 4}


class Server(Protocol):
    idle_connections: list[Client]

    def connect(self) -> Client: ...


@dataclass
class Pending:
    """A request that the broker has handled, and may not yet have answered."""

    connection: Client
    kind: str
    fields: Json
    sender: str | None = None
    sent_at: float = field(default_factory=time.monotonic)


class Clients:
    def __init__(self, broker: Server, topic: str, topic_id: bytes, versions: dict[str, int] = VERSIONS) -> None:
        self.broker, self.topic, self.topic_id, self.versions = broker, topic, topic_id, versions

    def send(self, kind: str, fields: Json, replica: int = CLIENT) -> Pending:
        """`kind` is an operation or a message of the trace format. A `produce` also needs `first_timestamp`."""
        part: Json = {"CurrentLeaderEpoch": fields.get("current_leader_epoch", -1)}
        topics = [{"Name": self.topic, "Topic": self.topic, "TopicId": self.topic_id, "Partitions": [part]}]
        body: Json = {"ReplicaId": replica, "Topics": topics}
        max_wait_ms = fields.get("max_wait_ms", FOREVER_MS)
        if kind == "produce":
            batch = records.batch(0, -1, [value.encode() for value in fields["records"]], fields["first_timestamp"])
            data = [{"Name": self.topic, "PartitionData": [{"Records": batch}]}]
            api, version = "Produce", self.versions["Produce"]
            body = {"Acks": ACKS[fields["acks"]], "TimeoutMs": max_wait_ms, "TopicData": data}
        elif kind == "fetch":
            api, version = "Fetch", self.versions["Fetch"]
            part |= {"FetchOffset": fields["offset"], "LastFetchedEpoch": fields["last_fetched_epoch"]}
            part |= {"LogStartOffset": 0, "PartitionMaxBytes": 1 << 20}
            body["ReplicaState"] = {"ReplicaId": replica, "ReplicaEpoch": fields.get("broker_epoch", 1)}
            body |= {"MinBytes": 1, "MaxWaitMs": max_wait_ms}
            body = fields["session"].request(body) if "session" in fields else body
        elif kind == "consume":
            # From version 11 on, a follower serves the request too.
            api, version = "Fetch", 12 if fields.get("from_follower") else 10
            part |= {"FetchOffset": fields["offset"], "PartitionMaxBytes": 1 << 20}
        elif kind == "list_offsets":
            api, version = "ListOffsets", self.versions["ListOffsets"]
            part["Timestamp"] = TIMESTAMPS.get(fields["timestamp"], fields["timestamp"])
        elif kind == "offset_for_leader_epoch":
            api, version = "OffsetForLeaderEpoch", self.versions["OffsetForLeaderEpoch"]
            part["LeaderEpoch"] = fields["epoch"]
        else:
            assert kind == "delete_records", kind
            api, version = "DeleteRecords", 2
            part["Offset"] = fields["offset"]
        connection = self.broker.connect()
        connection.send(api, version, body)
        return Pending(connection, kind, fields)

    def call(self, kind: str, fields: Json, replica: int = CLIENT) -> Json:
        return self.result(self.send(kind, fields, replica))

    def call_leader(self, kind: str, fields: Json, replica: int = CLIENT) -> Json:
        """Like `call`, but retry while the broker has not applied its election."""
        replies = []

        def leads() -> bool:
            replies.append(self.call(kind, fields, replica))
            return replies[-1].get("error") not in NOT_YET_LEADER

        wait_for("the broker to become the leader", leads)
        return replies[-1]

    def result(self, pending: Pending) -> Json:
        """Wait for the response."""
        body = pending.connection.response()
        self.broker.idle_connections.append(pending.connection)
        if "session" in pending.fields:
            pending.fields["session"].receive(body)
            if body.get("ErrorCode"):
                return {"error": error_name(body["ErrorCode"])}
            if not any(topic["Partitions"] for topic in body["Responses"]):
                return {"records": []}
        [topic] = body.get("Responses") or body["Topics"]
        [part] = topic.get("Partitions") or topic["PartitionResponses"]
        name = topic.get("Name") or topic.get("Topic") or topic["TopicId"]
        index = next(part[key] for key in ("PartitionIndex", "Partition", "Index") if key in part)
        if name not in (self.topic, self.topic_id) or index != 0:
            # Kafka's clients discard such a response.
            which = "the requested topic" if name in (self.topic, self.topic_id) else "another topic"
            raise Broken(f"the response to `{pending.kind}` names partition {index} of {which}")
        if part["ErrorCode"]:
            return {"error": error_name(part["ErrorCode"])}
        if pending.kind == "produce":
            return {"offset": part["BaseOffset"]}
        epoch = part.get("LeaderEpoch", -1)
        if pending.kind == "list_offsets":
            return {"offset": part["Offset"]} | ({"epoch": epoch} if epoch >= 0 else {})
        if pending.kind == "offset_for_leader_epoch":
            return {"epoch": epoch, "end_offset": part["EndOffset"]}
        if pending.kind == "delete_records":
            return {}
        reply = {"high_watermark": part["HighWatermark"]}
        if (diverging := part.get("DivergingEpoch")) and diverging["Epoch"] >= 0:
            return reply | {"diverging": {"epoch": diverging["Epoch"], "end_offset": diverging["EndOffset"]}}
        found = records.read_records(part["Records"])
        if pending.kind == "consume":
            return reply | {"records": [record for record in found if record.offset >= pending.fields["offset"]]}
        return reply | {"records": found, "log_start": part.get("LogStartOffset", 0)}

    def close(self, session: FollowerSession, replica: int) -> None:
        """A broker has room for only so many sessions."""
        if session.id:
            connection, body = self.broker.connect(), {"SessionId": session.id, "SessionEpoch": FINAL}
            connection.call("Fetch", self.versions["Fetch"], body | {"ReplicaId": replica})
            self.broker.idle_connections.append(connection)

    def offset(self, timestamp: str) -> int | None:
        """Return where the log starts or ends, or None if the broker has no such log."""
        return self.call("list_offsets", {"timestamp": timestamp}, DEBUGGING_REPLICA).get("offset")
