"""Show two causes of docs/findings/rebalances.md on a real broker. Each has a control, in which no harm may occur.

usage: ../brokers/with_broker.py kafka-4.4.0 group.min.session.timeout.ms=1000 --
           target/venv/bin/python confirm_causes.py

Run `install aiokafka librdkafka` first. The exit code is 0 if every cause shows and no control does.
"""

import asyncio
import sys
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from os import environ
from typing import Any

import aiokafka  # type: ignore[import-not-found, unused-ignore]
import confluent_kafka  # type: ignore[import-not-found, unused-ignore]
from aiokafka.coordinator.assignors.range import RangePartitionAssignor  # type: ignore[import-not-found, unused-ignore]
from aiokafka.coordinator.protocol import ConsumerProtocolMemberAssignment  # type: ignore[import-not-found, unused-ignore]

RECORDS = 10
LIMIT_SECONDS = 90


def new_topic() -> str:
    """Return the name of a topic with some records. The group has the same name."""
    name = f"fencepost-confirm-{uuid.uuid4().hex}"
    producer = confluent_kafka.Producer({"bootstrap.servers": environ["BOOTSTRAP"]})
    for _ in range(RECORDS):
        producer.produce(name, "-", partition=0)
    if producer.flush(LIMIT_SECONDS):
        raise TimeoutError("the records were not written")
    return name


def commit_on_delivery(is_control: bool) -> bool:
    """librdkafka commits the first record while the application still has it. The control stores offsets itself."""
    name = new_topic()
    settings = {"group.id": name, "auto.offset.reset": "earliest", "auto.commit.interval.ms": 200}
    consumer = confluent_kafka.Consumer(
        settings | {"bootstrap.servers": environ["BOOTSTRAP"], "enable.auto.offset.store": not is_control}
    )
    consumer.subscribe([name])
    if consumer.poll(LIMIT_SECONDS) is None:
        raise TimeoutError("the consumer got no record")
    time.sleep(5)
    [committed] = consumer.committed([confluent_kafka.TopicPartition(name, 0)], LIMIT_SECONDS)
    consumer.close()
    return bool(committed.offset == 1)


class Handover:
    """Member `a` pauses with one record until `b` has committed all. It then commits while it rejoins."""

    def __init__(self) -> None:
        self.name = new_topic()
        self.partition = aiokafka.TopicPartition(self.name, 0)
        self.leads, self.paused, self.has_committed, self.assigns, self.done = (threading.Event() for _ in range(5))

    def metadata(self, topics: set[str]) -> Any:
        return RangePartitionAssignor.metadata(topics)

    def on_assignment(self, _assignment: Any) -> None:
        pass

    def assign(self, _cluster: Any, members: dict[str, Any]) -> dict[str, Any]:
        """As the assignor, prefer `a`, and take a while when it returns."""
        if self.has_committed.is_set():
            self.assigns.set()
            time.sleep(4)
        owned = {member: [(self.name, [0])] if member == min(members) else [] for member in members}
        return {member: ConsumerProtocolMemberAssignment(0, owned[member], b"") for member in members}

    def member(self, client_id: str, session_ms: int) -> Any:
        return aiokafka.AIOKafkaConsumer(
            self.name,
            bootstrap_servers=environ["BOOTSTRAP"],
            group_id=self.name,
            client_id=client_id,
            enable_auto_commit=False,
            auto_offset_reset="earliest",
            session_timeout_ms=session_ms,
            heartbeat_interval_ms=300,
            partition_assignment_strategy=[self],
        )

    async def run_b(self) -> None:
        async with self.member("b", 30_000) as consumer:
            self.leads.set()
            await asyncio.to_thread(wait, self.paused)
            while not consumer.assignment():
                await asyncio.sleep(0.1)
            await consumer.commit({self.partition: RECORDS})
            self.has_committed.set()
            await asyncio.to_thread(wait, self.done)

    async def run_a(self, is_control: bool) -> bool:
        await asyncio.to_thread(wait, self.leads)
        async with self.member("a", 5000) as consumer:
            await consumer.getone()
            self.paused.set()
            # This blocks the event loop, so the session expires.
            wait(self.has_committed)
            await asyncio.to_thread(wait, self.assigns)
            await asyncio.sleep(10 if is_control else 1.5)
            await consumer.commit()
            offset = await consumer.committed(self.partition)
        self.done.set()
        return bool(offset < RECORDS)


def wait(event: threading.Event) -> None:
    if not event.wait(LIMIT_SECONDS):
        raise TimeoutError("the other member did not get that far")


def old_offsets_committed(is_control: bool) -> bool:
    """aiokafka rewinds the other member's commit. The control commits after the rebalance instead of during it."""
    handover = Handover()
    other = threading.Thread(target=lambda: asyncio.run(handover.run_b()), daemon=True)
    other.start()
    is_rewound = asyncio.run(handover.run_a(is_control))
    other.join(LIMIT_SECONDS)
    return is_rewound


if __name__ == "__main__":
    checks = [(check, control) for check in (commit_on_delivery, old_offsets_committed) for control in (False, True)]
    with ThreadPoolExecutor(len(checks)) as pool:
        plays = [(check.__name__, control, pool.submit(check, control)) for check, control in checks]
    for cause, control, play in plays:
        print(f"{cause}{', control' if control else ''}: {'harm' if play.result() else 'no harm'}")
    sys.exit(any(play.result() == control for _, control, play in plays))
