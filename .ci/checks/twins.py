"""The law of exported regression tests: a twin never contradicts `replay NAME`.

Without options, it holds on the reference as the fixed variant, as the newest Kafka release, and with the bug. Options
such as `--target COMMAND` or `--bootstrap ADDRESS` go to the replayer, and the law is then tested on that target.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import exported
import route

DECIDED = {"present": 1, "absent": 0}


def replay(bin_dir: Path, *arguments: str) -> tuple[int, dict[str, str]]:
    """The exit code, and the result of each bug."""
    command = [str(bin_dir / "fencepost-conformance"), "replay", *arguments, "--format", "json"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, {bug["name"]: bug["result"] for bug in json.loads(done.stdout).get("bugs", [])}


@cache
def tickets() -> dict[str, list[str]]:
    """The names that select each bug alone. A KIP's name can select two bugs, and its ticket selects one."""
    return {bug.name: bug.tickets or [bug.name] for bug in route.known_bugs()}


def export(bin_dir: Path, folder: Path) -> Iterator[tuple[Path, str, list[str]]]:
    """Each twin, with its bug's name and the options that give its design the bug."""
    for name in [*tickets(), *(name for name, _, _ in exported.limits())]:
        command = [str(bin_dir / "fencepost-model"), "export", name, "--directory", str(folder)]
        for line in subprocess.run(command, capture_output=True, text=True, check=False).stdout.splitlines():
            words = line.split()
            if "--rule" in words and words[2].endswith(f"/{name.lower()}-twin.yaml"):
                yield Path(words[2]), name, words[3:]


def problems_on_reference(bin_dir: Path, folder: Path, counts: Counter[str]) -> Iterator[str]:
    for twin, name, undone in export(bin_dir, folder):
        for label, design in ("fixed", ["--variant", "fixed"]), ("latest", ["--variant", "latest"]), ("bug", undone):
            code, own = replay(bin_dir, str(twin), *design)
            result = own.get(name, "not judged")
            counts[f"{label}: {result}"] += 1
            by_name = set(replay(bin_dir, *tickets()[name], *design)[1].values()) if name in tickets() else set()
            if result in DECIDED and (code != DECIDED[result] or by_name & (DECIDED.keys() - {result})):
                yield f"{name} on {label}: the twin says {result} and exits with {code}, and the name says {by_name}"
            elif result not in DECIDED and (code == 0 or label == "bug"):
                yield f"{name} on {label}: the bug is {result}, and the twin exits with {code}"


def problems_on_target(bin_dir: Path, folder: Path, options: list[str], counts: Counter[str]) -> Iterator[str]:
    names = [name for _, name, _ in export(bin_dir, folder) if name in tickets()]
    _, own = replay(bin_dir, str(folder), *options)
    _, by_name = replay(bin_dir, *names, *options)
    if not DECIDED.keys() & own.values():
        yield "no twin has decided its bug"
    for name, result in own.items():
        other = by_name.get(name, "undecided")
        counts[f"twin {result}, name {other}"] += 1
        if {result, other} == DECIDED.keys():
            yield f"{name}: the twin says {result}, and the name says {other}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--bin-dir", type=Path, default="target/release")
    args, options = parser.parse_known_args()
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as folder:
        if options:
            problems = list(problems_on_target(args.bin_dir, Path(folder), options, counts))
        else:
            problems = list(problems_on_reference(args.bin_dir, Path(folder), counts))
    print(*problems, *(f"{what}: {count}" for what, count in sorted(counts.items())), sep="\n")
    print(f"{len(problems)} problems")
    return 1 if problems or not counts else 0


if __name__ == "__main__":
    sys.exit(main())
