#!/usr/bin/env python3
"""Lists Kafka's commits and open pull requests that touch the root cause of a finding.

It starts at `last_read` in fixtures/bugs/history.yaml, and leaves out the pull requests that a finding already names.
The clone needs the pull requests: git fetch origin '+refs/pull/*:refs/pull/*'
"""

import argparse
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

BUGS = Path(__file__).resolve().parents[2] / "fixtures/bugs"


@dataclass(frozen=True)
class Commit:
    # The reference through which git has reached it.
    source: str
    id: str
    subject: str
    # The names of the main classes whose files it changes.
    classes: frozenset[str]

    @property
    def pull_request(self) -> int | None:
        found = re.match(r"refs/pull/(\d+)/", self.source) or re.search(r"\(#(\d+)\)$", self.subject)
        return int(found[1]) if found else None


def git(clone: Path, *arguments: str, given: str = "") -> str:
    command = ["git", "-C", str(clone), *arguments]
    done = subprocess.run(command, input=given, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode != 0:
        sys.exit(f"{clone}: {done.stderr.strip()}")
    return done.stdout


def commits(clone: Path, revisions: list[str], *options: str) -> Iterator[Commit]:
    arguments = ["log", "--stdin", "--source", "--no-merges", "--no-renames", "--name-only", "--format=%x00%S %h %s"]
    for entry in git(clone, *arguments, *options, given="\n".join(revisions) + "\n").split("\0")[1:]:
        head, *files = entry.splitlines()
        source, short_id, subject = head.split(" ", 2)
        yield Commit(source, short_id, subject, frozenset(Path(file).stem for file in files if "/src/main/" in file))


def open_pull_requests(clone: Path) -> list[str]:
    """GitHub keeps a trial merge only for an open pull request."""
    merges = git(clone, "for-each-ref", "--format=%(refname)", "refs/pull/*/merge").split()
    if not merges:
        sys.exit(f"{clone} has no pull requests; see --help")
    return [merge.removesuffix("merge") + "head" for merge in merges]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clone", type=Path, help="a clone of apache/kafka")
    parser.add_argument("--trunk", default="refs/heads/trunk", help="default: %(default)s")
    parser.add_argument("--since", metavar="COMMIT", help="start here instead")
    args = parser.parse_args()
    history = (BUGS / "history.yaml").read_text(encoding="utf-8")
    since = args.since or re.findall(r"(?m)^last_read: \{commit: (\w+)", history)[0]
    date = git(args.clone, "log", "-1", "--format=%cI", since, "--").strip()
    merged = commits(args.clone, [args.trunk, f"^{since}"])
    proposed = commits(args.clone, [*open_pull_requests(args.clone), f"^{args.trunk}"], f"--since={date}")
    all_commits = [*merged, *proposed]

    count = 0
    for file in sorted((BUGS / "findings").glob("*.json")):
        keys = json.loads(file.read_text(encoding="utf-8"))
        own_class = re.split(r"[.#]", keys["root_cause"])[0]
        # A recorded pull request is news once it is merged.
        known = {(change["pull_request"], "merged_into" in change) for change in keys.get("changes", [])}
        rows: dict[str, str] = {}
        for commit in all_commits:
            is_merged = not commit.source.startswith("refs/pull/")
            if own_class in commit.classes and (commit.pull_request, is_merged) not in known:
                place = commit.id if is_merged else f"open #{commit.pull_request}"
                rows[place] = f"  {place:12} {commit.subject}"
        if rows:
            print(f"{file.stem}: {keys['root_cause']}", *rows.values(), sep="\n")
            count += 1
    head = git(args.clone, "log", "-1", "--format=%H of %cs", args.trunk, "--").strip()
    print(f"{count} findings have changes to read. Trunk is {head}.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
