"""One trace on the running broker: what each operation does, and what the broker sends in return."""

import os
import time
from typing import Any

from broker import LAG_SECONDS, TICK_SECONDS, Broker
from clients import CLIENT, Clients, Pending
from controller import REGISTERED_EPOCH, metadata_record
from fetchers import Fetcher
from peers import ScriptedReplica
from proposals import Proposals
from replica import ReplicaFiles, StateChanges
from vocabulary import BROKER, PEERS, Broken, Skipped, wait_for
from wire import Json

TOPIC_RESOURCE = 2
# A follower needs one round to truncate for each epoch in which it diverges, and one to copy.
SETUP_ROUNDS = 20


class TooSlow(Exception):
    """So much real time has passed that the leader may have found a follower lagging. In the trace, none has."""


class Run:
    def __init__(self, broker: Broker, configure: Json, name: str, timeouts: dict[str, Json]) -> None:
        """`timeouts` has the `max_wait_ms` of the requests that the trace lets expire. All others wait forever."""
        others = [other for other in configure["brokers"] if other != name]
        if len(others) > len(PEERS):
            raise Skipped(f"more than {len(PEERS) + 1} brokers")
        self.broker, self.name, self.configure = broker, name, configure
        self.timeouts = timeouts
        self.ids = {name: BROKER} | dict(zip(others, PEERS, strict=False))
        self.names = {node: broker_name for broker_name, node in self.ids.items()}
        self.scripted = {other: ScriptedReplica(other, configure["min_isr"]) for other in others}
        self.positions: dict[str, dict[str, int]] = {other: {} for other in others}
        self.topic_id = os.urandom(16)
        self.topic = f"t{self.topic_id.hex()}"
        self.clients, self.files = Clients(broker, self.topic, self.topic_id), ReplicaFiles(broker.data, self.topic)
        self.broker_epoch, self.last_partition_epoch, self.labels = 1, -1, 0
        self.topic_exists = False
        if broker.process is None:
            broker.start_empty()
        self.forget_process()

    def forget_process(self) -> None:
        self.changes = StateChanges(self.broker.log_file, self.topic)
        self.proposals = Proposals(self.broker, self.topic_id)
        self.fetchers = {node: Fetcher(peer, self.topic, self.topic_id) for node, peer in self.broker.peers.items()}
        self.parked: dict[str, Pending] = {}
        self.has_led = self.has_lagging_followers = False
        # When the followers' lag was last zero or fully elapsed, as in the trace.
        self.lag_counts_since: float | None = None

    @property
    def fetcher(self) -> Fetcher | None:
        """The current leader's fetcher. One for a former leader can still have a request in flight."""
        return self.fetchers.get(self.changes.leader)

    def sender_of(self, label: str) -> Fetcher | None:
        return next((fetcher for fetcher in self.fetchers.values() if fetcher.label == label), None)

    def close(self) -> None:
        """Leave the broker as the next trace expects it."""
        if self.broker.process is None:
            return
        if self.fetcher and self.fetcher.is_inside_a_response():
            self.fetcher.fail()
        removal = [metadata_record("RemoveTopicRecord", 0, TopicId=self.topic_id)] * self.topic_exists
        self.broker.publish(removal + [self.broker.controller.broker_record(node) for node in self.ids.values()])
        for fetcher in self.fetchers.values():
            fetcher.abandon()
        while self.proposals.held:
            self.proposals.reply({"error": "UNKNOWN_TOPIC_ID"}, self.ids)
            self.proposals.settle()
        for pending in self.parked.values():
            pending.connection.socket.close()

    def set_up(self, operation: Json) -> Json:
        """What the broker sends during the setup is lost."""
        if "replicate" in operation:
            self.replicate(operation["replicate"]["from"], operation["replicate"]["to"])
            reply = self.outcome({})
        else:
            places = [operation["at"]] if isinstance(operation["at"], str) else operation["at"]
            [(kind, fields)] = operation["do"].items()
            for place in set(places) & set(self.scripted):
                wrapped = {"metadata": {"records": fields}, "delete_records": {"offset": fields}}
                self.scripted[place].apply(kind, wrapped.get(kind, fields))
            if self.name not in places:
                return {"ok": {}}
            reply = self.step(operation["do"], None)
        if self.fetcher and self.fetcher.label:
            self.fetcher.back_off()
        return {"error": reply["error"]} if "error" in reply else {"ok": {}}

    def replicate(self, leader: str, followers: list[str]) -> None:
        if leader == self.name:
            source = ScriptedReplica(leader, 0, self.files.log(0))
            last_epoch = source.log[-1].epoch if source.log else -1
            fetch = {"offset": self.clients.offset("latest"), "last_fetched_epoch": last_epoch, "max_wait_ms": 0}
            fetch["current_leader_epoch"] = self.changes.leader_epoch
            for follower in 2 * followers:
                reply = self.clients.call("fetch", fetch, self.ids[follower])
                source.high_watermark, source.log_start = reply.get("high_watermark", 0), reply.get("log_start", 0)
        else:
            source = self.scripted[leader]
            self.positions[leader] |= dict.fromkeys(followers, source.log_end())
            source.raise_high_watermark(self.positions[leader])
            if self.name in followers:
                self.catch_up(source)
        for copy in (self.scripted[follower] for follower in followers if follower != self.name):
            copy.log, copy.log_start, copy.high_watermark = list(source.log), source.log_start, source.high_watermark
            copy.unknown_since = source.unknown_since

    def catch_up(self, leader: ScriptedReplica) -> None:
        if leader.unknown_since:
            raise Skipped(f"a setup that replicates from a broker after its `{leader.unknown_since}`")
        if self.fetcher is None or self.changes.leader != self.ids[leader.name]:
            return
        for _ in range(SETUP_ROUNDS):
            self.fetcher.poll()
            fetch = (self.fetcher.unreported() or {}).get("fetch")
            if fetch is None or fetch["offset"] < leader.log_start:
                raise Skipped("a setup in which a follower asks for more than records")
            self.fetcher.respond(reply := leader.serve(fetch))
            if "records" in reply:
                return
        raise Broken("the follower keeps truncating during the setup")

    def step(self, operation: Json, message: Json | None) -> Json:
        """Return the driver's response."""
        [(kind, fields)] = operation.items()
        if kind == "start":
            self.start(fields)
        elif self.broker.process is None:
            raise Skipped(f"`{kind}` at a broker that is down")
        elif kind in ("stop", "crash"):
            (self.broker.stop if kind == "stop" else self.broker.kill)()
            self.forget_process()
            return {"ok": {}}
        elif kind in ("deliver", "fail"):
            assert message
            return self.outcome(self.deliver(fields, message) if kind == "deliver" else self.fail(message))
        elif kind in ("produce", "consume", "list_offsets", "offset_for_leader_epoch", "delete_records"):
            return self.outcome(self.serve(kind, fields))
        elif kind == "metadata":
            self.metadata(fields)
        elif kind == "poll":
            if self.fetcher:
                self.fetcher.poll()
        elif kind == "expire":
            if fields in self.parked:
                wait_for("a request to time out", self.parked[fields].connection.has_response)
        elif kind == "checkpoint":
            self.files.checkpoint(self.high_watermark())
        elif kind in ("shrink_isr", "check_isr"):
            self.check_lag(time_passes=kind == "shrink_isr")
        else:
            raise Skipped(f"the operation `{kind}`")
        return self.outcome({})

    def topic_records(self) -> list[bytes]:
        setting = {"Name": "min.insync.replicas", "Value": str(self.configure["min_isr"])}
        return [
            metadata_record("TopicRecord", 0, Name=self.topic, TopicId=self.topic_id),
            metadata_record("ConfigRecord", 0, ResourceType=TOPIC_RESOURCE, ResourceName=self.topic, **setting),
        ]

    def partition_record(self, record: Json) -> bytes:
        self.last_partition_epoch = record.get("partition_epoch", self.last_partition_epoch + 1)
        return self.broker.controller.partition_record(
            self.topic_id,
            [self.ids[name] for name in self.configure["brokers"]],
            PartitionId=0,
            Isr=[self.ids[name] for name in record["isr"]],
            Leader=self.ids.get(record["leader"], -1),
            LeaderEpoch=record["leader_epoch"],
            PartitionEpoch=self.last_partition_epoch,
            LeaderRecoveryState=int(record.get("recovering", False)),
        )

    def metadata(self, trace_records: list[Json]) -> None:
        if self.fetcher and self.fetcher.is_inside_a_response():
            raise Skipped("metadata that arrives while the fetcher looks up an offset")
        values, is_first = [], False
        for record in trace_records:
            if "broker" in record:
                node, epoch = self.ids[record["broker"]], record["broker_epoch"]
                status = {"Fenced": record.get("fenced", False), "InControlledShutdown": record.get("shutting_down")}
                values.append(self.broker.controller.broker_record(node, epoch, **status))
                continue
            if not self.topic_exists:
                values += self.topic_records()
                self.topic_exists = is_first = True
            values.append(self.partition_record(record))
        began, epoch = time.monotonic(), self.changes.leader_epoch
        if values:
            self.broker.publish(values)
        self.changes.read()
        if is_first and not self.changes.count:
            raise Broken("the broker has logged no state change that the driver can read")
        if self.changes.role == "leader":
            self.has_led, self.lag_counts_since = True, self.lag_counts_since or began
        for fetcher in self.fetchers.values():
            if fetcher is not self.fetcher and fetcher.label is None:
                fetcher.abandon()
        if self.fetcher and self.changes.leader_epoch != epoch:
            self.fetcher.backs_off = False
            self.fetcher.refresh()

    def start(self, conditions: Json) -> None:
        if "keep" in conditions:
            self.files.keep_below(conditions["keep"])
        if "epoch_checkpoint" in conditions:
            self.files.damage_epochs(conditions["epoch_checkpoint"])
        self.broker_epoch = conditions.get("broker_epoch", self.broker_epoch)
        self.broker.launch()
        self.forget_process()
        if not self.topic_exists:
            self.broker.complete_start([])
            return
        # A record from before the first election makes the broker load the log, and gives the replica no role.
        no_role: Json = {"isr": [], "leader": None, "leader_epoch": -1}
        self.broker.complete_start([*self.topic_records(), self.partition_record(no_role | {"partition_epoch": 0})])
        # The broker ignores a record with the same partition epoch as the one before it, and the trace's next may be 0.
        self.broker.publish([self.partition_record(no_role | {"partition_epoch": -1})])
        self.changes = StateChanges(self.broker.log_file, self.topic)

    def require_metadata(self) -> None:
        if self.topic_exists and self.changes.role == "none":
            raise Skipped("a request to a restarted broker that has no metadata yet")

    def serve(self, kind: str, fields: Any) -> Json:
        self.require_metadata()
        if kind == "delete_records":
            # The followers are scripted, so the request would wait for them in vain.
            result = self.clients.call(kind, {"offset": fields})
            return {} if result.get("error") == "REQUEST_TIMED_OUT" else result
        if kind != "produce":
            result = self.clients.call(kind, fields, self.ids.get(fields.get("replica"), CLIENT))
            return result if "error" in result else {"answer": result}
        fields = fields | self.timeouts.get(fields.get("id"), {})
        pending = self.clients.send(kind, fields | {"first_timestamp": self.clients.offset("latest") or 0})
        self.broker.settle()
        if fields["acks"] == "none":
            pending.connection.socket.close()
        elif not pending.connection.has_response():
            self.parked[fields["id"]] = pending
        else:
            result = self.clients.result(pending)
            return result if "error" in result else {"answer": result}
        return {}

    def deliver(self, name: str, message: Json) -> Json:
        [(kind, content)] = (item for item in message["content"].items() if item[0] != "to")
        if kind.endswith("_reply"):
            request = message.get("reply_to")
            if request and request == self.proposals.label:
                self.proposals.reply(content, self.ids)
            elif request and (fetcher := self.sender_of(request)):
                fetcher.respond(content)
            return {}
        self.require_metadata()
        pending = self.clients.send(kind, content | self.timeouts.get(name, {}), self.ids[message["from"]])
        pending.sender = message["from"]
        self.broker.settle()
        if kind == "fetch" and not pending.connection.has_response():
            self.parked[name] = pending
            return {}
        result = self.clients.result(pending)
        if kind == "list_offsets":
            result.pop("epoch", None)
        return {"sends": {self.new_label(): {"to": pending.sender, f"{kind}_reply": result}}}

    def fail(self, message: Json) -> Json:
        if message["label"] == self.proposals.label:
            self.proposals.fail()
        elif fetcher := self.sender_of(message["label"]):
            fetcher.fail()
        return {}

    def check_lag(self, time_passes: bool) -> None:
        if self.changes.role != "leader":
            return
        if time_passes:
            self.broker.let_lag_time_pass()
            self.lag_counts_since, self.has_lagging_followers = time.monotonic(), True
        # One thread runs the periodic tasks in order, so this many ticks span a check for lag. After a suspension,
        # they are all overdue and run at once.
        for _ in range(int(LAG_SECONDS / 2 / TICK_SECONDS) + 2):
            if self.proposals.held or not self.broker.controller.proposals.empty():
                break
            self.broker.await_tick()
        if time_passes:
            # An overdue check for lag would otherwise run during a later step.
            self.broker.await_overdue_tasks()

    def new_label(self) -> str:
        self.labels += 1
        return f"m{self.labels}"

    def own_epoch(self, epoch: int) -> int:
        return self.broker_epoch if epoch == REGISTERED_EPOCH else epoch

    def outcome(self, response: Json) -> Json:
        """Wait until the broker has done all that it can, and add what it has sent and completed."""
        sends, completes = response.setdefault("sends", {}), {}
        if self.has_led:
            self.proposals.settle()
        self.broker.settle()
        if (proposal := self.proposals.proposal()) and self.proposals.label is None:
            members = proposal["NewIsrWithEpochs"]
            content = {"leader_epoch": proposal["LeaderEpoch"], "partition_epoch": proposal["PartitionEpoch"]}
            content["isr"] = {self.names[m["BrokerId"]]: self.own_epoch(m["BrokerEpoch"]) for m in members}
            assert self.proposals.held
            content["broker_epoch"] = self.own_epoch(self.proposals.held.body["BrokerEpoch"])
            self.proposals.label = self.new_label()
            sends[self.proposals.label] = {"to": "controller", "alter_partition": content}
        if self.fetcher and (request := self.fetcher.unreported()):
            if "fetch" in request:
                request["fetch"]["broker_epoch"] = self.own_epoch(request["fetch"]["broker_epoch"])
            self.fetcher.label = self.new_label()
            sends[self.fetcher.label] = {"to": self.names[self.changes.leader]} | request
        for name in [name for name, pending in self.parked.items() if pending.connection.has_response()]:
            pending = self.parked.pop(name)
            result = self.clients.result(pending)
            completes[name] = {"to": pending.sender, "fetch_reply": result} if pending.sender else result
        self.changes.read()
        if self.changes.role == "leader" and time.monotonic() - (self.lag_counts_since or 0) > 0.98 * LAG_SECONDS:
            raise TooSlow
        if "error" in response:
            return {"error": response["error"]}
        return {"ok": response | {"completes": completes}}

    def high_watermark(self) -> int:
        fetched = self.clients.call("consume", {"offset": self.clients.offset("earliest") or 0, "from_follower": True})
        return int(fetched.get("high_watermark", 0))

    def state(self) -> Json:
        if self.broker.process is None:
            return {self.name: None}
        # After a truncation, the background thread writes the epochs. A tick may have been due before that task.
        for _ in range(2):
            self.broker.await_tick()
        start, end = self.clients.offset("earliest") or 0, self.clients.offset("latest") or 0
        log = {"log": self.files.log(start), "log_start": start, "log_end": end, "epochs": self.files.epochs()}
        return {self.name: self.changes.describe(self.names) | log | {"high_watermark": self.high_watermark()}}
