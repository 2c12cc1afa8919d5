"""The changes whose effect we know, and what a review must say that each one fixes and adds.

It must add the flaw of each design that a KIP rejected, and the cost of each patch that we withdrew. Each of our other
fixes must fix its finding, and may add a harm only if fixtures/bugs/costs.yaml gives the reason.
"""

from collections.abc import Iterator
from dataclasses import dataclass

import designs
from designs import FIXED, KAFKA, Design, read, report
from models import CHECKER


@dataclass(frozen=True)
class Proposal:
    name: str
    design: Design
    # A part of the sentence about a harm that it must add.
    flaw: str | None = None
    # The finding that it must fix.
    finding: str | None = None
    # True for a rejected design, and for a fix with a known limit or a recorded harm of its own.
    may_add: bool = False


def violates(configuration: str, property_id: str) -> bool:
    verdicts = report(CHECKER, ["check", configuration], keeps_mutant=True)["verdicts"]
    return any(one["property"] == property_id and "path" in one for one in verdicts)


def rejected(model: str) -> Iterator[Proposal]:
    """A mutant stays in its own variant. Rules are applied to Kafka 4.4."""
    table = read("model/data/designs.yaml")
    for kip, name in ((kip, name) for kip, entry in table["kips"].items() for name in entry.get("rejected", [])):
        entry = table["proposals"][name]
        protocol, design, bounds = entry["configuration"].split("/")
        variant, _, mutant = design.partition("+")
        if protocol != model:
            continue
        # Its flaw is a violation that `--alternatives` shows, and that the fixed variant lacks within the same bounds.
        own, fixed = (violates(f"{model}/{one}/{bounds}", entry.get("property", "")) for one in (design, FIXED))
        harm = "violates" if own and not fixed else None
        if mutant:
            yield Proposal(name, Design(model, variant, (), mutant), harm, may_add=True)
            continue
        rules = designs.question(CHECKER, entry["configuration"])["rules"]
        values = {f"{key}={str(value).lower()}" for key, value in rules.items()}
        flaws = [key.split() for key in read("model/src/cause/rejected.yaml") if set(key.split()) <= values]
        changes = [rule for flaw in flaws for rule in flaw]
        # A design for the client replaces the KIP's change of the broker, so it must do without that.
        undone = [f"{kip}=undone"] if all(rule.startswith("client=") for rule in changes) else []
        yield Proposal(name, Design(model, KAFKA, (*undone, *changes)), harm, may_add=True)


def ours(model: str) -> Iterator[Proposal]:
    listed = [cost for cost in read("fixtures/bugs/costs.yaml") if cost["model"] == model]
    # Without a harm, it is a loss that only a cluster has shown. A rule's first entry counts.
    costs = {cost["rule"]: cost.get("harm", "loses a record") for cost in reversed(listed) if cost.get("unsafe")}
    fixes = {"=".join(finding["rule"]): name for name, finding in designs.findings(model).items() if "rule" in finding}
    with_limits = {limit.get("with") for limit in read(f"fixtures/bugs/limits/{model}.yaml")["limits"]}
    traded = {cost["rule"] for cost in listed}
    for rule in dict.fromkeys([*fixes, *costs]):
        design = designs.alone(CHECKER, model, rule)
        yield Proposal(rule, design, costs.get(rule), fixes.get(rule), rule in with_limits | traded)


def problems(proposal: Proposal) -> list[str]:
    command = ["hunt", proposal.design.name, *proposal.design.flags, "--effort=1"]
    result = report(CHECKER, command)
    if "error" in result:
        return [result["error"]]
    hunts = [result]
    # Some findings need an event that is off by default, such as an unclean election.
    if proposal.finding and all(one["cause"] != proposal.finding for one in result["fixed"]):
        hunts = report(CHECKER, [*command, "--more-events"]).get("hunts", hunts)
    added = [one for hunt in hunts for one in hunt["verdicts"] if one["change"] == "added" and not one["permitted"]]
    fixed = {one["cause"] for hunt in hunts for one in hunt["fixed"] if one["change"] == "fixed"}
    cost = " ".join(one["harm"] for hunt in hunts for one in hunt["costs"] if not one["as_expected"])
    harms = [cost, *(f"violates {name}" for one in added for name in one["properties"])]
    causes = ", ".join(f"{one['cause']} ({one['property']})" for one in added)

    found = []
    if proposal.finding and proposal.finding not in fixed:
        found.append(f"it does not fix {proposal.finding}")
    if proposal.flaw and not any(proposal.flaw in harm for harm in harms):
        found.append(f"the hunt misses its flaw: {proposal.flaw}")
    if not proposal.flaw and not proposal.may_add and (added or cost):
        found.append(f"it adds a harm: {causes} {cost}")
    return found
