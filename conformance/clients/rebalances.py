#!/usr/bin/env python3
"""Run the member programs against `serve --group`, and generate the page docs/rebalances.md from the results.

The results are kept in rebalances.json, so a run of some programs keeps those of the others. Every failure needs an
entry in rebalance_causes.py. The page names the programs that have no results, and `--check` plays them only if named.
"""

import argparse
import json
import subprocess
import sys
from fnmatch import fnmatchcase
from string import Template
from typing import Any

from rebalance_causes import CAUSES, Cause, Kind
from survey import CLIENTS, DRIVERS, HERE, executable, pinned

RESULTS = HERE / "rebalances.json"
PAGE = HERE.parents[1] / "docs/rebalances.md"
PROTOCOLS = ["consumer", "cooperative", "eager"]
PROGRAMS = [
    *(f"{client} {protocol}" for client in ["java", "librdkafka", "franz-go"] for protocol in PROTOCOLS),
    *(f"{client} {kind} manual" for client in ["java", "franz-go", "franz-go-1.22.3"] for kind in PROTOCOLS[:2]),
    *["librdkafka cooperative manual", "librdkafka cooperative default", "franz-go cooperative manual unchecked"],
    *(f"{client}{mode}" for client in ["kafka-python", "sarama", "kafkajs", "aiokafka"] for mode in ["", " manual"]),
    *["kafka-go", "kafka-go auto", "kafka-go default"],
    *["platformatic consumer", "platformatic eager", "platformatic eager default"],
]
PROGRAMS.sort(key=lambda program: program.split()[0])
PASSED, NOT_REACHED = "passed", "not reached"

# The outcome of each scenario that applies to one program.
Outcomes = dict[str, str]


def serve(program: str, scenarios: list[str], *options: str) -> list[str]:
    client, *arguments = program.split()
    command = [str(DRIVERS / "fencepost-conformance"), "serve", "--group", *options]
    return [*command, *(f"group/{pattern}" for pattern in scenarios), "--", executable(f"{client}-member"), *arguments]


def run(program: str, scenarios: list[str], jobs: int) -> Outcomes:
    command = serve(program, scenarios, "--format=json", f"--jobs={jobs}")
    process = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    if process.returncode not in (0, 1):
        sys.exit(f"{process.stdout}\nserve could not test {program}")
    return outcomes_in(program, json.loads(process.stdout))


def outcomes_in(program: str, report: dict[str, Any]) -> Outcomes:
    outcomes = {}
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
        return cause.name + (" (confirmed on a real broker)" if cause.confirmed else "")
    return f"**{cause.name}** ({'confirmed' if cause.confirmed else 'not confirmed'} on a real broker)"


def sightings(results: dict[str, Outcomes], cause: Cause) -> list[tuple[str, str]]:
    """Return each program and scenario that failed for this cause."""
    found = ((program, name, outcome) for program in results for name, outcome in failures(results[program]).items())
    return [(program, name) for program, name, outcome in found if cause_of(program, name, outcome) is cause]


def reproduce(results: dict[str, Outcomes], name: str) -> int:
    seen = {cause.name: (cause, found) for cause in CAUSES if (found := sightings(results, cause))}
    if name not in seen:
        sys.exit(f"the causes are: {', '.join(seen)}")
    cause, found = seen[name]
    program, scenario = next((one for one in found if one[1] == cause.witness), found[0])
    install([program])
    return subprocess.call(serve(program, [scenario], f"--repeat={1 if cause.witness else 5}"))


def install(programs: list[str]) -> None:
    if subprocess.call([HERE / "install", *{program.split()[0]: None for program in programs}]) != 0:
        sys.exit("cannot install the clients")


def render(results: dict[str, Outcomes]) -> str:
    rows = [["Program", "Passed", "Failed", "Not reached", *(kind.value for kind in Kind)]]
    rows.append(["---", *["---:"] * 3, *["---"] * len(Kind)])
    seen = {cause: found for cause in CAUSES if (found := sightings(results, cause))}
    for program in (program for program in PROGRAMS if program in results):
        outcomes = list(results[program].values())
        counts = [outcomes.count(PASSED), len(failures(results[program])), outcomes.count(NOT_REACHED)]
        shown = [cause for cause, found in seen.items() if program in dict(found)]
        cells = [", ".join(label(cause) for cause in shown if cause.kind is kind) for kind in Kind]
        rows.append([f"`{program}`", *map(str, counts), *cells])
    sections = []
    for kind in Kind:
        sections += [f"## {kind.value}", "", "| Cause | What happens | Source | Failed scenarios |", "| --- " * 4 + "|"]
        for cause in (cause for cause in seen if cause.kind is kind):
            names = ", ".join({f"`{name}`": None for _, name in seen[cause]})
            sections.append(f"| {label(cause)} | {cause.text} | {cause.source and f'`{cause.source}`'} | {names} |")
        sections.append("")
    bugs = [cause for cause in seen if cause.kind is Kind.BUG and not cause.is_fixed]
    libraries = {program.split()[0] for program in results} & {*CLIENTS, "platformatic"}
    buggy = {program.split()[0] for cause in bugs for program, _ in seen[cause]}
    missing = ", ".join(f"`{program}`" for program in PROGRAMS if program not in results)
    pins = [*CLIENTS.values(), ("@platformatic/kafka", "node/platformatic/package.json")]
    return Template((HERE / "rebalances.template").read_text(encoding="utf-8")).substitute(
        headline=f"The runs show {len(bugs)} open bugs in {len(buggy)} of {len(libraries)} libraries. "
        f"Confirmed on a real broker: {sum(cause.confirmed for cause in bugs)} of them.",
        missing=missing and f"\nThese programs have no results yet: {missing}.\n",
        table="\n".join(f"| {' | '.join(row)} |" for row in rows),
        causes="\n".join(sections),
        versions=", ".join(pinned(*pin) for pin in pins),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="*", help="patterns, such as 'java *'; default: all")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if the page is out of date")
    parser.add_argument("--scenarios", nargs="+", default=[], help="patterns without `group/`; needs --check")
    parser.add_argument("--jobs", type=int, default=6, help="how many scenarios run at once")
    parser.add_argument("--cause", help="show the events of one failure with this cause, and write nothing")
    arguments = parser.parse_args()
    results: dict[str, Outcomes] = json.loads(RESULTS.read_text())
    if arguments.cause:
        sys.exit(reproduce(results, arguments.cause))
    patterns = arguments.programs or (list(results) if arguments.check else ["*"])
    programs = [name for name in PROGRAMS if any(fnmatchcase(name, pattern) for pattern in patterns)]
    if not programs or (arguments.scenarios and not arguments.check):
        parser.error(f"--scenarios needs --check, and the programs are: {', '.join(PROGRAMS)}")
    install(programs)

    fresh = {program: run(program, arguments.scenarios, arguments.jobs) for program in programs}
    found = [problem for program, outcomes in fresh.items() for problem in problems(program, outcomes)]
    if not arguments.check:
        RESULTS.write_text(json.dumps(results | fresh, indent=1) + "\n")
        PAGE.write_text(render(results | fresh), encoding="utf-8")
    elif PAGE.read_text(encoding="utf-8") != render(results):
        found.append(f"{PAGE} is out of date")
    if found:
        sys.exit("\n".join(found))


if __name__ == "__main__":
    main()
