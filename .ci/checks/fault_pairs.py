"""Exhausts three brokers with each pair of fault kinds, and compares the results with fault-pairs.txt.

Every broker may lead, append a record and be hit by a fault. One crash of any broker takes three runs.
"""

import argparse
import difflib
import itertools
import json
import subprocess
import sys
import tempfile
from pathlib import Path

RESULTS = Path(__file__).with_name("fault-pairs.txt")
BOUNDS = "general:brokers=3:min_isr=2:start.isr=A,B,C:writes=1"
FAULTS = {
    "election": ["chosen=1"],
    "fencing": ["fenced=A,B,C:fences=1:unfences=1"],
    "crash": [f"crashes={crashes}:unfences=1" for crashes in ("1,0,0", "0,1,0", "0,0,1")],
    "shutdown": ["shutdowns=1"],
    "ISR shrink": ["shrinks=1"],
    "request timeout": ["fails=1"],
}


def result(args: argparse.Namespace, name: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        command = [args.model, "check", name, "--engine=lean", "--memory-limit=16000", f"--report={folder}/report.json"]
        subprocess.run([*command, f"--time-limit={args.seconds}"], capture_output=True, check=False)
        summary, *violations = json.loads(Path(folder, "report.json").read_text())["verdicts"]
    print(f"{summary['seconds']:6.1f} s {summary['memory_bytes'] / 1e6:6.0f} MB  ", end="")
    if summary["found"] != "holds":
        return f"cut short after {summary['unique']} states"
    causes = sorted({violation.get("finding") or violation["name"] for violation in violations})
    return f"{summary['unique']} states; {', '.join(causes) or 'no violation'}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--model", default="target/release/fencepost-model")
    parser.add_argument("--seconds", type=int, default=600, help="the limit of each run")
    parser.add_argument("--bless", action="store_true", help="record the results")
    args = parser.parse_args()
    lines = []
    for one, other in itertools.combinations(FAULTS.values(), 2):
        for first, second, variant in itertools.product(one, other, ["fixed", "kafka-4.4"]):
            found = result(args, f"replication/{variant}/{BOUNDS}:{first}:{second}")
            lines.append(f"{variant} {first}:{second}: {found}")
            print(lines[-1], flush=True)
    if args.bless:
        RESULTS.write_text("\n".join(lines) + "\n")
    differences = list(difflib.unified_diff(RESULTS.read_text().splitlines(), lines, "expected", "found", lineterm=""))
    print("\n".join(differences))
    return int(bool(differences))


if __name__ == "__main__":
    sys.exit(main())
