#!/usr/bin/env python3
"""Check that each stored observation names its versions, and that no demo's source has changed since it ran."""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import observations
import yaml
from observations import EARLIER_SOURCE, HERE, ROOT, VERSIONS

sys.path.append(str(Path(__file__).resolve().parents[1] / "drivers/kafka-broker"))
from survey_demos import subjects

DRIVERS = ROOT / "conformance/drivers"
# A gate computes these files again, so they need no versions.
DERIVED = {"claims.json", "identifiers.json", "presence.json"}
OBSERVED = {"brokers.json", "clients.json", "demos.json", "hunts.yaml", "patches.json", "rebalances.json"}
OBSERVED |= {"releases.json", VERSIONS.name}


def result(name: str) -> Any:
    text = VERSIONS.with_name(name).read_text(encoding="utf-8")
    return json.loads(text) if name.endswith(".json") else yaml.safe_load(text)


def stored_rows() -> dict[str, set[str]]:
    """Returns the rows of each experiment's result."""
    lists = [DRIVERS / "kafka-broker/expect.yaml", *DRIVERS.glob("kafka-replica/expect/*.yaml")]
    return {
        "brokers": set(result("brokers.json")),
        "clients": {f"{client} {kind}" for kind, clients in result("clients.json").items() for client in clients},
        "demos": {f"{name} {release}" for name, runs in result("demos.json").items() for release in runs},
        "hunts": set(result("hunts.yaml")),
        "kips": set(result("releases.json")),
        "lists": {file.relative_to(DRIVERS).as_posix() for file in lists},
        "mistakes": {file.stem for file in ROOT.glob("conformance/mistakes/round-*.toml")},
        "mutation": {file.name for file in HERE.glob("mutation/*.json")},
        "patches": {"mistakes"},
        "rebalances": set(result("rebalances.json")),
    }


def version_errors() -> Iterator[str]:
    for name in sorted({file.name for file in VERSIONS.parent.iterdir()} - DERIVED - OBSERVED):
        yield f"{name}: a stored result must be computed again by a check, or name its versions"
    for experiment, rows in stored_rows().items():
        entries = observations.read(experiment)
        named = {row for row, entry in entries.items() if entry.get("fencepost") and entry.get("subject")}
        for row in sorted(rows - named):
            yield f"{experiment}: {VERSIONS.name} lacks the versions of {row}"
        for row in sorted(entries.keys() - rows):
            yield f"{experiment}: {VERSIONS.name} has {row}, which has no result"


def demos_by_source() -> tuple[list[str], list[str]]:
    """Returns the findings whose demo has changed since a run, and those with a run that is marked as earlier."""
    bugs = subjects()
    changed = set()
    earlier = set()
    for row, entry in observations.read("demos").items():
        name = row.split()[0]
        if entry.get("source") == EARLIER_SOURCE:
            earlier.add(name)
        elif name not in bugs or entry.get("source") != observations.source_hash(bugs[name]["demo"]):
            changed.add(name)
    return sorted(changed), sorted(earlier)


def main() -> int:
    changed, earlier = demos_by_source()
    errors = [*version_errors(), *(f"the demo of {name} has changed; run `just demos {name}`" for name in changed)]
    if earlier:
        print(f"{len(earlier)} findings have results from an earlier source of their demo: {', '.join(earlier)}")
    print(*errors, f"{sum(map(len, stored_rows().values()))} observations checked, {len(errors)} errors", sep="\n")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
