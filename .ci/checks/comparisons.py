"""Checks what a hunt says that a change fixes and adds, on the changes whose effect we know.

It must add the flaw of each design that a KIP rejected, and the cost of each patch that we withdrew. Each of our other
fixes must fix its finding, and may add a harm only if fixtures/bugs/costs.yaml gives the reason.
"""

import argparse
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import designs
from designs import FIXED, KAFKA, Design, read, report


@dataclass(frozen=True)
class Change:
    name: str
    design: Design
    # A part of the sentence about a harm that it must add.
    flaw: str | None = None
    # The finding that it must fix.
    finding: str | None = None
    # True for a rejected design, and for a fix with a known limit or a recorded harm of its own.
    may_add: bool = False


def violates(program: str, configuration: str, property_id: str) -> bool:
    verdicts = report(program, ["check", configuration], keeps_mutant=True)["verdicts"]
    return any(one["property"] == property_id and "path" in one for one in verdicts)


def rejected(program: str, model: str) -> Iterator[Change]:
    """A mutant stays in its own variant. Rules are applied to Kafka 4.4."""
    table = read("model/data/designs.yaml")
    for kip, name in ((kip, name) for kip, entry in table["kips"].items() for name in entry.get("rejected", [])):
        proposal = table["proposals"][name]
        protocol, design, bounds = proposal["configuration"].split("/")
        variant, _, mutant = design.partition("+")
        if protocol != model:
            continue
        # Its flaw is a violation that `--alternatives` shows, and that the fixed variant lacks within the same bounds.
        own, fixed = (
            violates(program, f"{model}/{one}/{bounds}", proposal.get("property", "")) for one in (design, FIXED)
        )
        harm = "violates" if own and not fixed else None
        if mutant:
            yield Change(name, Design(model, variant, (), mutant), harm, may_add=True)
            continue
        rules = designs.question(program, proposal["configuration"])["rules"]
        values = {f"{key}={str(value).lower()}" for key, value in rules.items()}
        flaws = [key.split() for key in read("model/src/cause/rejected.yaml") if set(key.split()) <= values]
        changes = [rule for flaw in flaws for rule in flaw]
        # A design for the client replaces the KIP's change of the broker, so it must do without that.
        undone = [f"{kip}=undone"] if all(rule.startswith("client=") for rule in changes) else []
        yield Change(name, Design(model, KAFKA, (*undone, *changes)), harm, may_add=True)


def ours(program: str, model: str) -> Iterator[Change]:
    listed = [cost for cost in read("fixtures/bugs/costs.yaml") if cost["model"] == model and "harm" in cost]
    costs = {cost["rule"]: cost["harm"] for cost in listed if cost.get("unsafe")}
    fixes = {"=".join(finding["rule"]): name for name, finding in designs.findings(model).items() if "rule" in finding}
    with_limits = {limit.get("with") for limit in read(f"fixtures/bugs/limits/{model}.yaml")["limits"]}
    traded = {cost["rule"] for cost in listed}
    for rule in dict.fromkeys([*fixes, *costs]):
        design = designs.alone(program, model, rule)
        yield Change(rule, design, costs.get(rule), fixes.get(rule), rule in with_limits | traded)


def problems(args: argparse.Namespace, change: Change) -> list[str]:
    command = ["hunt", change.design.name, *change.design.flags, f"--effort={args.effort}"]
    result = report(args.program, command)
    if "error" in result:
        return [result["error"]]
    hunts = [result]
    # Some findings need an event that is off by default, such as an unclean election.
    if change.finding and all(one["cause"] != change.finding for one in result["fixed"]):
        hunts = report(args.program, [*command, "--more-events"]).get("hunts", hunts)
    added = [one for hunt in hunts for one in hunt["verdicts"] if one["change"] == "added" and not one["permitted"]]
    fixed = {one["cause"] for hunt in hunts for one in hunt["fixed"] if one["change"] == "fixed"}
    cost = " ".join(one["harm"] for hunt in hunts for one in hunt["costs"] if not one["as_expected"])
    harms = [cost, *(f"violates {name}" for one in added for name in one["properties"])]
    causes = ", ".join(f"{one['cause']} ({one['property']})" for one in added)
    print(f"{change.name}: {result['summary']} Fixed: {', '.join(sorted(fixed))}. Added: {causes}. {cost}", flush=True)

    found = []
    if change.finding and change.finding not in fixed:
        found.append(f"it does not fix {change.finding}")
    if change.flaw and not any(change.flaw in harm for harm in harms):
        found.append(f"the hunt misses its flaw: {change.flaw}")
    if not change.flaw and not change.may_add and (added or cost):
        found.append("it adds a violation")
    return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--effort", type=int, default=60, help="the default equals a hunt's minute on one core")
    args = designs.arguments(parser)
    changes = [one for model in args.models for kind in (rejected, ours) for one in kind(args.program, model)]
    with ThreadPoolExecutor(args.jobs) as pool:
        results = list(pool.map(lambda change: problems(args, change), changes))
    failures = [f"{change.name}: {one}" for change, found in zip(changes, results, strict=True) for one in found]
    print(f"\n{len(changes)} changes, {len(failures)} problems", *failures, sep="\n")
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main())
