#!/usr/bin/env python3
"""Compare the checker with Spin, Stateright's checker and an earlier build.

The contenders of each benchmark take turns, and the median of the rounds counts. Every run but a lean one must report
the same number of states. `spin` needs Spin and a C compiler, and `plot` needs gnuplot.
`commands` times every command of both programs, as in `commands --rows replay 'test * x1' --baseline FOLDER`.
"""

import argparse
import fnmatch
import itertools
import json
import math
import os
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

import commands as command_rows
import small_batches

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
MID_SIZE = [
    "fencing/kafka-4.4/two-commits",
    "replication/kafka-4.4/comes-to-rest",
    "consumer/epoch-cache/several-truncations-and-restart",
    "compaction/kafka-4.4/uncommitted-reader",
]
LARGE = "fencing/assignment-epoch-owned/three-targets"
GROWING = [
    f"fencing/fixed/two-members-two-targets:targets={targets}:commits={commits}"
    for targets, commits in [(1, 2), (2, 1), (2, 2), (3, 1), (2, 3)]
]
# Only the symbolic search gets these in the plot.
HUGE = [f"fencing/fixed/two-members-two-targets:members=3:commits={commits}" for commits in (1, 2, 3)]
THREE_ACTORS = [
    HUGE[0],
    "replication/fixed/two-failures:min_isr=2:writes=1:fences=1:unfences=1:chosen=1",
    "replication/fixed/last-replica-standing:brokers=3",
]
THREE_BROKERS = "general:brokers=3:min_isr=2:start.isr=A,B,C"
READER = (
    "general:brokers=3:start.ends=2,1,1:start.high=2:start.read=1:appends=2:metadata=4:elapses=4:follows=1:unclean=2"
)
SEVEN_OFFSETS = "general:offsets=7:keys=2:producers=1:rolls=6:clock=5:map_least=1"
# Large questions with a shallow bug.
SHALLOW = [
    f"replication/kafka-4.4/{THREE_BROKERS}:writes=1,1,0:chosen=1:shutdowns=1:shrinks=1",
    f"replication/kafka-4.4/{THREE_BROKERS}:writes=1:chosen=1:shrinks=1",
    f"replication/kafka-4.4/{THREE_BROKERS}:writes=1:chosen=2:crashes=1,0,0:shrinks=1",
    f"replication/fixed+committed-isr/{THREE_BROKERS}:writes=1:chosen=1:shrinks=2",
    f"replication/kip-101/{THREE_BROKERS}:writes=1:chosen=2",
    "fencing/kafka-4.4/two-members-two-targets:members=3:commits=2",
    "fencing/kafka-4.4/two-members-two-targets:members=3:commits=2:give_ups=1",
    "fencing/kafka-4.2/two-members-two-targets:members=3:commits=3",
    "fencing/no-fencing/two-members-two-targets:members=3:commits=2:leaves=1",
    "fencing/fixed/two-members-two-targets:members=3:commits=1:give_ups=1",
    "controller/fixed/general:writes=1:stops=2:fences=1:crashes=1:disk_failures=1"
    ":rule.recreated_replica_leaves_elr=false",
    f"consumer/fixed/{READER}:commits=1:restarts=1:rule.confirmation=end-offset",
    f"compaction/fixed/{SEVEN_OFFSETS}:rule.aborted=whole-segment",
    "gaps/fixed/general:brokers=3:outside=1:keys=2:committed=true:writes=4:elections=3:shrinks=2:cleanings=2"
    ":rule.keeps_epoch_starts=false",
]
CONTROLLER = [
    "controller/fixed/general:writes=1:stops=4",
    "controller/fixed/general:writes=1:stops=1:crashes=1:reassignments=1",
    "controller/fixed/general:brokers=3:writes=1:stops=1:fences=1:crashes=1:shrinks=1:elections=1",
]
# Walks find their violations at once, so most of the time goes into naming the causes.
WITH_CAUSES = [
    "controller/kafka-4.4/everything",
    f"consumer/kip-320/{READER}:stale=1:fails=1:commits=1:restarts=1",
    f"compaction/kafka-4.4/{SEVEN_OFFSETS}:truncations=1",
]
# One question per model, of which the explicit search visits the first million states.
MODELS = [
    LARGE,
    THREE_ACTORS[1],
    f"consumer/fixed/{READER}",
    "classic/kafka-4.4/three-members",
    "compaction/kafka-4.4/pairs",
    f"{CONTROLLER[2]}:reassignments=1",
    "gaps/fixed/general:brokers=3:writes=3:elections=2:shrinks=1:cleanings=1:deletions=1",
    "tiering/fixed/general:uploaded=1:writes=2:rolls=3:elections=2:shrinks=1:expirations=1:restarts=1",
]
# The first three have one actor, and the others have a consumer or a follower too.
COMPACTION = [
    f"compaction/delete-horizon-repaired/{bounds}"
    for bounds in ("crash-protocol-2", "pairs", "any-map", "uncommitted-reader", "away-follower-transactions")
]
# The sizes that people run.
SIZES = {
    "a reader and a follower": "compaction/kafka-4.4/starter-2:replicas=2",
    "with transactions": "compaction/fixed/starter-2:replicas=2:keys=1:producers=1:unkeyed=false:rolls=1",
    "a reader": "compaction/kafka-4.4/starter-2:offsets=4:unkeyed=false",
    "three members": "fencing/kafka-4.4/starter-2:members=3",
    "three brokers": f"replication/fixed/{THREE_BROKERS}:writes=1,1,0:chosen=2",
}
# The KIPs' tables with larger bounds.
TABLES = [
    "KIP-101 --set=brokers=3 --set=min.insync.replicas=2",
    "KIP-279 --set=brokers=3 --set=min.insync.replicas=2",
    "KIP-279 --set=brokers=3",
    "KIP-279 --set=epochs=3 --set=chosen=3",
    "KIP-320 --set=brokers=3",
    "KIP-320 --set=crashes=1,0,0 --set=unfences=1 --set=epochs=3",
    "KIP-534 --set=offsets=5",
    "KIP-534 --set=replicas=2",
    "KIP-534 --set=keys=3",
    "KIP-1251 --set=members=3",
    "KIP-1251 --set=targets=3",
    "KIP-1251 --set=partitions=3",
    "KIP-1251 --set=members=3 --set=partitions=3",
]
CELLS = [
    "KIP-101 --set=brokers=3 --violates=no-acked-record-lost --column=with",
    "KIP-279 --set=brokers=3 --violates=isr-has-committed --column=with",
]
# A large question of each model in which the default engine moves to the symbolic search.
ENGINES = [
    SIZES["a reader and a follower"],
    SIZES["three members"],
    "replication/kafka-4.4/starter-3-brokers",
    "classic/kafka-4.4/three-members:commits=1:fetches=0",
]
# The commands that search and replay nothing. The first word names the program.
PRINTING = [
    "model --help",
    "model findings",
    "model findings --release 3.9.1",
    "model findings lost-ack",
    "model show lost-ack",
    "model check --list",
    "model properties",
    "model variants",
    "model completions bash",
    "conformance --help",
    "conformance list",
    "conformance show compaction/checkpoint-above-a-lost-end",
    "conformance completions bash",
]
STORY = """configuration: replication/fixed
timing: any
set: {start.records: 1}
steps: [produce A, elect C, produce C, elect B, produce B, elect A]
"""
SHORT_STORY = """configuration: replication/kafka-4.4
timing: any
set: {start.records: 1, min.insync.replicas: 2}
steps: [produce A, elect C, produce C, elect B]
"""
FIRST_SECONDS = 12
SPIN_SETTINGS = ["", "-DNOCOMP", "-DBFS"]
# The constants of the TLA+ module, with the size of Spin's hash table as a power of two.
SPIN_SIZES = [(2, 2, 2, 21), (3, 3, 2, 23)]
Command = list[str]


class Cost(NamedTuple):
    states: float
    cpu: float
    wall: float
    megabytes: float
    # The number of configurations for which a lean search has counted fewer states.
    lean: float = 0


def run(command: Command, folder: Path, exit_code: int = 0) -> Cost:
    start = time.monotonic()
    with (folder / "output").open("w+") as output:
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=subprocess.STDOUT)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        text = output.read()
    wall = time.monotonic() - start
    if process.returncode != exit_code or re.search(r"errors: [1-9]", text):
        sys.exit(f"{' '.join(command)} failed:\n{text[-2000:]}")
    lean = 0
    if stored := re.search(r"(\d+) states, stored", text):
        states = int(stored[1])
    elif "--json=report.json" not in command:
        states = 0
    else:
        verdicts = json.loads((folder / "report.json").read_text())["verdicts"]
        states = sum(verdict["unique"] for verdict in verdicts if verdict["property"] in ("all", "others"))
        lean = sum(verdict.get("engine") == "lean" for verdict in verdicts)
    return Cost(states, usage.ru_utime + usage.ru_stime, wall, usage.ru_maxrss * 1024 / 1e6, lean)


def check(program: Path, *arguments: str, threads: int = 1) -> Command:
    return [str(program.resolve()), "check", f"--threads={threads}", "--json=report.json", *arguments]


def first_violation(command: Command, folder: Path, most: float) -> float:
    """Returns the CPU time until the check prints a violation, or infinity after `most` CPU-seconds."""
    limited = ["sh", "-c", f'ulimit -t {math.ceil(most)}; exec "$@"', "sh", *command]
    process = subprocess.Popen(limited, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    found = any("found: " in line for line in process.stderr or [])
    os.kill(process.pid, signal.SIGKILL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    return usage.ru_utime + usage.ru_stime if found else math.inf


class Bench:
    def __init__(self, options: argparse.Namespace, folder: Path) -> None:
        self.options = options
        self.folder = folder

    def contenders(self, *arguments: str) -> dict[str, Command]:
        found = {"fencepost": check(self.options.program, *arguments)}
        if self.options.baseline:
            return found | {"baseline": check(self.options.baseline, *arguments)}
        return found | {"Stateright": check(self.options.program, *arguments, "--engine=stateright")}

    def compare(self, work: str, contenders: dict[str, Command], exit_code: int = 0) -> list[Cost]:
        commands = contenders.values()
        rounds = [[run(command, self.folder, exit_code) for command in commands] for _ in range(self.options.rounds)]
        costs = [Cost(*map(statistics.median, zip(*runs, strict=True))) for runs in zip(*rounds, strict=True)]
        for name, cost in zip(contenders, costs, strict=True):
            rates = " | "
            if cost.states:
                rates = f"{cost.states / cost.cpu:,.0f} | {cost.megabytes * 1e6 / cost.states:.0f}"
            print(
                f"| {work} | {name} | {cost.states:,.0f} | {cost.cpu:.3f} | {cost.cpu / costs[0].cpu:.2f} "
                f"| {cost.wall:.2f} | {cost.megabytes:.0f} | {cost.megabytes / costs[0].megabytes:.2f} | {rates} |",
                flush=True,
            )
            # An earlier build may have a model that was corrected since.
            if cost.states != costs[0].states and name != "baseline" and not (cost.lean or costs[0].lean):
                sys.exit(f"{name} found other states in {work}")
        return costs

    def default(self) -> None:
        self.compare("check", self.contenders())

    def all(self) -> None:
        self.compare("check --all", self.contenders("--all"))

    def mid(self) -> None:
        for name in MID_SIZE:
            self.compare(name, self.contenders(name))

    def large(self) -> None:
        for name in THREE_ACTORS:
            self.compare(name, self.contenders(name, "--memory-limit=16000"))

    def builds(self) -> dict[str, Path]:
        programs = {"fencepost": self.options.program, "baseline": self.options.baseline}
        return {build: program.resolve() for build, program in programs.items() if program}

    def models(self) -> None:
        for name in MODELS:
            arguments = [name, "--engine=fencepost", "--state-limit=1000000"]
            commands = {build: check(program, *arguments) for build, program in self.builds().items()}
            self.compare(name.split("/")[0], commands, exit_code=4)

    def story(self) -> None:
        """The first two million states of a story with three brokers and any timing."""
        (self.folder / "story.yaml").write_text(STORY)
        arguments = ["story.yaml", "--state-limit=2000000", "--memory-limit=16000"]
        self.compare("story", {build: check(one, *arguments) for build, one in self.builds().items()}, exit_code=4)

    def compaction(self) -> None:
        for name in COMPACTION:
            self.compare(name, self.contenders(name))

    def sizes(self) -> None:
        """Each build's fencepost-conformance must be beside its checker."""
        for work, name in SIZES.items():
            costs = self.compare(work, {build: check(program, name) for build, program in self.builds().items()})
            if costs[0].states != costs[-1].states:
                sys.exit(f"the baseline found other states in {name}")
        small_batches.write(self.folder / "log/t-0", megabytes=300)
        replayers = {build: str(program.with_name("fencepost-conformance")) for build, program in self.builds().items()}
        self.compare("small batches", {build: [one, "verify-log", "log/t-0"] for build, one in replayers.items()})

    def tables(self) -> None:
        """A report would ask for the full search. A state limit keeps the search of `show` explicit."""
        (self.folder / "story.yaml").write_text(SHORT_STORY)
        for line in [*TABLES, "story.yaml"]:
            arguments = ["check", "--threads=1", "--format=summary", "--memory-limit=16000", *line.split()]
            self.compare(line, {build: [str(program), *arguments] for build, program in self.builds().items()})
        for line in CELLS:
            show = [str(self.options.program.resolve()), "show", *line.split()]
            self.compare(line, {"explicit": [*show, "--state-limit=1000000000"], "fencepost": show})

    def engines(self) -> None:
        for name in ENGINES:
            engines = ["auto", "symbolic", "fencepost"]
            self.compare(name, {one: check(self.options.program, name, f"--engine={one}") for one in engines})

    def kip320(self) -> None:
        """The larger question of `spin`, without Spin."""
        self.compare("KIP-320", self.contenders("replication/tla-parity/kip-320/3-3-3-2"))

    def printing(self) -> None:
        """Each build's fencepost-conformance must be beside its checker."""
        for line in PRINTING:
            name, *arguments = f"fencepost-{line}".split()
            commands = {build: [str(program.with_name(name)), *arguments] for build, program in self.builds().items()}
            self.compare(f"fencepost-{line}", commands)

    def commands(self) -> None:
        """Each build's fencepost-conformance must be beside its checker."""
        for (name, prepare), scale in itertools.product(command_rows.ROWS.items(), (1, 10)):
            if not any(fnmatch.fnmatch(f"{name} x{scale} ", f"{pattern} *") for pattern in self.options.rows):
                continue
            with tempfile.TemporaryDirectory(dir=self.folder) as folder:
                if row := prepare(Path(folder), scale):
                    Bench(self.options, Path(folder)).command(f"{name} x{scale}", row)

    def command(self, work: str, row: command_rows.Row) -> None:
        def shell(line: str, program: Path = self.options.program) -> Command:
            return ["env", f"PATH={program.resolve().parent}:{os.environ['PATH']}", "sh", "-c", line]

        run(shell(row.preparation), self.folder)
        contenders = {build: shell(row.command, program) for build, program in self.builds().items()}
        least = f"{row.least or row.command.split()[0] + ' --version'}; exit {row.exit_code}"
        self.compare(work, contenders | {"least work": shell(least)}, row.exit_code)

    def lean(self) -> None:
        for name in CONTROLLER:
            full = check(self.options.baseline or self.options.program, name)
            self.compare(name, {"fencepost": full, "lean": check(self.options.program, name, "--engine=lean")})

    def causes(self) -> None:
        for name in WITH_CAUSES:
            walks = {key: check(one, name, "--walks=500", "--seed=1") for key, one in self.builds().items()}
            self.compare(name, walks, exit_code=1)

    def first(self) -> None:
        """The time to the first violation. A run that needs more than FIRST_SECONDS shows as infinite."""
        for name in SHALLOW:
            engines = ["auto"] if self.options.baseline else ["auto", "fencepost", "symbolic"]
            contenders = {engine: check(self.options.program, name, f"--engine={engine}") for engine in engines}
            if self.options.baseline:
                contenders["baseline"] = check(self.options.baseline, name)
            rounds = []
            for _ in range(self.options.rounds):
                rounds.append([first_violation(command, self.folder, FIRST_SECONDS) for command in contenders.values()])
            times = zip(contenders, map(statistics.median, zip(*rounds, strict=True)), strict=True)
            print(f"{name}: " + ", ".join(f"{contender} {seconds:.2f} s" for contender, seconds in times), flush=True)

    def threads(self) -> None:
        """Two independent processes show how much of a second core the machine really gives."""
        one = check(self.options.program, LARGE, "--engine=fencepost")
        two = check(self.options.program, LARGE, "--engine=fencepost", threads=2)
        control = ["sh", "-c", '(mkdir -p other && cd other && exec "$@") & "$@" && wait $!', "sh", *one]
        costs = self.compare(LARGE, {"one thread": one, "two threads": two, "twice, side by side": control})
        of_threads = costs[0].wall / costs[1].wall
        of_processes = 2 * costs[0].wall / costs[2].wall
        print(
            f"Two threads are {of_threads:.2f} times as fast as one, and two processes {of_processes:.2f} times. "
            f"The threads reach {of_threads / of_processes:.0%} of that control."
        )

    def spin(self) -> None:
        shutil.copy(HERE / "kip320.pml", self.folder)
        for log, records, epoch, table in SPIN_SIZES:
            constants = [f"-DLOG_SIZE={log}", f"-DMAX_RECORDS={records}", f"-DMAX_EPOCH={epoch}"]
            subprocess.run(["spin", *constants, "-a", "kip320.pml"], cwd=self.folder, check=True)
            name = f"replication/tla-parity/kip-320/3-{log}-{records}-{epoch}"
            contenders = self.contenders(name)
            for setting in SPIN_SETTINGS:
                flags = f"-w -O2 -DSAFETY -DNOREDUCE -DNOFAIR -DNOBOUNDCHECK {setting} -o pan{setting}"
                subprocess.run(["cc", *flags.split(), "pan.c"], cwd=self.folder, check=True)
                contenders[f"Spin {setting}".strip()] = [f"./pan{setting}", "-n", f"-w{table}"]
            self.compare(name, contenders)

    def plot(self) -> None:
        def costs(name: str, *engines: str) -> str:
            contenders = {engine: check(self.options.program, name, f"--engine={engine}") for engine in engines}
            found = self.compare(name, contenders)
            return " ".join([str(found[0].states), *(f"{cost.cpu} {cost.megabytes}" for cost in found)])

        data = "\n".join(costs(name, "symbolic", "fencepost", "stateright") for name in GROWING)
        huge = "\n".join(costs(name, "symbolic") for name in HUGE)
        script = f"""$costs << END\n{data}\n{huge}\nEND
            set terminal svg size 900,340 font 'sans-serif,14' background 'white'
            set multiplot layout 1,2
            set logscale xy; set grid; set key bottom right; set style data linespoints
            set xlabel 'States'; set format x '%.0s%c'; set xrange [1e4:1e10]
        """
        for label, column in [("CPU seconds", 2), ("Peak memory, MB", 3)]:
            script += f"""set ylabel '{label}'
                plot $costs using 1:{column} title 'symbolic' lw 2 pt 9 lc '#009e73', \
                    '' using 1:{column + 2} title 'explicit' lw 2 pt 7 lc '#0072b2', \
                    '' using 1:{column + 4} title 'Stateright' lw 2 dt 2 pt 4 lc '#d55e00'
            """
        picture = subprocess.check_output(["gnuplot"], input=script + "unset multiplot\n", text=True)
        (ROOT / "docs/images/scaling.svg").write_text(picture)


def checker(path: str) -> Path:
    return Path(path, "fencepost-model") if Path(path).is_dir() else Path(path)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    benchmarks = ["default", "all", "mid", "large", "lean", "causes", "first", "threads", "spin", "plot"]
    benchmarks += ["models", "story", "compaction", "sizes", "tables", "engines", "kip320", "printing", "commands"]
    parser.add_argument("benchmarks", nargs="+", choices=benchmarks)
    parser.add_argument("--program", type=checker, default=ROOT / "target/release/fencepost-model")
    parser.add_argument("--baseline", type=checker, help="an earlier checker, or its folder, instead of Stateright's")
    parser.add_argument("--rows", nargs="+", default=["*"], help="the first words of the rows of `commands` to run")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    print("| Work | Checker | States | CPU, s | Ratio | Wall, s | Peak, MB | Ratio | States per s | Bytes per state |")
    print("| --- | --- |" + " ---: |" * 8)
    with tempfile.TemporaryDirectory() as folder:
        for benchmark in options.benchmarks:
            getattr(Bench(options, Path(folder)), benchmark)()


if __name__ == "__main__":
    main()
