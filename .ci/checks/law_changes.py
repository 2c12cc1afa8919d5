"""The law `changes`: a hunt fails a change that does harm, and passes one that does none.

regression  The CI job of docs/guide/ci.md fails if a past fix or one of ours is undone, or if a bug is planted.
settings    It does so with three brokers, three members or a follower too.
harmless    It passes an unchanged design, and Kafka with one of our fixes that has no listed cost.
proposal    A review of a known change says what it fixes and adds; see `known_changes.py`.
mutant      A finding or a known limit explains a violation that a mutant adds only if Kafka has that bug too.
matrix      If a row's bounds show a property that a mutant or a rule breaks and Kafka keeps, a hunt fails too.
"""

import re
import subprocess
from collections.abc import Iterator
from functools import cache

import designs
import known_changes
import regressions
from designs import FIXED, KAFKA, Design, read, report
from law import Case, Judged, play
from models import CHECKER, model_names
from regressions import HARMLESS, RULES, Change

# The pins of a real cluster. Each entry also lists the regressions that are then impossible.
SETTINGS: dict[str, tuple[list[str], list[str]]] = {
    "replication": (["--set=replication.factor=3", "--set=min.insync.replicas=2"], []),
    # They need a restarted member, for which the model has no member id left.
    "fencing": (["--set=members=3"], ["KAFKA-20601", "newer-epoch-accepted", "replaced-member-accepted"]),
    # They need a truncation, which the model has only with one replica.
    "compaction": (
        ["--set=replication.factor=2"],
        ["clamp=compacted", "outdated_snapshot=kept", "snapshot_replay=with-producers"],
    ),
}
# The rule `matrix` leaves out larger rows, and any bounds that a change makes five times as large.
MOST_STATES = 100_000
# About the work of a default hunt, whose time limit would make the result depend on the machine.
DEFAULT_EFFORT = 20


def harmful(models: list[str]) -> list[Change]:
    return [change for model in models for change in regressions.changes(model) if change.kind != HARMLESS]


def regression(case: Case) -> Iterator[str]:
    change = case.among(harmful(model_names()))
    is_right = regressions.is_red(change, []) or (change.kind == RULES and regressions.is_redundant(change))
    yield "" if is_right else f"the job passes {change}"


@cache
def is_green_with_settings(model: str) -> bool:
    return regressions.is_green(Design(model, FIXED), SETTINGS[model][0])


def settings(case: Case) -> Iterator[str]:
    change = case.among(one for one in harmful(list(SETTINGS)) if one.name not in SETTINGS[one.designs[0].model][1])
    model = change.designs[0].model
    pins = SETTINGS[model][0]
    if not is_green_with_settings(model):
        yield f"the job fails for {model} with {' '.join(pins)} alone"
    yield "" if regressions.is_red(change, pins) else f"with {' '.join(pins)}, the job passes {change}"


def harmless(case: Case) -> Iterator[str]:
    change = case.among(one for model in model_names() for one in regressions.changes(model) if one.kind == HARMLESS)
    yield "" if regressions.is_green(change.designs[0], []) else f"the job does not pass {change}"


@cache
def known_proposals() -> list[known_changes.Proposal]:
    kinds = (known_changes.rejected, known_changes.ours)
    return [one for model in model_names() for kind in kinds for one in kind(model)]


def proposal(case: Case) -> Iterator[str]:
    chosen = case.among(known_proposals())
    command = " ".join(["hunt", chosen.design.name, *chosen.design.flags])
    yield "\n".join(f"{command}: {problem}" for problem in known_changes.problems(chosen))


@cache
def kafka_has(model: str, cause: str) -> bool:
    hunt = report(CHECKER, ["hunt", f"{model}/latest", f"--until={cause}", "--more-events", "--effort=10"])
    return any(one["cause"] == cause for part in hunt.get("hunts", [hunt]) for one in part["verdicts"])


@cache
def mutants_of(model: str) -> list[str]:
    return re.findall(r"(?m)^  (\S+)", subprocess.check_output([CHECKER, "variants", "--mutants", model], text=True))


def mutant(case: Case) -> Iterator[str]:
    model, name = case.among((model, name) for model in model_names() for name in mutants_of(model))
    command = ["hunt", f"{model}/latest+{name}", "--effort=1", f"--seed={case.tool_seed()}"]
    # A real mistake has no switch, so the mutant's own name must not be available as a cause.
    added = [one for one in report(CHECKER, command, keeps_mutant=True, also_cut=True)["verdicts"] if one["regression"]]
    named = [one for one in added if one["finding"] or one["known_limit"]]
    wrong = [one for one in named if one["as_expected"] or not one["reached_earlier"]]
    # A hunt of Kafka alone must confirm each known cause that the mutant is said to reach sooner.
    wrong += [one for one in named if one not in wrong and not kafka_has(model, one["cause"])]
    yield "\n".join(f"{one['configuration']}, {one['name']}, {one['path']}: {one['cause']}" for one in wrong)


@cache
def single_changes(model: str) -> list[Design]:
    """Kafka with each mutant, and with each other value of each rule."""
    text = subprocess.check_output([CHECKER, "check", f"{model}/{KAFKA}/general", "--print-config"], text=True)
    keys = re.findall(r"Allowed: ([^\n]*)\.\n +(\w+): (\S+)", text.partition("\nrules:")[2].partition("\n\n")[0])
    rules = [f"{key}={value}" for values, key, own in keys for value in values.split(", ") if value != own.strip("'\"")]
    planted = [Design(model, KAFKA, (), name) for name in designs.mutants(model)]
    return planted + [Design(model, KAFKA, (rule,)) for rule in rules]


@cache
def violated(design: Design, bounds: str) -> set[str] | None:
    """Returns `None` if the checker refuses these bounds for the design, or if its search does not end."""
    command = ["check", f"{design.name}/{bounds}", *design.flags, f"--state-limit={5 * MOST_STATES}"]
    verdicts = report(CHECKER, command, also_cut=True).get("verdicts")
    if not verdicts or any(isinstance(one["found"], dict) and "cut" in one["found"] for one in verdicts):
        return None
    return {one["property"] for one in verdicts if "path" in one}


def broken(design: Design) -> str | None:
    rows = read(f"model/matrix/{design.model}.yaml")["rows"]
    small = [row for row in rows if row["unique"] <= MOST_STATES and "simulated" not in row]
    for bounds in sorted({row["configuration"].split("/")[2] for row in small} - {"general"}):
        own = violated(design, bounds)
        known = violated(Design(design.model, KAFKA), bounds) if own else None
        if own and known is not None and own - known:
            return f"{min(own - known)} in {bounds}"
    return None


def matrix(case: Case) -> Iterator[str]:
    """The promise is about a default hunt. The least effort comes first only because it is quicker."""
    design = case.among(one for model in model_names() for one in single_changes(model))
    command = ["hunt", design.name, *design.flags, "--until=new"]
    if report(CHECKER, [*command, "--effort=1"], also_cut=True)["exit_code"] == 1:
        yield ""
    elif why := broken(design):
        result = report(CHECKER, [*command, f"--effort={DEFAULT_EFFORT}"], also_cut=True)
        yield "" if result["exit_code"] == 1 else f"{' '.join(command)} does not fail, although it breaks {why}"


def changes(case: Case) -> Iterator[Judged]:
    # A regression is the quickest case, and there are the most of them.
    rules = [regression, harmless, regression, proposal, regression, settings, regression, mutant, regression, matrix]
    rule, case = case.turn(rules)
    return (Judged(rule.__name__, problem) for problem in rule(case))


if __name__ == "__main__":
    play("changes", changes, "regression", "harmless", "proposal", "settings", "mutant")
