"""A driver for `replay --at`: it runs the traces that are judged by their outcome on any broker that uses Fetch.

The argument is the implementer's program (docs/reference/driver-protocol.md). FENCEPOST_KAFKA_JARS names a
kafka-clients jar, from which the driver reads the message schemas.
"""

import functools
import json
import os
import sys
import threading
import uuid

import wire
from clients import Clients
from fetch_sessions import LeaderSessions
from node import Node
from peers import ScriptedReplica
from records import Record
from scripted_follower import ScriptedFollower
from scripted_leader import Progress, ScriptedLeader, now_ms
from vocabulary import BROKER, PEERS, Broken, Refused, Skipped
from wire import Json, Request

OTHERS = PEERS[:2]


class OutcomeRun:
    """One trace, on a topic of its own."""

    def __init__(self, node: Node, configure: Json, name: str, changed: threading.Condition) -> None:
        others = [other for other in configure["brokers"] if other != name]
        if "convergence_rounds" not in configure:
            raise Skipped("the trace compares single messages")
        if len(others) > len(OTHERS) or configure["min_isr"] != 1:
            raise Skipped(f"more than {len(OTHERS) + 1} brokers, or a minimum ISR above 1")
        self.node, self.name, self.rounds = node, name, configure["convergence_rounds"]
        self.ids = {name: BROKER} | dict(zip(others, OTHERS, strict=False))
        # The broker's own entry holds what the setup has given it.
        self.replicas = {number: ScriptedReplica(broker, 1) for broker, number in self.ids.items()}
        topic_id = uuid.uuid4()
        self.clients = Clients(node, f"fencepost-{topic_id.hex}", topic_id.bytes, node.versions)
        self.leader = ScriptedLeader(self.clients.topic, topic_id.bytes, name, changed)
        self.partition_epoch, self.was_read = -1, False
        # The broker's log end, according to its last fetch.
        self.fetched_end = 0

    def perform(self, at: str, operation: Json, is_setup: bool) -> Json:
        if self.was_read:
            raise Skipped("a step after the election with which the driver read the follower's log")
        match operation:
            case {"follow": record}:
                self.apply(at, record)
                kept_below = self.replicate(record["leader"], at)
                if not is_setup:
                    log = self.read_log(record) if at == self.name else self.replicas[self.ids[at]].log
                    return {"answer": {"records": log, "kept_below": min(kept_below, len(log))}}
            case {"at": places, "do": inner}:
                for place in [places] if isinstance(places, str) else places:
                    self.perform(place, inner, is_setup)
            case {"metadata": [{"leader": str()} as record]} if is_setup:
                self.apply(at, record)
            case {"produce": {"acks": "leader"} as fields} if is_setup:
                self.produce(at, fields)
            case {"replicate": {"from": leader, "to": [follower]}}:
                self.replicate(leader, follower, must_converge=True)
            case _:
                raise Skipped(f"this form of `{next(iter(operation))}`")
        return {}

    def apply(self, at: str, record: Json) -> None:
        replica = self.replicas[self.ids[at]]
        replica.apply("metadata", {"records": [record]})
        if record["leader"] == at:
            replica.raise_high_watermark({})
        if at != self.name:
            return
        self.partition_epoch += 1
        self.leader.term = (record["leader"], record["leader_epoch"])
        state: Json = {"topic": self.leader.topic, "topic_id": str(uuid.UUID(bytes=self.leader.topic_id))}
        state |= {"replicas": list(self.replicas), "isr": [self.ids[member] for member in record["isr"]]}
        state |= {"leader": self.ids[record["leader"]], "leader_epoch": record["leader_epoch"]}
        reply = self.node.ask(state | {"partition_epoch": self.partition_epoch})
        self.leader.topic_id = uuid.UUID(reply.get("topic_id", state["topic_id"])).bytes

    def produce(self, at: str, fields: Json) -> None:
        replica = self.replicas[self.ids[at]]
        self.leader.batch_of |= dict.fromkeys(fields["records"], replica.log_end())
        replica.apply("produce", fields)
        if at == self.name:
            reply = self.clients.call_leader("produce", fields | {"first_timestamp": now_ms()})
            if "error" in reply:
                raise Refused(reply["error"])

    def replicate(self, leader: str, follower: str, must_converge: bool = False) -> int:
        """Return the offset below which the follower has kept its log."""
        replica, source = self.replicas[self.ids[follower]], self.replicas[self.ids[leader]]
        if leader == self.name:
            scripted = ScriptedFollower(replica, self.ids[follower], self.clients)
            scripted.replicate(self.rounds, source.log)
            return scripted.kept_below
        if follower == self.name:
            self.leader.replicate(progress := Progress(leader, self.rounds, [replica.log_end()]))
            if must_converge and not progress.has_converged():
                raise Refused("REQUEST_TIMED_OUT")
            # A follower fetches from its log end, so each truncation shows in its next fetch.
            kept_below, self.fetched_end = min(progress.log_ends), progress.log_ends[-1]
        else:
            kept_below = sum(own == other for own, other in zip(replica.log, source.log, strict=False))
            source.raise_high_watermark({follower: source.log_end()})
        replica.log, replica.high_watermark = list(source.log), source.high_watermark
        return kept_below

    def read_log(self, record: Json) -> list[Record]:
        """Only a leader must serve its whole log, so the broker becomes one, and an empty follower copies it."""
        self.was_read, peer, epoch = True, record["leader"], record["leader_epoch"] + 1
        self.apply(self.name, {"leader": self.name, "leader_epoch": epoch, "isr": [self.name, peer]})
        reader = ScriptedFollower(ScriptedReplica(peer, 1, leader_epoch=epoch), self.ids[peer], self.clients)
        return reader.read_all(self.fetched_end)


class Session:
    def __init__(self, program: str) -> None:
        self.changed = threading.Condition()
        self.run: OutcomeRun | None = None
        self.fetch_sessions = {peer: LeaderSessions() for peer in OTHERS}
        self.node = Node(program, {peer: wire.listen(functools.partial(self.receive, peer)) for peer in OTHERS})

    def receive(self, peer: int, request: Request) -> None:
        if request.api not in ("Fetch", "OffsetForLeaderEpoch", "ListOffsets"):
            request.respond({})
            return
        with self.changed:
            self.changed.wait_for(lambda: self.run)
        assert self.run
        replica = self.run.replicas.get(peer)
        self.run.leader.handle(request, replica, self.fetch_sessions[peer])

    def handle(self, command: Json) -> Json:
        if command["cmd"] == "hello":
            hello = {"protocol_version": 0, "name": self.node.hello.get("name", "A running broker"), "version": ""}
            return {"hello": hello | {"protocols": ["replication"], "kinds": ["wire"], "features": ["convergence"]}}
        try:
            if command["cmd"] == "reset":
                configure = command["configure"]
                self.run = OutcomeRun(self.node, configure, command.get("only", configure["brokers"][0]), self.changed)
                return {"ok": {}}
            assert self.run, "a step needs a reset before it"
            return {"ok": self.run.perform(command.get("broker", ""), command["do"], command["at"][0] == 0)}
        except Skipped as reason:
            return {"skipped": str(reason)}
        except Refused as error:
            return {"error": str(error)}
        except (Broken, OSError) as failure:
            return {"broken": str(failure)}


def main() -> None:
    wire.load_schemas(os.environ.get("FENCEPOST_KAFKA_JARS", "").split(os.pathsep))
    if len(sys.argv) != 2 or not wire.SCHEMAS:
        sys.exit("usage: FENCEPOST_KAFKA_JARS=kafka-clients-VERSION.jar outcome_driver.py PROGRAM")
    try:
        session = Session(sys.argv[1])
    except (Broken, OSError) as failure:
        sys.exit(f"the broker did not start: {failure}")
    for command in map(json.loads, sys.stdin):
        if command["cmd"] == "bye":
            break
        response = {key: command[key] for key in ("trace", "at") if key in command} | session.handle(command)
        print(json.dumps(response), flush=True)
    # The end of its input stops the program.
    session.node.process.communicate()


if __name__ == "__main__":
    main()
