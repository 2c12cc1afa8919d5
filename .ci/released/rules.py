"""Pins what each value of each rule means.

Usage: rules.py PROGRAM OUTPUT, in the sources of the release that PROGRAM was built from.

A line of the output has a question, its number of states, and the ids of the properties that it violates. A value is
tried on all small bounds, and gets a line for each verdict that it changes.
"""

import json
import re
import sys
import tempfile
from collections.abc import Iterator
from itertools import chain
from pathlib import Path
from typing import NamedTuple

import yaml
from checkout import documents, run

SMALL_STATES = 15_000
STATE_LIMIT = 60_000


class Result(NamedTuple):
    unique: int
    fails: frozenset[str]


def rule_values(tree: Path) -> Iterator[tuple[str, str]]:
    """Yields each protocol with each `KEY=VALUE` that its `--rule` accepts."""
    for schema in json.loads((tree / "model/config.schema.json").read_text())["anyOf"]:
        for key, rule in schema["properties"]["rules"].get("properties", {}).items():
            for value in rule["enum"]:
                yield schema["title"], f"{key}={value if isinstance(value, str) else json.dumps(value)}"


def ask(program: Path, questions: list[str], state_limit: int | None = STATE_LIMIT) -> list[Result | None]:
    """Returns `None` for a question that is too large."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for number, question in enumerate(questions):
            (folder / f"{number}.yaml").write_text(f"configuration: {json.dumps(question)}\n")
        options = ["--config=.", "--json=report.json", "--engine=fencepost", "--format=table"]
        options += [f"--state-limit={state_limit}"] if state_limit else []
        # Exit code 2 can mean that a question has no work and no fault. A refused question leaves no verdicts.
        output = run(folder, program, "check", *options, codes=(0, 1, 2, 4))
        report = json.loads((folder / "report.json").read_text())
    if not report.get("verdicts"):
        sys.exit(f"the questions were refused: {report}{output}")
    results: list[Result | None] = [None] * len(questions)
    # A question's summary comes before its violations.
    for verdict in report["verdicts"]:
        if "file" in verdict:
            number = int(Path(verdict["file"]).stem)
            results[number] = Result(verdict["unique"], frozenset()) if verdict["found"] == "holds" else None
        elif result := results[number]:
            results[number] = Result(result.unique, result.fails | {verdict["property"]})
    return results


def read(pins: Path) -> dict[str, Result]:
    lines = [line.split() for line in pins.read_text().splitlines() if line and not line.startswith("#")]
    return {question: Result(int(unique), frozenset(fails)) for question, unique, *fails in lines}


def changes(program: Path, pins: Path, old: Path) -> set[tuple[str, str]]:
    """Returns each pinned question whose result differs today, with the field that differs."""
    pinned = read(pins)
    for protocol, value in rule_values(old):
        if not any(name.startswith(f"{protocol}/") and name.endswith(f":rule.{value}") for name in pinned):
            sys.exit(f"{pins} has no question about the rule {value} of {protocol}")
    today = zip(pinned.items(), ask(program, list(pinned), state_limit=None), strict=True)
    return {
        (name, field)
        for (name, then), now in today
        for field in Result._fields
        if now is None or getattr(now, field) != getattr(then, field)
    }


def small_rows(protocol: str) -> dict[str, str]:
    """Returns the small bounds, each with a variant that the matrix checks them on."""
    [matrix] = documents(Path(f"model/matrix/{protocol}.yaml"))
    names = [row["configuration"].split("/") for row in matrix["rows"] if int(row["unique"]) <= SMALL_STATES]
    return {bounds: variant.partition("+")[0] for _, variant, bounds in names}


def telling(tried: list[tuple[str, Result, Result]]) -> list[tuple[str, Result]]:
    """Of the questions with their results and those without the rule, keeps the smallest for each changed verdict."""
    tried = sorted(tried, key=lambda one: one[1].unique)
    chosen: dict[str, tuple[str, Result]] = {}
    for question, result, base in tried:
        for changed in result.fails ^ base.fails:
            chosen.setdefault(changed, (question, result))
    # A value that changes no verdict is pinned by a number of states, if possible one that it changes.
    fallback = max(tried, key=lambda one: (one[1] != one[2], one[1].unique))[:2]
    return sorted(set(chosen.values())) or [fallback]


def pins_of(program: Path, protocol: str, values: list[str]) -> Iterator[tuple[str, Result]]:
    rows = small_rows(protocol)
    # Kafka's own rules on the fixed variant, and the fixes on Kafka's, are the changes that have an effect.
    designs = [f"{protocol}/fixed", f"{protocol}/latest"]
    printed = {design: run(Path(), program, "check", f"{design}/general", "--print-config") for design in designs}
    rules = {design: yaml.load(text, yaml.BaseLoader)["rules"] for design, text in printed.items()}
    bases = [f"{design}/{bounds}" for design in designs for bounds in rows]
    results = dict(zip(bases, ask(program, bases), strict=True))
    for value in values:
        key, wanted = value.split("=")
        design = next((design for design in designs if rules[design].get(key) != wanted), None)
        # Both have this value, so the questions start from the variants that are checked with their bounds.
        names = [f"{design or f'{protocol}/{variant}'}/{bounds}" for bounds, variant in rows.items()]
        missing = [name for name in names if name not in results]
        results |= dict(zip(missing, ask(program, missing), strict=True)) if missing else {}
        answers = zip(names, ask(program, [f"{name}:rule.{value}" for name in names]), strict=True)
        yield from telling(
            [(f"{name}:rule.{value}", result, base) for name, result in answers if result and (base := results[name])]
        )


def pins_of_fixed_bugs(program: Path) -> Iterator[tuple[str, Result]]:
    """A release's name has a rule for each bug that Kafka fixed later. Each is pinned on the bounds that show it."""
    [history] = documents(Path("fixtures/bugs/history.yaml"))
    releases = sorted({release for bug in history["bugs"] for release in [bug["since"], *bug["fixed"]]}, reverse=True)
    for bug in history["bugs"]:
        if "mutant" in bug and "shown_by" in bug:
            key, protocol, bounds = re.sub("[- ]", "_", bug["id"].lower()), bug["protocol"], bug["shown_by"][0]
            for release in releases:
                name = f"{protocol}/{release}/{bounds}:rule.{key}"
                if run(Path(), program, "check", "--list", f"{name}=fixed", codes=(0, 2)):
                    questions = [f"{name}=present", f"{name}=fixed"]
                    results = zip(questions, ask(program, questions, state_limit=None), strict=True)
                    yield from ((question, result) for question, result in results if result)
                    break


def record(program: Path, output: Path) -> None:
    values = list(rule_values(Path()))
    of_rules = [pins_of(program, model, [value for of, value in values if of == model]) for model in dict(values)]
    with output.open("w") as file:
        for question, result in chain(*of_rules, pins_of_fixed_bugs(program)):
            print(question, result.unique, *sorted(result.fails), file=file, flush=True)


if __name__ == "__main__":
    record(*(Path(argument).resolve() for argument in sys.argv[1:]))
