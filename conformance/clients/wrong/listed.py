#!/usr/bin/env python3
"""Test that a list which accepts one flaw of a client does not accept a second flaw with another harm.

Each flaw is listed on its own scenario and on its partner's. The client with both flaws must then turn `serve` red.
"""

import argparse
import importlib
import random
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROGRAM = HERE.parents[1] / "drivers/fencepost-conformance"
MODULES = ["flaws", "gaps"]


@dataclass(frozen=True)
class Flaw:
    """A class of one of the `MODULES`, with its `case`. It differs from a correct client in `methods`."""

    module: str
    name: str
    protocol: str
    scenario: str
    harm: str
    methods: frozenset[str]


def read_flaws() -> list[Flaw]:
    """Return the flaws that fail a scenario. One that only wastes work has nothing to list."""
    flaws = []
    for module in MODULES:
        for name, found in vars(importlib.import_module(module)).items():
            if "case" in getattr(found, "__dict__", {}) and found.__module__ == module:
                own = [vars(base) for base in found.__mro__ if base.__module__ in MODULES]
                methods = frozenset(key for base in own for key in base if key != "case" and not key.startswith("_"))
                protocol, scenario, harm = found.case
                flaws.append(Flaw(module, name, protocol, scenario, harm, methods))
    return [flaw for flaw in flaws if "needlessly" not in flaw.harm]


def serve(flaws: list[Flaw], scenarios: set[str], *options: str) -> subprocess.CompletedProcess[str]:
    """Play the scenarios to one client that has all these flaws."""
    protocol = flaws[0].protocol
    folder, mode = ("consumer", "--compatible-with=latest") if protocol == "truncation" else ("group", "--group")
    bases = "".join(f"{flaw.module}.{flaw.name}," for flaw in flaws)
    start = "import sys; sys.path[:0] = sys.argv[1:]; import flaws, gaps; "
    start += f"type('Both', ({bases}), {{}})({protocol!r}).run()"
    ids = [f"{folder}/{scenario}" for scenario in sorted(scenarios)]
    command = [str(PROGRAM), "serve", mode, *ids, "--step-timeout=12", *options]
    client = [sys.executable, "-B", "-S", "-c", start, str(HERE)]
    return subprocess.run([*command, "--", *client], capture_output=True, text=True, check=False)


def check(listed: Flaw, added: Flaw) -> str | None:
    """Return the problem, if the list hides the added flaw."""
    scenarios = {listed.scenario, added.scenario}
    with tempfile.TemporaryDirectory() as folder:
        known = Path(folder, "known.yaml")
        known.touch()
        serve([listed], scenarios, f"--expect={known}", "--update-expect")
        known.write_text(known.read_text(encoding="utf-8").replace("not explained yet", "known"), encoding="utf-8")
        if added.harm in known.read_text(encoding="utf-8"):
            return None  # The listed flaw does that harm too.
        # The timing decides whether a race shows, so the client gets three runs.
        if any(serve([listed, added], scenarios, f"--expect={known}").returncode for _ in range(3)):
            return None
    return f"The entries for {listed.name} hide {added.name} in {added.scenario}."


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="chooses the partner of each flaw")
    parser.add_argument("--jobs", type=int, default=12, help="how many pairs run at once")
    arguments = parser.parse_args()
    flaws, dice, pairs = read_flaws(), random.Random(arguments.seed), []
    for listed in flaws:
        # Of two flaws in one method, a class has only one.
        fitting = [it for it in flaws if it.protocol == listed.protocol and not it.methods & listed.methods]
        pairs.append((listed, dice.choice([it for it in fitting if it.harm != listed.harm])))
    with ThreadPoolExecutor(arguments.jobs) as pool:
        problems = [problem for problem in pool.map(lambda pair: check(*pair), pairs) if problem]
    if problems:
        sys.exit("\n".join(problems))
    print(f"None of {len(pairs)} listed flaws hides its partner.")


if __name__ == "__main__":
    main()
