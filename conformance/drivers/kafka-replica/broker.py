"""The process of the unmodified broker, and the ways to wait until it has done all that it can."""

import contextlib
import functools
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import wire
from controller import Controller, metadata_record
from fetchers import BACKOFF_SECONDS, Peer
from vocabulary import BROKER, CONTROLLER, PEERS, PROBE_FOLLOWER, Broken, wait_for
from wire import HOST, PATIENCE_SECONDS, Client

# `replica.lag.time.max.ms`. The leader checks for lag twice in this time.
LAG_SECONDS = 6.0
# The broker writes its recovery points this often, on the thread that also runs its other background tasks.
TICK_SECONDS = 0.025
# One slow tick can be due to the machine's load, so this many in a row are needed.
SPACED_TICKS = 5
PREFIX = "fencepost-kafka-replica-"
FOREVER_MS = 3_600_000
# An archive of the JVM's classes halves the cost of a start. Writing it costs one start, so a short run does without.
STARTS_WITHOUT_ARCHIVE = 3
# Each peer leads a partition of this topic, so that the broker's fetchers never stop sending requests.
IDLE_TOPIC_ID = b"fencepost-idle-1"
# The broker leads this topic. A fetch from PROBE_FOLLOWER makes it send an AlterPartition request.
PROBE_TOPIC_ID = b"fencepost-probe1"
# The shell kills the broker when its input ends, which it also does if the driver is killed.
GUARD = """
exec 3<&0
"$@" >&2 </dev/null &
broker=$!
echo "$broker"
(read -r _ <&3; kill -0 $$ && kill -KILL "$broker") 2>/dev/null &
wait "$broker"
"""
SETTINGS = f"""
process.roles=broker
node.id={BROKER}
controller.listener.names=CONTROLLER
num.network.threads=1
num.io.threads=1
background.threads=1
broker.heartbeat.interval.ms=300
replica.fetch.backoff.ms={BACKOFF_SECONDS * 1000:.0f}
replica.lag.time.max.ms={LAG_SECONDS * 1000:.0f}
log.flush.offset.checkpoint.interval.ms={TICK_SECONDS * 1000:.0f}
log.flush.start.offset.checkpoint.interval.ms={FOREVER_MS}
replica.high.watermark.checkpoint.interval.ms={FOREVER_MS}
replica.socket.timeout.ms={FOREVER_MS}
request.timeout.ms={FOREVER_MS}
controller.socket.timeout.ms={FOREVER_MS}
controller.quorum.fetch.timeout.ms={FOREVER_MS}
controller.quorum.request.timeout.ms={FOREVER_MS}
initial.broker.registration.timeout.ms={FOREVER_MS}
log.initial.task.delay.ms=0
log.retention.ms=-1
log.index.size.max.bytes=4096
log.segment.delete.delay.ms=500
log.cleaner.dedupe.buffer.size=2000000
"""


class Broker:
    def __init__(self, class_path: str, folder: Path, archive: Path) -> None:
        self.class_path, self.folder, self.archive = class_path, folder, archive
        self.data, self.log_file = folder / "data", folder / "broker.log"
        self.settings, self.controller = SETTINGS, Controller()
        self.peers = {node: Peer() for node in PEERS}
        self.controller.ports = {node: peer.port for node, peer in self.peers.items()}
        self.controller.ports[PROBE_FOLLOWER] = self.peers[PEERS[0]].port
        self.process: subprocess.Popen[bytes] | None = None
        self.connections: list[Client] = []
        self.idle_connections: list[Client] = []
        self.pid = self.starts = 0

    def start_empty(self) -> None:
        shutil.rmtree(self.data, ignore_errors=True)
        self.launch()
        self.complete_start([])

    def launch(self) -> None:
        """Start the process with an empty metadata log. It waits for `complete_start`."""
        shutil.rmtree(self.data / "__cluster_metadata-0", ignore_errors=True)
        if not self.data.exists():
            self.data.mkdir()
            (self.data / "meta.properties").write_text(f"version=1\ncluster.id={'f' * 21}A\nnode.id={BROKER}\n")
        self.controller.reset()
        for peer in self.peers.values():
            peer.reset()
        # With port 0, the system chooses the port, and the registration reports it.
        addresses = f"listeners=PLAINTEXT://{HOST}:0\n"
        addresses += f"controller.quorum.voters={CONTROLLER}@{HOST}:{self.controller.port}"
        properties = self.folder / "server.properties"
        properties.write_text(f"{self.settings}{addresses}\nlog.dirs={self.data}\n")
        levels = {"defaultLogLevel": "warn", "log.state.change.logger": "info", "log.kafka.cluster.Partition": "info"}
        command = ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms128m", "-Xmx512m"]
        command += ["-cp", self.class_path, *self.archive_options()]
        command += [f"-Dorg.slf4j.simpleLogger.{key}={level}" for key, level in levels.items()]
        with self.log_file.open("ab") as log:
            guarded = ["bash", "-c", GUARD, "guard", *command, "kafka.Kafka", str(properties)]
            self.process = subprocess.Popen(guarded, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
        assert self.process.stdout
        self.pid, self.starts = int(self.process.stdout.readline()), self.starts + 1
        wait_for("the broker to register", self.is_registered)
        self.controller.ports[BROKER] = self.controller.registration["Listeners"][0]["Port"]

    def archive_options(self) -> list[str]:
        """The JVM writes the archive at a clean stop. It cannot archive the classes of a folder."""
        if self.starts < STARTS_WITHOUT_ARCHIVE or any(map(os.path.isdir, self.class_path.split(os.pathsep))):
            return []
        option = "SharedArchiveFile" if self.archive.exists() else "ArchiveClassesAtExit"
        return [f"-XX:{option}={self.archive}", "-Xlog:cds*=off"]

    def is_registered(self) -> bool:
        self.check_alive()
        return bool(self.controller.registration)

    def complete_start(self, first_records: list[bytes]) -> None:
        """The broker deletes a log that its first metadata does not list."""
        controller = self.controller
        values = [controller.newest_metadata_version(), *map(controller.broker_record, controller.ports)]
        values.append(metadata_record("TopicRecord", 0, Name="idle", TopicId=IDLE_TOPIC_ID))
        for index, peer in enumerate(PEERS):
            state = {"PartitionId": index, "Isr": [peer], "Leader": peer, "LeaderEpoch": 0, "PartitionEpoch": 0}
            values.append(controller.partition_record(IDLE_TOPIC_ID, [peer, BROKER], **state))
        values.append(metadata_record("TopicRecord", 0, Name="probe", TopicId=PROBE_TOPIC_ID))
        state = {"PartitionId": 0, "Isr": [BROKER], "Leader": BROKER, "LeaderEpoch": 0, "PartitionEpoch": 0}
        values.append(controller.partition_record(PROBE_TOPIC_ID, [BROKER, PROBE_FOLLOWER], **state))
        self.publish(values + first_records)

    def publish(self, values: list[bytes]) -> None:
        """Return when the broker has applied these records.

        Metadata responses show an update as soon as the broker begins to apply it, and it applies one at a time.
        So each update carries a mark in a rack id, and an update with only a mark follows.
        """
        for batch in (values, []):
            mark = str(self.controller.end_offset)
            self.controller.append([*batch, self.controller.broker_record(PROBE_FOLLOWER, Rack=mark)])
            wait_for("the broker to apply its metadata", functools.partial(self.shows_mark, mark))

    def shows_mark(self, mark: str) -> bool:
        self.check_alive()
        return any(broker["Rack"] == mark for broker in self.call("Metadata", 12, {"Topics": []})["Brokers"])

    def check_alive(self) -> None:
        if self.process is None or self.process.poll() is not None:
            raise Broken(f"the broker has ended; its log ends with:\n{self.log_file.read_text()[-2000:]}")

    def stop(self) -> None:
        self.end(signal.SIGTERM)

    def kill(self) -> None:
        self.end(signal.SIGKILL)

    def end(self, signal_number: int) -> None:
        if self.process is None:
            return
        process, self.process = self.process, None
        assert process.stdin
        with process.stdin:
            if process.poll() is None:
                os.kill(self.pid, signal_number)
            process.wait(PATIENCE_SECONDS)
        for connection in self.connections:
            connection.socket.close()
        self.connections, self.idle_connections = [], []

    def let_lag_time_pass(self) -> None:
        """Only the broker's clock makes a follower lag, so no event can replace this wait.

        The broker is suspended, so that it cannot check for lag when only some followers have exceeded the limit.
        """
        os.kill(self.pid, signal.SIGSTOP)
        time.sleep(1.01 * LAG_SECONDS)
        os.kill(self.pid, signal.SIGCONT)

    def connect(self) -> Client:
        """Return a connection that the broker already serves."""
        if self.idle_connections:
            return self.idle_connections.pop()
        client = wire.Client(self.controller.ports[BROKER])
        self.connections.append(client)
        client.call("Metadata", 12, {"Topics": []})
        return client

    def call(self, api: str, version: int, body: wire.Json) -> wire.Json:
        client = self.connect()
        response = client.call(api, version, body)
        self.idle_connections.append(client)
        return response

    def settle(self) -> None:
        """Return when the broker has handled all earlier requests, and has begun to send their responses.

        It has one network thread and one request thread. The first round trip can overtake an earlier request, and the
        second can overtake its response, because the network thread serves ready connections in any order.
        """
        for _ in range(3):
            self.call("Metadata", 12, {"Topics": []})

    def await_tick(self) -> None:
        """Return when the background thread has written the recovery points once more."""
        file = self.data / "recovery-point-offset-checkpoint"
        file.unlink(missing_ok=True)
        wait_for("the broker's background thread", file.exists)

    def await_overdue_tasks(self) -> None:
        """After a suspension, the overdue ticks run without a pause. They are over once the ticks are spaced again."""
        spaced = 0
        for _ in range(int(2 * LAG_SECONDS / TICK_SECONDS)):
            began = time.monotonic()
            self.await_tick()
            spaced = spaced + 1 if time.monotonic() - began > TICK_SECONDS / 2 else 0
            if spaced == SPACED_TICKS:
                return


@contextlib.contextmanager
def temporary_broker(class_path: str) -> Iterator[Broker]:
    """A broker that has not started yet. It is killed afterwards, and its files are removed."""
    wire.load_schemas(class_path.split(os.pathsep))
    # The broker flushes a file at every tick, which is slow on a disk.
    memory = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None
    with (
        tempfile.TemporaryDirectory(prefix=PREFIX, dir=memory) as folder,
        tempfile.TemporaryDirectory(prefix=PREFIX) as on_disk,
    ):
        broker = Broker(class_path, Path(folder), Path(on_disk, "classes.jsa"))
        try:
            yield broker
        except Broken as failure:
            sys.exit(f"the broker did not start: {failure}")
        finally:
            broker.kill()
            if copy := os.environ.get("FENCEPOST_KAFKA_LOG"):
                Path(copy).write_bytes(broker.log_file.read_bytes() if broker.log_file.exists() else b"")
