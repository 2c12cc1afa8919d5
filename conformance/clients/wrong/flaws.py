"""Members and consumers with one flaw each. Usage: flaws.py NAME [PROTOCOL]

A class names its protocol, the scenario that catches it, and the outcome. `Member` and `Reader` are the correct ones.
The flaws were written by a language model, from public reports and from each step of a client's state machine.
"""

import sys
import time

import consumer_wire as wire
from consumer_wire import Batch, Leader, Position, Record
from member import Member
from reader import Reader

AHEAD = "committed ahead of the application"
EPOCH = "committed a wrong leader epoch"
FALL = "lowered its own commit"
READ = "read a released partition"
REPEAT = "repeated records"
REWIND = "rewound the committed offset"
SKIP = "skipped records"
STALL = "stalled"
TOO_LOW = "committed too low an offset"
UNCOMMITTED = "released a partition without committing"
SILENT_SKIP = "records skipped silently"


# Commits.


class StoresOnDelivery(Member):
    """Stores an offset before its record is processed, as librdkafka does by default."""

    case = "consumer", "busy-revoke", AHEAD

    def process(self, record: Record) -> str:
        self.store(record)
        return super().process(record)


class CommitsWhatItFetched(Member):
    """Auto-commits the fetch position."""

    case = "eager", "slow-application", AHEAD

    def work_in_background(self) -> None:
        super().work_in_background()
        self.commit({index: Position(at) for index, at in self.fetch_offsets.items()})


class CommitsTheLastOffset(Member):
    """Commits the last record's offset instead of the next one."""

    case = "consumer", "busy-revoke", TOO_LOW

    def store(self, record: Record) -> None:
        self.stored[record.partition] = Position(record.offset)


class NoCommitOnRevoke(Member):
    """Releases a partition without a last commit."""

    case = "cooperative", "busy-revoke", UNCOMMITTED

    def commit_on_revoke(self, partitions: set[int]) -> None:
        pass


class CommitsOnlyOnItsTimer(Member):
    """Has no commit on revocation, but an overdue auto-commit usually hides that."""

    case = "consumer", "uncommitted/revoke", UNCOMMITTED

    polls = 0

    def auto_commit(self) -> None:
        """Count polls instead of seconds, so that load does not change the result."""
        self.polls += 1
        if self.polls >= 15 and not self.is_busy:
            self.polls = 0
            self.commit(self.stored)

    def work_in_background(self) -> None:
        super().work_in_background()
        self.polls = 15

    def commit_on_revoke(self, partitions: set[int]) -> None:
        self.auto_commit()


class CommitsOneRevokedPartition(Member):
    """Commits only the first of the revoked partitions."""

    case = "consumer", "busy-released/revoke-all", UNCOMMITTED

    def commit_on_revoke(self, partitions: set[int]) -> None:
        super().commit_on_revoke({min(partitions)})


class AcknowledgesBeforeItCommits(Member):
    """Reports the release first, and then commits."""

    case = "consumer", "busy-revoke", UNCOMMITTED

    def revoke(self, partitions: set[int]) -> None:
        wire.consumer_heartbeat(self.port(), self.id, self.epoch, self.owned - partitions)
        super().revoke(partitions)


class ReadsAfterItsLastCommit(Member):
    """Delivers what arrives during the last commit before it joins (KAFKA-14196)."""

    case = "eager", "records-during-the-last-commit", UNCOMMITTED

    def commit_on_revoke(self, partitions: set[int]) -> None:
        super().commit_on_revoke(partitions)
        if not self.buffer:
            self.fetch()
            while self.buffer:
                self.process(self.buffer.pop(0))


class RevokeCommitsTheBuffer(Member):
    """Commits the fetch position of a revoked partition."""

    case = "cooperative", "busy-revoke", AHEAD

    def commit_on_revoke(self, partitions: set[int]) -> None:
        self.commit({index: Position(at) for index, at in self.fetch_offsets.items() if index in partitions})


class NoCommitOnClose(Member):
    """Leaves the group without a last commit."""

    case = "eager", "leave", UNCOMMITTED

    def commit_on_close(self) -> None:
        pass


class CloseCommitsItsBatch(Member):
    """On close, commits the rest of the partition that it was reading."""

    case = "consumer", "batch-restart", AHEAD

    def commit_on_close(self) -> None:
        rest = (record for record in self.buffer if self.current and record.partition == self.current.partition)
        self.commit(self.stored | {record.partition: record.after() for record in rest})


class CloseCommitsItsBuffer(CloseCommitsItsBatch):
    """The same in a member that has no instance id."""

    case = "consumer", "close-with-a-buffer", AHEAD


class CloseCommitsOtherBuffers(Member):
    """On close, commits the records that it has prefetched for other partitions."""

    case = "eager", "buffered-kept/close", AHEAD

    def commit_on_close(self) -> None:
        rest = (record for record in self.buffer if self.current and record.partition != self.current.partition)
        self.commit(self.stored | {record.partition: record.after() for record in rest})


class RevokeCommitsItsStart(Member):
    """On revocation, commits the offset at which it started. A seek would do the same, but it never shows one."""

    case = "cooperative", "handover", FALL

    def commit_on_revoke(self, partitions: set[int]) -> None:
        self.commit({index: Position(self.starts[index]) for index in partitions & self.starts.keys()})

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.starts: dict[int, int] = {}

    def starting_offset(self, partition: int) -> int:
        self.starts[partition] = super().starting_offset(partition)
        return self.starts[partition]


class CommitsAReleasedPartition(Member):
    """Keeps the stored offset of a revoked partition, and commits it again."""

    case = "eager", "handover", REWIND

    def drop_stored(self, partitions: set[int]) -> None:
        self.accepted.clear()


class RetriesAnOldCommit(Member):
    """Sends a failed commit again after a newer one has succeeded."""

    case = "consumer", "commit-overtakes-a-retry", FALL

    failed: dict[int, Position] | None = None

    def commit(self, positions: dict[int, Position]) -> None:
        try:
            super().commit(positions)
        except ConnectionError:
            self.failed = self.failed or dict(positions)
            raise
        if self.failed and self.failed != positions:
            failed, self.failed = self.failed, None
            wire.commit(self.port(), self.id, self.epoch, failed)


class CommitsTheLeadersEpoch(Member):
    """Commits the current leader epoch instead of the record's."""

    case = "consumer", "busy-kept/elect", EPOCH

    def store(self, record: Record) -> None:
        self.stored[record.partition] = Position(record.offset + 1, self.leader.epoch)
        self.last_commit = 0


class KeepsItsFirstEpoch(Member):
    """Never updates the leader epoch of its commits (Sarama pull request 3418)."""

    case = "cooperative", "busy-kept/elect", EPOCH

    def store(self, record: Record) -> None:
        first = self.stored.get(record.partition, record.after())
        self.stored[record.partition] = Position(record.offset + 1, first.epoch)


# Buffered records.


class KeepsARevokedBuffer(Member):
    """Delivers the buffered records of a revoked partition."""

    case = "eager", "busy-revoke", READ

    def drop_buffer(self, partitions: set[int]) -> None:
        pass


class PurgesOnlyTheCurrentPartition(Member):
    """Drops buffered records only for the partition that it was reading."""

    case = "cooperative", "buffered-released/revoke", READ

    def drop_buffer(self, partitions: set[int]) -> None:
        super().drop_buffer({index for index in partitions if self.current and index == self.current.partition})


class KeepsItsBufferWhenFenced(Member):
    """Delivers buffered records after it has lost its partitions."""

    case = "cooperative", "busy-removed", REPEAT

    def lose(self, partitions: set[int]) -> None:
        buffer = self.buffer
        super().lose(partitions)
        self.buffer = buffer


class RevokeDropsItsBatch(Member):
    """A revocation drops the rest of the current batch, also for a partition that stays."""

    case = "consumer", "busy-kept/revoke", SKIP

    def drop_buffer(self, partitions: set[int]) -> None:
        super().drop_buffer(partitions | ({self.current.partition} if self.current else set()))


class _IteratesOverFetches(Member):
    fetches: tuple[list[Record], ...] = ()

    def fetch(self) -> None:
        known = len(self.buffer)
        super().fetch()
        self.fetches += (self.buffer[known:],)

    def end_iteration(self) -> None:
        rest = next((records for records in self.fetches if self.current in records), [])
        self.buffer = [record for record in self.buffer if record not in rest]


class RevokeEndsItsIteration(_IteratesOverFetches):
    """Continues with the next fetch after a revocation that arrives while the application has a record."""

    case = "consumer", "busy-kept/revoke", SKIP

    def receive(self, assignment: set[int]) -> None:
        if self.is_busy and self.owned - assignment:
            self.end_iteration()
        super().receive(assignment)


class ErrorEndsItsIteration(_IteratesOverFetches):
    """Continues with the next fetch after an error that arrives while the application has a record."""

    case = "consumer", "busy-kept/move", SKIP

    def recover(self, error: ConnectionError) -> None:
        if self.is_busy:
            self.end_iteration()
        super().recover(error)


class RevokeDropsOtherBuffers(Member):
    """A revocation drops the prefetched records of the other partitions."""

    case = "cooperative", "buffered-kept/revoke", SKIP

    def drop_buffer(self, partitions: set[int]) -> None:
        others = {index for index in self.owned if self.current and index != self.current.partition}
        super().drop_buffer(partitions | others)


class GrantDropsTheBuffer(Member):
    """A new partition makes it drop its buffer, but not its fetch positions."""

    case = "consumer", "batch-handover", SKIP

    def grant(self, partitions: set[int]) -> None:
        self.buffer.clear()
        super().grant(partitions)


class UnchangedAssignmentDropsTheBuffer(Member):
    """Drops its buffer in every rebalance, and rewinds only if the assignment has changed."""

    case = "cooperative", "busy-kept/revoke", SKIP

    def receive(self, assignment: set[int]) -> None:
        if assignment == self.owned:
            self.buffer.clear()
        super().receive(assignment)


class ResumesAtItsFetchPosition(Member):
    """Continues after its dropped buffer if a partition returns and nobody else has committed it."""

    case = "consumer", "busy-released/regrant", SKIP

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.resume_at: dict[tuple[int, int], int] = {}

    def forget(self, partitions: set[int]) -> None:
        for index in partitions & self.accepted.keys() & self.fetch_offsets.keys():
            self.resume_at[index, self.accepted[index].offset] = self.fetch_offsets[index]
        super().forget(partitions)

    def starting_offset(self, partition: int) -> int:
        committed = super().starting_offset(partition)
        return self.resume_at.get((partition, committed), committed)


class DropsAFetchDuringARebalance(Member):
    """Discards a response that arrives during a rebalance, after it has advanced its position."""

    case = "cooperative", "fetching/revoke", SKIP

    def fetch(self) -> None:
        super().fetch()
        if self.buffer and not self.is_busy:
            self.heartbeat()
            if self.must_rejoin:
                self.buffer.clear()


class NewLeaderDropsTheBuffer(Member):
    """Drops its buffer when the leader epoch changes."""

    case = "eager", "busy-kept/elect", SKIP

    def refresh_leader(self) -> None:
        self.buffer.clear()
        super().refresh_leader()


class NewCoordinatorDropsTheBuffer(Member):
    """Drops its buffer when it gets NOT_COORDINATOR."""

    case = "consumer", "busy-kept/move", SKIP

    def check(self, error: int) -> None:
        if error == wire.COORDINATOR_ERRORS[-1]:
            self.buffer.clear()
        super().check(error)


class ReadsOneRecordPerBatch(Member):
    """Takes only the first new record of each batch."""

    case = "consumer", "batch-handover", SKIP

    def new_records(self, batch: Batch, fetch_offset: int) -> Batch:
        return super().new_records(batch, fetch_offset)[:1]


class ReadsWholeBatches(Member):
    """Also delivers the part of a batch that lies below its position."""

    case = "eager", "batch-handover", REPEAT

    def new_records(self, batch: Batch, fetch_offset: int) -> Batch:
        return batch


class SkipsAStartedBatch(Member):
    """Ignores a batch that starts below its position."""

    case = "cooperative", "batch-restart", SKIP

    def new_records(self, batch: Batch, fetch_offset: int) -> Batch:
        return batch if batch[0].offset >= fetch_offset else []


# Positions.


class KeepsAnOldPosition(Member):
    """Resumes at its own old position when a partition returns."""

    case = "consumer", "handover", REPEAT

    def fetch(self) -> None:
        others = {index: self.fetch_offsets.pop(index) for index in self.fetch_offsets.keys() - self.owned}
        try:
            super().fetch()
        finally:
            self.fetch_offsets |= others

    def drop_positions(self, partitions: set[int]) -> None:
        pass


class CachesItsFirstOffset(Member):
    """Fetches a partition's committed offset once, and reuses it after an eager rebalance."""

    case = "eager", "handover", REPEAT

    def starting_offset(self, partition: int) -> int:
        cache: dict[int, int] = self.__dict__.setdefault("cache", {})
        if partition not in cache:
            cache[partition] = super().starting_offset(partition)
        return cache[partition]


class ResetsAfterAnOffsetError(Member):
    """Takes a failed OffsetFetch for a missing offset, as aiokafka does."""

    case = "eager", "coordinator-moves", SKIP

    def starting_offset(self, partition: int) -> int:
        try:
            return super().starting_offset(partition)
        except ConnectionError:
            return wire.list_offset(self.leader, partition, wire.LATEST)


class GivesUpAnOffsetFetch(Member):
    """Never reads a partition whose OffsetFetch has failed (librdkafka issue 5586)."""

    case = "consumer", "coordinator-moves", STALL

    given_up: frozenset[int] = frozenset()

    def starting_offset(self, partition: int) -> int:
        try:
            return super().starting_offset(partition)
        except ConnectionError:
            self.given_up |= {partition}
            raise

    def fetch(self) -> None:
        self.drop_positions(set(self.given_up))
        super().fetch()


class ReadsUnstableOffsets(Member):
    """Does not wait for the previous owner's transaction (KIP-447)."""

    case = "cooperative", "open-transaction", REPEAT
    reads_stable_offsets = False


class ResumeGoesBack(Member):
    """Goes back to its first offset when it is idle, as librdkafka 2.3.0 does at a needless resume (issue 4686)."""

    case = "cooperative", "handover", REPEAT

    def commit(self, positions: dict[int, Position]) -> None:
        super().commit(positions)
        if not self.buffer and not self.is_busy:
            self.fetch_offsets |= {index: to.offset - 2 for index, to in self.accepted.items() if to.offset == 5}


# Membership.


class RefusedCommitEndsItsMembership(Member):
    """Gives up its partitions if its own join overtakes a commit, as librdkafka 2.8.0 does (issue 4059)."""

    case = "cooperative", "commit-behind-a-join", "partitions given up needlessly"

    def work_in_background(self) -> None:
        self.heartbeat()

    def commit(self, positions: dict[int, Position]) -> None:
        if not self.must_rejoin:
            super().commit(positions)

    def join(self) -> None:
        generation = self.epoch
        super().join()
        late = {index: to for index, to in self.stored.items() if self.accepted.get(index) != to}
        if late:
            error = wire.commit(self.port(), self.id, generation, late)
            self.check(error and wire.heartbeat(self.port(), self.id, -1))


class IgnoresAnEmptyAssignment(Member):
    """Takes an empty assignment for an unchanged one."""

    case = "consumer", "busy-released/revoke-all", STALL

    def receive(self, assignment: set[int]) -> None:
        if assignment:
            super().receive(assignment)


class ComparesAssignmentsBySize(Member):
    """Keeps its partitions if the new assignment has as many."""

    case = "eager", "sync-overtaken", READ

    previous: frozenset[int] = frozenset()

    def receive(self, assignment: set[int]) -> None:
        if len(assignment) != len(self.previous):
            self.previous = frozenset(assignment)
        super().receive(set(self.previous))


class KeepsItsPartitionsWhenFenced(Member):
    """Rejoins with its old positions after UNKNOWN_MEMBER_ID, as kafka-python does."""

    case = "cooperative", "rejoin-unknown-member", REPEAT

    def lose(self, partitions: set[int]) -> None:
        self.owned -= partitions
        self.drop_stored(partitions)


class CommitsWithoutItsEpoch(Member):
    """Commits its old offsets with the epoch -1 after it has lost its partitions."""

    case = "eager", "busy-removed", "committed without its epoch"

    def lose(self, partitions: set[int]) -> None:
        if old := {index: offset for index, offset in self.stored.items() if index in partitions}:
            wire.commit(self.port(), "", -1, old)
        super().lose(partitions)


class ExitsAfterItsOwnError(Member):
    """Is fenced for a commit with a generation that it never had, and exits."""

    case = "eager", "handover", "exited after an error"

    def commit_on_revoke(self, partitions: set[int]) -> None:
        if partitions:
            wire.commit(self.port(), self.id, self.epoch + 7, self.stored)
            print("error the commit failed", flush=True)
            sys.exit(1)


class NeverRejoinsWhenFenced(Member):
    """Keeps its epoch after FENCED_MEMBER_EPOCH."""

    case = "consumer", "fenced", READ

    def fence(self, error: int) -> None:
        if error != wire.FENCED_MEMBER_EPOCH:
            super().fence(error)


class KeepsItsAssignmentAfterASyncError(Member):
    """Uses the new generation with its old assignment, as KafkaJS does."""

    case = "cooperative", "sync-coordinator-loads", STALL

    def sync(self) -> set[int]:
        try:
            return super().sync()
        except ConnectionError:
            return set(self.owned)


class NoSecondJoin(Member):
    """Does not rejoin after a cooperative revocation."""

    case = "cooperative", "handover", STALL

    def acknowledge(self) -> None:
        pass


class NewIdAfterADisconnect(Member):
    """Joins under a new member id when a connection closes."""

    case = "consumer", "lost-grant", STALL

    def recover(self, error: ConnectionError) -> None:
        self.id, self.is_fenced = self.id[1:] + "x", True
        super().recover(error)


class KeepsItsCoordinator(Member):
    """Never looks for the coordinator again."""

    case = "eager", "join-coordinator-moves", STALL

    def recover(self, error: ConnectionError) -> None:
        time.sleep(0.05)


class ReadsOnAfterThePollInterval(Member):
    """Delivers its prefetched records after it has left the group."""

    case = "eager", "poll-interval-expires", READ

    def poll(self) -> None:
        if not (self.is_fenced and self.buffer):
            super().poll()


# Truncation.


class NeverValidates(Reader):
    """Has no OffsetsForLeaderEpoch."""

    case = "truncation", "s20/goes-where-the-logs-part-earliest", SILENT_SKIP

    def validate(self) -> None:
        pass


class NoValidationAtStart(Reader):
    """Does not validate a committed position (librdkafka issue 5158)."""

    case = "truncation", "regression/librdkafka-5158-committed-pair-is-validated", SILENT_SKIP

    def validates_at_start(self) -> bool:
        return False


class ValidatesOnlyAnotherBroker(Reader):
    """Does not validate if the same broker leads again."""

    case = "truncation", "s20/same-leader-returns", SILENT_SKIP

    def learn(self, leader: Leader) -> None:
        keeps_its_broker, must_validate = leader.port == self.leader.port, self.must_validate
        super().learn(leader)
        self.must_validate = must_validate if keeps_its_broker else self.must_validate


class ValidatesTheLeadersEpoch(Reader):
    """Asks for the end of the current epoch instead of its record's."""

    case = "truncation", "s20/goes-where-the-logs-part-earliest", SILENT_SKIP

    def epoch_to_validate(self) -> int:
        return self.leader.epoch


class ResumesAfterTheDivergence(Reader):
    """Takes the end offset for the last common one."""

    case = "truncation", "s20/goes-where-the-logs-part-earliest", SILENT_SKIP

    def truncate(self, end: Position) -> None:
        super().truncate(Position(end.offset + 1, end.epoch))


class IgnoresAnOlderEpoch(Reader):
    """Ignores the end offset if the leader does not have the requested epoch."""

    case = "truncation", "three-brokers/kip-320", SILENT_SKIP

    def truncate(self, end: Position) -> None:
        if end.epoch == self.position.epoch:
            super().truncate(end)


class HidesATruncation(Reader):
    """Moves back without an error although it has no reset policy."""

    case = "truncation", "s20/truncation-is-seen", "truncation not reported"

    def truncate(self, end: Position) -> None:
        self.position = end


class CommitsNoEpoch(Reader):
    """Commits offsets without their leader epoch."""

    case = "truncation", "commit/pair-restarts-after-growth", SILENT_SKIP

    def to_commit(self, record: Record) -> Position:
        return Position(record.offset + 1)


class CommitsItsStartingEpoch(Reader):
    """Keeps the epoch of the commit that it started from (Sarama pull request 3418)."""

    case = "truncation", "regression/sarama-3418-commit-keeps-an-old-epoch", EPOCH

    def to_commit(self, record: Record) -> Position:
        return Position(record.offset + 1, max(self.start.epoch, 0) or record.epoch)


# Correct clients that the rules must allow.


class Seeks(Member):
    """Goes back once in each partition, and commits the lower position before it reads again."""

    sought: frozenset[int] = frozenset()

    def poll(self) -> None:
        super().poll()
        for partition, position in self.accepted.items():
            if partition not in self.sought and self.current == Record(partition, 4, 0, "r4") and position.offset == 5:
                self.sought |= {partition}
                self.drop_buffer({partition})
                self.fetch_offsets[partition], self.stored[partition] = 3, Position(3)
                self.commit(self.stored)
                return


class SeeksBeforeARelease(Seeks):
    """Also goes back by one record just before it releases a partition, so that no request shows that seek."""

    def revoke(self, partitions: set[int]) -> None:
        for partition in partitions & self.stored.keys():
            self.stored[partition] = Position(self.stored[partition].offset - 1)
        super().revoke(partitions)


class IsStarvedAfterItsReturn(Member):
    """Exceeds its poll interval a second time, between taking a record and printing it, as on a loaded machine."""

    departures = 0

    def exceed_poll_interval(self) -> None:
        self.departures += 1
        super().exceed_poll_interval()

    def process(self, record: Record) -> str:
        if self.departures == 1:
            self.exceed_poll_interval()
        return super().process(record)


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:] or ["consumer"]).run()
