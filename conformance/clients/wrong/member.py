"""A correct member for `serve --group`, for KIP-848 (`consumer`) and classic groups (`eager`, `cooperative`).

Each decision is a method, so that a wrong member can override one. Like the Java client, it sends heartbeats, commits
and prefetches while the application is busy, and changes its partitions only between two records.
"""

import os
import select
import sys
import time
import uuid

import consumer_wire as wire
from consumer_wire import Batch, Position, Record, StoredBatch

HEARTBEAT_SECONDS = 0.1


class Member:
    commit_seconds = 0.2
    reads_stable_offsets = True

    def __init__(self, protocol: str) -> None:
        self.protocol = protocol
        self.id = uuid.uuid4().hex if protocol == "consumer" else ""
        self.epoch = 0
        self.coordinator = 0
        self.leader = wire.metadata()
        self.owned: set[int] = set()
        # An assignment that has not been applied yet.
        self.target: set[int] | None = None
        self.must_rejoin = protocol != "consumer"
        self.is_fenced = False
        self.fetch_offsets: dict[int, int] = {}
        self.buffer: list[Record] = []
        # The positions after the processed records, and those that the coordinator has accepted.
        self.stored: dict[int, Position] = {}
        self.accepted: dict[int, Position] = {}
        # The record that the application has, or had last.
        self.current: Record | None = None
        self.is_busy = False
        self.last_heartbeat = self.last_commit = 0.0

    # The application's loop.

    def run(self) -> None:
        while True:
            try:
                self.poll()
                if (self.process(self.buffer.pop(0)) if self.buffer else self.idle()) == "close":
                    return self.close()
            except ConnectionError as error:
                self.recover(error)

    def poll(self) -> None:
        self.heartbeat()
        self.rebalance()
        self.auto_commit()
        for partition in sorted(self.owned - self.fetch_offsets.keys()):
            self.fetch_offsets[partition] = self.starting_offset(partition)
        if not self.buffer:
            self.fetch()

    def process(self, record: Record) -> str:
        self.current, self.is_busy, since = record, True, time.monotonic()
        print("read", record.partition, record.offset, flush=True)
        while not select.select([0], [], [], 0.05)[0]:
            try:
                if time.monotonic() - since > wire.MAX_POLL_MS / 1000 and not self.is_fenced:
                    self.exceed_poll_interval()
                self.work_in_background()
            except ConnectionError as error:
                self.recover(error)
        order = os.read(0, 100).decode() or sys.exit()
        self.is_busy = False
        self.store(record)
        return order.strip()

    def idle(self) -> str:
        """A scenario can also close a consumer that has no record."""
        return (os.read(0, 100).decode() or sys.exit()).strip() if select.select([0], [], [], 0)[0] else ""

    def work_in_background(self) -> None:
        self.heartbeat()
        if not self.is_fenced:
            self.auto_commit()
            self.fetch()

    def recover(self, error: ConnectionError) -> None:
        print("error", error, flush=True)
        self.coordinator = 0
        time.sleep(0.05)

    def close(self) -> None:
        if not self.is_fenced:
            self.commit_on_close()
            self.leave()

    # Membership.

    def port(self) -> int:
        self.coordinator = self.coordinator or wire.find_coordinator()
        return self.coordinator

    def check(self, error: int) -> None:
        """Raise an error of the coordinator, after noting what it means for the member."""
        if error in (wire.UNKNOWN_MEMBER_ID, wire.ILLEGAL_GENERATION, wire.FENCED_MEMBER_EPOCH):
            self.fence(error)
        if error:
            raise ConnectionError(f"error code {error}")

    def fence(self, error: int) -> None:
        self.is_fenced = True
        if error == wire.UNKNOWN_MEMBER_ID and self.protocol != "consumer":
            self.id = ""

    def heartbeat(self) -> None:
        if self.is_fenced or self.must_rejoin or time.monotonic() - self.last_heartbeat < HEARTBEAT_SECONDS:
            return
        self.last_heartbeat = time.monotonic()
        if self.protocol == "consumer":
            error, epoch, assignment = wire.consumer_heartbeat(self.port(), self.id, self.epoch, self.owned)
            self.check(error)
            self.epoch = epoch
            if assignment is not None:
                self.receive(assignment)
        elif (error := wire.heartbeat(self.port(), self.id, self.epoch)) == wire.REBALANCE_IN_PROGRESS:
            self.must_rejoin = True
        else:
            self.check(error)

    def receive(self, assignment: set[int]) -> None:
        self.target = assignment

    def rebalance(self) -> None:
        if self.is_fenced:
            self.lose(set(self.owned))
            self.epoch, self.target, self.is_fenced = 0, None, False
            self.must_rejoin = self.protocol != "consumer"
        self.apply_target()
        while self.must_rejoin:
            if self.protocol == "eager":
                self.revoke(set(self.owned))
            self.join()
            self.receive(self.sync())
            self.must_rejoin = False
            self.apply_target()

    def join(self) -> None:
        assignor = "range" if self.protocol == "eager" else "cooperative-sticky"
        error, generation, member = wire.join_group(self.port(), self.id, assignor, self.owned)
        if error == wire.MEMBER_ID_REQUIRED:
            self.id = member
            return self.join()
        self.check(error)
        self.id, self.epoch = member, generation

    def sync(self) -> set[int]:
        error, assignment = wire.sync_group(self.port(), self.id, self.epoch)
        self.check(error)
        return assignment

    def apply_target(self) -> None:
        if self.target is not None and (revoked := self.owned - self.target):
            self.revoke(revoked)
            self.acknowledge()
        if self.target is not None and (granted := self.target - self.owned):
            self.grant(granted)
        self.target = None

    def grant(self, partitions: set[int]) -> None:
        self.owned |= partitions

    def revoke(self, partitions: set[int]) -> None:
        self.commit_on_revoke(partitions)
        self.forget(partitions)

    def acknowledge(self) -> None:
        """Under KIP-848, the next heartbeat reports the release. A cooperative member must join again."""
        self.must_rejoin = self.protocol != "consumer"

    def lose(self, partitions: set[int]) -> None:
        self.forget(partitions)

    def forget(self, partitions: set[int]) -> None:
        self.owned -= partitions
        self.drop_buffer(partitions)
        self.drop_positions(partitions)
        self.drop_stored(partitions)

    def exceed_poll_interval(self) -> None:
        self.fence(wire.ILLEGAL_GENERATION)
        self.leave()

    def leave(self) -> None:
        if self.protocol == "consumer":
            wire.consumer_heartbeat(self.port(), self.id, -2 if wire.INSTANCE else -1, set())
        elif not wire.INSTANCE:
            member, self.id = self.id, ""
            wire.leave_group(self.port(), member)

    # Records.

    def starting_offset(self, partition: int) -> int:
        member, epoch = (self.id, self.epoch) if self.protocol == "consumer" else (None, -1)
        error, position = wire.committed(self.port(), partition, member, epoch, self.reads_stable_offsets)
        self.check(error)
        return position.offset if position.offset >= 0 else wire.list_offset(self.leader, partition, wire.LATEST)

    def fetch(self) -> None:
        if not self.fetch_offsets:
            return time.sleep(0.05)
        for partition, result in wire.fetch(self.leader, self.fetch_offsets, 100).items():
            if isinstance(result, int):
                self.refresh_leader()
                continue
            for batch in result:
                if records := self.unpack(batch):
                    self.buffer += self.new_records(records, self.fetch_offsets[partition])
                self.fetch_offsets[partition] = self.offset_after(batch, self.fetch_offsets[partition])

    def unpack(self, batch: StoredBatch) -> Batch:
        return batch.data()

    def offset_after(self, batch: StoredBatch, _fetch_offset: int) -> int:
        return batch.end.offset

    def new_records(self, batch: Batch, fetch_offset: int) -> Batch:
        return [record for record in batch if record.offset >= fetch_offset]

    def refresh_leader(self) -> None:
        self.leader = wire.metadata()

    def drop_buffer(self, partitions: set[int]) -> None:
        self.buffer = [record for record in self.buffer if record.partition not in partitions]

    def drop_positions(self, partitions: set[int]) -> None:
        self.fetch_offsets = {index: at for index, at in self.fetch_offsets.items() if index not in partitions}

    # Commits.

    def store(self, record: Record) -> None:
        self.stored[record.partition] = record.after()

    def drop_stored(self, partitions: set[int]) -> None:
        for partition in partitions:
            self.stored.pop(partition, None)
            self.accepted.pop(partition, None)

    def auto_commit(self) -> None:
        if time.monotonic() - self.last_commit >= self.commit_seconds:
            self.last_commit = time.monotonic()
            self.commit(self.stored)

    def commit_on_revoke(self, partitions: set[int]) -> None:
        self.commit({index: to for index, to in self.stored.items() if index in partitions})

    def commit_on_close(self) -> None:
        self.commit(self.stored)

    def commit(self, positions: dict[int, Position]) -> None:
        if not (changed := {index: to for index, to in positions.items() if self.accepted.get(index) != to}):
            return
        error = wire.commit(self.port(), self.id, self.epoch, changed)
        if error == wire.REBALANCE_IN_PROGRESS:
            self.must_rejoin = True
            return
        self.check(error)
        self.accepted |= changed
