"""The lists that an entry of suites.yaml can name with `each`. They come from the repository, so they miss nothing."""

import functools
import json
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

SCENARIOS = Path("conformance/evidence/demos")
FIXES = Path("conformance/evidence/patches")
FINDINGS = Path("fixtures/bugs/findings")
HISTORY = Path("fixtures/bugs/history.yaml")
CORRECTED = Path(".ci/released/corrected.txt")


@dataclass(frozen=True)
class Value:
    """What one item adds to its entry."""

    name: str
    # It replaces `{}` instead of the name.
    argument: str = ""
    needs: list[str] = field(default_factory=list)
    inputs: list[str] = field(default_factory=list)


@functools.cache
def read(path: str | Path) -> Any:
    text = Path(path).read_text(encoding="utf-8")
    return json.loads(text) if Path(path).suffix == ".json" else yaml.safe_load(text)


@functools.cache
def findings() -> dict[str, dict[str, Any]]:
    return {path.stem: read(path) for path in sorted(FINDINGS.glob("*.json"))}


def scenario_of(demo: str) -> Path:
    return SCENARIOS / f"{demo.title().replace('-', '')}.java"


def demos(latest: bool) -> Iterator[Value]:
    """One value per demo and release. A test of the checker requires a recorded result for each."""
    runs: dict[tuple[str, str], list[str]] = {}
    for name, by_release in read("model/data/results/demos.json").items():
        # A bug that Kafka has fixed has no data file, and is recorded under the name of its demo.
        keys = findings().get(name, {"demo": name})
        for release in by_release:
            runs.setdefault((keys["demo"], release), []).append(name)
    for (demo, release), names in runs.items():
        if (release == read(HISTORY)["surveyed"][-1]) == latest:
            inputs = [str(scenario_of(demo)), *(f"{FINDINGS}/{name}.json" for name in names)]
            yield Value(f"{demo}/{release}", f"{' '.join(names)} --release {release}", [f"kafka {release}"], inputs)


def other_scenarios() -> Iterator[Value]:
    surveyed = {scenario_of(value.name.split("/")[0]) for value in demos(latest=True)}
    for file in sorted(set(SCENARIOS.glob("*.java")) - surveyed):
        yield Value(re.sub(r"\B(?=[A-Z])", "-", file.stem).lower(), inputs=[str(file)])


def findings_on_classes() -> Iterator[Value]:
    """The script `finding` stops at the first experiment that shows the bug."""
    for name, keys in findings().items():
        if any(kind in ("trace", "java_test") for kind, *_ in keys.get("reproduce", [])[:1]):
            yield Value(name)


def property_tests() -> Iterator[Value]:
    yield Value("libraries", "--lib")
    for main in sorted(Path().glob("*/tests/*/main.rs")):
        if any("proptest" in file.read_text(encoding="utf-8") for file in main.parent.rglob("*.rs")):
            yield Value(main.parent.name, f"--test {main.parent.name}")


LISTS: dict[str, Callable[[], Iterator[Value]]] = {
    "models": lambda: (Value(file.stem) for file in sorted(Path("fixtures/bugs/limits").glob("*.yaml"))),
    # The script starts no ZooKeeper, which Kafka 2 needs.
    "replayed_releases": lambda: (Value(one) for one in read(HISTORY)["replayed"] if not one.startswith("2.")),
    "older_releases": lambda: map(Value, re.findall(r"(?m)^\[(\w+)\]$", CORRECTED.read_text(encoding="utf-8"))[:-1]),
    "latest_demos": lambda: demos(latest=True),
    "older_demos": lambda: demos(latest=False),
    "other_scenarios": other_scenarios,
    "findings_on_classes": findings_on_classes,
    "patches": lambda: map(Value, sorted({file.name.split(".")[0] for file in FIXES.glob("*.edits")})),
    "group_members": lambda: map(Value, read("model/data/results/rebalances.json")),
    "property_tests": property_tests,
}
