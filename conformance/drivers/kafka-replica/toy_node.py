"""A broker in memory, which tests `converge`. Unlike Kafka 4, it truncates with OffsetsForLeaderEpoch.

Its argument is `right`, or `halting` for legal responses that are empty or end inside a batch. The flaws are `idle`,
`copies-again`, `offset-only`, `no-empty-epoch`, `consumer`, `other-id`, `epoch-too-high` and `wrong-checksum`.
"""

import json
import os
import sys
import threading
from dataclasses import dataclass, field

import records
import wire
from wire import Json


@dataclass
class Partition:
    state: Json
    log: list[records.Record] = field(default_factory=list)
    fetches: int = 0

    def end_of(self, epoch: int) -> tuple[int, int]:
        return max(((it.epoch, it.offset + 1) for it in self.log if it.epoch <= epoch), default=(epoch, 0))

    def answer(self, api: str, asked: Json) -> Json:
        if api == "Produce":
            for record in records.read_records(asked["Records"]):
                self.log.append(records.Record(len(self.log), self.state["leader_epoch"], record.value))
            return {}
        if api == "Fetch":
            wanted = self.log[asked["FetchOffset"] :]
            batches = [records.batch(at, epoch, [value.encode()], 0) for at, epoch, value in wanted]
            self.fetches += 1
            if FLAW == "halting":
                batches = [] if self.fetches % 2 else batches[:1] + [it[:-3] for it in batches[1:2]]
            if FLAW == "wrong-checksum":
                batches = [it[:17] + bytes(4) + it[21:] for it in batches]
            return {"Records": b"".join(batches)}
        is_unknown = FLAW == "no-empty-epoch" and all(it.epoch < asked["LeaderEpoch"] for it in self.log)
        epoch, end = (-1, -1) if is_unknown else self.end_of(asked["LeaderEpoch"])
        return {"LeaderEpoch": epoch, "EndOffset": end}

    def follow(self, state: Json, leader: wire.Client) -> None:
        is_checked, own_id = False, {"consumer": -1, "other-id": 7}.get(FLAW, 1)
        while not (FLAW == "idle" and self.log and not is_checked):
            is_checked |= not self.log
            asked = {"FetchOffset": len(self.log)} if is_checked else {"LeaderEpoch": self.log[-1].epoch}
            asked["CurrentLeaderEpoch"] = state["leader_epoch"] + (FLAW == "epoch-too-high")
            topic = {"Topic": state["topic"], "Partitions": [asked | {"PartitionMaxBytes": 200}]}
            api, version = ("Fetch", 11) if is_checked else ("OffsetForLeaderEpoch", 2)
            reply = leader.call(api, version, {"ReplicaId": own_id, "Topics": [topic], "MaxWaitMs": 500})
            [part] = reply["Responses" if is_checked else "Topics"][0]["Partitions"]
            with LOCK:
                if self.state is not state or state["topic"] not in PARTITIONS:
                    return
                if part["ErrorCode"]:
                    continue
                if is_checked:
                    self.log += records.read_records(part["Records"])
                    continue
                epoch, end = self.end_of(part["LeaderEpoch"])
                own = {"copies-again": 0, "offset-only": len(self.log)}.get(FLAW, end)
                del self.log[min(own, part["EndOffset"]) :]
                is_checked = epoch == part["LeaderEpoch"] or FLAW == "offset-only"


def serve(request: wire.Request) -> None:
    [topic] = request.body.get("Topics") or request.body["TopicData"]
    [asked] = topic.get("Partitions") or topic["PartitionData"]
    name = topic.get("Topic") or topic["Name"]
    parts = [PARTITIONS[name].answer(request.api, asked)]
    result = {"Name": name, "Topic": name, "Partitions": parts, "PartitionResponses": parts}
    request.respond(dict.fromkeys(("Responses", "Topics"), [result]))


def main() -> None:
    wire.load_schemas(os.environ["FENCEPOST_KAFKA_JARS"].split(os.pathsep))
    ports = {peer["id"]: peer["port"] for peer in json.loads(input())["peers"]}
    print(json.dumps({"port": wire.listen(serve), "fetch_version": 11}), flush=True)
    for state in map(json.loads, sys.stdin):
        with LOCK:
            partition = PARTITIONS.get(state["topic"], Partition(state))
            PARTITIONS.clear()
            PARTITIONS[state["topic"]], partition.state = partition, state
        if port := ports.get(state["leader"]):
            threading.Thread(target=partition.follow, args=(state, wire.Client(port)), daemon=True).start()
        print("{}", flush=True)


FLAW, LOCK = sys.argv[1], threading.Lock()
PARTITIONS: dict[str, Partition] = {}
main()
