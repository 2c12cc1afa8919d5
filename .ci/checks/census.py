"""Measures how many mistakes that no author chose the CI job of docs/ci.md catches.

It builds a commit in target/census, with a seeded sample of mutants in the models' handlers. Each mutant gets the job
at effort 1, and then the model's default check if it survives. An interrupted run continues where it stopped.
"""

import argparse
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import recipe
import rewriter
from designs import FIXED, ROOT, Design

MAIN_MODELS = ["replication", "compaction", "fencing"]
HOME = ROOT / "target/census"
# A mutant has the first of these results that applies. Only the first two are catches.
RESULTS = JOB, CHECK, PANIC, LIMIT, COUNTS, SURVIVED, UNREACHED = (
    "job",
    "check",
    "panic",
    "limit",
    "counts",
    "survived",
    "unreached",
)
# A mutant can make a state space infinite, or a handler loop.
LIMITS = ["prlimit", "--cpu=40", f"--as={8 << 30}", "--core=0"]


@dataclass(frozen=True)
class Run:
    exit_code: int
    has_panicked: bool
    # Pairs of a configuration and a property.
    violations: set[tuple[str, str]]
    states: int | None
    reached: set[int]


def run(command: list[str], mutant: int | None) -> Run:
    with tempfile.TemporaryDirectory() as folder:
        file, environment = Path(folder, "report.json"), os.environ | {"FENCEPOST_PLANTED": str(mutant)}
        full = [*LIMITS, *command, "--threads=1", f"--json={file}"]
        done = subprocess.run(full, cwd=folder, env=environment, capture_output=True, text=True, check=False)
        report = json.loads(file.read_text()) if file.exists() else {}
    # A hunt also lists the known causes, which do not fail the job.
    found = [one for one in report.get("verdicts", []) if "fails-in" in one["found"] and one.get("new", True)]
    violations = {(one["configuration"], one["property"]) for one in found}
    reached = {int(number) for number in re.findall(r"reached mutant (\d+)", done.stderr)}
    return Run(done.returncode, "panicked at" in done.stderr, violations, report.get("unique"), reached)


def controls(program: Path, model: str) -> list[tuple[str, list[str], Run]]:
    """Returns each command for the model, after the result that its catch has, and with its run without a mutant."""
    design, starter = Design(model, FIXED), program.with_name(f"{model}.yaml")
    starter.write_text(json.dumps(recipe.question_of(design)))
    commands = [(JOB, [str(program), *command, f"--config={starter}"]) for command in (["check"], recipe.hunt(1))]
    commands.append((CHECK, [str(program), "check", f"{model}/*"]))
    runs = [(catch, command, run(command, None)) for catch, command in commands]
    for _, command, control in runs:
        if control.exit_code != 0:
            sys.exit(f"without a mutant, `{' '.join(command)}` exits with {control.exit_code}")
    return runs


def judge(mutant: int, commands: list[tuple[str, list[str], Run]]) -> str:
    seen = {UNREACHED}
    for catch, command, control in commands:
        # The commands are deterministic, so one that never reads the switch repeats its control.
        if mutant not in control.reached:
            continue
        own = run(command, mutant)
        # A panic in one search does not undo the violation that another has reported.
        if own.violations - control.violations:
            return catch
        if own.has_panicked:
            seen.add(PANIC)
        elif own.exit_code not in (0, 1, 2):
            seen.add(LIMIT)
        else:
            seen.add(SURVIVED if (own.states, own.exit_code) == (control.states, 0) else COUNTS)
    return min(seen, key=RESULTS.index)


def sample(tree: Path, seed: int, count: int) -> list[rewriter.Mutant]:
    """Draws two thirds from the main models. The order is random, so a part of a run is a sample too."""
    others = sorted({plan.stem for plan in (tree / "model/hunt").glob("*.yaml")} - set(MAIN_MODELS))
    chance, chosen = random.Random(seed), []
    for models, share in [(MAIN_MODELS, count - count // 3), (others, count // 3)]:
        possible = [mutant for model in models for mutant in rewriter.mutants(tree, model)]
        print(f"{', '.join(models)}: {share} of {len(possible)} possible mutants", flush=True)
        chosen += chance.sample(possible, min(share, len(possible)))
    chance.shuffle(chosen)
    return chosen


def build(commit: str, seed: int, count: int, program: Path) -> list[rewriter.Mutant]:
    tree = HOME / "tree"
    shutil.rmtree(tree, ignore_errors=True)
    tree.mkdir(parents=True)
    archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
    subprocess.run(["tar", "--extract", "--touch"], cwd=tree, input=archive, check=True)
    chosen = sample(tree, seed, count)
    if not program.exists():
        rewriter.plant(tree, chosen)
        cargo = ["cargo", "build", "--quiet", "--release", "--package=fencepost-model", f"--target-dir={HOME}/target"]
        subprocess.run(cargo, cwd=tree, check=True)
        program.parent.mkdir(exist_ok=True)
        (HOME / "target/release/fencepost-model").rename(program)
    return chosen


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, required=True)
    parser.add_argument("--count", type=int, default=300, help="default: 300")
    parser.add_argument("--commit", default="HEAD", help="default: HEAD; uncommitted changes are not measured")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    args = parser.parse_args()
    commit = subprocess.check_output(["git", "rev-parse", "--short=8", args.commit], cwd=ROOT, text=True).strip()
    program = HOME / f"{commit}-{args.seed}-{args.count}/fencepost-model"
    chosen, log = build(commit, args.seed, args.count, program), program.with_name("results.txt")
    models = [mutant.file.partition("/")[0] for mutant in chosen]
    with ThreadPoolExecutor(args.jobs) as pool, log.open("a") as out:
        results = {int(line.split()[0]): line.split()[1] for line in log.read_text().splitlines()}
        due = [number for number in range(len(chosen)) if number not in results]
        commands = dict(pool.map(lambda model: (model, controls(program, model)), {models[number] for number in due}))
        for number, result in pool.map(lambda number: (number, judge(number, commands[models[number]])), due):
            results[number] = result
            for stream in (out, sys.stdout):
                print(number, result, chosen[number].title, file=stream, flush=True)
    print(" " * 12, *(f"{result:>9}" for result in RESULTS))
    for model in [*sorted(set(models)), "all"]:
        counts = Counter(result for number, result in results.items() if model in (models[number], "all"))
        print(f"{model:12}", *(f"{counts[result]:9}" for result in RESULTS))
    print(f"The list is in {log}. To try a mutant, run FENCEPOST_PLANTED=NUMBER {program}.")


if __name__ == "__main__":
    main()
