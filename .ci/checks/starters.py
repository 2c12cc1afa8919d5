"""Checks model/data/starters.yaml: the bugs of Kafka's history that each starter question misses, as its header says.

Each bug is planted in Kafka 4.4 alone, because an old release would also fail for its other bugs.
"""

import argparse
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

import designs
from designs import KAFKA, read, report

TABLE = "model/data/starters.yaml"


def is_missed(program: str, bounds: str, bug: Any) -> bool:
    design = designs.undone(bug, KAFKA)
    result = report(program, ["check", f"{design.name}/{bounds}", *design.flags])
    if not result.get("verdicts"):
        sys.exit(f"{design.name}/{bounds} was not checked with {bug['id']}: {result.get('error')}")
    return all("path" not in verdict for verdict in result["verdicts"])


def label(bug: Any) -> str:
    """Returns the bug's id, with the KIP that fixed it."""
    kips = sorted(set(re.findall(r"KIP-\d+", bug["title"])) - {bug["id"]})
    return str(bug["id"]) + (f" ({', '.join(kips)})" if kips else "")


def main() -> int:
    args = designs.arguments(argparse.ArgumentParser(description=__doc__))
    is_stale = False
    for model in args.models:
        names = (row["configuration"].rpartition("/")[2] for row in read(f"model/matrix/{model}.yaml")["rows"])
        bugs = designs.history(model)
        for bounds in [name for name in names if name.startswith("starter")]:
            with ThreadPoolExecutor(args.jobs) as pool:
                verdicts = pool.map(partial(is_missed, args.program, bounds), bugs)
            key, misses = f"{model}/{bounds}", [label(bug) for bug, miss in zip(bugs, verdicts, strict=True) if miss]
            print(f"{key} misses {len(misses)} of {len(bugs)}: {', '.join(misses) or 'none'}", flush=True)
            if args.bless:
                designs.record(TABLE, key, misses)
            elif read(TABLE).get(key) != misses:
                print(f"{TABLE} differs; run this script with --bless")
                is_stale = True
    return int(is_stale)


if __name__ == "__main__":
    sys.exit(main())
