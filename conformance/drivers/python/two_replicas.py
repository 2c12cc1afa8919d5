"""A driver for the outcome of replication (docs/guide/test-a-replica.md). Replace `Replica` with yours."""

import json
import sys
from typing import Any

Json = dict[str, Any]
HELLO: Json = {"protocol_version": 0, "name": "two replicas", "version": "1", "protocols": ["replication"]}
HELLO["kinds"] = ["wire"]
HELLO |= {"features": ["cluster", "convergence", "restart", "power_loss", "network", "high_watermarks"]}


class Replica:
    def __init__(self) -> None:
        self.log: list[tuple[int, int, str]] = []  # Each record is its offset, leader epoch and id.
        self.epoch, self.high_watermark, self.kept_below = -1, 0, 0
        self.leader = ""
        self.positions: dict[str, int] = {}
        self.snapshots: list[Json] = []

    def apply(self, record: Json) -> None:
        self.leader = record["leader"]
        self.epoch = record["leader_epoch"]
        self.positions = {member: 0 for member in record["isr"] if member != record["leader"]}

    def append(self, ids: list[str]) -> None:
        self.log += [(offset, self.epoch, value) for offset, value in enumerate(ids, len(self.log))]

    def commit(self) -> None:
        self.high_watermark = max(self.high_watermark, min([len(self.log), *self.positions.values()]))

    def end_of(self, epoch: int) -> tuple[int, int]:
        """The largest epoch of this log up to `epoch`, and its end offset."""
        return max(((own, offset + 1) for offset, own, _ in self.log if own <= epoch), default=(epoch, 0))

    def truncate(self, offset: int) -> None:
        del self.log[offset:]
        self.high_watermark, self.kept_below = min(self.high_watermark, offset), min(self.kept_below, offset)

    def snapshot(self, leader: Replica) -> None:
        """Only the feature `high_watermarks` needs this."""
        marks = {"high_watermark": self.high_watermark, "leader_high_watermark": leader.high_watermark}
        if (state := {"records": list(self.log), **marks}) not in self.snapshots[-1:]:
            self.snapshots.append(state)

    def fetch(self, name: str, leader: Replica) -> None:
        """One request and its response."""
        last_epoch = self.log[-1][1] if self.log else -1
        epoch, end = leader.end_of(last_epoch)
        if epoch < last_epoch or end < len(self.log):
            self.truncate(min(end, self.end_of(epoch)[1]))
            return
        if name in leader.positions:
            leader.positions[name] = len(self.log)
        leader.commit()
        self.snapshot(leader)  # The response may still be lost here.
        self.log += leader.log[len(self.log) :]
        self.high_watermark = leader.high_watermark

    def start(self, keep: int) -> None:
        """Only the log and the high watermark are on the disk. A power loss keeps the records below `keep`."""
        self.leader, self.epoch, self.positions = "", -1, {}
        self.truncate(keep)

    def message(self) -> Json:
        """To reuse `fetch`, a message has a copy of its sender. Yours can be any JSON value, such as encoded bytes."""
        return {"epoch": self.epoch, "log": self.log, "committed": self.high_watermark, "positions": self.positions}

    def receive(self, name: str, sender: str, message: Json) -> Json | None:
        """Handles a request or a response, which may be late. Returns the response to a request."""
        if message["epoch"] != self.epoch:  # KIP-320
            return None
        peer = Replica()
        peer.log, peer.high_watermark = list(map(tuple, message["log"])), message["committed"]
        peer.positions = message["positions"]
        if "is_response" not in message:
            peer.fetch(sender, self)
            return self.message() | {"is_response": True}
        self.fetch(name, peer)
        return None

    def show(self, message: Json | None) -> Json:
        return {"ok": {"answer": {"records": self.log, "high_watermark": self.high_watermark, "message": message}}}


def perform(replicas: dict[str, Replica], rounds: int, name: str, operation: Json) -> Json:
    match operation:
        case {"at": str(at), "do": inner}:  # A setup operation names its own broker.
            return perform(replicas, rounds, at, inner)
        case {"metadata": [record]}:
            replicas[name].apply(record)
            if record["leader"] == name:
                replicas[name].commit()
        case {"produce": {"records": ids}}:
            replicas[name].append(ids)
            replicas[name].commit()
        case {"replicate": {"from": source, "to": [name]}}:
            for _ in range(rounds):
                replicas[name].fetch(name, replicas[source])
        case {"follow": record}:
            follower, leader = replicas[name], replicas[record["leader"]]
            follower.kept_below, snapshots = len(follower.log), follower.snapshots
            snapshots.clear()
            follower.snapshot(leader)
            follower.apply(record)
            for _ in range(rounds):
                before = len(snapshots)
                follower.fetch(name, replicas[record["leader"]])
                follower.snapshot(leader)
                if len(snapshots) == before:
                    break
            answer = {"records": follower.log, "kept_below": follower.kept_below, "snapshots": snapshots}
            return {"ok": {"answer": answer}}
        case {"stop": _} | {"crash": _}:
            pass
        case {"start": start}:
            replicas[name].start(start.get("keep", len(replicas[name].log)))
        case {"send": peer}:
            return replicas[name].show(replicas[name].message() if peer == replicas[name].leader else None)
        case {"receive": {"from": sender, "message": message}}:
            return replicas[name].show(replicas[name].receive(name, sender, message))
        case {"inspect": _}:
            return replicas[name].show(None)
        case _:
            return {"skipped": "this driver lacks the operation"}
    return {"ok": {}}


for command in map(json.loads, sys.stdin):
    response = {key: command[key] for key in ("trace", "at") if key in command}
    match command:
        case {"cmd": "hello"}:
            response["hello"] = HELLO
        case {"cmd": "reset", "configure": {"brokers": names, "convergence_rounds": limit}}:
            cluster, max_rounds, response["ok"] = {name: Replica() for name in names}, limit, {}
        case {"cmd": "reset"}:
            response["skipped"] = "the trace compares single messages"
        case {"cmd": "step"}:
            response |= perform(cluster, max_rounds, command.get("broker", ""), command["do"])
        case _:
            break
    print(json.dumps(response), flush=True)
