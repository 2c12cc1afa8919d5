#!/usr/bin/env python3
"""Measure `serve` against these members: each wrong one must fail with its outcome, and the correct ones must pass.

By default, each wrong member gets only the scenario that it names, and the correct member only a few.
"""

import argparse
import importlib
import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROGRAM = HERE.parents[1] / "drivers/fencepost-conformance"
PROTOCOLS = ["consumer", "cooperative", "eager"]
QUICK = ["busy-kept/revoke", "busy-kept/elect", "buffered-kept/close", "batch-restart", "commit-overtakes-a-retry"]
LOGS = ["log-*"]
FILES = ["flaws.py", "gaps.py", "pools.py", "blind.py"]


def play(file: Path, name: str, protocol: str, scenarios: list[str], *options: str) -> dict[str, str]:
    """Return the outcome of each scenario that failed, that a broken program could not finish, or that wasted work."""
    folder, mode = ("consumer", ["--compatible-with=latest"]) if protocol == "truncation" else ("group", ["--group"])
    mode += ["--seeks"] if folder == "group" and name.startswith("Seeks") else []
    ids = [name if name.startswith("candidate/") else f"{folder}/{name}" for name in scenarios]
    start = f"import sys; sys.path[:0] = sys.argv[1:]; from {file.stem} import {name}; {name}({protocol!r}).run()"
    member = [sys.executable, "-S", "-c", start, str(HERE), str(file.parent)]
    command = [str(PROGRAM), "serve", *mode, *ids, "--format=json", *options, "--", *member]
    report = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=False).stdout)
    notes = dict(note.split(": ", 1) for note in report["notes"] if ": " in note)
    outcomes = {"the run": str(report["problems"])} if report["problems"] else {}
    for trace in report["traces"]:
        if trace["verdict"] == "failed":
            outcomes[trace["id"]] = f"{trace['why']['differences'][0]['got']}: {notes[trace['id']]}"
        elif trace["verdict"] == "broken":
            outcomes[trace["id"]] = f"broken: {trace['why']['message']}"
        elif "needlessly" in notes.get(trace["id"], ""):
            outcomes[trace["id"]] = notes[trace["id"]]
    return outcomes


def waits(name: str, outcome: str) -> bool:
    """A stall takes the whole time limit, and so does a record that never arrives."""
    return outcome == "stalled" or name == "PoolLosesARecord"


def check_wrong(file: Path, name: str, case: tuple[str, str, str]) -> str | None:
    protocol, scenario, outcome = case
    # The timing decides which harm comes first, so a flaw gets three plays. A correct member gets only one.
    for _ in range(3):
        found = play(file, name, protocol, [scenario], f"--step-timeout={12 if waits(name, outcome) else 30}")
        if any(text.startswith(outcome) for text in found.values()):
            return None
    return f"{name}: expected `{outcome}` in {scenario}, got {found or 'a pass'}"


def check_correct(name: str, protocol: str, scenarios: list[str], file: Path = HERE / "flaws.py") -> str | None:
    found = play(file, name, protocol, scenarios)
    return f"the correct {name} ({protocol}) fails: {json.dumps(found, indent=1)}" if found else None


def check_starved() -> str | None:
    """A member that a loaded machine starves must be neither blamed nor passed."""
    found = play(HERE / "flaws.py", "IsStarvedAfterItsReturn", "consumer", ["handover", "poll-interval-expires"])
    is_undecided = list(found) == ["the run"] and "not reached: the client left the group" in found["the run"]
    return None if is_undecided else f"the starved member should be undecided, but got {found or 'a pass'}"


def print_matrix(cases: dict[str, tuple[Path, tuple[str, str, str]]], jobs: int) -> None:
    # Each run plays six scenarios at once.
    with ThreadPoolExecutor(max(jobs // 3, 1)) as pool:
        plays = {name: pool.submit(play, file, name, case[0], []) for name, (file, case) in cases.items()}
        for name, found in plays.items():
            print(f"{name}: {', '.join(found.result()) or 'NOT CAUGHT'}", flush=True)


def cases_in(file: Path) -> dict[str, tuple[str, str, str]]:
    sys.path.append(str(file.parent))
    classes = vars(importlib.import_module(file.stem)).items()
    return {name: found.case for name, found in classes if hasattr(found, "case")}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", help="wrong members; default: all, and the correct ones")
    parser.add_argument("--all", action="store_true", help="play every scenario and candidate to the correct member")
    parser.add_argument("--matrix", action="store_true", help="print every default scenario that catches each member")
    parser.add_argument("--combinations", action="store_true", help="print that for the members of the combinations")
    parser.add_argument("--file", type=Path, help="print that for the subclasses of Member in another file")
    parser.add_argument("--jobs", type=int, default=12, help="how many members run at once")
    arguments = parser.parse_args()
    files = [arguments.file.resolve()] if arguments.file else [HERE / name for name in FILES]
    classes = {name: (file, case) for file in files for name, case in cases_in(file).items()}
    cases = {name: found for name, found in classes.items() if name in arguments.names or not arguments.names}
    if not cases or set(arguments.names) - set(cases):
        parser.error(f'the classes that have a `case`, such as ("eager", "", ""), are: {", ".join(classes)}')
    if arguments.combinations:
        cases = {name: (file, case) for name, (file, case) in cases.items() if case[0] in PROTOCOLS and "/" in case[1]}
    if arguments.matrix or arguments.file or arguments.combinations:
        return print_matrix(cases, arguments.jobs)

    subprocess.run([PROGRAM, "--version"], stdout=subprocess.DEVNULL, check=True)
    correct: list[tuple[str, str, list[str]]] = [("Reader", "truncation", []), ("Seeks", "consumer", ["handover"])]
    correct += [("SeeksBeforeARelease", "consumer", ["handover", "busy-revoke"])]
    correct += [("IsStarvedAfterItsReturn", "consumer", ["handover"])]
    correct += [("Member", protocol, ["*", "candidate/*"] if arguments.all else QUICK) for protocol in PROTOCOLS]
    correct += [("Member", "eager", LOGS)]
    pooled = ["*"] if arguments.all else ["busy-revoke", "out-of-order", "close-with-a-buffer", "log-missing-offsets"]
    pools = [("Pool", "consumer"), ("Pool", "eager"), ("Reorders", "cooperative")]
    with ThreadPoolExecutor(arguments.jobs) as pool:
        checks = [pool.submit(check_correct, *control) for control in correct if not arguments.names]
        checks += [pool.submit(check_correct, *it, pooled, HERE / "pools.py") for it in pools if not arguments.names]
        checks += [] if arguments.names else [pool.submit(check_starved)]
        # The blind members that validate must owe their failures to their flaws.
        blind = [case[1] for file, case in cases.values() if file.stem == "blind" and case[0] == "truncation"]
        if blind:
            checks.append(pool.submit(check_correct, "_WithoutGroupScenarios", "truncation", blind, HERE / "blind.py"))
        slow_first = sorted(cases.items(), key=lambda item: not waits(item[0], item[1][1][2]))
        checks += [pool.submit(check_wrong, file, name, case) for name, (file, case) in slow_first]
    if problems := [problem for check in checks if (problem := check.result())]:
        sys.exit("\n".join(problems))
    print(f"All {len(cases)} wrong members are caught.")


if __name__ == "__main__":
    main()
