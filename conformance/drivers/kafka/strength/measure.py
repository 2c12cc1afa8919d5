#!/usr/bin/env python3
"""Measure the traces on Kafka 4.4.0's own code: branch coverage, and killed mutants.

Fails if fewer branches are covered than COVERED_BRANCHES, or if a mutant survives that survivors.txt does not list.
With --methods, --sample or --max-traces, it only prints the figures.
"""

import argparse
import json
import os
import random
import re
import shlex
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Any

COVERED_BRANCHES = 953

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[3]
BUILD = HERE.parent / "target-4.4.0"
WORK = BUILD / "strength"
JAR = BUILD / "fencepost-kafka-driver.jar"
METHODS = HERE / "methods.txt"
JAVA = ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g"]
CLASS_PATH = f"{BUILD}/test-classes:{JAR}:{WORK}/tools/*"
LARGEST_BATCH = 64

# The entries of `traces` in the JSON report of `replay`, by id.
Results = dict[str, dict[str, Any]]


def trace_files() -> dict[str, Path]:
    files = [
        file
        for folder in ("written", "written-v1", "generated", "generated-v1")
        for file in (ROOT / "fixtures" / folder).rglob("*.yaml")
    ]
    return {re.findall(r"(?m)^id: (\S+)", file.read_text())[0]: file for file in sorted(files)}


def tool(name: str, methods: Path, argument: Path) -> list[list[str]]:
    command = [*JAVA, "-cp", CLASS_PATH, f"fencepost.kafka.{name}", str(methods), str(argument)]
    output = subprocess.check_output(command, text=True)
    (WORK / f"{name}.txt").write_text(output)
    return [line.split() for line in output.splitlines()]


def replay(target: list[str], files: list[Path], descriptors: tuple[int, ...] = ()) -> Results:
    command = [str(HERE.parents[1] / "fencepost-conformance"), "replay", "--format=json", "--hold-against=all"]
    command += ["--step-timeout=15", "--target", shlex.join(target), *map(str, files)]
    report = json.loads(subprocess.run(command, stdout=subprocess.PIPE, pass_fds=descriptors, check=False).stdout)
    if not report["traces"]:
        sys.exit(f"replay failed: {report['problems']}")
    return {trace["id"]: trace for trace in report["traces"]}


def first_change(results: Results, baseline: Results) -> str | None:
    def summary(trace: dict[str, Any]) -> list[object]:
        return [trace["verdict"], *(trace.get("why", {}).get(key) for key in ("at", "message"))]

    return next((name for name in results if summary(results[name]) != summary(baseline[name])), None)


class MutantDriver:
    """A JVM that outlives each replay. The replayer's target is a shell that copies lines to and from it."""

    def __init__(self) -> None:
        self.start()

    def start(self) -> None:
        command = [*JAVA, "-cp", f"{WORK}/mutated:{CLASS_PATH}", "fencepost.kafka.MutantDriver"]
        self.jvm = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        assert self.jvm.stdin and self.jvm.stdout
        self.requests, self.responses = self.jvm.stdin, self.jvm.stdout

    def restart(self) -> None:
        self.jvm.kill()
        self.jvm.wait()
        self.start()

    def plant(self, mutant: str) -> dict[str, list[str]]:
        self.requests.write(json.dumps({"cmd": "plant", "mutant": mutant}).encode() + b"\n")
        self.requests.flush()
        return dict(json.loads(self.responses.readline()))

    def replay(self, mutant: str, files: list[Path]) -> Results:
        self.plant(mutant)
        pipes = self.responses.fileno(), self.requests.fileno()
        # The replayer restarts a broken target. That must fail at once, because the JVM may hang.
        unused = WORK / f"unused-{self.jvm.pid}"
        unused.touch()
        script = f'rm "$0" || exit; cat <&{pipes[0]} & exec cat >&{pipes[1]}'
        ended, alive = os.pipe()
        results = replay(["bash", "-c", script, str(unused)], files, (*pipes, alive))
        # A `cat` that is still dying would swallow the next response. The pipe closes when the last one is gone.
        os.close(alive)
        os.read(ended, 1)
        os.close(ended)
        faults = (trace["why"]["fault"] for trace in results.values() if trace["verdict"] == "broken")
        if next(faults, "broken") != "broken":
            self.restart()
        return results


def killer(driver: MutantDriver, mutant: str, candidates: list[Path], baseline: Results) -> str | None:
    """The first trace whose verdict, step or message the mutant changes."""
    size = 1
    while candidates:
        batch, candidates, size = candidates[:size], candidates[size:], min(4 * size, LARGEST_BATCH)
        results = driver.replay(mutant, batch)
        if not (changed := first_change(results, baseline)):
            continue
        file = [batch[list(results).index(changed)]]
        if not first_change(driver.replay("", file), baseline):
            return changed
        # The change remains without the mutant, so an earlier one may have damaged the JVM.
        driver.restart()
        confirmed = first_change(driver.replay(mutant, batch), baseline)
        driver.restart()
        if confirmed:
            return confirmed
    return None


def ranked(names: list[str], reached: dict[str, set[str]], kills: Counter[str | None]) -> list[str]:
    """Proven traces first, then those that reach the most code, with the protocols taking turns."""
    by_protocol: dict[str, list[str]] = {}
    for name in sorted(names, key=lambda name: -len(reached[name])):
        by_protocol.setdefault(name.split("/")[0], []).append(name)
    rank = {name: place for group in by_protocol.values() for place, name in enumerate(group)}
    return sorted(names, key=lambda name: (-kills[name], rank[name]))


def find_survivors(mutants: list[list[str]], files: dict[str, Path], baseline: Results, limit: int | None) -> set[str]:
    driver = MutantDriver()
    try:
        if changed := first_change(driver.replay("", list(files.values())), baseline):
            sys.exit(f"{changed} has another result on the rewritten classes, without any mutant")
        reached = {name: set(found) for name, found in driver.plant("").items()}
        kills: Counter[str | None] = Counter()
        survivors = set()
        for protocols, mutant in mutants:
            names = [name for name in reached if name.split("/")[0] in protocols.split(",") and mutant in reached[name]]
            tried = ranked(names, reached, kills)[:limit]
            found = killer(driver, mutant, [files[name] for name in tried], baseline)
            outcome = f"killed by {found}" if found else f"survives {len(tried)} of {len(names)} traces that reach it"
            print(mutant, outcome, file=sys.stderr)
            kills[found] += 1
            if not found:
                survivors.add(mutant)
        return survivors
    finally:
        driver.jvm.kill()


def print_shares(title: str, rows: list[tuple[str, int, int]]) -> None:
    for protocol in [*dict.fromkeys(row[0] for row in rows), "all"]:
        selected = [row for row in rows if protocol in (row[0], "all")]
        part, total = sum(row[1] for row in selected), sum(row[2] for row in selected)
        print(f"{title:<17} {protocol:<22} {part:>4} of {total:>4}  {part / max(total, 1):.1%}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    part = parser.add_mutually_exclusive_group()
    part.add_argument("--survivors", action="store_true", help="run only the mutants in survivors.txt")
    part.add_argument("--no-survivors", action="store_true", help="skip those, which are slow and cannot fail the run")
    parser.add_argument("--methods", type=Path, default=METHODS, help="another list in the format of methods.txt")
    parser.add_argument("--sample", type=int, metavar="N", help="run a random sample of N mutants")
    parser.add_argument("--seed", type=int, default=0, help="the seed of that sample (default: 0)")
    parser.add_argument(
        "--max-traces", type=int, metavar="N", help="try at most N traces per mutant, which gives a lower bound"
    )
    arguments = parser.parse_args()
    if min(limit for limit in (arguments.sample, arguments.max_traces, 1) if limit is not None) < 1:
        parser.error("--sample and --max-traces need a positive number")
    try:
        selection = re.findall(r"(?m)^([\w,]+) (\S+)", arguments.methods.read_text())
    except OSError as error:
        parser.error(f"cannot read {arguments.methods}: {error.strerror}")
    if not selection:
        parser.error(f"{arguments.methods} lists no class")
    maven = ["mvn", "-q", "-B", "-f", str(HERE.parent), "-Dkafka.version=4.4.0"]
    subprocess.run([*maven, "package", "-DskipTests"], check=True)
    tools = ["-DincludeGroupIds=org.jacoco,org.ow2.asm", "-Dmdep.stripVersion", f"-DoutputDirectory={WORK}/tools"]
    subprocess.run([*maven, "dependency:copy-dependencies", *tools], check=True)

    protocols = {protocol for names, _ in selection for protocol in names.split(",")}
    files = {name: file for name, file in trace_files().items() if name.split("/")[0] in protocols}
    classes = ":".join(name for _, name in selection)
    options = f"destfile={WORK}/jacoco.exec,append=false,includes={classes}"
    agent = f"-javaagent:{WORK}/tools/org.jacoco.agent-runtime.jar={options}"
    baseline = replay([*JAVA, agent, "-jar", str(JAR)], list(files.values()))
    if broken := [name for name, trace in baseline.items() if trace["verdict"] == "broken"]:
        sys.exit(f"the driver breaks without a mutant: {broken}")
    coverage = tool("BranchCoverage", arguments.methods, WORK / "jacoco.exec")
    branches = [(row[0], int(row[2]), int(row[3])) for row in coverage]
    print_shares("covered branches", branches)

    listed = set(re.findall(r"(?m)^  (\S+)$", (HERE / "survivors.txt").read_text()))
    # Classes that an earlier run rewrote for another list must not stay on the class path.
    shutil.rmtree(WORK / "mutated", ignore_errors=True)
    mutants = tool("Mutator", arguments.methods, WORK / "mutated")
    mutants = [row for row in mutants if not (arguments.no_survivors if row[1] in listed else arguments.survivors)]
    if arguments.sample:
        print(f"sampling from {len(mutants)} mutants with seed {arguments.seed}", flush=True)
        random.Random(arguments.seed).shuffle(mutants)
        mutants = mutants[: arguments.sample]
    survivors = find_survivors(mutants, files, baseline, arguments.max_traces)
    print_shares("killed mutants", [(protocol, mutant not in survivors, 1) for protocol, mutant in mutants])
    if arguments.sample or arguments.max_traces or arguments.methods.resolve() != METHODS:
        return

    problems = [f"new survivor: {mutant}" for mutant in sorted(survivors - listed)]
    for mutant in [] if arguments.no_survivors else sorted(listed - survivors):
        print(f"killed now, so remove it from survivors.txt: {mutant}")
    if sum(row[1] for row in branches) < COVERED_BRANCHES:
        problems.append(f"fewer than {COVERED_BRANCHES} branches are covered; see {WORK}/BranchCoverage.txt")
    sys.exit("\n".join(problems) or 0)


if __name__ == "__main__":
    main()
