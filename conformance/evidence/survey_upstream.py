#!/usr/bin/env python3
"""Lists Kafka's open pull requests and new commits that change the method of a finding's root cause.

It compares all open pull requests, and trunk's commits since `last_read` in fixtures/bugs/history.yaml.
A star marks those that are newer than `last_read`. The pull requests that a finding already names are left out.
The clone needs the pull requests: git fetch origin '+refs/pull/*:refs/pull/*'
"""

import argparse
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

BUGS = Path(__file__).resolve().parents[2] / "fixtures/bugs"
MAIN_SOURCE = re.compile(r"/src/main/.*/(\w+)\.(?:java|scala)$")
# The text before a method's name in its declaration: Scala's `def`, or Java's modifiers and result type.
DECLARES = re.compile(r"( +)(?:.*\bdef |(?!return |throw |else |new )[A-Za-z<][^=(]*[\w>\]] )")


@dataclass(frozen=True)
class Place:
    # The name of a source file, without its folder and its extension.
    file: str
    method: str


@dataclass(frozen=True)
class Edit:
    """A commit's change of one file. `before` and `after` are the ids of its two versions."""

    file: str
    before: str
    after: str


@dataclass(frozen=True)
class Commit:
    # The reference through which git has reached it.
    source: str
    id: str
    date: str
    subject: str
    edits: tuple[Edit, ...]

    @property
    def is_merged(self) -> bool:
        return not self.source.startswith("refs/pull/")

    @property
    def pull_request(self) -> int | None:
        found = re.match(r"refs/pull/(\d+)/", self.source) or re.search(r"\(#(\d+)\)$", self.subject)
        return int(found[1]) if found else None


def git(clone: Path, *arguments: str, given: str = "", codes: tuple[int, ...] = (0,)) -> str:
    command = ["git", "-C", str(clone), *arguments]
    done = subprocess.run(command, input=given, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode not in codes:
        sys.exit(f"{clone}: {done.stderr.strip()}")
    return done.stdout


def commits(clone: Path, revisions: list[str], *options: str) -> Iterator[Commit]:
    """Yields the newest first."""
    arguments = ["log", "--stdin", "--source", "--no-merges", "--no-renames", "--raw", "--no-abbrev"]
    log = git(clone, *arguments, "--format=%x00%S %H %cs %s", *options, given="\n".join(revisions) + "\n")
    for entry in log.split("\0")[1:]:
        head, *files = entry.split("\n")
        source, commit_id, date, subject = head.split(" ", 3)
        edits = []
        for file in files:
            if found := MAIN_SOURCE.search(file):
                _, _, before, after, status, *_ = file.split()
                if status == "M":
                    edits.append(Edit(found[1], before, after))
        yield Commit(source, commit_id[:11], date, subject, tuple(edits))


def open_pull_requests(clone: Path) -> list[str]:
    """GitHub keeps a trial merge for an open pull request. It has not deleted those of some that were closed."""
    merges = git(clone, "for-each-ref", "--format=%(refname)", "refs/pull/*/merge").split()
    if not merges:
        sys.exit(f"{clone} has no pull requests; see --help")
    return [merge.removesuffix("merge") + "head" for merge in merges]


def method_text(source: str, method: str) -> str:
    """Returns all overloads of `name`, or of `name(FirstType)`. A method ends where its indentation does."""
    lines = []
    # In Scala, a method without parameters needs no parentheses.
    opening = re.escape(method.removesuffix(")")) + r"\b" if "(" in method else rf"{method}[(:]"
    for found in re.finditer(opening, source):
        start = source.rfind("\n", 0, found.start()) + 1
        if declaration := DECLARES.fullmatch(source, start, found.start()):
            body = re.compile(rf".*\n(?:(?:{declaration[1]}[ ){{].*)?\n)*").match(source, start)
            lines += body[0].split() if body else []
    return " ".join(lines)


class Sources:
    """Reads the versions of Kafka's files through one git process."""

    def __init__(self, clone: Path) -> None:
        command = ["git", "-C", str(clone), "cat-file", "--batch"]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def read(self, version: str) -> str:
        requests, responses = self.process.stdin, self.process.stdout
        assert requests and responses
        requests.write(f"{version}\n".encode())
        requests.flush()
        size = responses.readline().split()[-1]
        if not size.isdigit():
            sys.exit(f"the clone lacks the object {version}")
        return responses.read(int(size) + 1).decode(errors="replace")


@cache
def method_hashes(sources: Sources, version: str, methods: frozenset[str]) -> dict[str, int]:
    source = sources.read(version)
    return {method: hash(text) for method in methods if (text := method_text(source, method))}


def declared(clone: Path, sources: Sources, revision: str, causes: set[Place]) -> set[Place]:
    """Returns the places at which a revision declares the methods of these causes, in any class."""
    methods = frozenset(cause.method for cause in causes)
    words = [f"-e{method.split('(')[0]}" for method in methods]
    files = git(clone, "grep", "-lwF", *words, revision, "--", "*/src/main/*", codes=(0, 1)) if words else ""
    places = set()
    for file in files.splitlines():
        if found := MAIN_SOURCE.search(file):
            places |= {Place(found[1], method) for method in method_hashes(sources, file, methods)}
    return places


def places_of(clone: Path, sources: Sources, trunk: str, causes: set[Place]) -> dict[Place, set[Place]]:
    """Returns the places of each cause on trunk. Kafka moves methods, and a Scala file can have several classes."""
    own = {}
    for file in git(clone, "ls-tree", "-r", "--name-only", trunk).splitlines():
        found = MAIN_SOURCE.search(file)
        for cause in (cause for cause in causes if found and cause.file == found[1]):
            if method_hashes(sources, f"{trunk}:{file}", frozenset([cause.method])):
                own[cause] = {cause}
    moved = causes - own.keys()
    elsewhere = declared(clone, sources, trunk, moved)
    return own | {cause: {place for place in elsewhere if place.method == cause.method} for cause in moved}


def root_cause(keys: dict[str, Any]) -> Place:
    classes, method = keys["root_cause"].split("#")
    return Place(classes.split(".")[0], method)


def changes_of(sources: Sources, candidates: list[Commit], places: set[Place]) -> list[tuple[Commit, set[Place]]]:
    """Returns the commits that change any of the places, each with those that it changes."""
    methods = {place.file: frozenset(one.method for one in places if one.file == place.file) for place in places}
    changing = []
    for commit in candidates:
        changed = set()
        for edit in (edit for edit in commit.edits if edit.file in methods):
            before = method_hashes(sources, edit.before, methods[edit.file])
            after = method_hashes(sources, edit.after, methods[edit.file])
            changed |= {Place(edit.file, method) for method in before if before[method] != after.get(method)}
        if changed:
            changing.append((commit, changed))
    return changing


def is_recorded(commit: Commit, keys: dict[str, Any]) -> bool:
    """A recorded pull request is news once it is merged."""
    changes = keys.get("changes", [])
    if commit.is_merged:
        return any(change["pull_request"] == commit.pull_request and "merged_into" in change for change in changes)
    return any(change["pull_request"] == commit.pull_request for change in changes)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clone", type=Path, help="a clone of apache/kafka")
    parser.add_argument("--trunk", default="refs/heads/trunk", help="default: %(default)s")
    parser.add_argument("--since", metavar="COMMIT", help="use this instead of `last_read`")
    args = parser.parse_args()
    history = (BUGS / "history.yaml").read_text(encoding="utf-8")
    since = args.since or re.findall(r"(?m)^last_read: \{commit: (\w+)", history)[0]
    read_until = git(args.clone, "log", "-1", "--format=%cs", since, "--").strip()
    findings = {file.stem: json.loads(file.read_text("utf-8")) for file in sorted((BUGS / "findings").glob("*.json"))}
    sources = Sources(args.clone)
    on_trunk = places_of(args.clone, sources, args.trunk, set(map(root_cause, findings.values())))
    merged = commits(args.clone, [args.trunk, f"^{since}"])
    # A pull request for a release's branch also has that branch's commits.
    proposed = commits(args.clone, open_pull_requests(args.clone), "--not", args.trunk, "--branches", "--tags")
    changing = changes_of(sources, [*merged, *proposed], set(on_trunk).union(*on_trunk.values()))

    count = 0
    for name, keys in findings.items():
        cause = root_cause(keys)
        rows: dict[str, str] = {}
        if not on_trunk[cause]:
            rows["trunk"] = "  Trunk has no method of this name, so later changes of that code are not listed."
        for commit in (commit for commit, changed in changing if changed & {cause, *on_trunk[cause]}):
            if not is_recorded(commit, keys):
                place = commit.id if commit.is_merged else f"open #{commit.pull_request}"
                star = "*" if commit.is_merged or commit.date >= read_until else " "
                rows.setdefault(place, f"{star} {commit.date} {place:12} {commit.subject}")
        if rows:
            print(f"{name}: {keys['root_cause']}", *rows.values(), sep="\n")
            count += 1
    head = git(args.clone, "log", "-1", "--format=%H of %cs", args.trunk, "--").strip()
    print(f"{count} findings have changes to read. Trunk is {head}.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
