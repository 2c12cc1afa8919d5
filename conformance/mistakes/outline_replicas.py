"""Replicas that compare outlines of their logs.

An outline lists each run of records of one leader epoch as [epoch, end offset]. A follower sends its whole outline
with every pull, so the leader finds the common prefix in one step, and there is no separate truncation phase. The
reply is a patch: keep this prefix, and append these records. Each pull has a stamp of the follower's boot number and
a serial number. A leader ignores a pull that is older than one it has seen, and a follower applies only the patch for
its latest pull, once, so the transport needs no connections. The leader commits what the whole ISR has.
The log, the high watermark and the newest partition epoch are written through to the disk.
"""

import json
import sys
from dataclasses import dataclass, field
from typing import Any

type Json = dict[str, Any]
type Record = tuple[int, str]  # leader epoch, id
type Outline = list[tuple[int, int]]

FEATURES = ["cluster", "convergence", "high_watermarks", "restart", "power_loss", "network", "late_responses"]
PATCH_RECORDS = 32


@dataclass
class Disk:
    log: list[Record] = field(default_factory=list)
    high_watermark: int = 0
    partition_epoch: int = -1
    boots: int = 0

    def cut(self, end: int) -> None:
        del self.log[end:]
        self.high_watermark = min(self.high_watermark, end)


def outline_of(log: list[Record]) -> Outline:
    return list({epoch: offset + 1 for offset, (epoch, _) in enumerate(log)}.items())


def common_prefix(ours: Outline, theirs: Outline) -> int:
    common = 0
    for (our_epoch, our_end), (their_epoch, their_end) in zip(ours, theirs, strict=False):
        if our_epoch != their_epoch:
            break
        common = min(our_end, their_end)
        if our_end != their_end:
            break
    return common


class Replica:
    def __init__(self, name: str, disk: Disk, min_isr: int) -> None:
        disk.boots += 1
        self.name, self.disk, self.min_isr = name, disk, min_isr
        self.view: Json = {"leader": None, "leader_epoch": -1, "isr": []}
        self.serial = 0
        self.awaited: list[int] | None = None
        self.matched: dict[str, int] = {}
        self.stamps: dict[str, list[int]] = {}

    @property
    def leads(self) -> bool:
        return bool(self.view["leader"] == self.name)

    def learn(self, view: Json) -> None:
        if view["partition_epoch"] < self.disk.partition_epoch:
            return
        self.disk.partition_epoch = view["partition_epoch"]
        if view["leader_epoch"] != self.view["leader_epoch"]:
            self.matched.clear()
            self.awaited = None
        for joiner in set(view["isr"]) - set(self.view["isr"]):
            self.matched.pop(joiner, None)  # it may have lost records while it was out
        self.view = view
        self.commit()

    def commit(self) -> None:
        if self.leads and len(self.view["isr"]) >= self.min_isr:
            ends = [self.matched.get(peer, 0) for peer in self.view["isr"] if peer != self.name]
            self.disk.high_watermark = max(self.disk.high_watermark, min([len(self.disk.log), *ends]))

    def produce(self, ids: list[str]) -> None:
        self.disk.log.extend((self.view["leader_epoch"], each) for each in ids)
        self.commit()

    def pull(self, peer: str) -> Json | None:
        if self.leads or peer != self.view["leader"]:
            return None
        self.serial += 1
        self.awaited = [self.disk.boots, self.serial]
        return {"epoch": self.view["leader_epoch"], "stamp": self.awaited, "outline": outline_of(self.disk.log)}

    def on_pull(self, peer: str, pull: Json) -> Json | None:
        if not self.leads or pull["epoch"] != self.view["leader_epoch"]:
            return None
        if pull["stamp"] < self.stamps.get(peer, []):
            return None
        self.stamps[peer] = pull["stamp"]
        keep = common_prefix(outline_of(self.disk.log), pull["outline"])
        self.matched[peer] = keep
        self.commit()
        records = self.disk.log[keep : keep + PATCH_RECORDS]
        return {"stamp": pull["stamp"], "keep": keep, "records": records, "committed": self.disk.high_watermark}

    def on_patch(self, patch: Json) -> None:
        if patch["stamp"] != self.awaited:
            return
        self.awaited = None
        self.disk.cut(patch["keep"])
        self.disk.log.extend((epoch, each) for epoch, each in patch["records"])
        self.disk.high_watermark = max(self.disk.high_watermark, min(patch["committed"], len(self.disk.log)))

    def receive(self, peer: str, message: Json) -> Json | None:
        if "outline" in message:
            return self.on_pull(peer, message)
        self.on_patch(message)
        return None

    def show(self) -> Json:
        records = [[offset, epoch, each] for offset, (epoch, each) in enumerate(self.disk.log)]
        return {"records": records, "high_watermark": self.disk.high_watermark}


class Cluster:
    """The driver's side: it holds the replicas, and carries their messages in `follow` and `replicate`."""

    def __init__(self, settings: Json) -> None:
        self.rounds: int = settings["convergence_rounds"]
        self.replicas = {name: Replica(name, Disk(), settings.get("min_isr", 1)) for name in settings["brokers"]}

    def follow(self, follower: Replica, view: Json) -> Json:
        leader = self.replicas[view["leader"]]
        snapshots: list[Json] = []

        def snapshot() -> None:
            now = follower.show() | {"leader_high_watermark": leader.disk.high_watermark}
            if snapshots[-1:] != [now]:
                snapshots.append(now)

        snapshot()
        follower.learn(view)
        for _ in range(self.rounds):
            seen = len(snapshots)
            pull = follower.pull(leader.name)
            patch = leader.receive(follower.name, pull) if pull else None
            snapshot()
            if patch:
                follower.receive(leader.name, patch)
            snapshot()
            if len(snapshots) == seen:
                break
        before = snapshots[0]["records"]
        lost = (i for each in snapshots for i, record in enumerate(before) if each["records"][i : i + 1] != [record])
        kept_below = min(lost, default=len(before))
        return {"records": follower.show()["records"], "kept_below": kept_below, "snapshots": snapshots}

    def step(self, name: str | None, operation: Json) -> Json:
        match operation:
            case {"at": broker, "do": inner}:
                return self.step(broker, inner)
            case {"replicate": {"from": leader, "to": followers}}:
                for follower in followers * 2:  # the second pass spreads the high watermark
                    self.follow(self.replicas[follower], self.replicas[leader].view)
                return {"ok": {}}
        if name is None:
            return {"skipped": "not implemented"}
        replica = self.replicas[name]
        match operation:
            case {"metadata": views}:
                for view in views:
                    replica.learn(view)
            case {"produce": {"records": ids}}:
                if not replica.leads:
                    return {"error": "NOT_LEADER_OR_FOLLOWER"}
                replica.produce(ids)
            case {"follow": view}:
                return {"ok": {"answer": self.follow(replica, view)}}
            case {"stop": _} | {"crash": _}:
                self.replicas[name] = Replica(name, replica.disk, replica.min_isr)  # inert until it has metadata
            case {"start": options}:
                if "keep" in options:
                    replica.disk.cut(options["keep"])
            case {"send": peer}:
                return {"ok": {"answer": {"message": replica.pull(peer)} | replica.show()}}
            case {"receive": {"from": peer, "message": message}}:
                return {"ok": {"answer": {"message": replica.receive(peer, message)} | replica.show()}}
            case {"inspect": _}:
                return {"ok": {"answer": replica.show()}}
            case _:
                return {"skipped": "not implemented"}
        return {"ok": {}}


def main() -> None:
    cluster = Cluster({"brokers": [], "convergence_rounds": 0})
    for line in sys.stdin:
        command = json.loads(line)
        response: Json = {"ok": {}}
        match command:
            case {"cmd": "bye"}:
                return
            case {"cmd": "hello"}:
                about = {"protocol_version": 0, "name": "outline replicas", "version": "1", "kinds": ["wire"]}
                response = {"hello": about | {"protocols": ["replication"], "features": FEATURES}}
            case {"cmd": "reset", "configure": {"convergence_rounds": _} as settings}:
                cluster = Cluster(settings)
            case {"cmd": "reset"}:
                response = {"skipped": "these replicas do not use Kafka's messages"}
            case _:
                response = cluster.step(command.get("broker"), command.get("do", {}))
        print(json.dumps({key: command[key] for key in ("trace", "at") if key in command} | response), flush=True)


if __name__ == "__main__":
    main()
