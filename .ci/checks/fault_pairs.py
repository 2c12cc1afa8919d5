"""Exhausts a model with each pair of fault kinds, and compares the results with the recorded ones.

In `replication`, each of three brokers may lead, append a record and be hit by a fault. One crash of any broker takes
three runs. In `controller`, the fixed rules run on four brokers, from each start in CONTROLLER_STARTS. In
`tiering`, they run on two brokers, from each start in TIERING_STARTS.
"""

import argparse
import itertools
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from recorded import Table, part

BOUNDS = "general:brokers=3:min_isr=2:start.isr=A,B,C:writes=1"
FAULTS = {
    "election": ["chosen=1"],
    "fencing": ["fenced=A,B,C:fences=1:unfences=1"],
    "crash": [f"crashes={crashes}:unfences=1" for crashes in ("1,0,0", "0,1,0", "0,0,1")],
    "shutdown": ["shutdowns=1"],
    "ISR shrink": ["shrinks=1"],
    "request timeout": ["fails=1"],
}
CONTROLLER_STARTS = ["down=none", "down=C", "down=B,C", "down=A,B,C", "elr=false:down=B,C", "min_isr=1"]
CONTROLLER_EVENTS = {
    "cancellation": "reassignments=1:cancellations=1",
    "two reassignments": "reassignments=2",
    "resize": "reassignments=1:resizes=true",
    "minimum": "settings=2",
    "switch": "switches=2",
    "election": "elections=1",
    "topic deletion": "topic_deletion=true",
    "DeleteRecords": "deletions=1",
    "late metadata": "late=A,B",
    "shutdown": "stops=1",
    "fencing": "fences=1",
    "crash": "crashes=1:lossy=true",
    "disk failure": "disk_failures=1",
    "ISR shrink": "shrinks=1",
}
TIERING_STARTS = [
    "uploaded=1:writes=1:rolls=1:elections=1",
    "outside=1:uploaded=1:writes=1:rolls=1:elections=1",
    "outside=1:transactional=1:rolls=1",
]
TIERING_EVENTS = {
    "two elections": "elections=2",
    "unclean election": "elections=1:unclean=true",
    "new epoch": "epoch_bumps=1",
    "ISR shrink": "shrinks=1",
    "new replica": "new_replicas=1",
    "restart": "restarts=1",
    "crash": "crashes=1",
    "store failure": "store_failures=1",
    "late record": "elections=1:late_records=1",
    "late metadata": "late_metadata=true",
    "retention by time": "expirations=1",
    "retention by size": "retention_size=1",
    "DeleteRecords": "deletions=1",
    "tiering off and on": "switches=2",
    "copying off and on": "copy_switches=2",
    "KIP-1023": "last_tiered=true",
}


def result(args: argparse.Namespace, names: list[str], *options: str) -> str:
    states, causes, unfinished = 0, set(), ""
    for name in names:
        with tempfile.TemporaryDirectory() as folder:
            command = [args.model, "check", name, *options, "--memory-limit=16000", f"--json={folder}/report.json"]
            subprocess.run([*command, f"--time-limit={args.seconds}"], capture_output=True, check=False)
            summary, *violations = json.loads(Path(folder, "report.json").read_text())["verdicts"]
        if summary["found"] == "holds":
            states += summary["unique"]
        else:
            unfinished += f"; cut short in {name}"
        causes |= {violation.get("finding") or violation["name"] for violation in violations}
    return f"{states} states; {', '.join(sorted(causes)) or 'no violation'}{unfinished}"


def merged(*changes: str) -> str:
    """If several of the changes set a key, the largest value wins."""
    bounds = dict(change.split("=") for change in sorted(":".join(changes).split(":")))
    return ":".join(map("=".join, bounds.items()))


def replication() -> Iterator[tuple[str, list[str]]]:
    for one, other in itertools.combinations(FAULTS.values(), 2):
        for first, second, variant in itertools.product(one, other, ["fixed", "kafka-4.4"]):
            yield f"{variant} {first}:{second}", [f"replication/{variant}/{BOUNDS}:{first}:{second}"]


def controller() -> Iterator[tuple[str, list[str]]]:
    for (one, first), (other, second) in itertools.combinations(CONTROLLER_EVENTS.items(), 2):
        changes = merged("writes=1", first, second)
        yield f"{one} and {other}", [f"controller/fixed/general:{start}:{changes}" for start in CONTROLLER_STARTS]


def tiering() -> Iterator[tuple[str, list[str]]]:
    for (one, first), (other, second) in itertools.combinations(TIERING_EVENTS.items(), 2):
        names = [f"tiering/fixed/general:{merged(start, first, second)}" for start in TIERING_STARTS]
        yield f"{one} and {other}", names


def main() -> int:
    models = {
        "replication": (dict(replication()), ["--engine=lean"]),
        "controller": (dict(controller()), ["--engine=fencepost", "--state-limit=8000000"]),
        "tiering": (dict(tiering()), ["--engine=fencepost"]),
    }
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("protocol", nargs="?", choices=models, default="replication")
    parser.add_argument("part", nargs="?", type=part, default="1/1", help="such as 2/3 (default: all rows)")
    parser.add_argument("--model", default="target/release/fencepost-model")
    parser.add_argument("--seconds", type=int, default=600, help="the limit of each run")
    parser.add_argument("--bless", action="store_true", help="record the results")
    args = parser.parse_args()
    pairs, options = models[args.protocol]
    table = Table(f"{args.protocol}-pairs.txt")
    for pair in list(pairs)[args.part]:
        table.compare(pair, result(args, pairs[pair], *options))
    return table.finish(list(pairs), args.bless)


if __name__ == "__main__":
    sys.exit(main())
