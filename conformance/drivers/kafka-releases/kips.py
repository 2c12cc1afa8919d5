#!/usr/bin/env python3
"""Run a KIP's counterexample on the last Kafka release before the KIP, and on the first release with it.

The older release must repeat the steps and the logs of `fencepost-model show`, and have the bug.
The newer release must not have it. FENCEPOST_MODEL names the checker; the default builds this checkout's.
Exit codes: 0 as expected, 1 a run differs from the model or the recorded results, 2 usage or no result.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass, replace
from itertools import zip_longest
from pathlib import Path

import yaml

sys.path.append(str(Path(__file__).resolve().parents[2] / "evidence"))
import observations

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
RESULTS = ROOT / "model/data/results/releases.json"
JVM_FLAGS = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
LIMIT_SECONDS = 300
# The table's rows for the model's actors. Any other actor with records is a broker.
ROWS = {"producer": "acknowledged", "consumer": "read"}


@dataclass(frozen=True)
class Case:
    kip: str
    bug: str
    before: str
    after: str
    program: str
    ran_on: str
    # Selects the shortest counterexample where `show` would print a longer run.
    flags: tuple[str, ...] = ()


CASES = [
    Case("KIP-101", "KAFKA-1211", "0.10.2.2", "0.11.0.0", "Replication", "two brokers"),
    Case("KIP-279", "KAFKA-6361", "1.1.1", "2.0.0", "Replication", "two brokers"),
    Case("KIP-320", "KIP-320", "2.0.1", "2.1.0", "Replication", "three brokers"),
    Case("KIP-320", "KAFKA-7747", "2.2.2", "2.3.0", "Truncation", "two brokers and the Java consumer"),
    Case("KIP-534", "KAFKA-4545", "3.0.2", "3.1.0", "Compaction", "the log cleaner's classes", ("--violates", "S7")),
    Case("KIP-534", "KAFKA-8522", "3.0.2", "3.1.0", "Compaction", "the log cleaner's classes"),
    Case("KIP-1251", "KIP-1251", "4.2.2", "4.3.0", "OwnerCommit", "one broker", ("--violates", "S4")),
]


@dataclass(frozen=True)
class Run:
    """The steps of the model or of a release, and its last logs and responses by their names."""

    name: str
    steps: list[str]
    seen: dict[str, str]
    bug: str
    unobserved: frozenset[str] = frozenset()


class NoResult(Exception):
    """A program failed, or did not reach its verdict."""


def output_of(command: list[str]) -> str:
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    if done.returncode != 0:
        raise NoResult(f"{Path(command[0]).name} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def show(*arguments: str) -> str:
    own = os.environ.get("FENCEPOST_MODEL")
    cargo = ["cargo", "run", "--release", "--quiet", f"--manifest-path={ROOT}/Cargo.toml", "--bin=fencepost-model"]
    return output_of([*([own] if own else [*cargo, "--"]), "show", *arguments])


def record_name(text: str) -> str:
    """Name a record of the model as the programs do: `A0`, `k:null`, or its epoch as `e1` if it has no value."""
    if nameless := re.match(r"\w+ \(epoch (\d+)\)", text):
        return f"e{nameless[1]}"
    return text.removeprefix("record ").split()[0].replace("=", ":")


def read_model(text: str) -> Run:
    """Read the actions from the output of `show`, and apply its changes of offsets to get the last logs."""
    text = re.sub(r"\n {9,}", " ", text)
    steps = re.findall(r"^ +[1-9]\d*  (.*?)(?:, sent at step \d+)?$", text, re.MULTILINE)
    logs: dict[str, dict[int, str]] = {}
    for actor, changes in re.findall(r"^ {8}(?:broker )?(\w+): (.*)", text, re.MULTILINE):
        for offset, record in re.findall(r"(?:^|; )offset (\d+) (?:= ([^;]+)|truncated|removed)", changes):
            log = logs.setdefault(ROWS.get(actor, f"log of {actor}"), {})
            if record:
                log[int(offset)] = record_name(record)
            else:
                log.pop(int(offset), None)
    seen = {name: "{" + ", ".join(f"{at}={log[at]}" for at in sorted(log)) + "}" for name, log in logs.items()}
    return Run("model", steps, seen, "present")


def run_model(case: Case) -> Run:
    model = read_model(show(case.bug, *case.flags))
    if model.steps and case.program == "OwnerCommit":
        # The text ends while the commit is in flight. The trace also delivers it.
        commit = yaml.safe_load(show(case.bug, "--format", "yaml"))["steps"][-1]
        model = replace(model, seen={"error of the commit": commit.get("error", "NONE")})
    if not model.steps or not model.seen:
        raise NoResult(f"`fencepost-model show {case.bug}` printed no steps or no logs")
    return model


def read_release(release: str, output: str) -> Run | None:
    """Read the lines of Report.java. Return None unless this release ran steps, and reached a verdict."""

    def lines(pattern: str) -> list[str]:
        return re.findall(f"^{pattern}", output, re.MULTILINE)

    steps = lines("(?:step|unobserved): (.*)")
    seen = dict(line.split(": ", 1) for line in lines("seen: (.*)"))
    verdicts = lines("The bug (appeared|is absent)[.,]")
    if lines("Apache Kafka (.*)") != [release] or not steps or not seen or len(verdicts) != 1:
        return None
    bug = "present" if verdicts == ["appeared"] else "absent"
    return Run(f"Kafka {release}", steps, seen, bug, frozenset(lines("unobserved: (.*)")))


def run_release(case: Case, release: str) -> Run:
    source = str(HERE / f"{case.program}.java")
    with tempfile.TemporaryDirectory(prefix="fencepost-kafka-release-") as folder:
        if case.program == "OwnerCommit":
            # A demo has its own time limit, and killing its script would leave its JVM behind.
            command, limit = [str(HERE.parent / "kafka-broker/demo"), source, release], None
        else:
            path = f"{folder}:{HERE}:{output_of([str(HERE / 'classpath'), release])}"
            output_of(["javac", *(f"-J{flag}" for flag in JVM_FLAGS), "-proc:none", "-cp", path, "-d", folder, source])
            command, limit = ["java", *JVM_FLAGS, "-cp", path, case.program, case.bug], LIMIT_SECONDS
        stock = os.environ | {"KAFKA_CLASSPATH": "", "FENCEPOST_KAFKA_SETTINGS": ""}
        try:
            done = subprocess.run(
                command, check=False, capture_output=True, text=True, cwd=folder, env=stock, timeout=limit
            )
        except subprocess.TimeoutExpired:
            raise NoResult(f"Kafka {release} did not finish within {limit} s") from None
    if run := read_release(release, done.stdout):
        return run
    raise NoResult("\n".join([f"the run on Kafka {release} failed:", *done.stderr.splitlines()[-30:], done.stdout]))


def differences(model: Run, before: Run, after: Run) -> list[str]:
    found = []
    for number, (shown, ran) in enumerate(zip_longest(model.steps, before.steps, fillvalue="nothing"), 1):
        if shown != ran:
            found.append(f'step {number} is "{shown}" in the model, but "{ran}" on {before.name}')
            break
    for name, value in model.seen.items():
        if before.seen.get(name) != value:
            found.append(f'"{name}" is {value} in the model, but {before.seen.get(name)} on {before.name}')
    for run, expected in (before, "present"), (after, "absent"):
        if run.bug != expected:
            found.append(f"the bug is {run.bug} on {run.name}")
    return found


def print_steps(run: Run, start: int) -> None:
    for number, step in enumerate(run.steps[start:], start + 1):
        print(f"{number:4}  {step}{' [not observed]' if step in run.unobserved else ''}")


def print_runs(model: Run, before: Run, after: Run) -> None:
    print(f"{before.name}{' and the model' if before.steps == model.steps else ''}:")
    print_steps(before, 0)
    pairs = enumerate(zip_longest(before.steps, after.steps))
    common = next((index for index, (old, new) in pairs if old != new), None)
    if common is None:
        print(f"{after.name} runs the same steps.")
    elif common == len(after.steps):
        print(f"{after.name} does not reach step {common + 1}.")
    else:
        print(f"{after.name}, from the first observed step that differs:")
        print_steps(after, common)

    runs = [model, before, after]
    rows = [["", *(run.name for run in runs)]]
    rows += [[name, *(run.seen.get(name, "-") for run in runs)] for name in before.seen | after.seen | model.seen]
    rows.append(["bug", *(run.bug for run in runs)])
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    print()
    for row in rows:
        print("  " + "   ".join(map(str.ljust, row, widths, strict=True)).rstrip())
    print()


def check(case: Case, options: argparse.Namespace) -> int:
    """Run one counterexample on both releases, and return its exit code."""
    shown = " ".join([case.bug, *case.flags])
    print(f"{case.kip}: the steps of `fencepost-model show {shown}`, on {case.ran_on}\n", flush=True)
    model = run_model(case)
    before, after = run_release(case, case.before), run_release(case, case.after)
    print_runs(model, before, after)
    found = differences(model, before, after)
    runs = [(case.before, before), (case.after, after)]
    result = {
        "kip": case.kip,
        "ran_on": case.ran_on,
        "runs": [{"release": release, "bug": run.bug, "seen": run.seen} for release, run in runs],
    }
    recorded = json.loads(RESULTS.read_text(encoding="utf-8"))
    if options.bless and not found:
        recorded[case.bug] = result
        RESULTS.write_text(json.dumps(dict(sorted(recorded.items())), indent=2) + "\n", encoding="utf-8")
        observations.record("kips", case.bug, f"Kafka {case.before}, {case.after}")
    elif options.check and recorded.get(case.bug) != result:
        found.append(f"{RESULTS.relative_to(ROOT)} has another result; --bless records this one if it passes")
    passed = f"As the model says, {before.name} has the bug, and {after.name} does not."
    print("\n".join(f"FAILED: {difference}" for difference in found) or passed, end="\n\n", flush=True)
    return 1 if found else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", type=str.upper, metavar="KIP", help="a KIP or a bug's id; default: all")
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument("--check", action="store_true", help="also compare with the recorded results")
    modes.add_argument("--bless", action="store_true", help="record the results that pass")
    modes.add_argument("--swap", action="store_true", help="exchange the two releases, to see the check fail")
    options = parser.parse_args()
    known = dict.fromkeys(name for case in CASES for name in (case.kip, case.bug))
    if unknown := [name for name in options.names if name not in known]:
        parser.error(f"no program runs {', '.join(unknown)}; choose from {', '.join(known)}")

    status = 0
    for case in CASES:
        if options.names and not {case.kip, case.bug} & set(options.names):
            continue
        try:
            chosen = replace(case, before=case.after, after=case.before) if options.swap else case
            status = max(status, check(chosen, options))
        except (NoResult, OSError) as failure:
            print(f"No result for {case.bug}: {failure}\n", file=sys.stderr)
            status = 2
    return status


if __name__ == "__main__":
    sys.exit(main())
