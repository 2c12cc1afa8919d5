"""Measures how many planted and known bugs `hunt` finds without being told their bounds.

Each mutant that the matrix detects is hunted on its variant there, and each modelled finding on Kafka 4.4. A hunt has
one thread. It fails if more bugs are missed than the limits below allow.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from models import model_names

ROOT = Path(__file__).resolve().parents[2]
MISSED_MUTANTS = 6
# docs/internals/measurements.md names them.
MISSED_FINDINGS = 2
LOST_RECORDS = ["lost-ack", "proposal-dropped"]
# The findings and mutants of `tiering` that need unclean elections, which a hunt does not enable by itself.
UNCLEAN = {
    "cursor-passes-epoch",
    "read-ignores-epoch",
    "returning-leader-trusts-uploads",
    "truncation-drops-history",
    "truncation-keeps-local-start",
    "truncation-keeps-upload-offset",
    "unclean-remote-read",
}


def mutants(protocol: str) -> dict[str, list[str]]:
    """Returns the designs in which the matrix detects each mutant."""
    designs: dict[str, list[str]] = {}
    for row in (ROOT / f"model/matrix/{protocol}.yaml").read_text().split("- configuration: ")[1:]:
        if (name := re.match(r"\w+/[^/]+\+([^/]+)", row)) and "fails: {}" not in row:
            designs[name[1]] = list(dict.fromkeys([*designs.get(name[1], []), name[0]]))
    return designs


def findings(protocol: str) -> list[str]:
    """Returns the findings that the protocol's model shows, most harmful first."""
    files = {path.stem: json.loads(path.read_text()) for path in (ROOT / "model/core/findings").glob("*.json")}
    modelled = [name for name, keys in files.items() if keys["protocol"] == protocol and "configuration" in keys]
    return sorted(modelled, key=lambda name: files[name]["rank"])


def hunt(args: argparse.Namespace, design: str, cause: str) -> dict[str, Any]:
    """Returns the report's entries by their cause."""
    with tempfile.TemporaryDirectory() as folder:
        command = [args.model, "hunt", design, f"--until={cause}", f"--report={folder}/report.json", "--threads=1"]
        command += [f"--time-limit={args.seconds}", f"--seed={args.seed}"]
        command += ["--set=unclean=true"] if cause in UNCLEAN else []
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in (0, 1):
            sys.exit(f"{' '.join(command)} exited with {process.returncode}")
        entries = {entry["cause"]: entry for entry in json.loads(Path(folder, "report.json").read_text())["verdicts"]}
    result = "found" if cause in entries else "MISSED"
    print(f"{result:6} {usage.ru_utime + usage.ru_stime:5.1f} CPU-s  {cause} in {design}\n", end="", flush=True)
    return entries


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("protocols", nargs="*", help="default: all")
    parser.add_argument("--model", default="target/release/fencepost-model")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    args = parser.parse_args()
    args.protocols = args.protocols or model_names(args.model)

    def missed_findings(protocol: str) -> list[str]:
        found: set[str] = set()
        names = findings(protocol)
        # The least harmful first: its hunt meets most of the others.
        for name in reversed(names):
            if name not in found:
                entries = hunt(args, f"{protocol}/4.4", name).items()
                found |= {cause for cause, entry in entries if cause not in LOST_RECORDS or entry["property"] == "P1d"}
        return [name for name in names if name not in found]

    planted = [item for protocol in args.protocols for item in mutants(protocol).items()]
    with ThreadPoolExecutor(args.jobs) as pool:
        caught = pool.map(lambda item: any(item[0] in hunt(args, design, item[0]) for design in item[1]), planted)
        unfound = [name for names in pool.map(missed_findings, args.protocols) for name in names]
    missed = [name for (name, _), found in zip(planted, caught, strict=True) if not found]
    print(f"found {len(planted) - len(missed)} of {len(planted)} mutants; missed: {missed}\nmissed findings: {unfound}")
    return int(len(missed) > MISSED_MUTANTS or len(unfound) > MISSED_FINDINGS or bool({*unfound} & {*LOST_RECORDS}))


if __name__ == "__main__":
    sys.exit(main())
