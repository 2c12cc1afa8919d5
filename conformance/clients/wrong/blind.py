"""Ten wrong members, written by a model from `member.py` and its requests alone, without the scenarios or other flaws.

Each docstring names the protocol that the flaw concerns. `Member` does not check for log truncation, so the three
truncation flaws extend `_Validating`, which adds that check and has no intended flaw. Each `case` was added afterwards.
So was `_WithoutGroupScenarios`, because only `serve` without `--group` truncates a log.
"""

from os import environ

import consumer_wire as wire
from consumer_wire import Batch, Position, Record
from flaws import READ, REPEAT, REWIND, SILENT_SKIP, SKIP, STALL
from member import Member

# The classic protocol.


class ResumesFromCachedPosition(Member):
    """An eager member resumes a regained partition from its own last position and ignores the committed offset."""

    case = "eager", "handover", REPEAT

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.cached: dict[int, Position] = {}

    def revoke(self, partitions: set[int]) -> None:
        if self.protocol == "eager":
            self.cached |= self.stored
        super().revoke(partitions)

    def starting_offset(self, partition: int) -> int:
        if partition in self.cached:
            return self.cached.pop(partition).offset
        return super().starting_offset(partition)


class SkipsSecondJoin(Member):
    """A cooperative member does not join again after it revokes partitions, so they get no new owner."""

    case = "cooperative", "handover", STALL

    def acknowledge(self) -> None:
        if self.protocol != "cooperative":
            super().acknowledge()


class ReusesAssignmentAfterFailedSync(Member):
    """A classic member resumes its previous assignment when SyncGroup fails with REBALANCE_IN_PROGRESS."""

    case = "eager", "sync-overtaken", READ

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.previous: set[int] = set()

    def sync(self) -> set[int]:
        error, assignment = wire.sync_group(self.port(), self.id, self.epoch)
        if error != wire.REBALANCE_IN_PROGRESS:
            self.check(error)
            self.previous = assignment
        return set(self.previous)


# The consumer protocol (KIP-848).


class IgnoresEmptyAssignment(Member):
    """A KIP-848 member treats an empty assignment as an absent one, so it keeps its last partitions."""

    case = "consumer", "busy-released/revoke-all", STALL

    def receive(self, assignment: set[int]) -> None:
        if assignment or self.protocol != "consumer":
            super().receive(assignment)


class ReportsReleaseBeforeRevoking(Member):
    """A KIP-848 member omits revoked partitions from its heartbeats before it has stopped and committed them."""

    case = "consumer", "busy-revoke", REWIND

    def heartbeat(self) -> None:
        owned = self.owned
        if self.protocol == "consumer" and self.target is not None:
            self.owned = owned & self.target
        try:
            super().heartbeat()
        finally:
            self.owned = owned


class CommitsLostPartitionsAfterRejoin(Member):
    """A fenced KIP-848 member keeps the unsent positions of lost partitions and commits them in its new epoch."""

    case = "consumer", "removed", REWIND

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.pending: dict[int, Position] = {}

    def lose(self, partitions: set[int]) -> None:
        if self.protocol == "consumer":
            self.pending |= {index: to for index, to in self.stored.items() if self.accepted.get(index) != to}
        super().lose(partitions)

    def auto_commit(self) -> None:
        if self.pending and self.epoch > 0 and not self.is_fenced:
            self.commit(self.pending)
            self.pending = {}
        super().auto_commit()


# Every protocol.


class ResetsAfterFailedOffsetFetch(Member):
    """Under any protocol, a member treats a coordinator error in OffsetFetch as no offset and starts at the log end."""

    case = "eager", "coordinator-moves", SKIP

    def starting_offset(self, partition: int) -> int:
        member, epoch = (self.id, self.epoch) if self.protocol == "consumer" else (None, -1)
        error, position = wire.committed(self.port(), partition, member, epoch, self.reads_stable_offsets)
        if error not in wire.COORDINATOR_ERRORS:
            self.check(error)
        if error or position.offset < 0:
            return wire.list_offset(self.leader, partition, wire.LATEST)
        return position.offset


# Log truncation.


class _Validating(Member):
    """A member that validates each position with each new leader and rewinds to where the logs diverge (KIP-320)."""

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        # The leader epoch of the record before each fetch offset, or -1 if it is unknown.
        self.record_epochs: dict[int, int] = {}
        # The epoch of the leader that last validated each fetch offset.
        self.validated: dict[int, int] = {}

    def starting_offset(self, partition: int) -> int:
        member, epoch = (self.id, self.epoch) if self.protocol == "consumer" else (None, -1)
        error, position = wire.committed(self.port(), partition, member, epoch, self.reads_stable_offsets)
        self.check(error)
        if position.offset < 0:
            position = Position(wire.list_offset(self.leader, partition, wire.LATEST))
        self.start_at(partition, position)
        return position.offset

    def start_at(self, partition: int, position: Position) -> None:
        self.record_epochs[partition] = position.epoch
        self.validated.pop(partition, None)

    def new_records(self, batch: Batch, fetch_offset: int) -> Batch:
        self.record_epochs[batch[-1].partition] = batch[-1].epoch
        return super().new_records(batch, fetch_offset)

    def fetch(self) -> None:
        for partition in sorted(self.fetch_offsets):
            if self.validated.get(partition) == self.leader.epoch:
                continue
            # A rewind waits until the fetched records are processed, so that they cannot overwrite its position.
            if self.is_busy:
                return
            if self.record_epochs[partition] >= 0:
                self.validate(partition)
            self.validated[partition] = self.leader.epoch
        super().fetch()

    def validate(self, partition: int) -> None:
        try:
            end = wire.epoch_end(self.leader, partition, self.record_epochs[partition])
        except ConnectionError:
            self.refresh_leader()
            raise
        if self.is_truncated(partition, end):
            self.fetch_offsets[partition], self.record_epochs[partition] = end.offset, end.epoch
            self.stored[partition] = end

    def is_truncated(self, partition: int, end: Position) -> bool:
        return 0 <= end.offset < self.fetch_offsets[partition]


class _WithoutGroupScenarios(_Validating):
    """Prints the lines that `serve` expects without `--group`, and changes no decision."""

    def __init__(self, _protocol: str) -> None:
        super().__init__("consumer")

    def process(self, record: Record) -> str:
        print("read", record.offset, record.value, flush=True)
        self.store(record)
        return ""

    def recover(self, error: ConnectionError) -> None:
        """An `error` line would count as the report of a truncation."""
        self.coordinator = 0

    def validate(self, partition: int) -> None:
        before = self.fetch_offsets[partition]
        super().validate(partition)
        if self.fetch_offsets[partition] < before and environ["RESET"] == "none":
            print("error the log was truncated", flush=True)


class DropsCommittedLeaderEpoch(_WithoutGroupScenarios):
    """Under any protocol, a member drops the leader epoch of a committed offset, so it skips its validation."""

    case = "truncation", "regression/librdkafka-5158-committed-pair-is-validated", SILENT_SKIP

    def start_at(self, partition: int, position: Position) -> None:
        super().start_at(partition, Position(position.offset))


class AbandonsFailedValidation(_WithoutGroupScenarios):
    """Under any protocol, a member treats its position as valid when OffsetsForLeaderEpoch fails."""

    case = "truncation", "s20/goes-where-the-logs-part-earliest", SILENT_SKIP

    def validate(self, partition: int) -> None:
        try:
            super().validate(partition)
        except ConnectionError as error:
            self.recover(error)


class IgnoresEndOfOlderEpoch(_WithoutGroupScenarios):
    """Under any protocol, a member ignores a truncation when the leader returns an older epoch than requested."""

    case = "truncation", "three-brokers/kip-320", SILENT_SKIP

    def is_truncated(self, partition: int, end: Position) -> bool:
        return end.epoch == self.record_epochs[partition] and super().is_truncated(partition, end)
