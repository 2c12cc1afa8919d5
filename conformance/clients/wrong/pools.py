"""Members that process several records at once, and in any order. `Pool` and `Reorders` are correct."""

import os
import select
import sys
import tempfile
from pathlib import Path

from consumer_wire import TOPIC, Position, Record
from flaws import AHEAD, SKIP
from member import Member

WORKERS = 4


class Reorders(Member):
    """Takes one record at a time, odd offsets first, and commits up to its first unfinished record."""

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.running: list[Record] = []
        self.finished: list[Record] = []

    def poll(self) -> None:
        super().poll()
        self.buffer.sort(key=lambda record: record.offset % 2 == 0)

    def store(self, record: Record) -> None:
        self.finished.append(record)
        unfinished = [it.offset for it in self.buffer + self.running if it.partition == record.partition]
        for done in sorted(self.finished, key=lambda it: it.offset):
            if done.partition == record.partition and all(done.offset < offset for offset in unfinished):
                self.finished.remove(done)
                super().store(done)

    def drop_stored(self, partitions: set[int]) -> None:
        self.finished = [record for record in self.finished if record.partition not in partitions]
        super().drop_stored(partitions)


class Pool(Reorders):
    """Has several records at once, and uses named answers. Like Parallel Consumer, it rebalances while they run."""

    def run(self) -> None:
        print("answers named", flush=True)
        closes = False
        while not closes or self.running:
            try:
                closes |= self.take_answers()
                self.poll()
                while self.buffer and len(self.running) < WORKERS and not closes:
                    self.running.append(self.buffer.pop(0))
                    print("read", self.running[-1].partition, self.running[-1].offset, flush=True)
            except ConnectionError as error:
                self.recover(error)
        self.close()

    def take_answers(self) -> bool:
        """Return whether an answer tells the member to close."""
        if not select.select([0], [], [], 0.02 if self.running else 0)[0]:
            return False
        answers = [line.split() for line in (os.read(0, 4096).decode() or sys.exit()).splitlines()]
        for _, partition, offset in answers:
            for record in self.running:
                if (record.partition, record.offset) == (int(partition), int(offset)):
                    self.running.remove(record)
                    self.store(record)
                    break
        return any(order == "close" for order, _, _ in answers)

    def drop_buffer(self, partitions: set[int]) -> None:
        self.running = [record for record in self.running if record.partition not in partitions]
        super().drop_buffer(partitions)


class _CommitsItsHighest(Member):
    def store(self, record: Record) -> None:
        if record.offset >= self.stored.get(record.partition, Position(0)).offset:
            self.stored[record.partition] = record.after()


class PoolCommitsItsHighest(_CommitsItsHighest, Pool):
    """Commits its highest finished offset while an earlier record is still running."""

    case = "consumer", "out-of-order", AHEAD


class ReordersAndCommitsItsHighest(_CommitsItsHighest, Reorders):
    """Commits its highest finished offset before it has started an earlier record."""

    case = "eager", "handover", SKIP

    commit_seconds = 0


class PoolLosesARecord(Pool):
    """Never starts one of its records, and so never commits it."""

    case = "cooperative", "handover", SKIP

    def poll(self) -> None:
        super().poll()
        self.running += [record for record in self.buffer if (record.partition, record.offset) == (0, 2)]
        self.buffer = [record for record in self.buffer if record not in self.running]


class PoolAwaitsARemovedRecord(Pool):
    """Remembers its slow record across a restart, and commits nothing beyond it until it comes again."""

    case = "cooperative", "log-fetched-record-compacted", "stalled"

    def __init__(self, protocol: str) -> None:
        super().__init__(protocol)
        self.file = Path(tempfile.gettempdir(), f"{TOPIC}.unfinished")
        self.awaited = set(self.file.read_text().split()) if self.file.exists() else set()
        self.file.unlink(missing_ok=True)

    def starting_offset(self, partition: int) -> int:
        start = super().starting_offset(partition)
        self.awaited -= {f"{partition}:{offset}" for offset in range(start)}
        return start

    def store(self, record: Record) -> None:
        self.awaited.discard(f"{record.partition}:{record.offset}")
        if not self.awaited:
            super().store(record)
        if self.running and not self.awaited:
            self.file.write_text(" ".join(f"{it.partition}:{it.offset}" for it in self.running))
        else:
            self.file.unlink(missing_ok=True)
