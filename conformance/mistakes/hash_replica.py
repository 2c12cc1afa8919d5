"""A replica that finds the divergence by bisecting a hash chain.

Each prefix of a log has a digest. A follower offers the digest of one prefix, and the leader says whether it has the
same one. The follower narrows the range between its longest matching and its shortest differing prefix, and cuts its
log once they are neighbours. A match of the whole log also brings new records. Leader epochs only fence messages.
Records reach the disk at once, but the high watermark does so only in a clean shutdown or when it falls.
"""

import hashlib
import json
import sys
from dataclasses import dataclass, field
from typing import Any

type Json = dict[str, Any]
type Record = tuple[int, str]

RECORDS_PER_REPLY = 128


@dataclass
class Disk:
    records: list[Record] = field(default_factory=list)
    checkpoint: int = 0


def link(digest: str, record: Record) -> str:
    epoch, name = record
    return hashlib.blake2b(f"{digest}/{epoch}/{name}".encode(), digest_size=8).hexdigest()


class Replica:
    def __init__(self, name: str, disk: Disk) -> None:
        self.name = name
        self.disk = disk
        self.log = disk.records
        self.chain = [""]
        for record in self.log:
            self.chain.append(link(self.chain[-1], record))
        disk.checkpoint = min(disk.checkpoint, len(self.log))
        self.high_watermark = disk.checkpoint
        self.leader: str | None = None
        self.epoch = -1
        self.partition_epoch: int = -1
        # As a leader: the partition epoch at which each member entered the ISR, and its matching prefix.
        self.in_sync_since: dict[str, int] = {}
        self.positions: dict[str, int] = {}
        # As a follower: the longest prefix known to match, and the shortest known to differ.
        self.agreed = 0
        self.disputed: int | None = None

    def shut_down(self) -> None:
        self.disk.checkpoint = self.high_watermark

    def append(self, record: Record) -> None:
        self.log.append(record)
        self.chain.append(link(self.chain[-1], record))

    def cut(self, length: int) -> None:
        del self.log[length:]
        del self.chain[length + 1 :]
        self.high_watermark = min(self.high_watermark, length)
        self.disk.checkpoint = min(self.disk.checkpoint, length)

    def has_prefix(self, length: int, digest: str) -> bool:
        return length <= len(self.log) and self.chain[length] == digest

    def learn(self, state: Json) -> None:
        if state["partition_epoch"] < self.partition_epoch:
            return
        if state["leader_epoch"] != self.epoch:
            self.positions.clear()
            self.in_sync_since.clear()
            self.agreed = 0
            self.disputed = None
        self.leader, self.epoch = state["leader"], state["leader_epoch"]
        self.partition_epoch = state["partition_epoch"]
        entered = {peer: self.partition_epoch for peer in state["isr"]} | self.in_sync_since
        self.in_sync_since = {peer: entered[peer] for peer in state["isr"]}
        self.positions = {peer: length for peer, length in self.positions.items() if peer in state["isr"]}
        self.acknowledge()

    def acknowledge(self) -> None:
        if self.leader == self.name:
            lengths = [self.positions.get(peer, 0) for peer in self.in_sync_since if peer != self.name]
            self.high_watermark = max(self.high_watermark, min([len(self.log), *lengths]))

    def produce(self, names: list[str]) -> None:
        for name in names:
            self.append((self.epoch, name))
        self.acknowledge()

    def offer(self, peer: str) -> Json | None:
        if peer != self.leader or peer == self.name:
            return None
        length = len(self.log) if self.disputed is None else (self.agreed + self.disputed) // 2
        prefix = {"length": length, "digest": self.chain[length]}
        return {"kind": "offer", "epoch": self.epoch, "partition_epoch": self.partition_epoch} | prefix

    def receive(self, peer: str, message: Json) -> Json | None:
        if message["kind"] == "offer":
            return self.on_offer(peer, message)
        self.on_verdict(peer, message)
        return None

    def on_offer(self, peer: str, offer: Json) -> Json | None:
        if self.leader != self.name or offer["epoch"] != self.epoch:
            return None
        length = offer["length"]
        same = self.has_prefix(length, offer["digest"])
        # An offer from before the follower entered the ISR may describe records that it has lost since.
        current = peer in self.in_sync_since and offer["partition_epoch"] >= self.in_sync_since[peer]
        if same and current:
            self.positions[peer] = max(self.positions.get(peer, 0), length)
            self.acknowledge()
        records = self.log[length : length + RECORDS_PER_REPLY] if same else []
        return offer | {"kind": "verdict", "same": same, "records": records, "high_watermark": self.high_watermark}

    def on_verdict(self, peer: str, verdict: Json) -> None:
        if peer != self.leader or verdict["epoch"] != self.epoch:
            return
        length = verdict["length"]
        if not self.has_prefix(length, verdict["digest"]):
            return
        if verdict["same"]:
            self.agreed = max(self.agreed, length)
        elif self.disputed is None or length < self.disputed:
            self.disputed = length
        if self.disputed == self.agreed + 1:
            self.cut(self.agreed)
            self.disputed = None
        if verdict["same"] and length == len(self.log):
            for epoch, name in verdict["records"]:
                self.append((epoch, name))
            self.agreed = len(self.log)
        self.high_watermark = max(self.high_watermark, min(verdict["high_watermark"], self.agreed))

    def view(self) -> Json:
        records = [[offset, epoch, name] for offset, (epoch, name) in enumerate(self.log)]
        return {"records": records, "high_watermark": self.high_watermark}


class Cluster:
    def __init__(self, names: list[str], rounds: int) -> None:
        self.rounds = rounds
        self.disks = {name: Disk() for name in names}
        self.running = {name: Replica(name, disk) for name, disk in self.disks.items()}

    def follow(self, follower: Replica, leader: Replica, state: Json | None) -> Json:
        """Lets the follower talk to the leader without faults, and reports what happened to its log."""
        snapshots: list[Json] = []
        kept_below = len(follower.log)

        def observe() -> None:
            nonlocal kept_below
            snapshot: Json = follower.view() | {"leader_high_watermark": leader.high_watermark}
            if snapshots:
                before, after = snapshots[-1]["records"], snapshot["records"]
                while before[:kept_below] != after[:kept_below]:
                    kept_below -= 1
            if snapshots[-1:] != [snapshot]:
                snapshots.append(snapshot)

        observe()
        if state:
            follower.learn(state)
        previous = None
        for _ in range(self.rounds):
            offer = follower.offer(leader.name)
            verdict = leader.receive(follower.name, offer) if offer else None
            observe()
            if verdict is None or verdict == previous:
                break
            follower.receive(leader.name, verdict)
            observe()
            previous = verdict
        return {"records": follower.view()["records"], "kept_below": kept_below, "snapshots": snapshots}

    def step(self, name: str, operation: Json) -> Json:
        match operation:
            case {"at": broker, "do": inner}:
                return self.step(broker, inner)
            case {"metadata": states}:
                for state in states:
                    self.running[name].learn(state)
            case {"produce": request}:
                if self.running[name].leader != name:
                    return {"error": "NOT_LEADER_OR_FOLLOWER"}
                self.running[name].produce(request["records"])
            case {"replicate": {"from": source, "to": targets}}:
                for target in targets * 2:
                    self.follow(self.running[target], self.running[source], None)
            case {"follow": state}:
                return {"ok": {"answer": self.follow(self.running[name], self.running[state["leader"]], state)}}
            case {"stop": _}:
                self.running.pop(name).shut_down()
            case {"crash": _}:
                del self.running[name]
            case {"start": options}:
                if "keep" in options:
                    del self.disks[name].records[options["keep"] :]
                self.running[name] = Replica(name, self.disks[name])
            case {"send": peer}:
                message = self.running[name].offer(peer)
                return {"ok": {"answer": self.running[name].view() | {"message": message}}}
            case {"receive": delivery}:
                message = self.running[name].receive(delivery["from"], delivery["message"])
                return {"ok": {"answer": self.running[name].view() | {"message": message}}}
            case {"inspect": _}:
                return {"ok": {"answer": self.running[name].view()}}
            case _:
                return {"skipped": "not implemented"}
        return {"ok": {}}


class Driver:
    def __init__(self) -> None:
        self.cluster = Cluster([], 0)

    def handle(self, command: Json) -> Json:
        if command["cmd"] == "hello":
            about = {"protocol_version": 0, "name": "hash replica", "version": "1", "protocols": ["replication"]}
            features = [
                "cluster",
                "convergence",
                "restart",
                "power_loss",
                "network",
                "late_responses",
                "high_watermarks",
            ]
            return {"hello": about | {"kinds": ["wire"], "features": features}}
        if command["cmd"] == "reset":
            settings = command["configure"]
            if "convergence_rounds" not in settings:
                return {"skipped": "the messages are not Kafka's"}
            self.cluster = Cluster(settings["brokers"], settings["convergence_rounds"])
            return {"ok": {}}
        try:
            return self.cluster.step(command.get("broker", ""), command["do"])
        except Exception as error:
            return {"error": f"UNKNOWN_SERVER_ERROR\n{error!r}"}


def main() -> None:
    driver = Driver()
    for line in sys.stdin:
        command = json.loads(line)
        if command["cmd"] == "bye":
            break
        echo = {key: command[key] for key in ("trace", "at") if key in command}
        print(json.dumps(echo | driver.handle(command)), flush=True)


if __name__ == "__main__":
    main()
