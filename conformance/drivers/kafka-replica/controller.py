"""The scripted controller: the metadata log, the broker's registration and heartbeats, and AlterPartition requests."""

import queue
import threading

import records
import wire
from vocabulary import BROKER, CODES, CONTROLLER
from wire import HOST, Json, Request

QUORUM_EPOCH = 1
# The broker gets this epoch at every registration. It differs from all that a trace uses.
REGISTERED_EPOCH = 1_000_000
# A fetch of the metadata log waits this long for news, which keeps an idle broker from using CPU time.
HOLD_SECONDS = 1.0


def metadata_record(name: str, version: int, **fields: object) -> bytes:
    header = b"\1" + wire.uvarint(wire.SCHEMAS[name]["apiKey"]) + wire.uvarint(version)
    return header + wire.codec(name, version).encode(fields)


class Controller:
    def __init__(self) -> None:
        self.changed = threading.Condition()
        self.proposals: queue.Queue[Request] = queue.Queue()
        self.ports: dict[int, int] = {}
        self.batches: dict[int, bytes] = {}
        self.end_offset = 0
        self.registration: Json = {}
        self.port = wire.listen(self.handle)

    def reset(self) -> None:
        """Begin an empty metadata log for a new broker process."""
        with self.changed:
            self.batches, self.end_offset, self.registration = {}, 0, {}
            self.proposals = queue.Queue()

    def handle(self, request: Request) -> None:
        if request.api == "Fetch":
            self.serve_log(request)
        elif request.api == "BrokerRegistration":
            self.registration = request.body
            request.respond({"BrokerEpoch": REGISTERED_EPOCH})
        elif request.api == "BrokerHeartbeat":
            body = request.body
            status = {"IsFenced": body["WantFence"], "ShouldShutDown": body["WantShutDown"]}
            request.respond(status | {"IsCaughtUp": body["CurrentMetadataOffset"] > 0})
        elif request.api == "AlterPartition":
            self.proposals.put(request)
        else:
            request.respond({})

    def serve_log(self, request: Request) -> None:
        [topic] = request.body["Topics"]
        [wanted] = topic["Partitions"]
        reply: Json = {"CurrentLeader": {"LeaderId": CONTROLLER, "LeaderEpoch": QUORUM_EPOCH}}
        if wanted["CurrentLeaderEpoch"] == QUORUM_EPOCH:
            with self.changed:
                self.changed.wait_for(lambda: self.end_offset > wanted["FetchOffset"], HOLD_SECONDS)
                # A broker that is told the high watermark 0 takes itself for caught up.
                reply["HighWatermark"] = self.end_offset or -1
                reply["Records"] = self.batches.get(wanted["FetchOffset"], b"")
        else:
            reply["ErrorCode"] = CODES["FENCED_LEADER_EPOCH"]
        request.respond({"Responses": [{"TopicId": topic["TopicId"], "Partitions": [reply]}]})

    def append(self, values: list[bytes]) -> None:
        """The broker applies one batch as one update."""
        with self.changed:
            self.batches[self.end_offset] = records.batch(self.end_offset, QUORUM_EPOCH, values, 0, tick=0)
            self.end_offset += len(values)
            self.changed.notify_all()

    def newest_metadata_version(self) -> bytes:
        [feature] = (feature for feature in self.registration["Features"] if feature["Name"] == "metadata.version")
        level = feature["MaxSupportedVersion"]
        return metadata_record("FeatureLevelRecord", 0, Name="metadata.version", FeatureLevel=level)

    def broker_record(self, node: int, epoch: int = 1, **status: object) -> bytes:
        own = {key: self.registration[key] for key in ("IncarnationId", "Features", "LogDirs") if node == BROKER}
        endpoints = [{"Name": "PLAINTEXT", "Host": HOST, "Port": self.ports[node]}]
        status = {"BrokerEpoch": epoch, "Fenced": False} | status
        return metadata_record("RegisterBrokerRecord", 3, BrokerId=node, EndPoints=endpoints, **status, **own)

    def partition_record(self, topic_id: bytes, replicas: list[int], **fields: object) -> bytes:
        directories = [self.registration["LogDirs"][0] if node == BROKER else bytes(16) for node in replicas]
        fields |= {"TopicId": topic_id, "Replicas": replicas, "Directories": directories}
        return metadata_record("PartitionRecord", 1, **fields)
