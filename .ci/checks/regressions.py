"""The changes to a design that the CI job of docs/guide/ci.md must fail or pass, and that job, at the least effort."""

import json
import re
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from typing import Any

import designs
from designs import FIXED, KAFKA, ROOT, Design, read, report
from models import CHECKER

GUIDE = (ROOT / "docs/guide/ci.md").read_text()
HISTORY, RULES, MUTANTS, HARMLESS = "history", "rules", "mutants", "harmless"
# The action's hunt, which here stops at its first new cause.
HUNT = ["hunt", "--effort=1", "--more-events", "--fail-on=new", "--until=new"]


@dataclass(frozen=True)
class Change:
    kind: str
    name: str
    # Some mutants have no effect on the fixed variant. The variants that the matrix plants them in come first.
    designs: tuple[Design, ...]

    def __str__(self) -> str:
        return f"{self.designs[0].model}, {self.kind}: {self.name}"


def question_of(design: Design) -> dict[str, Any]:
    """Returns the guide's question file with the design. Its bounds need not reach the rules, which the hunt tests."""
    bounds = re.findall(r"echo 'configuration: \w+/\S+/(\S+)'", GUIDE)[0]
    rules = dict(rule.split("=") for rule in design.rules)
    return {"configuration": f"{design.name}/{bounds}", "rules": rules, "expect": {"untested": list(rules)}}


def run_job(design: Design, command: list[str], *, keeps_mutant: bool = False) -> Any:
    """Returns the report of one of the job's commands, which learns the design only from the question file."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(question_of(design), file)
        file.flush()
        return report(CHECKER, [*command, f"--config={file.name}"], keeps_mutant=keeps_mutant)


def rules_of(model: str, variant: str) -> dict[str, str]:
    rules = designs.question(CHECKER, f"{model}/{variant}/general")["rules"]
    return {key: f"{key}={str(value).lower()}" for key, value in rules.items()}


def rejected_rules(model: str) -> dict[str, list[str]]:
    """Returns each rule that a stored counterexample is about, with the other rules that its harm needs."""
    rejected = {}
    for path in read(f"model/data/hunt/paths/{model}.yaml"):
        if "=" in path["about"]:
            named = re.findall(r":rule\.([^:]+)", path["configuration"])
            rejected[path["about"]] = [rule for rule in named if rule != path["about"]]
    return rejected


def changes_of(model: str) -> Iterator[Change]:
    kafka, fixed = rules_of(model, KAFKA), rules_of(model, FIXED)
    mutants = designs.mutants(model)
    limits = read(f"fixtures/bugs/limits/{model}.yaml")["limits"]
    fixes = {"=".join(finding["rule"]) for finding in designs.findings(model).values() if "rule" in finding}
    fixes |= {limit["fix"] for limit in limits if "fix" in limit}
    rejected = rejected_rules(model)

    for mutant, variants in mutants.items():
        is_in_fixed = any(rules_of(model, variant) == fixed for variant in variants)
        mutants[mutant] = [FIXED] if is_in_fixed else [*variants, FIXED]
    for bug in designs.history(model):
        variants = mutants.get(bug.get("mutant"), [FIXED])
        yield Change(HISTORY, bug["id"], tuple(designs.undone(bug, variant) for variant in variants))
    for rule in sorted({kafka[key] for key, rule in fixed.items() if rule in fixes - {kafka[key]}} | set(rejected)):
        # A rule of the fixed variant can do harm without the others.
        variant = KAFKA if rule in fixed.values() else FIXED
        yield Change(RULES, rule, (Design(model, variant, (rule, *rejected.get(rule, []))),))
    for mutant, variants in mutants.items():
        yield Change(MUTANTS, mutant, tuple(Design(model, variant, (), mutant) for variant in variants))
    for variant in (FIXED, KAFKA):
        yield Change(HARMLESS, variant, (Design(model, variant),))
    # Some rules violate no property, and do harm only in a comparison with Kafka. They belong to neither kind.
    compared = {cost["rule"] for cost in read("fixtures/bugs/costs.yaml")}
    costly = set(rejected) | {limit.get("with") for limit in limits} | compared
    for rule in sorted((fixes | set(fixed.values())) - set(kafka.values()) - costly):
        yield Change(HARMLESS, rule, (designs.alone(CHECKER, model, rule),))


def needs_the_change(design: Design, entry: Any) -> bool:
    """An old or rejected variant can fail the job by itself, so there the violation must disappear with the mutant."""
    if design.variant in (FIXED, KAFKA):
        return True
    control = report(CHECKER, ["check", entry["configuration"].replace(f"+{design.mutant}", "")])
    return all(verdict["property"] != entry["property"] for verdict in control["verdicts"])


def has_cost(result: Any) -> bool:
    """A cost comes from a comparison with the baseline, so it always needs the change."""
    return any(one.get("cost") for one in result.get("hunts", [result]))


def is_redundant(change: Change) -> bool:
    """True if another rule of the fixed variant also removes this rule's findings, so undoing it is harmless."""
    design, key = change.designs[0], change.name.partition("=")[0]
    own = [one for one in designs.findings(design.model).values() if one.get("rule", [])[:1] == [key]]

    def violations(finding: Any, flags: list[str]) -> set[tuple[str, int]]:
        name = f"{design.name}/{finding['configuration'].rpartition('/')[2]}"
        verdicts = report(CHECKER, ["check", name, *flags])["verdicts"]
        return {(verdict["property"], len(verdict["steps"])) for verdict in verdicts if "path" in verdict}

    return bool(own) and all(violations(one, design.flags) == violations(one, []) for one in own)


@cache
def changes(model: str) -> list[Change]:
    return list(changes_of(model))


def is_red(change: Change, pins: list[str]) -> bool:
    """Only exit code 1 counts, and only for a harm that needs the change."""
    for design in change.designs:
        result = run_job(design, [*HUNT, *pins], keeps_mutant=change.kind == MUTANTS)
        new = (entry for entry in result.get("verdicts", []) if entry["new"])
        if result["exit_code"] == 1 and (has_cost(result) or any(needs_the_change(design, entry) for entry in new)):
            return True
    # An old variant would fail the check by itself, and the check does not take the pins.
    current = [design for design in change.designs if design.variant in (FIXED, KAFKA) and not pins]
    return any(run_job(design, ["check"])["exit_code"] == 1 for design in current)


def is_green(design: Design, pins: list[str]) -> bool:
    result = run_job(design, [*HUNT, *pins])
    has_harm = has_cost(result) or any(entry["new"] for entry in result.get("verdicts", []))
    # A rule that acts only beside other fixes is rightly reported as untested, and has done no harm.
    is_idle = bool(design.rules) and result["exit_code"] == 2 and "error" not in result and not has_harm
    return (result["exit_code"] == 0 or is_idle) and run_job(design, ["check"])["exit_code"] == 0
