#!/usr/bin/env python3
"""Run the default check with each engine, and compare their counts, verdicts and paths.

The argument is the path of fencepost-model. The summary must also fit one screen.
"""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

COMPARED = ["configuration", "property", "found", "path", "exercised", "not_exercised"]


def verdicts(engine: str) -> list[list[object]]:
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder, "report.json")
        command = [sys.argv[1], "check", "--format=summary", f"--engine={engine}", f"--report={report}"]
        run = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
        print(run.stdout)
        # The check itself compares the counts with the matrix.
        run.check_returncode()
        lines = run.stdout.splitlines()
        # `show ...` is the heading of a column. Elsewhere, the dots mark a line that was cut.
        is_cut = any(line.removesuffix("  show ...").endswith("...") or "more lines" in line for line in lines)
        if is_cut or len(lines) > 30 or any(len(line) > 100 for line in lines):
            sys.exit("the summary does not fit 30 lines of 100 columns")
        return [[verdict.get(key) for key in COMPARED] for verdict in json.loads(report.read_text())["verdicts"]]


def main() -> None:
    explicit = verdicts("fencepost")
    for engine in ("stateright", "symbolic"):
        for ours, theirs in zip(explicit, verdicts(engine), strict=True):
            if ours != theirs:
                sys.exit(f"the engine {engine} differs:\n{ours}\n{theirs}")
    print(f"all engines give the same {len(explicit)} verdicts")


if __name__ == "__main__":
    main()
