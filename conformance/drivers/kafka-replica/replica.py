"""The broker's replica as an operator can see it: in its files, and in the broker's log of state changes."""

import re
from pathlib import Path

import records
from records import Record
from vocabulary import Broken
from wire import Json

EPOCHS_FILE = "leader-epoch-checkpoint"
NUMBER = r"(-?\d+)"


class ReplicaFiles:
    def __init__(self, data: Path, topic: str) -> None:
        self.data, self.topic, self.folder = data, topic, data / f"{topic}-0"

    def log(self, start_offset: int) -> list[Record]:
        raw = b"".join(segment.read_bytes() for segment in sorted(self.folder.glob("*.log")))
        return [record for record in records.read_records(raw) if record.offset >= start_offset]

    def epochs(self) -> list[list[int]]:
        file = self.folder / EPOCHS_FILE
        entries = file.read_text().splitlines()[2:] if file.exists() else []
        return [[int(word) for word in entry.split()] for entry in entries]

    def damage_epochs(self, how: str) -> None:
        if how == "missing":
            (self.folder / EPOCHS_FILE).unlink(missing_ok=True)
        elif self.folder.exists():
            kept = {"empty": slice(0), "without_newest": slice(-1), "without_oldest": slice(1, None)}[how]
            write_checkpoint(self.folder / EPOCHS_FILE, [f"{epoch} {start}" for epoch, start in self.epochs()[kept]])

    def keep_below(self, offset: int) -> None:
        """Lose every batch that reaches this offset, as a power failure can."""
        for segment in self.folder.glob("*.log"):
            batches = records.batches(segment.read_bytes())
            segment.write_bytes(b"".join(b for b in batches if records.read_records(b)[-1].offset < offset))
        (self.data / ".kafka_cleanshutdown").unlink(missing_ok=True)

    def checkpoint(self, high_watermark: int) -> None:
        """No request makes the broker write this file."""
        write_checkpoint(self.data / "replication-offset-checkpoint", [f"{self.topic} 0 {high_watermark}"])


def write_checkpoint(file: Path, entries: list[str]) -> None:
    file.write_text("".join(f"{line}\n" for line in ["0", len(entries), *entries]))


class StateChanges:
    """No response shows a leader's ISR, its partition epoch or a failed fetcher, but the broker logs their changes."""

    def __init__(self, log_file: Path, topic: str) -> None:
        self.log_file, self.partition = log_file, f"{topic}-0"
        self.position = log_file.stat().st_size
        self.role, self.leader_epoch, self.partition_epoch, self.leader = "none", -1, -1, -1
        self.isr: list[int] = []
        self.has_failed = False
        self.count = 0

    def read(self) -> None:
        with self.log_file.open("rb") as log:
            log.seek(self.position)
            text = log.read().rpartition(b"\n")[0]
        self.position += len(text)
        for line in text.decode(errors="replace").splitlines():
            if self.partition in line:
                self.apply(line)

    def apply(self, line: str) -> None:
        if started := re.search(rf"(Leader|Follower) \S+ .*starts at leader epoch {NUMBER}", line):
            self.role, self.leader_epoch, self.has_failed = started[1].lower(), int(started[2]), False
            self.partition_epoch = number(line, "with partition epoch ")
            self.leader = number(line, "Current leader is ") if self.role == "follower" else -1
        elif re.search(r"Skipped the become-\w+ state change .* since it is already", line):
            self.partition_epoch = number(line, "partitionEpoch=")
        elif updated := re.search(rf"ISR updated to ([\d,]*) .*version updated to {NUMBER}", line):
            self.isr, self.partition_epoch = members(updated[1]), int(updated[2])
        elif "marked as failed" in line:
            self.has_failed = True
        elif "is already at a newer partition epoch" not in line:
            return
        self.count += 1
        if isr := re.search(r"ISR \[([\d,]*)\]", line):
            self.isr = members(isr[1])

    def describe(self, names: dict[int, str]) -> Json:
        state = {"role": self.role, "leader_epoch": self.leader_epoch, "partition_epoch": self.partition_epoch}
        # The format requires `remote`, which `hello` lists as unseen.
        leader: Json = {"isr": sorted(names[node] for node in self.isr), "remote": {}} if self.role == "leader" else {}
        return state | leader | {"failed": self.has_failed}


def number(line: str, prefix: str) -> int:
    if not (found := re.search(prefix + NUMBER, line)):
        raise Broken(f"this line of the broker's log lacks `{prefix}`: {line}")
    return int(found[1])


def members(text: str) -> list[int]:
    return [int(word) for word in text.split(",") if word]
