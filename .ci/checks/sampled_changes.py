"""Checks on a seeded sample of mutants and rule values that a hunt is at least as strict as the matrix.

If the bounds of some row show a property that the change breaks and Kafka keeps, a hunt without bounds must fail too.
Each change first gets the least effort, and the default hunt only if it has passed that.
"""

import argparse
import random
import re
import subprocess
import sys
from functools import cache

import designs
from designs import KAFKA, Design, read, report

# Larger rows are left out, and so is any bounds that a change makes five times as large.
MOST_STATES = 100_000


def changes(program: str, model: str) -> list[Design]:
    text = subprocess.check_output([program, "check", f"{model}/{KAFKA}/general", "--print-config"], text=True)
    keys = re.findall(r"Allowed: ([^\n]*)\.\n +(\w+): (\S+)", text.partition("\nrules:")[2].partition("\n\n")[0])
    rules = [f"{key}={value}" for values, key, own in keys for value in values.split(", ") if value != own.strip("'\"")]
    mutants = [Design(model, KAFKA, (), mutant) for mutant in designs.mutants(model)]
    return mutants + [Design(model, KAFKA, (rule,)) for rule in rules]


@cache
def violations(program: str, design: Design) -> dict[str, set[str] | None]:
    """The violated properties in each bounds of the matrix. Bounds whose search did not end have None."""
    rows = read(f"model/matrix/{design.model}.yaml")["rows"]
    small = [row for row in rows if row["unique"] <= MOST_STATES and "simulated" not in row]
    names = {row["configuration"].split("/")[2] for row in small}
    found: dict[str, set[str] | None] = {}
    for bounds in sorted(names):
        command = [program, "check", f"{design.name}/{bounds}", *design.flags, "--print-config"]
        if bounds == "general" or subprocess.run(command, capture_output=True, check=False).returncode:
            continue
        lines = check(program, design, bounds)
        is_cut = any(isinstance(line["found"], dict) and "cut" in line["found"] for line in lines)
        found[bounds] = None if is_cut else {str(line["property"]) for line in lines if "path" in line}
    return found


def check(program: str, design: Design, bounds: str) -> list[dict[str, object]]:
    command = ["check", f"{design.name}/{bounds}", *design.flags, f"--state-limit={5 * MOST_STATES}"]
    lines: list[dict[str, object]] = report(program, command, also_cut=True).get("verdicts", [])
    return lines


def broken(program: str, design: Design) -> str | None:
    kafka = violations(program, Design(design.model, KAFKA))
    for bounds, own in violations(program, design).items():
        known = kafka.get(bounds)
        if own is not None and known is not None and own - known:
            return f"{min(own - known)} in {bounds}"
    return None


def hunt(program: str, design: Design, *flags: str) -> int:
    command = [program, "hunt", design.name, *design.flags, "--threads=1", *flags]
    return subprocess.run(command, capture_output=True, check=False).returncode


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, required=True)
    parser.add_argument("--count", type=int, default=60)
    args = designs.arguments(parser)
    every = [change for model in args.models for change in changes(args.program, model)]
    sample = random.Random(args.seed).sample(every, min(args.count, len(every)))
    missed = 0
    for design in sample:
        result = "fails with the least effort"
        if hunt(args.program, design, "--until=new", "--effort=1") != 1:
            why = broken(args.program, design)
            if why is None:
                result = "breaks nothing in the matrix"
            elif hunt(args.program, design) == 1:
                result = "fails the default hunt"
            else:
                result = f"MISSED: it breaks {why}"
                missed += 1
        print(design.name, *design.rules, result, flush=True)
    print(f"{missed} of {len(sample)} were missed, in a sample of {len(every)} changes.")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
