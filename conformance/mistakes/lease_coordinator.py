"""A group coordinator that hands out a lease per partition.

Its epochs come from one counter, and its assignor is sticky. It writes its state to a store as JSON, and a fail-over
keeps nothing else.
"""

import json
from dataclasses import asdict, dataclass, field
from typing import Any

from lines import Json, KafkaError, Perform, serve


@dataclass
class Member:
    epoch: int = 0
    topics: list[str] = field(default_factory=list)
    reported: list[str] = field(default_factory=list)


@dataclass
class Lease:
    holder: str
    since: int
    # The epoch that has told the holder to give the partition up.
    revoked_at: int | None = None


@dataclass
class Commit:
    value: Any
    number: int


class Coordinator:
    def __init__(self, topics: dict[str, int]) -> None:
        self.partitions = {f"{topic}-{index}": topic for topic, count in topics.items() for index in range(count)}
        self.store: dict[str, str] = {}
        self.load()

    def load(self) -> None:
        stored = {key: json.loads(text) for key, text in self.store.items()}
        self.clock: int = stored.get("clock", 0)
        self.commits: int = stored.get("commits", 0)
        self.members = {name: Member(**it) for name, it in stored.get("members", {}).items()}
        self.leases = {partition: Lease(**it) for partition, it in stored.get("leases", {}).items()}
        self.target: dict[str, str] = stored.get("target", {})
        self.offsets = {partition: Commit(**it) for partition, it in stored.get("offsets", {}).items()}
        self.staged = {
            producer: {partition: Commit(**it) for partition, it in commits.items()}
            for producer, commits in stored.get("staged", {}).items()
        }

    def save(self, *names: str) -> None:
        for name in names:
            self.store[name] = json.dumps(getattr(self, name), default=asdict)

    def save_group(self) -> None:
        self.save("clock", "members", "leases", "target")

    def member(self, name: str) -> Member:
        if name not in self.members:
            raise KafkaError("UNKNOWN_MEMBER_ID")
        return self.members[name]

    def rebalance(self) -> None:
        """A partition stays with its member, unless another subscriber has at least two fewer."""
        self.target = {partition: name for partition, name in self.target.items() if self.wants(name, partition)}
        for partition in self.partitions:
            loads = {name: list(self.target.values()).count(name) for name in self.members}
            subscribers = [name for name in self.members if self.wants(name, partition)]
            if not subscribers:
                continue
            lightest = min(subscribers, key=loads.__getitem__)
            if partition not in self.target or loads[self.target[partition]] > loads[lightest] + 1:
                self.target[partition] = lightest

    def wants(self, name: str, partition: str) -> bool:
        return name in self.members and self.partitions[partition] in self.members[name].topics

    def held_by(self, name: str) -> dict[str, Lease]:
        return {partition: lease for partition, lease in self.leases.items() if lease.holder == name}

    def remove(self, name: str) -> None:
        self.members.pop(name, None)
        for partition in self.held_by(name):
            del self.leases[partition]
        self.rebalance()

    def heartbeat(self, request: Json) -> Json:
        name, epoch = request["member"], request["epoch"]
        if epoch == 0:
            self.remove(name)
            self.members[name] = Member()
        member = self.member(name)
        if epoch > member.epoch:
            raise KafkaError("FENCED_MEMBER_EPOCH")
        if request["owned"] is not None:
            member.reported = request["owned"]
        if request.get("topics") is not None and request["topics"] != member.topics:
            member.topics = request["topics"]
            self.rebalance()
        for partition, lease in self.held_by(name).items():
            if lease.revoked_at is not None and epoch >= lease.revoked_at and partition not in member.reported:
                del self.leases[partition]
        if self.reconcile(name) or epoch == 0:
            self.clock += 1
            member.epoch = self.clock
        self.save_group()
        assigned = [partition for partition, lease in self.held_by(name).items() if lease.revoked_at is None]
        return {"epoch": member.epoch, "assigned": assigned}

    def reconcile(self, name: str) -> bool:
        """Moves the member's leases towards the target. Returns true if that needs the next epoch."""
        has_changed = False
        for partition, lease in self.held_by(name).items():
            if self.target.get(partition) != name and lease.revoked_at is None:
                lease.revoked_at = self.clock + 1
                has_changed = True
            elif self.target.get(partition) == name and lease.revoked_at is not None:
                lease.revoked_at = None
                has_changed = True
        for partition, wanted_by in self.target.items():
            if wanted_by == name and partition not in self.leases:
                self.leases[partition] = Lease(name, self.clock + 1)
                has_changed = True
        return has_changed

    def leave(self, request: Json) -> Json:
        self.remove(request["member"])
        self.save_group()
        return {"epoch": -1}

    def expire(self, request: Json) -> None:
        self.remove(request["member"])
        self.save_group()

    def fail_over(self, _: Json) -> None:
        self.load()

    def admit(self, request: Json) -> dict[str, Commit]:
        name, epoch = request["member"], request["epoch"]
        if not (epoch < 0 and not self.members):
            member = self.member(name)
            for partition in request["offsets"]:
                lease = self.leases.get(partition)
                if lease is None or lease.holder != name or not lease.since <= epoch <= member.epoch:
                    raise KafkaError("STALE_MEMBER_EPOCH")
        self.commits += 1
        return {partition: Commit(value, self.commits) for partition, value in request["offsets"].items()}

    def apply(self, commits: dict[str, Commit]) -> None:
        for partition, commit in commits.items():
            if partition not in self.offsets or self.offsets[partition].number < commit.number:
                self.offsets[partition] = commit

    def commit(self, request: Json) -> Json:
        self.apply(self.admit(request))
        self.save("commits", "offsets")
        return {"committed": list(request["offsets"])}

    def txn_commit(self, request: Json) -> Json:
        commits = self.admit(request)
        self.staged.setdefault(request["producer"], {}).update(commits)
        self.save("commits", "staged")
        return {"staged": list(commits)}

    def end_transaction(self, request: Json) -> None:
        commits = self.staged.pop(request["producer"], {})
        if request["result"] == "commit":
            self.apply(commits)
        self.save("offsets", "staged")

    def fetch(self, request: Json) -> Json:
        offsets, refused = {}, {}
        for partition in request["partitions"]:
            if request["require_stable"] and any(partition in commits for commits in self.staged.values()):
                refused[partition] = "UNSTABLE_OFFSET_COMMIT"
            else:
                offsets[partition] = self.offsets[partition].value if partition in self.offsets else None
        return {"offsets": offsets, "refused": refused}


def reset(configure: Json) -> Perform:
    coordinator = Coordinator(configure["topics"])
    return lambda _, operation, request: getattr(coordinator, operation)(request)


serve("leases", "fencing", ["timers", "transactions", "leader_epochs"], reset)
