"""The release pass: its items, its seed, and the marks with which an interrupted pass resumes.

A mark is a file beside an item's log. It has the item's last result, and a fingerprint of the code on which it ran.
"""

import hashlib
import os
import re
import subprocess
import sys
from collections import Counter
from dataclasses import replace
from pathlib import Path

from items import Check
from shell import LOGS
from values import read

LIST = ".ci/release.yaml"
PROSE = ".md"
# With any of these variables, an item tests other programs or other cases than those of the release.
OVERRIDES = ("FENCEPOST_", "KAFKA_CLASSPATH", "CARGO_TARGET_DIR", "CARGO_BUILD_TARGET", "SEED", "PROPTEST_")
STATES = ("passed", "failed", "not run")


def items_of_pass(items: list[Check]) -> list[Check]:
    """The items that the list names, with its arguments. The random ones come first, because they fail most often."""
    chosen: dict[str, Check] = {}
    for name, arguments in read(LIST).items():
        own = [item for item in items if f"{item.name}/".startswith(f"{name}/")]
        if not own:
            sys.exit(f"{LIST}: {name} is not in .ci/suites.yaml")
        if arguments and '"$@"' not in own[0].run:
            sys.exit(f'{LIST}: {name} has arguments, but its script has no "$@"')
        chosen |= {item.name: replace(item, run=f"set -- {arguments or ''}\n{item.run}") for item in own}
    return sorted(chosen.values(), key=lambda item: not item.is_random)


def seed() -> str:
    """Each version gets new cases, and repeats them after a fix. Every tool accepts a seed of 30 bits."""
    version = re.findall(r'(?m)^version = "(.*)"$', Path("Cargo.toml").read_text(encoding="utf-8"))[0]
    derived = int(hashlib.sha256(version.encode()).hexdigest(), 16) % 2**30
    return os.environ.get("SEED") or os.environ.get("PROPTEST_RNG_SEED") or str(derived)


def code_lines(*command: str) -> list[str]:
    """Runs a git command that prints one line per file, and leaves out the prose."""
    output = subprocess.check_output(["git", "--no-optional-locks", *command, "-z"], text=True, errors="replace")
    return [line for line in output.split("\0") if line and not line.endswith(PROSE)]


def uncommitted() -> list[str]:
    return [line[3:] for line in code_lines("status", "--porcelain", "--untracked-files=all", "--no-renames")]


def obstacles() -> list[str]:
    """The reasons why a result would not hold for the commit that gets the tag."""
    reasons = [f"{name} is set" for name, value in os.environ.items() if value and name.startswith(OVERRIDES)]
    return reasons + [f"{name} is not committed" for name in uncommitted()[:3]]


def fingerprint(*parts: object) -> str:
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:16]


def code() -> str:
    """Depends on the files and not on the commit's hash, so a reworded commit or one of prose changes nothing."""
    return fingerprint(code_lines("ls-tree", "-r", "HEAD"), uncommitted())


def pages(item: Check) -> list[tuple[str, bytes]]:
    files = (file for pattern in item.pages for file in sorted(Path().glob(pattern)))
    return [(str(file), file.read_bytes()) for file in files]


class Marks:
    """The results of these items on the files as they are now. Create it before the programs are built."""

    def __init__(self, items: list[Check]) -> None:
        self.items, self.code = items, code()
        self.keys = {item.name: fingerprint(self.code, pages(item)) for item in items}

    def was_edited(self) -> bool:
        return code() != self.code

    def write(self, item: Check, result: str, seconds: int) -> None:
        file = LOGS / f"{item.name}.mark"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f"{result} {seconds} {self.keys[item.name]}\n", encoding="utf-8")

    def read(self, item: Check) -> tuple[str, int]:
        """Returns one of STATES, and the seconds. The fingerprint comes last, so a truncated mark counts as none."""
        file = LOGS / f"{item.name}.mark"
        text = file.read_text(encoding="utf-8", errors="replace") if file.exists() else ""
        mark = re.fullmatch(rf"(passed|failed) (\d+) {self.keys[item.name]}\n", text)
        return (mark[1], int(mark[2])) if mark else ("not run", 0)

    def waiting(self) -> list[Check]:
        return [item for item in self.items if self.read(item)[0] != "passed"]

    def status(self, each: bool) -> str:
        """Names the failed items, or else each item, and ends with the totals."""
        results = [(item.name, *self.read(item)) for item in self.items]
        rows = [f"{state:8}{seconds:6} s  {name}" for name, state, seconds in results if each or state == "failed"]
        counts = Counter(state for _, state, _ in results)
        totals = ", ".join(f"{counts[state]} {state}" for state in STATES)
        return "\n".join([*rows, f"{totals}; their times add up to {sum(seconds for *_, seconds in results)} s"])
