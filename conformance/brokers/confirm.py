"""Reproduce the subjects of some traces with librdkafka, through its public API alone.

usage: confirm.py HOST:PORT CHECK...

Prints a JSON object. A check's value is true if the broker behaves like Kafka, false if it does not, and a message if
the client could not get that far.
"""

import json
import sys
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition  # type: ignore[import-not-found, unused-ignore]
from confluent_kafka.admin import AdminClient, NewTopic, OffsetSpec  # type: ignore[import-not-found, unused-ignore]

LIMIT = 90
HIGHEST_OFFSET = 120
# A member with this heartbeat interval learns of a rebalance only after its commit.
SLOW = {"heartbeat.interval.ms": 15000, "session.timeout.ms": 20000}
STATIC = {"group.instance.id": "i"}


class Scene:
    """One topic and one group, with the same name."""

    def __init__(self, address: str) -> None:
        self.name = f"fencepost-confirm-{uuid.uuid4().hex}"
        self.config = {"bootstrap.servers": address, "log_level": 0}
        self.admin = AdminClient(self.config)
        self.consumers: list[Any] = []

    def topic(self, config: dict[str, str] | None = None) -> None:
        # A broker without CreateTopics creates the topic for the producer.
        with suppress(KafkaException):
            self.admin.create_topics([NewTopic(self.name, 2, 1, config=config or {})])[self.name].result(LIMIT)
        self.write(Producer(self.config), "first", "kept")

    def fill(self) -> None:
        """Write the offsets that the checks commit, because some brokers reject a commit beyond the log end."""
        producer = Producer(self.config)
        for partition in [0, 1] * HIGHEST_OFFSET:
            producer.produce(self.name, "-", partition=partition)
        producer.flush(LIMIT)

    def write(self, producer: Any, key: str, value: str | None, timestamp: int = 0) -> None:
        producer.produce(self.name, value, key, partition=0, timestamp=timestamp)
        if producer.flush(LIMIT):
            raise TimeoutError("the record was not written")

    def consumer(self, config: dict[str, Any] | None = None) -> Any:
        timeouts = {"session.timeout.ms": 10000, "heartbeat.interval.ms": 500}
        group = {"group.id": self.name, "enable.auto.commit": False}
        self.consumers.append(Consumer(self.config | group | timeouts | (config or {})))
        return self.consumers[-1]

    def member(self, config: dict[str, Any] | None = None, others: tuple[Any, ...] = ()) -> Any:
        if not self.consumers:
            self.fill()
        member = self.consumer(config)
        member.subscribe([self.name])

        def is_assigned() -> bool:
            for consumer in (member, *others):
                consumer.poll(0)
            return bool(member.assignment())

        wait(is_assigned)
        return member

    def at(self, offset: int, partition: int = 0, **fields: Any) -> list[Any]:
        return [TopicPartition(self.name, partition, offset, **fields)]

    def commit(self, consumer: Any, offset: int, **fields: Any) -> bool:
        return succeeds(lambda: consumer.commit(offsets=self.at(offset, **fields), asynchronous=False))

    def committed(self, isolation: str = "read_uncommitted", timeout: int = LIMIT) -> Any:
        return self.consumer({"isolation.level": isolation}).committed(self.at(-1), timeout)[0]

    def transaction(self) -> Any:
        producer = Producer(self.config | {"transactional.id": f"{self.name}-{uuid.uuid4().hex}"})
        producer.init_transactions(LIMIT)
        producer.begin_transaction()
        return producer

    def accepts_from(self, metadata: Any, partition: int = 0) -> bool:
        producer = self.transaction()
        return succeeds(lambda: producer.send_offsets_to_transaction(self.at(60, partition), metadata, LIMIT))

    def staged(self, offset: int, partition: int = 0) -> tuple[Any, Any]:
        """Return a member that has committed 100, and a producer whose transaction has `offset`."""
        member, producer = self.member(), self.transaction()
        self.commit(member, 100)
        producer.send_offsets_to_transaction(self.at(offset, partition), member.consumer_group_metadata(), LIMIT)
        return member, producer

    def read(self, config: dict[str, Any] | None = None) -> list[Any]:
        """Return the records and errors from offset 0 to the end."""
        reader = self.consumer({"enable.partition.eof": True, "auto.offset.reset": "error"} | (config or {}))
        reader.assign(self.at(0))
        messages: list[Any] = []
        while not messages or not messages[-1].error():
            if (message := reader.poll(LIMIT)) is None:
                raise TimeoutError("the reader did not reach the end")
            messages.append(message)
        return messages[:-1] if messages[-1].error().name() == "_PARTITION_EOF" else messages

    def compacted(self) -> list[tuple[bytes, bytes | None]]:
        """Give a fast cleaner time to run, and return the surviving records. An error has no key."""
        producer = Producer(self.config)
        for _ in range(8):
            self.write(producer, "roll", "x")
            time.sleep(1)
        return [(message.key(), message.value()) for message in self.read()]


def wait(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + LIMIT
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("the consumer got no partition")
        time.sleep(0.1)


def succeeds(call: Callable[[], object]) -> bool:
    try:
        call()
    except KafkaException as exception:
        if "TIMED_OUT" in exception.args[0].name():
            raise
        return False
    return True


def left_member(scene: Scene) -> bool:
    member = scene.member()
    metadata = member.consumer_group_metadata()
    member.close()
    return not scene.accepts_from(metadata)


def handed_over(scene: Scene) -> bool:
    first = scene.member()
    metadata = first.consumer_group_metadata()
    second = scene.member(others=(first,))
    return not scene.accepts_from(metadata, second.assignment()[0].partition)


def replaced_member(scene: Scene) -> bool:
    first = scene.member(STATIC | SLOW)
    scene.member(STATIC | SLOW)
    return not scene.commit(first, 50)


def replaced_member_transaction(scene: Scene) -> bool:
    metadata = scene.member(STATIC).consumer_group_metadata()
    scene.member(STATIC)
    return not scene.accepts_from(metadata)


def outsider(scene: Scene) -> bool:
    scene.member()
    return not scene.commit(scene.consumer(), 50)


def outsider_of_empty_group(scene: Scene) -> bool:
    scene.member().close()
    time.sleep(1)
    return scene.commit(scene.consumer(), 50)


def owner_during_rebalance(scene: Scene) -> bool:
    first, second = scene.member(SLOW), scene.consumer(SLOW)
    second.subscribe([scene.name])
    second.poll(4)
    return scene.commit(first, 50)


def static_restart(scene: Scene) -> bool:
    first = scene.member(STATIC)
    before = first.consumer_group_metadata()
    first.close()
    # The serialised metadata has the generation directly after its "CGMDv2:" prefix.
    return bool(scene.member(STATIC).consumer_group_metadata()[:11] == before[:11])


def transaction_is_stored(scene: Scene) -> bool:
    scene.staged(110)[1].commit_transaction(LIMIT)
    return bool(scene.committed("read_committed").offset == 110)


def stable_fetch_waits(scene: Scene, partition: int = 0) -> bool:
    _alive = scene.staged(110, partition)
    try:
        return bool(scene.committed("read_committed", timeout=15).offset != 100)
    except KafkaException:
        return True


def late_marker(scene: Scene) -> bool:
    member, producer = scene.staged(60)
    scene.commit(member, 120)
    producer.commit_transaction(LIMIT)
    return bool(scene.committed("read_committed").offset == 120)


def committed_epoch(scene: Scene, *epochs: int) -> bool:
    member = scene.member()
    for offset, epoch in enumerate(epochs):
        scene.commit(member, offset, leader_epoch=epoch)
    return bool(scene.committed().leader_epoch == (None if epochs[-1] < 0 else epochs[-1]))


def listed_epoch(scene: Scene) -> bool:
    [result] = scene.admin.list_offsets({scene.at(-1)[0]: OffsetSpec.latest()}).values()
    return result.result(LIMIT).leader_epoch not in (None, -1)


def open_transaction_is_hidden(scene: Scene) -> bool:
    producer = scene.transaction()
    scene.write(producer, "k", "open")
    return len(scene.read()) == 1


def marker_checksum(scene: Scene) -> bool:
    producer = scene.transaction()
    scene.write(producer, "k", "v")
    producer.commit_transaction(LIMIT)
    return not any(message.error() for message in scene.read({"check.crcs": True}))


def log_start(scene: Scene) -> bool:
    scene.write(Producer(scene.config), "first", "newer")
    return (b"first", b"newer") in scene.compacted()


def open_write(scene: Scene) -> bool:
    scene.write(Producer(scene.config), "k", "v1")
    producer = scene.transaction()
    scene.write(producer, "k", "open")
    return (b"k", b"v1") in scene.compacted()


COMPACT = {"cleanup.policy": "compact", "segment.ms": "100", "min.cleanable.dirty.ratio": "0"}
CHECKS: dict[str, Callable[[Scene], bool]] = {
    "left-member": left_member,
    "previous-generation": handed_over,
    "replaced-member": replaced_member,
    "replaced-member-transaction": replaced_member_transaction,
    "outsider": outsider,
    "outsider-of-empty-group": outsider_of_empty_group,
    "owner-during-rebalance": owner_during_rebalance,
    "static-restart": static_restart,
    "transaction-is-stored": transaction_is_stored,
    "stable-fetch": stable_fetch_waits,
    "stable-fetch-of-another-partition": lambda scene: not stable_fetch_waits(scene, 1),
    "late-marker": late_marker,
    "committed-epoch": lambda scene: committed_epoch(scene, 0),
    "no-committed-epoch": lambda scene: committed_epoch(scene, 0, -1),
    "large-metadata": lambda scene: not scene.commit(scene.member(), 50, metadata="x" * 4097),
    "listed-epoch": listed_epoch,
    "open-transaction": open_transaction_is_hidden,
    "marker-checksum": marker_checksum,
    "compaction-log-start": log_start,
    "compaction-open-write": open_write,
}


def run(address: str, name: str) -> bool | str:
    scene = Scene(address)
    try:
        scene.topic(COMPACT if name.startswith("compaction") else None)
        return CHECKS[name](scene)
    except (KafkaException, TimeoutError) as error:
        return str(error)
    finally:
        for consumer in scene.consumers:
            with suppress(RuntimeError, KafkaException):
                consumer.close()


if __name__ == "__main__":
    names = sys.argv[2:] or list(CHECKS)
    with ThreadPoolExecutor(len(names)) as pool:
        print(json.dumps(dict(zip(names, pool.map(lambda name: run(sys.argv[1], name), names), strict=True))))
