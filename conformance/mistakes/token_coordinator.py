"""A group coordinator that fences with one token per partition.

There is no group epoch. Each member has its own counter, which rises by one with each new assignment and is never
reused, not even after the member has left. A partition is held under a lease, whose token is the holder's epoch at the
grant. A member gets its next assignment only once it has echoed the last one, so a lost response is simply sent again.
Every change is written through to a key-value store, from which a new coordinator is built in a fail-over.
"""

import json
import sys
from dataclasses import asdict, dataclass
from typing import Any

type Json = dict[str, Any]
type Store = dict[tuple[str, str], str]


class Refusal(Exception):
    """A request is refused with one of Kafka's error names."""


@dataclass
class Member:
    epoch: int
    topics: list[str]
    active: bool


@dataclass
class Lease:
    holder: str
    token: int
    recalled_at: int | None = None


@dataclass
class Offset:
    serial: int
    value: Any


class Coordinator:
    def __init__(self, topics: dict[str, int], store: Store) -> None:
        self.topics = topics
        self.store = store
        self.members: dict[str, Member] = {}
        self.leases: dict[str, Lease] = {}
        self.offsets: dict[str, Offset] = {}
        self.staged: dict[str, dict[str, Offset]] = {}
        self.serial = 0
        for (table, key), text in store.items():
            row = json.loads(text)
            match table:
                case "member":
                    self.members[key] = Member(**row)
                case "lease":
                    self.leases[key] = Lease(**row)
                case "offset":
                    self.offsets[key] = Offset(**row)
                case "staged":
                    self.staged[key] = {partition: Offset(**fields) for partition, fields in row.items()}
                case "serial":
                    self.serial = row

    def save(self, table: str, key: str, row: object) -> None:
        self.store[table, key] = json.dumps(row, default=asdict)

    def active_member(self, name: str) -> Member:
        member = self.members.get(name)
        if member is None or not member.active:
            raise Refusal("UNKNOWN_MEMBER_ID")
        return member

    def leases_of(self, name: str) -> dict[str, Lease]:
        return {partition: lease for partition, lease in self.leases.items() if lease.holder == name}

    def free(self, partition: str) -> None:
        del self.leases[partition]
        self.store.pop(("lease", partition), None)

    def free_all(self, name: str) -> None:
        for partition in self.leases_of(name):
            self.free(partition)

    def share_of(self, name: str) -> set[str]:
        """Deals all partitions out in turn to the members that subscribe to them."""
        share = set()
        turn = 0
        for topic, count in sorted(self.topics.items()):
            takers = sorted(other for other, member in self.members.items() if member.active and topic in member.topics)
            for index in range(count):
                if takers and takers[turn % len(takers)] == name:
                    share.add(f"{topic}-{index}")
                turn += 1
        return share

    def advance(self, name: str, member: Member, joining: bool) -> None:
        """Recalls and grants leases under the member's next epoch."""
        share = self.share_of(name)
        held = self.leases_of(name)
        recalls = [partition for partition, lease in held.items() if partition not in share and not lease.recalled_at]
        grants = sorted(share - self.leases.keys())
        if recalls or grants or joining:
            member.epoch += 1
        for partition in recalls:
            held[partition].recalled_at = member.epoch
            self.save("lease", partition, held[partition])
        for partition in grants:
            self.leases[partition] = Lease(name, member.epoch)
            self.save("lease", partition, self.leases[partition])

    def heartbeat(self, name: str, epoch: int, owned: list[str] | None, topics: list[str] | None) -> Json:
        if epoch == 0:
            self.free_all(name)
            member = self.members.setdefault(name, Member(0, [], True))
            member.active = True
        else:
            member = self.active_member(name)
            if not member.epoch - 1 <= epoch <= member.epoch:
                raise Refusal("FENCED_MEMBER_EPOCH")
        if topics is not None:
            member.topics = topics
        if owned is not None:
            for partition, lease in self.leases_of(name).items():
                if lease.recalled_at and lease.recalled_at <= epoch and partition not in owned:
                    self.free(partition)
        if epoch in (0, member.epoch):
            self.advance(name, member, joining=epoch == 0)
        self.save("member", name, member)
        assigned = [partition for partition, lease in self.leases_of(name).items() if not lease.recalled_at]
        return {"epoch": member.epoch, "assigned": sorted(assigned)}

    def remove(self, name: str) -> None:
        if name in self.members:
            self.members[name].active = False
            self.save("member", name, self.members[name])
            self.free_all(name)

    def admit(self, name: str, epoch: int, offsets: Json) -> dict[str, Offset]:
        """Checks the token of each partition, and gives the offsets their place in the order of commits."""
        if name == "" and epoch < 0:
            if any(partition in self.leases for partition in offsets):
                raise Refusal("UNKNOWN_MEMBER_ID")
        else:
            member = self.active_member(name)
            for partition in offsets:
                lease = self.leases.get(partition)
                if lease is None or lease.holder != name or not lease.token <= epoch <= member.epoch:
                    raise Refusal("STALE_MEMBER_EPOCH")
        self.serial += 1
        self.save("serial", "", self.serial)
        return {partition: Offset(self.serial, value) for partition, value in offsets.items()}

    def publish(self, offsets: dict[str, Offset]) -> None:
        for partition, offset in offsets.items():
            if partition not in self.offsets or self.offsets[partition].serial < offset.serial:
                self.offsets[partition] = offset
                self.save("offset", partition, offset)

    def stage(self, producer: str, offsets: dict[str, Offset]) -> None:
        self.staged.setdefault(producer, {}).update(offsets)
        self.save("staged", producer, self.staged[producer])

    def end_transaction(self, producer: str, result: str) -> None:
        offsets = self.staged.pop(producer, {})
        if result == "commit":
            self.publish(offsets)
        self.store.pop(("staged", producer), None)

    def fetch(self, partitions: list[str], require_stable: bool) -> Json:
        answer: Json = {"offsets": {}}
        for partition in partitions:
            if require_stable and any(partition in offsets for offsets in self.staged.values()):
                answer.setdefault("refused", {})[partition] = "UNSTABLE_OFFSET_COMMIT"
            else:
                offset = self.offsets.get(partition)
                answer["offsets"][partition] = offset.value if offset else None
        return answer


class Driver:
    def __init__(self) -> None:
        self.group = Coordinator({}, {})

    def step(self, operation: Json) -> Json:
        group = self.group
        answer: Json
        match operation:
            case {"heartbeat": request}:
                answer = group.heartbeat(request["member"], request["epoch"], request["owned"], request.get("topics"))
            case {"leave": request}:
                group.remove(request["member"])
                answer = {"epoch": -1}
            case {"commit": request}:
                group.publish(group.admit(request["member"], request["epoch"], request["offsets"]))
                answer = {"committed": sorted(request["offsets"])}
            case {"txn_commit": request}:
                group.stage(request["producer"], group.admit(request["member"], request["epoch"], request["offsets"]))
                answer = {"staged": sorted(request["offsets"])}
            case {"end_transaction": request}:
                group.end_transaction(request["producer"], request["result"])
                answer = {}
            case {"fetch": request}:
                answer = group.fetch(request["partitions"], request["require_stable"])
            case {"expire": {"timer": "session", "member": name}}:
                group.remove(name)
                return {"ok": {}}
            case {"fail_over": _}:
                self.group = Coordinator(group.topics, group.store)
                return {"ok": {}}
            case _:
                return {"skipped": "not implemented"}
        return {"ok": {"answer": answer}}

    def handle(self, command: Json) -> Json:
        if command["cmd"] == "hello":
            about = {"protocol_version": 0, "name": "token coordinator", "version": "1", "protocols": ["fencing"]}
            return {"hello": about | {"kinds": ["wire"], "features": ["timers", "leader_epochs", "transactions"]}}
        if command["cmd"] == "reset":
            self.group = Coordinator(command["configure"]["topics"], {})
            return {"ok": {}}
        try:
            return self.step(command["do"])
        except Refusal as refusal:
            return {"error": str(refusal)}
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
