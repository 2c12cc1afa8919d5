"""The law `paths`: the models' random paths and counterexamples pass on the reference.

The cases take turns among the registered configurations, random questions, a finding's configuration with its fix
alone, and a historic variant with one changed rule. A question must also get an answer, and each violation of a fixed
variant must be a finding or be explained in fixtures/bugs/limits.
"""

import fnmatch
import json
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from law import Case, Judged, play
from models import CHECKER, REPLAYER, model_names
from questions import FINDINGS, Protocol, check, run

# Every fifth question about a model has a mutant.
MUTANT_PERIOD = 5
# For each model, the variants of earlier releases, and bounds in which its rules matter.
HISTORIC = {
    "replication": (
        ["high-watermark", "kip-101", "kip-279", "kip-320", "kafka-4.0"],
        ["fast-fail-over:chosen=3:epochs=3", "old-leader-refuses:unfences=1", "both-move"],
    ),
    "compaction": (["segment-mtime", "kafka-3.9", "kafka-4.1"], ["markers", "late-first-round"]),
    "fencing": (["kafka-4.0", "kafka-4.2", "kafka-4.3"], ["two-members-two-targets", "static-restart"]),
    "consumer": (["no-epoch", "kip-320"], ["replaced-record", "restart"]),
}
# The configurations that cannot be replayed on the reference, each with the error that it must give.
WITHOUT_TRACES = [line.split(maxsplit=1) for line in Path(".ci/checks/without-traces.txt").read_text().splitlines()]


def replayed(export: list[str], traces: str, *, skips_none: bool) -> Judged:
    done = run(REPLAYER, "replay", "-", text=traces)
    # A trace that decides nothing is skipped, which leaves the exit code at 0.
    is_whole = not skips_none or done.stdout.endswith(" 0 failed, 0 known, 0 skipped\n")
    problem = f"{' '.join(export)} | replay -\n{done.stdout[:2000]}{done.stderr[:600]}"
    return Judged("agrees", "" if done.returncode == 0 and is_whole else problem)


def simulated(configuration: str, case: Case) -> Iterator[Judged]:
    """Every path must have a trace, and be compared."""
    depth = case.dice.choice([25, 60])
    export = ["simulate", configuration, f"--seed={case.tool_seed()}", "--count=30", f"--depth={depth}"]
    done = run(CHECKER, *export, codes=(0, 2))
    errors = [error for pattern, error in WITHOUT_TRACES if fnmatch.fnmatchcase(configuration, pattern)]
    if done.returncode and not any(error in done.stderr for error in errors):
        yield Judged("has traces", f"{' '.join(export)}\n{done.stderr}")
    elif done.stdout or not done.returncode:
        # The paths before the first one that has no trace are still compared.
        yield replayed(export, done.stdout, skips_none=True)


def answered(model: str, question: str, case: Case) -> Iterator[Judged]:
    """Random bounds can have steps that no trace expresses, so `simulate` and `show` may refuse."""
    seed = case.tool_seed()
    walks = f"{question}:walks=200,{seed},80"
    summary, *violations = check(CHECKER, walks)
    differences = summary["differences"]
    # A harm of the drawn rule or mutant is an answer too. The advice on how to accept it follows it.
    advice = {number for number, one in enumerate(differences) if one.startswith("A file accepts it with")}
    others = [one for number, one in enumerate(differences) if not advice & {number, number + 1}]
    yield Judged("answered", "\n".join(f"{walks}: {one}" for one in others))

    exports = [["simulate", question, f"--seed={seed}", "--count=8", "--depth=60"]]
    exports += [["show", walks, f"--violates={violation['name']}", "--format=yaml"] for violation in violations[:2]]
    for export in exports:
        if traces := run(CHECKER, *export, codes=(0, 2)).stdout:
            yield replayed(export, traces, skips_none=False)

    _, variant, rest = summary["configuration"].split("/", 2)
    if variant == Protocol.read(CHECKER, model).fixed and ":rule." not in rest:
        # A starter also reports a loss that the settings permit. Such a path can hide one that needs a cause.
        if any("permitted" in found for found in violations):
            walks += ":unconditional=false"
            _, *violations = check(CHECKER, walks)
        unexplained = [found["name"] for found in violations if not {"finding", "known_limit"} & found.keys()]
        yield Judged("has a cause", "\n".join(f"show {walks} --violates {name}" for name in unexplained))


@cache
def listed(*names: str) -> list[str]:
    """A value that the variant already has gives the variant's own name."""
    return sorted({line.split()[1] for line in run(CHECKER, "check", "--list", *names, codes=(0,)).stdout.splitlines()})


def registered(case: Case) -> Iterator[Judged]:
    return simulated(case.among(listed()), case)


def drawn(case: Case) -> Iterator[Judged]:
    model, case = case.turn(model_names())
    question = Protocol.read(CHECKER, model).draw(CHECKER, case.dice, mutant=case.number % MUTANT_PERIOD == 0)
    return answered(model, question, case)


def with_one_fix(case: Case) -> Iterator[Judged]:
    findings = [json.loads(file.read_text()) for file in sorted(FINDINGS.glob("*.json"))]
    finding = case.among(one for one in findings if one.get("rule") and "configuration" in one)
    question = f"{finding['configuration']}:rule.{'='.join(finding['rule'])}"
    return answered(question.split("/")[0], question, case)


@cache
def historic_questions() -> list[str]:
    """Each historic variant with each value of each rule."""
    names = []
    for model, (variants, bounds) in HISTORIC.items():
        for key, rule in Protocol.read(CHECKER, model).rules.items():
            # These keys switch the bugs of a release, which a variant does not have.
            for value in [] if "present" in rule["enum"] else rule["enum"]:
                change = f"rule.{key}={str(value).lower()}"
                names += [f"{model}/{variant}/{one}:{change}" for variant in variants for one in bounds]
    return listed(*names)


def historic(case: Case) -> Iterator[Judged]:
    return simulated(case.among(historic_questions()), case)


def paths(case: Case) -> Iterator[Judged]:
    kind, case = case.turn([registered, drawn, with_one_fix, registered, drawn, historic])
    return kind(case)


if __name__ == "__main__":
    play("paths", paths, "agrees", "answered", "has a cause")
