"""The law of exported regression tests: a twin never contradicts `replay NAME`.

Without options, it holds on the reference as the fixed variant, as the newest Kafka release, and with the bug. Options
such as `--target COMMAND` or `--bootstrap ADDRESS` go to the replayer, and the law is then tested on that target.
On the reference, the KIPs' twins must also catch the mutants in `same_mistake` of `fixtures/bugs/history.yaml`.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import exported
import route
import yaml

DECIDED = {"present": 1, "absent": 0}
# This mutant changes the truncation on fetch, which the twins' designs lack. `exported_twins.rs` plants it in 4.4.
LATER_MUTANTS = {"divergence-by-offset-alone"}
Twin = tuple[Path, str, list[str]]


def replay(bin_dir: Path, *arguments: str) -> tuple[int, dict[str, str]]:
    """The exit code, and the result of each bug."""
    command = [str(bin_dir / "fencepost-conformance"), "replay", *arguments, "--format", "json"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, {bug["name"]: bug["result"] for bug in json.loads(done.stdout).get("bugs", [])}


@cache
def tickets() -> dict[str, list[str]]:
    """The names that select each bug alone. A KIP's name can select two bugs, and its ticket selects one."""
    return {bug.name: bug.tickets or [bug.name] for bug in route.known_bugs()}


def export(bin_dir: Path, folder: Path, names: list[str]) -> Iterator[Twin]:
    """Each twin, with its bug's name and the options that give its design the bug."""
    for name in names or [*tickets(), *(name for name, _, _ in exported.limits())]:
        command = [str(bin_dir / "fencepost-model"), "export", name, "--directory", str(folder)]
        for line in subprocess.run(command, capture_output=True, text=True, check=False).stdout.splitlines():
            words = line.split()
            if "--rule" in words and words[2].endswith(f"/{name.lower()}-twin.yaml"):
                yield Path(words[2]), name, words[3:]


def problems_on_reference(bin_dir: Path, twins: list[Twin], counts: Counter[str]) -> Iterator[str]:
    for twin, name, undone in twins:
        for label, design in (("fixed", ["--variant", "fixed"]), ("latest", ["--variant", "latest"]), ("bug", undone)):
            code, own = replay(bin_dir, str(twin), *design)
            result = own.get(name, "not judged")
            counts[f"{label}: {result}"] += 1
            by_name = set(replay(bin_dir, *tickets()[name], *design)[1].values()) if name in tickets() else set()
            if result in DECIDED and (code != DECIDED[result] or by_name & (DECIDED.keys() - {result})):
                yield f"{name} on {label}: the twin says {result} and exits with {code}, and the name says {by_name}"
            elif result not in DECIDED and (code == 0 or label == "bug" or by_name & DECIDED.keys()):
                yield f"{name} on {label}: the bug is {result}, and the twin exits with {code}"


def escaped_mutants(bin_dir: Path, folder: Path, counts: Counter[str]) -> Iterator[str]:
    twins = [twin.read_text() for twin in folder.glob("*/bugs/*-twin.yaml") if re.search(r"KIP-\d", twin.read_text())]
    planted = folder / "planted.yaml"
    for bug in yaml.safe_load(Path("fixtures/bugs/history.yaml").read_text())["bugs"]:
        for protocol, mutant in ((key, one) for key, mutants in bug.get("same_mistake", {}).items() for one in mutants):
            for text in (twin for twin in twins if f"\nprotocol: {protocol}\n" in twin):
                trace = yaml.safe_load(text)
                trace["design"]["mutants"] = [mutant]
                planted.write_text(json.dumps(trace))
                if replay(bin_dir, str(planted))[0] == 1:
                    counts["caught mutants"] += 1
                    break
            else:
                yield from ([] if mutant in LATER_MUTANTS else [f"no twin catches the mutant {mutant}"])


def problems_on_target(bin_dir: Path, twins: list[Twin], options: list[str], counts: Counter[str]) -> Iterator[str]:
    names = [name for _, name, _ in twins if name in tickets()]
    _, own = replay(bin_dir, *(str(twin) for twin, _, _ in twins), *options)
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
    parser.add_argument("--bug", nargs="+", default=[], help="only these, which must include the five KIPs' bugs")
    args, options = parser.parse_known_args()
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as folder:
        twins = list(export(args.bin_dir, Path(folder), args.bug))
        if options:
            problems = list(problems_on_target(args.bin_dir, twins, options, counts))
        else:
            problems = list(problems_on_reference(args.bin_dir, twins, counts))
            problems += escaped_mutants(args.bin_dir, Path(folder), counts)
    print(*problems, *(f"{what}: {count}" for what, count in sorted(counts.items())), sep="\n")
    print(f"{len(problems)} problems")
    return 1 if problems or not counts else 0


if __name__ == "__main__":
    sys.exit(main())
