"""Checks that the README's tests compile every library exactly as each program's own build does.

`cargo run -p` and `cargo install --path` resolve features for one package, and the tests for the whole workspace.
If any dependency differs, Cargo compiles everything above it again. This compares Cargo's plans, and builds nothing.
"""

import functools
import json
import os
import subprocess
import sys
from typing import NamedTuple

PROGRAMS = {"fencepost-model": "model/Cargo.toml", "fencepost-conformance": "conformance/Cargo.toml"}


class Unit(NamedTuple):
    """One run of the compiler or of a build script. Cargo reuses it only if all of this is equal."""

    package: str
    features: str
    settings: str
    dependencies: frozenset[Unit]


def plan(*command: str) -> set[Unit]:
    arguments = ["cargo", *command, "--release", "--locked", "--quiet", "--unit-graph", "-Zunstable-options"]
    # The variable lets the pinned stable Cargo print its plan.
    units = json.loads(subprocess.check_output(arguments, env=os.environ | {"RUSTC_BOOTSTRAP": "1"}))["units"]

    @functools.cache
    def unit(index: int) -> Unit:
        one = units[index]
        settings = json.dumps([one["mode"], one["target"]["kind"], one["target"]["name"], one["profile"]])
        dependencies = frozenset(unit(other["index"]) for other in one["dependencies"])
        return interned(Unit(one["pkg_id"].rpartition("#")[2], ",".join(one["features"]), settings, dependencies))

    return {unit(index) for index in range(len(units))}


@functools.cache
def interned(unit: Unit) -> Unit:
    """Returns one object for equal units, so that a comparison does not descend through all their dependencies."""
    return unit


def main() -> int:
    tests, code = plan("test", "--workspace"), 0
    for program, manifest in PROGRAMS.items():
        units = plan("build", "-p", program)
        again = units - tests
        print(f"{program} shares {len(units) - len(again)} of its {len(units)} build steps with the tests")
        for cause in sorted(unit for unit in again if not unit.dependencies & again):
            theirs = " or ".join(sorted({f"[{unit.features}]" for unit in tests if unit.package == cause.package}))
            print(f"  {cause.package} has [{cause.features}], and in the tests {theirs}. Align it in {manifest}.")
            code = 1
    return code


if __name__ == "__main__":
    sys.exit(main())
