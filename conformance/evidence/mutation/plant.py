#!/usr/bin/env python3
"""Plant each bug of planted.txt in Kafka's group coordinator, and check that `histories` reports a new failure."""

import argparse
import os
import re
import subprocess
import sys
import tempfile
import zipfile
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
DRIVER = HERE.parents[1] / "drivers/kafka"
VERSION = "4.3.1"
ARTIFACT = "kafka-group-coordinator"
# The rarest bug must appear within the last of these runs. Most appear in the first.
RUNS = [(1, 300), (301, 1500)]


@dataclass(frozen=True)
class Bug:
    file: str
    line: int
    change: str
    effect: str

    @property
    def name(self) -> str:
        return f"{Path(self.file).name}:{self.line}"

    def plant(self, text: str) -> str:
        """Return the line with a switch, so that one compilation serves all bugs."""
        planted = f'"{self.name}".equals(System.getenv("PLANTED_BUG"))'
        if self.change == "skip":
            return f"if (!{planted}) {text}"
        value = {"never": "false", "always": "true"}[self.change]
        changed, count = re.subn(r"if \((.*)\) \{$", rf"if ({planted} ? {value} : (\1)) {{", text)
        if count != 1:
            sys.exit(f"{self.name} has no condition: {text.strip()}")
        return changed


def read_bugs() -> list[Bug]:
    lines = (HERE / "planted.txt").read_text(encoding="utf-8").splitlines()
    rows = (line.split(maxsplit=3) for line in lines if line and not line.startswith("#"))
    return [Bug(file, int(line), change, effect) for file, line, change, effect in rows]


def compile_with(bugs: list[Bug], folder: Path) -> Path:
    goal = "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy"
    options = [f"-Dartifact=org.apache.kafka:{ARTIFACT}:{VERSION}:jar:sources", f"-DoutputDirectory={folder}"]
    subprocess.run(["mvn", "-q", "-B", goal, *options], check=True, cwd=folder)
    with zipfile.ZipFile(folder / f"{ARTIFACT}-{VERSION}-sources.jar") as jar:
        for file in {bug.file for bug in bugs}:
            lines = jar.read(f"org/apache/kafka/coordinator/group/{file}.java").decode().splitlines()
            for bug in (bug for bug in bugs if bug.file == file):
                lines[bug.line - 1] = bug.plant(lines[bug.line - 1])
            (folder / f"{Path(file).name}.java").write_text("\n".join(lines), encoding="utf-8")
    javac = ["javac", "-proc:none", "-nowarn", "-encoding", "UTF-8", "-cp", f"{DRIVER}/target-{VERSION}/lib/*"]
    subprocess.run([*javac, "-d", folder / "classes", *folder.glob("*.java")], check=True)
    return folder / "classes"


def new_failure(runs: list[tuple[int, int]], **variables: str) -> str | None:
    """Return the kind of the first new failure, with its seed."""
    for seed, count in runs:
        command = [f"{DRIVER}/histories", VERSION, "--seed", str(seed), "--count", str(count), "--first"]
        result = subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, check=False)
        if found := re.search(r"^NEW: (.*?)$.*?--seed (\d+)", result.stdout, re.MULTILINE | re.DOTALL):
            return f"history {found[2]}: {found[1]}"
        if result.returncode != 0:
            sys.exit(result.stdout + result.stderr)
    return None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="FILE:LINE", help="plant only these bugs")
    parser.add_argument("--runs", type=int, default=len(RUNS), help="use only the first runs (default: all)")
    options = parser.parse_args()
    bugs, runs = read_bugs(), RUNS[: options.runs]
    if unknown := set(options.names) - {bug.name for bug in bugs}:
        parser.error(f"planted.txt has no {', '.join(sorted(unknown))}")
    bugs = [bug for bug in bugs if not options.names or bug.name in options.names]
    if failure := new_failure(runs):
        sys.exit(f"Kafka {VERSION} fails without a planted bug, in {failure}")
    missed = 0
    with tempfile.TemporaryDirectory() as folder:
        classes = compile_with(bugs, Path(folder))
        for bug in bugs:
            failure = new_failure(runs, KAFKA_CLASSPATH=str(classes), PLANTED_BUG=bug.name)
            print(f"{bug.name} {bug.effect}\n    {failure or 'MISSED'}", flush=True)
            missed += failure is None
    print(f"found {len(bugs) - missed} of {len(bugs)} planted bugs")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
