#!/usr/bin/env python3
"""Run the default check with each engine, and compare their counts, verdicts and paths.

The summary of the default check must also fit one screen.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

COMPARED = ["configuration", "property", "found", "path", "exercised", "not_exercised"]


def verdicts(model: str, engine: str, names: list[str]) -> list[dict[str, Any]]:
    """Checks the named configurations, or without names the default ones."""
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder, "report.json")
        command = [model, "check", *names, "--format=summary", f"--engine={engine}", f"--json={report}"]
        run = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
        if run.returncode != 0 or not names:
            print(run.stdout)
        # The check itself compares the counts with the matrix.
        run.check_returncode()
        lines = run.stdout.splitlines()
        # `show ...` is the heading of a column. Elsewhere, the dots mark a line that was cut.
        is_cut = any(line.removesuffix("  show ...").endswith("...") or "more lines" in line for line in lines)
        if not names and (is_cut or len(lines) > 30 or any(len(line) > 100 for line in lines)):
            sys.exit("the summary does not fit 30 lines of 100 columns")
        return list(json.loads(report.read_text())["verdicts"])


def compared(found: list[dict[str, Any]]) -> list[list[object]]:
    return [[verdict.get(key) for key in COMPARED] for verdict in found]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("model", help="the path of fencepost-model")
    parser.add_argument("--states", type=int, help="give the other engines only the configurations up to this size")
    args = parser.parse_args()
    explicit, names = verdicts(args.model, "fencepost", []), []
    if args.states:
        large = {one["configuration"] for one in explicit if one.get("unique", 0) > args.states}
        explicit = [one for one in explicit if one["configuration"] not in large]
        names = list(dict.fromkeys(one["configuration"] for one in explicit))
    for engine in ("stateright", "symbolic"):
        for ours, theirs in zip(compared(explicit), compared(verdicts(args.model, engine, names)), strict=True):
            if ours != theirs:
                sys.exit(f"the engine {engine} differs:\n{ours}\n{theirs}")
    print(f"all engines give the same {len(explicit)} verdicts")


if __name__ == "__main__":
    main()
