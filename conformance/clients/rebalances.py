#!/usr/bin/env python3
"""Run the member programs against `serve --group`, and generate the page docs/rebalances.md from the results.

The results are kept in rebalances.json, so a run of some programs keeps those of the others. Every failure needs an
entry in rebalance_causes.py.
"""

import argparse
import json
import subprocess
import sys
from fnmatch import fnmatchcase
from string import Template

from rebalance_causes import CAUSES, Cause, Kind
from survey import CLIENTS, DRIVERS, HERE, executable, pinned

RESULTS = HERE / "rebalances.json"
PAGE = HERE.parents[1] / "docs/rebalances.md"
PROTOCOLS = ["consumer", "cooperative", "eager"]
PROGRAMS = [
    *(f"java {arguments}" for arguments in ["consumer", "consumer manual", "cooperative", "eager"]),
    *(f"{client} {protocol}" for client in ["librdkafka", "franz-go"] for protocol in PROTOCOLS),
    *(f"{client} {protocol} manual" for client in ["franz-go", "franz-go-1.22.3"] for protocol in PROTOCOLS[:2]),
    "franz-go cooperative manual unchecked",
    *["kafka-python", "sarama", "kafka-go", "kafkajs", "aiokafka", "platformatic consumer", "platformatic eager"],
]
PASSED, NOT_REACHED = "passed", "not reached"

# The outcome of each scenario that applies to one program.
Outcomes = dict[str, str]


def run(program: str, scenarios: list[str], jobs: int) -> Outcomes:
    client, *arguments = program.split()
    serve = [str(DRIVERS / "fencepost-conformance"), "serve", "--group", "--format=json", f"--jobs={jobs}"]
    command = [*serve, *(f"group/{pattern}" for pattern in scenarios), "--", executable(f"{client}-member"), *arguments]
    process = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    if process.returncode not in (0, 1):
        sys.exit(f"{process.stdout}\nserve could not test {program}")
    report, outcomes = json.loads(process.stdout), {}
    totals = report["totals"]
    print(f"{program}: {totals['passed']} passed, {totals['failed']} failed, {report['seconds']:.0f} s")
    for trace in report["traces"]:
        scenario, why = trace["id"].removeprefix("group/"), trace.get("why", {})
        if trace["verdict"] == "failed":
            outcomes[scenario] = why["differences"][0]["got"]
            if not cause_of(program, scenario, outcomes[scenario]):
                events = (f"  {event['doing']} -> {event['answered']}" for event in why["before"][-20:])
                print(scenario, *events, sep="\n")
        elif trace["verdict"] == "passed" or why["reason"].startswith(NOT_REACHED):
            outcomes[scenario] = NOT_REACHED if why else PASSED
    return outcomes


def cause_of(program: str, scenario: str, outcome: str) -> Cause | None:
    return next((cause for cause in CAUSES if cause.explains(program, scenario, outcome)), None)


def failures(outcomes: Outcomes) -> Outcomes:
    return {scenario: outcome for scenario, outcome in outcomes.items() if outcome not in (PASSED, NOT_REACHED)}


def problems(program: str, outcomes: Outcomes) -> list[str]:
    """Compare causes instead of single results, because a race inside a client does not show in every run."""
    failed = failures(outcomes)
    unexplained = [f"{name} {outcome}" for name, outcome in failed.items() if not cause_of(program, name, outcome)]
    witnesses = [cause.witness for cause in CAUSES if cause.applies_to(program) and cause.witness in outcomes]
    gone = [f"{witness} no longer fails" for witness in witnesses if witness not in failed]
    return [f"{program}: {problem}" for problem in unexplained + gone]


def label(cause: Cause) -> str:
    if not cause.loses_records():
        return cause.name
    return f"**{cause.name}** ({'confirmed' if cause.confirmed else 'not confirmed'} on a real broker)"


def render(results: dict[str, Outcomes]) -> str:
    rows = [["Program", "Passed", "Failed", "Not reached", *(kind.value for kind in Kind)]]
    rows.append(["---", *["---:"] * 3, *["---"] * len(Kind)])
    seen: dict[Cause | None, dict[str, None]] = {}
    for program in (program for program in PROGRAMS if program in results):
        outcomes = results[program]
        causes = {name: cause_of(program, name, outcome) for name, outcome in failures(outcomes).items()}
        for name, found in causes.items():
            seen.setdefault(found, {})[f"`{name}`"] = None
        counts = [list(outcomes.values()).count(PASSED), len(causes), list(outcomes.values()).count(NOT_REACHED)]
        shown = [cause for cause in CAUSES if cause in causes.values()]
        cells = [", ".join(label(cause) for cause in shown if cause.kind is kind) for kind in Kind]
        rows.append([f"`{program}`", *map(str, counts), *cells])
    sections = []
    for kind in Kind:
        sections += [f"## {kind.value}", "", "| Cause | What happens | Failed scenarios |", "| --- | --- | --- |"]
        for cause in (cause for cause in CAUSES if cause.kind is kind):
            names = list(seen.get(cause, ["none in this run"]))
            more = f" and {len(names) - 4} more" if names[4:] else ""
            sections.append(f"| {label(cause)} | {cause.text} | {', '.join(names[:4])}{more} |")
        sections.append("")
    pins = [*CLIENTS.values(), ("@platformatic/kafka", "node/platformatic/package.json")]
    return Template((HERE / "rebalances.template").read_text(encoding="utf-8")).substitute(
        table="\n".join(f"| {' | '.join(row)} |" for row in rows),
        causes="\n".join(sections),
        versions=", ".join(pinned(*pin) for pin in pins),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="*", default=["*"], help="patterns, such as 'java *'; default: all")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if the page is out of date")
    parser.add_argument("--scenarios", nargs="+", default=[], help="patterns without `group/`; needs --check")
    parser.add_argument("--jobs", type=int, default=4, help="how many scenarios run at once")
    arguments = parser.parse_args()
    programs = [name for name in PROGRAMS if any(fnmatchcase(name, pattern) for pattern in arguments.programs)]
    if not programs or (arguments.scenarios and not arguments.check):
        parser.error(f"--scenarios needs --check, and the programs are: {', '.join(PROGRAMS)}")
    if subprocess.call([HERE / "install", *{program.split()[0]: None for program in programs}]) != 0:
        sys.exit("cannot install the clients")

    fresh = {program: run(program, arguments.scenarios, arguments.jobs) for program in programs}
    found = [problem for program, outcomes in fresh.items() for problem in problems(program, outcomes)]
    results: dict[str, Outcomes] = json.loads(RESULTS.read_text())
    if not arguments.check:
        RESULTS.write_text(json.dumps(results | fresh, indent=1) + "\n")
        PAGE.write_text(render(results | fresh), encoding="utf-8")
    elif PAGE.read_text(encoding="utf-8") != render(results):
        found.append(f"{PAGE} is out of date")
    if found:
        sys.exit("\n".join(found))


if __name__ == "__main__":
    main()
