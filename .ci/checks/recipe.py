"""Measures which regressions turn the CI job of docs/guide/ci.md red.

It reads the job from that page, and changes its question file in one way at a time. Only exit code 1 counts as red.
"""

import argparse
import json
import re
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

import designs
import yaml
from designs import FIXED, KAFKA, ROOT, Design, read, report

RESULTS = "model/data/results/recipe.yaml"
GUIDE = (ROOT / "docs/guide/ci.md").read_text()
HISTORY, RULES, MUTANTS, HARMLESS = "history", "rules", "mutants", "harmless"
LEAST_MUTANT_SHARE = 0.95
# With --sample, only these models also run a harmless change, with the least effort.
SAMPLED_HARMLESS = ["classic", "gaps"]
# With --settings, the hunts have these pins. Each entry also lists the regressions that are then impossible.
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


@dataclass(frozen=True)
class Change:
    kind: str
    name: str
    # Some mutants have no effect on the fixed variant. The variants that the matrix plants them in come first.
    designs: tuple[Design, ...]


def effort_of_the_guide() -> int:
    blocks = (yaml.safe_load(block) for block in re.findall(r"^```yaml\n(.*?)^```", GUIDE, re.DOTALL | re.MULTILINE))
    steps = [step for block in blocks for job in block.get("jobs", {}).values() for step in job["steps"]]
    (inputs,) = (step["with"] for step in steps if "/actions/check@" in step.get("uses", ""))
    if set(inputs) != {"questions", "hunt-effort"}:
        sys.exit("this script measures a job that has only the inputs questions and hunt-effort")
    return int(inputs["hunt-effort"])


def question_of(design: Design) -> dict[str, Any]:
    """Returns the guide's question file with the design. Its bounds need not reach the rules, which the hunt tests."""
    bounds = re.findall(r"echo 'configuration: \w+/\S+/(\S+)'", GUIDE)[0]
    rules = dict(rule.split("=") for rule in design.rules)
    return {"configuration": f"{design.name}/{bounds}", "rules": rules, "expect": {"untested": list(rules)}}


def run_job(program: str, design: Design, command: list[str], *, keeps_mutant: bool = False) -> Any:
    """Returns the report of one of the job's commands, which learns the design only from the question file."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(question_of(design), file)
        file.flush()
        return report(program, [*command, f"--config={file.name}"], keeps_mutant=keeps_mutant)


def hunt(effort: int | None) -> list[str]:
    """Returns the action's hunt, which here stops at its first new cause."""
    return ["hunt", f"--effort={effort or effort_of_the_guide()}", "--more-events", "--fail-on=new", "--until=new"]


def rules_of(program: str, model: str, variant: str) -> dict[str, str]:
    rules = designs.question(program, f"{model}/{variant}/general")["rules"]
    return {key: f"{key}={str(value).lower()}" for key, value in rules.items()}


def rejected_rules(model: str) -> dict[str, list[str]]:
    """Returns each rule that a stored counterexample is about, with the other rules that its harm needs."""
    rejected = {}
    for path in read(f"model/data/hunt/paths/{model}.yaml"):
        if "=" in path["about"]:
            named = re.findall(r":rule\.([^:]+)", path["configuration"])
            rejected[path["about"]] = [rule for rule in named if rule != path["about"]]
    return rejected


def changes(program: str, model: str) -> Iterator[Change]:
    kafka, fixed = rules_of(program, model, KAFKA), rules_of(program, model, FIXED)
    mutants, limits = designs.mutants(model), read(f"fixtures/bugs/limits/{model}.yaml")["limits"]
    fixes = {"=".join(finding["rule"]) for finding in designs.findings(model).values() if "rule" in finding}
    fixes |= {limit["fix"] for limit in limits if "fix" in limit}
    rejected = rejected_rules(model)

    for mutant, variants in mutants.items():
        is_in_fixed = any(rules_of(program, model, variant) == fixed for variant in variants)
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
        yield Change(HARMLESS, rule, (designs.alone(program, model, rule),))


def needs_the_change(program: str, design: Design, entry: Any) -> bool:
    """An old or rejected variant can fail the job by itself, so there the violation must disappear with the mutant."""
    if design.variant in (FIXED, KAFKA):
        return True
    control = report(program, ["check", entry["configuration"].replace(f"+{design.mutant}", "")])
    return all(verdict["property"] != entry["property"] for verdict in control["verdicts"])


def has_cost(result: Any) -> bool:
    """A cost comes from a comparison with the baseline, so it always needs the change."""
    return any(one.get("cost") for one in result.get("hunts", [result]))


def exit_codes(args: argparse.Namespace, change: Change) -> Iterator[int]:
    """Runs the job's commands one by one, so that the caller can stop at the first red one."""
    keeps_mutant = change.kind == MUTANTS
    # A hunt replays the stored paths first, whatever its effort. So a failure in that phase is one of the real job.
    for only_replays in [False] if change.kind == HARMLESS else [True, False]:
        for design in change.designs:
            command = hunt(1 if only_replays else args.effort)
            result = run_job(args.program, design, command, keeps_mutant=keeps_mutant)
            new = [one for one in result.get("verdicts", []) if one["new"] and (one["stored"] or not only_replays)]
            is_decided = change.kind == HARMLESS or (has_cost(result) and not only_replays)
            if is_decided or any(needs_the_change(args.program, design, entry) for entry in new):
                # A rule that acts only beside other fixes is rightly reported as untested, and has done no harm.
                is_idle = (
                    change.kind == HARMLESS and design.rules and result["exit_code"] == 2 and "error" not in result
                )
                yield 0 if is_idle and not new and not has_cost(result) else result["exit_code"]
        if only_replays or change.kind == HARMLESS:
            # An old variant would fail the check by itself.
            current = [design for design in change.designs if design.variant in (FIXED, KAFKA)]
            yield from (run_job(args.program, design, ["check"])["exit_code"] for design in current)


def is_redundant(program: str, change: Change) -> bool:
    """True if another rule of the fixed variant also removes this rule's findings, so undoing it is harmless."""
    design, key = change.designs[0], change.name.partition("=")[0]
    own = [one for one in designs.findings(design.model).values() if one.get("rule", [])[:1] == [key]]

    def violations(finding: Any, flags: list[str]) -> set[tuple[str, int]]:
        name = f"{design.name}/{finding['configuration'].rpartition('/')[2]}"
        verdicts = report(program, ["check", name, *flags])["verdicts"]
        return {(verdict["property"], len(verdict["steps"])) for verdict in verdicts if "path" in verdict}

    return bool(own) and all(violations(one, design.flags) == violations(one, []) for one in own)


def is_judged_rightly(args: argparse.Namespace, change: Change) -> bool:
    codes = exit_codes(args, change)
    is_right = not any(codes) if change.kind == HARMLESS else 1 in codes
    print(f"{'right' if is_right else 'WRONG'}  {change.designs[0].model} {change.kind}: {change.name}", flush=True)
    return is_right


def misses_under_settings(args: argparse.Namespace, model: str) -> list[str]:
    """Makes each harmful change under a user's settings, and returns the unlisted ones that no hunt fails for."""
    pins, excused = SETTINGS[model]

    def is_red(design: Design, *, keeps_mutant: bool = False) -> bool:
        result = run_job(args.program, design, [*hunt(args.effort), *pins], keeps_mutant=keeps_mutant)
        new = (entry for entry in result["verdicts"] if entry["new"])
        return has_cost(result) or any(needs_the_change(args.program, design, entry) for entry in new)

    if is_red(Design(model, FIXED)):
        sys.exit(f"the job fails for {model} with {' '.join(pins)} alone")
    chosen = [one for one in changes(args.program, model) if one.kind in (args.kind or [HISTORY, RULES, MUTANTS])]
    missed = [
        change.name
        for change in chosen
        if not any(is_red(one, keeps_mutant=change.kind == MUTANTS) for one in change.designs)
    ]
    print(f"{model}: {len(missed)} of {len(chosen)} missed: {', '.join(missed) or 'none'}", flush=True)
    return [name for name in missed if name not in excused]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sample", action="store_true", help="run one change of each kind per model")
    parser.add_argument("--effort", type=int, help="replace the effort of the job's hunts")
    parser.add_argument("--kind", action="append", choices=[HISTORY, RULES, MUTANTS, HARMLESS], help="default: all")
    parser.add_argument(
        "--settings", action="store_true", help="only run the hunts, under the settings of a real cluster"
    )
    args = designs.arguments(parser)
    if args.settings:
        misses = [misses_under_settings(args, model) for model in args.models if model in SETTINGS]
        return int(any(misses))
    if args.sample and args.bless:
        parser.error("--bless records whole runs; remove --sample")
    args.effort = args.effort or (1 if args.sample else None)
    results, problems = read(RESULTS), []
    for model in args.models:
        every, recorded = list(changes(args.program, model)), results.setdefault(model, {})
        for kind in args.kind or [HISTORY, RULES, MUTANTS, HARMLESS]:
            chosen = [change for change in every if change.kind == kind]
            excused = recorded.get(kind, {}).get("wrong", []) if kind == MUTANTS else []
            if args.sample:
                chosen = [change for change in chosen if change.name not in excused]
                chosen = chosen[:1] if kind != HARMLESS else chosen[-1:] if model in SAMPLED_HARMLESS else []
            with ThreadPoolExecutor(args.jobs) as pool:
                verdicts = pool.map(lambda change: is_judged_rightly(args, change), chosen)
            misjudged = [change for change, is_right in zip(chosen, verdicts, strict=True) if not is_right]
            wrong = [change.name for change in misjudged]
            excused = excused + [one.name for one in misjudged if kind == RULES and is_redundant(args.program, one)]
            if args.bless:
                recorded[kind] = {"changes": len(chosen), "wrong": wrong, "effort": args.effort or "as written"}
                designs.record(RESULTS, model, recorded)
            if not (args.bless and kind == MUTANTS):
                problems += [f"the job misjudges {name} ({model}, {kind})" for name in wrong if name not in excused]
    planted = [result[MUTANTS] for result in results.values() if MUTANTS in result]
    total, missed = sum(one["changes"] for one in planted), [name for one in planted for name in one["wrong"]]
    print(f"recorded misses among {total} mutants: {', '.join(missed) or 'none'}")
    if total - len(missed) < LEAST_MUTANT_SHARE * total:
        problems.append(f"the job fails for less than {LEAST_MUTANT_SHARE:.0%} of the mutants")
    print("\n".join(problems) or "the job judges every other change of this run rightly")
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
