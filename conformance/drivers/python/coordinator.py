"""A driver for `fencepost-conformance test` (docs/guide/test-a-coordinator.md).

Replace `Coordinator` with calls to yours. This one keeps every promise, although its assignor, its epochs and its
errors are not Kafka's.
"""

import json
import sys
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
HELLO: Json = {"protocol_version": 0, "name": "small coordinator", "version": "1", "protocols": ["fencing"]}
HELLO |= {"kinds": ["wire"], "features": ["timers"]}
OPERATIONS = ("heartbeat", "leave", "expire", "commit", "fetch")


class KafkaError(Exception):
    pass


@dataclass
class Member:
    epoch: int = 0
    topics: list[str] = field(default_factory=list)
    granted: dict[str, int] = field(default_factory=dict)  # The epoch in which it received each unreleased partition.


class Coordinator:
    def __init__(self, topics: dict[str, int]) -> None:
        self.topics, self.epoch = topics, 0
        self.members: dict[str, Member] = {}
        self.offsets: dict[str, int] = {}

    def member(self, request: Json) -> Member:
        if request["member"] not in self.members:
            raise KafkaError("UNKNOWN_MEMBER_ID")
        return self.members[request["member"]]

    def share(self, member: Member) -> set[str]:
        """Deals each topic's partitions to its subscribers in turn."""
        share = set()
        for topic in member.topics:
            turns = [other is member for other in self.members.values() if topic in other.topics]
            share |= {f"{topic}-{index}" for index in range(self.topics[topic]) if turns[index % len(turns)]}
        return share

    def heartbeat(self, request: Json) -> Json:
        if request["epoch"] == 0:
            self.members[request["member"]] = Member()
        member = self.member(request)
        if request["epoch"] > member.epoch:
            raise KafkaError("FENCED_MEMBER_EPOCH")
        # An older epoch follows a lost response. But if the member has lost a partition since, it may still consume it.
        if request["epoch"] < member.epoch and not set(request["owned"] or []).issubset(member.granted):
            raise KafkaError("FENCED_MEMBER_EPOCH")
        member.topics = request.get("topics", member.topics)
        share = self.share(member)
        owned = member.granted if request["owned"] is None else request["owned"]
        kept = {partition: epoch for partition, epoch in member.granted.items() if partition in {*share, *owned}}
        free = share.difference(*(other.granted for other in self.members.values()))
        if free or kept != member.granted or member.epoch == 0:
            member.epoch = self.epoch = self.epoch + 1
        member.granted = kept | dict.fromkeys(free, member.epoch)
        return {"epoch": member.epoch, "assigned": sorted(share.intersection(member.granted))}

    def leave(self, request: Json) -> Json:
        self.expire(request)
        return {"epoch": -1}

    def expire(self, request: Json) -> None:
        self.members.pop(request["member"], None)

    def commit(self, request: Json) -> Json:
        member = self.member(request)
        for partition in request["offsets"]:
            if partition not in member.granted or not member.granted[partition] <= request["epoch"] <= member.epoch:
                raise KafkaError("STALE_MEMBER_EPOCH")
        self.offsets |= request["offsets"]
        return {"committed": list(request["offsets"])}

    def fetch(self, request: Json) -> Json:
        return {"offsets": {partition: self.offsets.get(partition) for partition in request["partitions"]}}


def step(coordinator: Coordinator, operation: str, request: Json) -> Json:
    if operation not in OPERATIONS:
        return {"skipped": "not implemented"}
    try:
        return {"ok": {"answer": getattr(coordinator, operation)(request)}}
    except KafkaError as error:
        return {"error": str(error)}


def main() -> None:
    coordinator = Coordinator({})
    for command in map(json.loads, sys.stdin):
        response = {key: command[key] for key in ("trace", "at") if key in command}
        if command["cmd"] == "bye":
            return
        if command["cmd"] == "hello":
            response["hello"] = HELLO
        elif command["cmd"] == "reset":
            coordinator, response["ok"] = Coordinator(command["configure"]["topics"]), {}
        else:
            response |= step(coordinator, *command["do"].popitem())
        print(json.dumps(response), flush=True)


if __name__ == "__main__":
    main()
