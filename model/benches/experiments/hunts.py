"""Measures how many planted and known bugs `hunt` finds without their bounds, and without the stored paths.

Each mutant that the matrix detects is hunted on its variant there. One hunt of Kafka 4.4 looks for all findings of a
model. The script fails if a model misses more than its recorded list allows.
"""

import argparse
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[3] / folder) for folder in (".ci/checks", "conformance/evidence")]
import designs
import observations
from designs import KAFKA, Design, read, report

RESULTS = "model/data/results/hunts.yaml"
MUTANT_EFFORT, FINDINGS_EFFORT = 3, 10
# Any change to a model changes the random draws, and so can lose a bug that few walks reach.
FURTHER_MISSES = 2
# If the short hunt misses one of these losses of acknowledged records, a long one must find it.
LOST_RECORDS, LONG_EFFORT = {"lost-ack", "proposal-dropped"}, 60


def events(program: str, model: str, configuration: str) -> tuple[str, ...]:
    """Returns the flags for those events of the configuration that a hunt does not enable by itself."""
    # With `walks`, the name is not a row of the matrix, so printing it searches for no causes.
    names = (f"{configuration}:walks=1,0,1", f"{model}/fixed/general")
    own, least = (designs.question(program, name)["set"] for name in names)
    # YAML 1.1 reads the key `off` as false.
    keys = [key for key in read(f"model/data/hunt/{model}.yaml").get(False, {}) if own[key] != least[key]]
    return tuple(f"--set={key}={','.join(own[key]) if isinstance(own[key], list) else own[key]}" for key in keys)


def causes(args: argparse.Namespace, design: Design, *flags: str) -> set[str]:
    result = report(args.program, ["hunt", design.name, "--no-stored-paths", f"--seed={args.seed}", *flags])
    if "coverage" not in result:
        sys.exit(f"the hunt of {design.name} with {' '.join(flags)} did not run: {result}")
    return {entry["cause"] for entry in result["verdicts"]}


def finds_mutant(args: argparse.Namespace, model: str, mutant: str) -> bool:
    design = Design(model, designs.mutants(model)[mutant][0], (), mutant)
    names = (row["configuration"] for row in read(f"model/matrix/{model}.yaml")["rows"] if row["fails"])
    pins = events(args.program, model, next(name for name in names if name.startswith(f"{design.name}/")))
    return mutant in causes(args, design, f"--until={mutant}", f"--effort={MUTANT_EFFORT}", *pins)


def missed_findings(args: argparse.Namespace, model: str) -> list[str]:
    findings = designs.findings(model)
    found: set[str] = set()
    for pins in {events(args.program, model, finding["configuration"]) for finding in findings.values()}:
        found |= causes(args, Design(model, KAFKA), f"--effort={FINDINGS_EFFORT}", *pins)
    return [name for name in findings if name not in found]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0)
    args = designs.arguments(parser)
    has_failed = False
    for model in args.models:
        mutants = list(designs.mutants(model))
        with ThreadPoolExecutor(args.jobs) as pool:
            unfound = pool.submit(missed_findings, args, model)
            caught = pool.map(partial(finds_mutant, args, model), mutants)
        uncaught = [mutant for mutant, is_caught in zip(mutants, caught, strict=True) if not is_caught]
        missed = {"mutants": uncaught, "findings": unfound.result()}
        totals = {"mutants": len(mutants), "findings": len(designs.findings(model))}
        for kind, names in missed.items():
            print(f"{model}: {len(names)} of {totals[kind]} {kind} missed: {', '.join(names) or 'none'}", flush=True)
        for name in sorted(LOST_RECORDS.intersection(missed["findings"])):
            is_found = name in causes(args, Design(model, KAFKA), f"--until={name}", f"--effort={LONG_EFFORT}")
            print(f"{model}: an effort of {LONG_EFFORT} {'finds' if is_found else 'MISSES'} {name}")
            has_failed |= not is_found
        if args.bless:
            designs.record(RESULTS, model, {kind: {"total": totals[kind], "missed": missed[kind]} for kind in missed})
            observations.record("hunts", model, f"the model {model}")
            continue
        further = [name for kind in missed for name in missed[kind] if name not in read(RESULTS)[model][kind]["missed"]]
        if further:
            print(f"{model}: not in {RESULTS}, which allows {FURTHER_MISSES} more: {', '.join(further)}")
        has_failed |= len(further) > FURTHER_MISSES
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
