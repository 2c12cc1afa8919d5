"""Replicas whose leader pushes its records, with Raft's check of the previous record. It commits with the whole ISR."""

from typing import Any

from lines import Json, Perform, serve

RECORDS_PER_MESSAGE = 4


class Replica:
    def __init__(self, name: str) -> None:
        self.name = name
        # The disk has the epoch and the id of each record, and the high watermark of the last clean shutdown.
        self.log: list[tuple[int, str]] = []
        self.checkpoint = 0
        self.start()

    def start(self) -> None:
        self.leader, self.epoch, self.epoch_start = "", -1, 0
        self.isr: list[str] = []
        self.next: dict[str, int] = {}
        self.matched: dict[str, int] = {}
        self.committed = min(self.checkpoint, len(self.log))
        self.checkpoint = 0
        self.lowest_cut = len(self.log)

    def apply(self, record: Json) -> None:
        # A follower may have lost records while it was outside the ISR.
        self.matched = {peer: end for peer, end in self.matched.items() if peer in self.isr}
        if record["leader_epoch"] > self.epoch:
            self.leader, self.epoch = record["leader"], record["leader_epoch"]
            self.epoch_start = len(self.log)
            self.next = {}
            self.matched = {}
            if self.leader != self.name:
                self.committed = 0
        self.isr = record["isr"]
        self.commit()

    def produce(self, ids: list[str]) -> None:
        self.log += [(self.epoch, value) for value in ids]
        self.commit()

    def commit(self) -> None:
        if self.leader == self.name:
            ends = [self.matched.get(peer, 0) for peer in self.isr if peer != self.name]
            self.committed = max(self.committed, min([len(self.log), *ends]))

    def cut(self, offset: int) -> None:
        del self.log[offset:]
        self.committed = min(self.committed, offset)
        self.lowest_cut = min(self.lowest_cut, offset)

    def epoch_before(self, offset: int) -> int:
        return self.log[offset - 1][0] if offset else -1

    def send(self, peer: str) -> Json | None:
        if self.leader != self.name:
            return None
        offset = self.next.setdefault(peer, len(self.log))
        return {
            "epoch": self.epoch,
            "offset": offset,
            "previous": self.epoch_before(offset),
            "records": self.log[offset : offset + RECORDS_PER_MESSAGE],
            "epoch_start": self.epoch_start,
            "committed": self.committed,
        }

    def receive(self, sender: str, message: Json) -> Json | None:
        if "records" in message:
            return self.append(message) if message["epoch"] == self.epoch else None
        if message["epoch"] == self.epoch:
            self.note_response(sender, message)
        return None

    def append(self, message: Json) -> Json:
        offset = message["offset"]
        if offset > len(self.log):
            return {"epoch": self.epoch, "retry_at": len(self.log)}
        if self.epoch_before(offset) != message["previous"]:
            epochs = [epoch for epoch, _ in self.log]
            return {"epoch": self.epoch, "retry_at": epochs.index(self.epoch_before(offset))}
        for position, (epoch, value) in enumerate(message["records"], offset):
            if position < len(self.log) and self.log[position][0] != epoch:
                self.cut(position)
            if position == len(self.log):
                self.log.append((epoch, value))
        end = offset + len(message["records"])
        # The leader has no older record above the start of its epoch.
        if message["epoch_start"] <= end < len(self.log) and self.log[end][0] < self.epoch:
            self.cut(end)
        self.committed = max(self.committed, min(message["committed"], end))
        return {"epoch": self.epoch, "matched": end}

    def note_response(self, sender: str, message: Json) -> None:
        if "retry_at" in message:
            self.next[sender] = min(message["retry_at"], len(self.log))
            return
        self.next[sender] = message["matched"]
        self.matched[sender] = max(self.matched.get(sender, 0), message["matched"])
        self.commit()

    def records(self) -> list[tuple[int, int, str]]:
        return [(offset, epoch, value) for offset, (epoch, value) in enumerate(self.log)]


class Cluster:
    def __init__(self, configure: Json) -> None:
        self.replicas = {name: Replica(name) for name in configure["brokers"]}
        self.rounds = configure["convergence_rounds"]

    def push(self, leader: Replica, follower: Replica, snapshots: list[Json]) -> None:
        """Replicates until nothing changes."""
        for _ in range(self.rounds):
            message = leader.send(follower.name)
            response = message and follower.receive(leader.name, message)
            snapshots.append(snapshot(leader, follower))
            if response:
                leader.receive(follower.name, response)
            snapshots.append(snapshot(leader, follower))
            if leader.send(follower.name) == message:
                return

    def follow(self, follower: Replica, record: Json) -> Json:
        leader = self.replicas[record["leader"]]
        follower.lowest_cut = len(follower.log)
        snapshots = [snapshot(leader, follower)]
        follower.apply(record)
        self.push(leader, follower, snapshots)
        return {"records": follower.records(), "kept_below": follower.lowest_cut, "snapshots": snapshots}

    def perform(self, broker: str, operation: str, value: Any) -> Json | None:
        if operation == "replicate":
            for name in value["to"]:
                self.push(self.replicas[value["from"]], self.replicas[name], [])
            return None
        replica = self.replicas[broker]
        match operation:
            case "metadata":
                replica.apply(value[0])
            case "produce":
                replica.produce(value["records"])
            case "follow":
                return self.follow(replica, value)
            case "stop":
                replica.checkpoint = replica.committed
            case "crash":
                pass
            case "start":
                del replica.log[value.get("keep", len(replica.log)) :]
                replica.start()
            case "send":
                return show(replica, replica.send(value))
            case "receive":
                return show(replica, replica.receive(value["from"], value["message"]))
            case "inspect":
                return show(replica, None)
            case _:
                raise NotImplementedError(operation)
        return None


def snapshot(leader: Replica, follower: Replica) -> Json:
    marks = {"high_watermark": follower.committed, "leader_high_watermark": leader.committed}
    return {"records": follower.records(), **marks}


def show(replica: Replica, message: Json | None) -> Json:
    return {"records": replica.records(), "high_watermark": replica.committed, "message": message}


def reset(configure: Json) -> Perform:
    if "convergence_rounds" not in configure:
        raise NotImplementedError("Kafka's messages")
    return Cluster(configure).perform


FEATURES = ["cluster", "convergence", "high_watermarks", "restart", "power_loss", "network", "late_responses"]
serve("pushing", "replication", FEATURES, reset)
