"""A group coordinator that lends partitions out as leases.

There is no group epoch and no member state machine. A member holds one lease per partition, and draws a ticket from
a group-wide counter whenever one of its leases is granted or recalled. The newest ticket is its member epoch, and all
tickets of its session stay valid. A lease remembers the tickets of its grant and its recall, so a request can only
affect a lease if it was sent after the member knew of it. A recall is never cancelled. The assignor is stateless.
Every change is written through to a table of JSON rows, from which a fail-over builds the next coordinator.
"""

import json
import sys
from dataclasses import asdict, dataclass, field
from typing import Any

type Json = dict[str, Any]
type Offsets = dict[str, tuple[int, Any]]  # partition -> (serial number of the commit, offset)

FEATURES = ["timers", "leader_epochs", "targets", "topics_change", "transactions"]


class RefusedError(Exception):
    """A request is refused with Kafka's name for the error."""


@dataclass
class Lease:
    granted: int
    recalled: int | None = None
    taken_up: bool = False


@dataclass
class Member:
    tickets: list[int]
    topics: list[str]
    leases: dict[str, Lease] = field(default_factory=dict)


@dataclass
class World:
    """What outlives a coordinator."""

    topics: dict[str, int]
    script: dict[str, list[str]] | None = None
    table: dict[tuple[str, str], str] = field(default_factory=dict)


class Coordinator:
    def __init__(self, world: World) -> None:
        self.world = world
        self.counter: int = self.rows("counter").get("", 0)
        self.offsets: Offsets = self.rows("offset")
        self.staged: dict[str, Offsets] = self.rows("staged")
        self.members: dict[str, Member] = {}
        for name, row in self.rows("member").items():
            leases = {partition: Lease(**lease) for partition, lease in row["leases"].items()}
            self.members[name] = Member(row["tickets"], row["topics"], leases)

    def rows(self, kind: str) -> Json:
        return {name: json.loads(row) for (of, name), row in self.world.table.items() if of == kind}

    def save(self, kind: str, name: str, row: object) -> None:
        self.world.table[kind, name] = json.dumps(row)

    def erase(self, kind: str, name: str) -> None:
        self.world.table.pop((kind, name), None)

    def draw(self) -> int:
        self.counter += 1
        self.save("counter", "", self.counter)
        return self.counter

    def share_of(self, name: str) -> set[str]:
        """Deal the partitions out, each to the subscriber that has the fewest so far."""
        if self.world.script is not None:
            return set(self.world.script.get(name, []))
        shares: dict[str, set[str]] = {each: set() for each in self.members}
        for topic, count in sorted(self.world.topics.items()):
            subscribers = sorted(each for each, member in self.members.items() if topic in member.topics)
            for index in range(count if subscribers else 0):
                shares[min(subscribers, key=lambda each: len(shares[each]))].add(f"{topic}-{index}")
        return shares[name]

    def session(self, name: str, ticket: int, error: str) -> Member:
        if name not in self.members:
            raise RefusedError("UNKNOWN_MEMBER_ID")
        if ticket not in self.members[name].tickets:
            raise RefusedError(error)
        return self.members[name]

    def take_back(self, member: Member, ticket: int, owned: list[str] | None) -> None:
        for partition, lease in list(member.leases.items()):
            if owned is not None and partition in owned and ticket >= lease.granted:
                lease.taken_up = True
            in_use = lease.taken_up if owned is None else partition in owned
            if lease.recalled is not None and ticket >= lease.recalled and not in_use:
                del member.leases[partition]

    def lend(self, member: Member, share: set[str]) -> None:
        lent = {partition for other in self.members.values() for partition in other.leases}
        recalls = [lease for p, lease in member.leases.items() if p not in share and lease.recalled is None]
        grants = share - lent
        if recalls or grants:
            ticket = self.draw()
            member.tickets.append(ticket)
            for lease in recalls:
                lease.recalled = ticket
            for partition in sorted(grants):
                member.leases[partition] = Lease(ticket)

    def heartbeat(self, request: Json) -> Json:
        name, ticket = request["member"], request["epoch"]
        if ticket == 0:
            ticket = self.draw()
            self.members[name] = Member([ticket], [])
        member = self.session(name, ticket, "FENCED_MEMBER_EPOCH")
        if request.get("topics") is not None:
            member.topics = request["topics"]
        self.take_back(member, ticket, request["owned"])
        if ticket == member.tickets[-1]:  # otherwise it has missed a response, and gets that again first
            self.lend(member, self.share_of(name))
        self.save("member", name, asdict(member))
        assigned = sorted(partition for partition, lease in member.leases.items() if lease.recalled is None)
        return {"epoch": member.tickets[-1], "assigned": assigned}

    def remove(self, name: str) -> None:
        self.members.pop(name, None)
        self.erase("member", name)

    def admit(self, request: Json) -> Offsets:
        """Check a commit, and number its offsets."""
        name, ticket = request["member"], request["epoch"]
        if not name and ticket < 0:
            if self.members:
                raise RefusedError("UNKNOWN_MEMBER_ID")
        else:
            member = self.session(name, ticket, "STALE_MEMBER_EPOCH")
            leases = [member.leases.get(partition) for partition in request["offsets"]]
            if not all(lease is not None and lease.granted <= ticket for lease in leases):
                raise RefusedError("STALE_MEMBER_EPOCH")
        serial = self.draw()
        return {partition: (serial, offset) for partition, offset in request["offsets"].items()}

    def publish(self, offsets: Offsets) -> None:
        for partition, entry in offsets.items():
            if partition not in self.offsets or self.offsets[partition][0] < entry[0]:
                self.offsets[partition] = entry
                self.save("offset", partition, entry)

    def fetch(self, partitions: list[str], stable: bool) -> Json:
        pending = {partition for offsets in self.staged.values() for partition in offsets} if stable else set()
        found = {p: self.offsets[p][1] if p in self.offsets else None for p in partitions if p not in pending}
        refused = {p: "UNSTABLE_OFFSET_COMMIT" for p in partitions if p in pending}
        return {"offsets": found} | ({"refused": refused} if refused else {})

    def step(self, operation: Json) -> Json:
        answer: Json | None = None
        match operation:
            case {"heartbeat": request}:
                answer = self.heartbeat(request)
            case {"leave": {"member": name}}:
                self.remove(name)
                answer = {"epoch": -1}
            case {"expire": {"timer": "session", "member": name}}:
                self.remove(name)
            case {"commit": request}:
                self.publish(self.admit(request))
                answer = {"committed": sorted(request["offsets"])}
            case {"txn_commit": {"producer": producer} as request}:
                self.staged[producer] = self.staged.get(producer, {}) | self.admit(request)
                self.save("staged", producer, self.staged[producer])
                answer = {"staged": sorted(request["offsets"])}
            case {"end_transaction": {"producer": producer, "result": result}}:
                offsets = self.staged.pop(producer, {})
                if result == "commit":
                    self.publish(offsets)
                self.erase("staged", producer)
                answer = {}
            case {"fetch": request}:
                answer = self.fetch(request["partitions"], request["require_stable"])
            case {"target": script}:
                self.world.script = script
            case {"topics": topics}:
                self.world.topics = topics
            case _:
                return {"skipped": "not implemented"}
        return {"ok": {} if answer is None else {"answer": answer}}


def main() -> None:
    coordinator = Coordinator(World({}))
    for line in sys.stdin:
        command = json.loads(line)
        response: Json = {"ok": {}}
        match command:
            case {"cmd": "bye"}:
                return
            case {"cmd": "hello"}:
                about = {"protocol_version": 0, "name": "lease coordinator", "version": "1", "kinds": ["wire"]}
                response = {"hello": about | {"protocols": ["fencing"], "features": FEATURES}}
            case {"cmd": "reset"}:
                coordinator = Coordinator(World(command["configure"]["topics"]))
            case {"do": {"fail_over": _}}:
                coordinator = Coordinator(coordinator.world)
            case _:
                try:
                    response = coordinator.step(command.get("do", {}))
                except RefusedError as error:
                    response = {"error": str(error)}
        print(json.dumps({key: command[key] for key in ("trace", "at") if key in command} | response), flush=True)


if __name__ == "__main__":
    main()
