"""Exhausts the fixed controller on three brokers with sets of event kinds, each any number of times.

It searches every set of up to three kinds, and then the sets in LARGER. A set is not searched if a smaller one
inside it has reached the limit, because more kinds mean more states. The gate fails on a violation without a known
cause, and on a result that differs from the recorded one.
"""

import argparse
import itertools
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from recorded import Table, part

BOUNDS = "controller/fixed/general:brokers=3:writes=1"
KINDS = {
    "shutdown": "stops=any",
    "fencing": "fences=any",
    "crash": "crashes=any",
    "ISR shrink": "shrinks=any",
    "election": "elections=any",
    "minimum": "settings=any",
    "switch": "switches=any",
    "DeleteRecords": "deletions=any",
    "topic deletion": "topic_deletion=true",
    # The third broker is the one to move a replica to.
    "reassignment": "replicas=2:reassignments=any:cancellations=any",
    "resize": "reassignments=any:resizes=true",
    "lossy crash": "crashes=any:lossy=true",
    "disk failure": "disk_failures=any",
    "late metadata": "late=A,B,C",
    "resend": "resends=any",
}
ROUTINE = ("shutdown", "fencing", "ISR shrink", "election")
REQUESTS = ("ISR shrink", "election", "minimum", "switch")
LARGER: list[tuple[str, ...]] = [
    (*ROUTINE, "crash", "topic deletion"),
    (*ROUTINE, "crash", "minimum"),
    (*ROUTINE, "reassignment", "topic deletion"),
    (*ROUTINE, "DeleteRecords", "topic deletion"),
    (*REQUESTS, "DeleteRecords", "topic deletion", "late metadata"),
    (*REQUESTS, "DeleteRecords", "topic deletion", "reassignment"),
]
# A limit on states gives the same results on every machine. These take less than a minute.
MOST_STATES = 5_000_000
CUT, UNKNOWN = "cut short", "NO KNOWN CAUSE"
Kinds = tuple[str, ...]


def search(model: str, kinds: Kinds) -> str:
    question = ":".join([BOUNDS, *(KINDS[kind] for kind in kinds)])
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder, "report.json")
        options = ["--engine=lean", "--threads=1", f"--state-limit={MOST_STATES}", f"--json={report}"]
        done = subprocess.run([model, "check", question, *options], capture_output=True, text=True, check=False)
        summary, *violations = json.loads(report.read_text())["verdicts"]
    if summary["found"] not in ("holds", {"cut": "states"}):
        sys.exit(f"{question}: {summary['found']}\n{done.stderr}")
    is_exhausted = summary["found"] == "holds"
    extent = f"{summary['unique']} states" if is_exhausted else f"{CUT} at depth {summary['complete_depth']}"
    causes = {
        one.get("finding") or f"{'a known limit' if 'known_limit' in one else UNKNOWN} of {one['name']}"
        for one in violations
    }
    return f"{extent}; {', '.join(sorted(causes)) or 'no violation'}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", nargs="?", type=part, default="1/1", help="such as 2/3 (default: all rows)")
    parser.add_argument("--model", default="target/release/fencepost-model")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--bless", action="store_true", help="record the results")
    args = parser.parse_args()
    table, row = Table("controller-unlimited.txt"), " + ".join
    levels = [*(list(itertools.combinations(KINDS, size)) for size in (1, 2, 3)), LARGER]
    too_large: list[Kinds] = []

    def result(kinds: Kinds) -> str:
        inner = next((smaller for smaller in too_large if set(smaller) < set(kinds)), None)
        return f"not searched; includes {row(inner)}" if inner else search(args.model, kinds)

    with ThreadPoolExecutor(args.jobs) as pool:
        for sets in levels:
            for kinds, found in zip(sets[args.part], pool.map(result, sets[args.part]), strict=True):
                table.compare(row(kinds), found)
            # For the rows of other parts, the recorded results count.
            too_large += [kinds for kinds in sets if table.rows.get(row(kinds), "").startswith(CUT)]
    code = table.finish([row(kinds) for sets in levels for kinds in sets], args.bless)
    return code or int(any(UNKNOWN in found for found in table.rows.values()))


if __name__ == "__main__":
    sys.exit(main())
