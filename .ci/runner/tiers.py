"""Reads checks.yaml, in which a law stands once, and gives each tier its checks."""

from dataclasses import dataclass, field
from pathlib import Path

import yaml

TESTS, GATES, RELEASE = TIERS = ("tests", "gates", "release")
GATE_SEED = 1


@dataclass(frozen=True)
class Check:
    name: str
    tier: str
    guards: str
    run: str
    # CPU seconds.
    budget: int
    needs: list[str] = field(default_factory=list)
    lane: str = ""
    optional: bool = False
    variables: dict[str, str] = field(default_factory=dict)


def read_checks(release_seed: int) -> list[Check]:
    """Returns the checks in the order of their tiers. The laws end the release, because their time is fixed."""
    sections = yaml.safe_load(Path(".ci/checks.yaml").read_text(encoding="utf-8"))
    seed = {"LAW_SEED": str(release_seed)}
    checks = [Check(name, tier, **keys) for tier in (TESTS, GATES) for name, keys in sections[tier].items()]
    checks += [Check(name, RELEASE, **keys, variables=seed) for name, keys in sections[RELEASE].items()]
    for name, keys in sections["laws"].items():
        share = keys.pop("share")
        fixed = {"LAW_SEED": str(GATE_SEED), "LAW_CASES": str(keys.pop("cases")), "LAW_SECONDS": "0"}
        fresh = fixed | seed | {"LAW_SECONDS": str(share)}
        checks.append(Check(name, GATES, **keys, variables=fixed))
        checks.append(Check(f"{name}/new", RELEASE, **keys | {"budget": share}, variables=fresh))
    return sorted(checks, key=lambda check: TIERS.index(check.tier))
