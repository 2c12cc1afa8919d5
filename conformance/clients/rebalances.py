#!/usr/bin/env python3
"""Run the member programs against `serve --group`, and generate the page docs/findings/rebalances.md from the results.

The results are kept in model/data/results, so a run of some programs or scenarios keeps the others. Every failure needs
an entry in rebalance_causes.py. The page names the programs that have no results. `--check` plays those only if named.
"""

import argparse
import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor, as_completed
from fnmatch import fnmatchcase
from string import Template
from typing import Any

from rebalance_causes import CAUSES, Cause, Kind
from survey import CLIENTS, DRIVERS, HERE, executable, pinned

sys.path.append(str(HERE.parent / "evidence"))
import observations

RESULTS = HERE.parents[1] / "model/data/results/rebalances.json"
PAGE = HERE.parents[1] / "docs/findings/rebalances.md"
PROTOCOLS = ["consumer", "cooperative", "eager"]
PROGRAMS = [
    *(f"{client} {protocol}" for client in ["java", "librdkafka", "franz-go"] for protocol in PROTOCOLS),
    *(f"{client} {kind} manual" for client in ["java", "franz-go", "franz-go-1.22.3"] for kind in PROTOCOLS[:2]),
    *["java consumer default", "franz-go cooperative default"],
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


def run(program: str, scenarios: list[str], jobs: int) -> Outcomes | None:
    command = serve(program, scenarios, "--format=json", f"--jobs={jobs}", "--start-timeout=300")
    process = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    report = json.loads(process.stdout or "null")
    # The exit code is also 2 if a named scenario does not apply or was not reached. Its outcome says which.
    plays = report["traces"] if report else []
    undecided = {play.get("why", {}).get("kind") for play in plays if play["verdict"] not in ("passed", "failed")}
    is_unreached = scenarios and undecided == {"declined"} and len(plays) == report["totals"]["planned"]
    if process.returncode not in (0, 1) and not is_unreached:
        print(f"{process.stdout}\nserve could not test {program}", flush=True)
        return None
    return outcomes_in(program, report)


def outcomes_in(program: str, report: dict[str, Any]) -> Outcomes:
    outcomes = {}
    totals = report["totals"]
    print(f"{program}: {totals['passed']} passed, {totals['failed']} failed, {report['seconds']:.0f} s", flush=True)
    for trace in report["traces"]:
        scenario, why = trace["id"].removeprefix("group/"), trace.get("why", {})
        if trace["verdict"] == "failed":
            outcomes[scenario] = why["differences"][0]["got"]
            if not cause_of(program, scenario, outcomes[scenario]):
                events = (f"  {event['doing']} -> {event['answered']}" for event in why["before"][-20:])
                print("\n".join([f"{program}: {scenario}: {outcomes[scenario]}", *events]), flush=True)
        elif trace["verdict"] == "passed" or why["reason"].startswith(NOT_REACHED):
            outcomes[scenario] = NOT_REACHED if why else PASSED
    return outcomes


def cause_of(program: str, scenario: str, outcome: str) -> Cause | None:
    """A cause that names the scenario comes before one that can show in any."""
    causes = (cause for cause in CAUSES if cause.explains(program, scenario, outcome))
    return min(causes, key=lambda cause: "*" in cause.scenarios, default=None)


def failures(outcomes: Outcomes) -> Outcomes:
    return {scenario: outcome for scenario, outcome in outcomes.items() if outcome not in (PASSED, NOT_REACHED)}


def problems(program: str, outcomes: Outcomes) -> list[str]:
    """Compare causes instead of single results, because a race inside a client does not show in every run."""
    failed = failures(outcomes)
    unexplained = [f"{name} {outcome}" for name, outcome in failed.items() if not cause_of(program, name, outcome)]
    witnesses = [cause.witness for cause in CAUSES if cause.applies_to(program) and cause.witness in outcomes]
    gone = [f"{witness} no longer fails" for witness in witnesses if witness not in failed]
    return [f"{program}: {problem}" for problem in unexplained + gone]


def label(cause: Cause, program: str = "") -> str:
    is_confirmed = cause.confirmed and fnmatchcase(program, cause.confirmed)
    return (f"**{cause.name}**" if cause.loses_records() else cause.name) + (" ✓" if is_confirmed else "")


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
    for one, its_scenario in found:
        print(f"{one} fails group/{its_scenario}", flush=True)
    install([program])
    # A race may show in any of the scenarios in which it was seen.
    scenarios = [scenario] if cause.witness else [its_scenario for one, its_scenario in found if one == program]
    return subprocess.call(serve(program, scenarios, f"--repeat={1 if cause.witness else 5}"))


def install(programs: list[str]) -> None:
    if subprocess.call([HERE / "install", *{program.split()[0]: None for program in programs}]) != 0:
        sys.exit("cannot install the clients")


def subject(program: str) -> str:
    client = program.split()[0]
    if client == "platformatic":
        return pinned("@platformatic/kafka", "node/platformatic/package.json")
    if client in CLIENTS:
        return pinned(*CLIENTS[client])
    # A client such as `franz-go-1.22.3` has its version in its name.
    library, _, version = client.rpartition("-")
    return f"{CLIENTS[library][0]} {version}"


def render(results: dict[str, Outcomes]) -> str:
    rows = [["Program", "Passed/failed/not reached", "Causes", "Library", "fencepost"], ["---", "---:", *["---"] * 3]]
    versions = observations.read("rebalances")
    seen = {cause: found for cause in CAUSES if (found := sightings(results, cause))}
    for program in (program for program in PROGRAMS if program in results):
        outcomes = list(results[program].values())
        counts = [outcomes.count(PASSED), len(failures(results[program])), outcomes.count(NOT_REACHED)]
        shown = [cause for cause, found in seen.items() if program in dict(found)]
        causes = ", ".join(label(cause, program) for cause in shown)
        entry = versions[program]
        rows.append([f"`{program}`", "/".join(map(str, counts)), causes, entry["subject"], entry["fencepost"]])
    sections = []
    for kind in Kind:
        sections += [f"## {kind.value}", "", "| Cause | What happens | Source |", "| --- " * 3 + "|"]
        for cause in (cause for cause in seen if cause.kind is kind):
            places = ", ".join(f"`{place}`" for place in cause.source.split(", "))
            sections.append(f"| {label(cause)} | {cause.text} | {places} |")
        sections.append("")
    bugs = [cause for cause in seen if cause.kind is Kind.BUG and not cause.is_fixed]
    libraries = {program.split()[0] for program in results} & {*CLIENTS, "platformatic"}
    buggy = {program.split()[0] for cause in bugs for program, _ in seen[cause]}
    missing = ", ".join(f"`{program}`" for program in PROGRAMS if program not in results)
    return Template((HERE / "rebalances.template").read_text(encoding="utf-8")).substitute(
        headline=f"The runs show {len(bugs)} open bugs in {len(buggy)} of {len(libraries)} libraries. "
        f"A real broker has confirmed {sum(bool(cause.confirmed) for cause in bugs)} of them.",
        missing=missing and f"\nThese programs have no results yet: {missing}.\n",
        table="\n".join(f"| {' | '.join(row)} |" for row in rows),
        causes="\n".join(sections),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="*", help="patterns, such as 'java *'; default: all")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if the page is out of date")
    parser.add_argument("--scenarios", nargs="+", default=[], help="patterns without `group/`; default: all")
    parser.add_argument("--jobs", type=int, default=6, help="how many scenarios run at once")
    parser.add_argument("--parallel", type=int, default=2, help="how many programs run at once")
    parser.add_argument("--cause", help="list the failures with this cause, play one again, and write nothing")
    arguments = parser.parse_args()
    results: dict[str, Outcomes] = json.loads(RESULTS.read_text())
    if arguments.cause:
        sys.exit(reproduce(results, arguments.cause))
    patterns = arguments.programs or (list(results) if arguments.check else ["*"])
    programs = [name for name in PROGRAMS if any(fnmatchcase(name, pattern) for pattern in patterns)]
    if not programs:
        parser.error(f"the programs are: {', '.join(PROGRAMS)}")
    install(programs)

    fresh: dict[str, Outcomes] = {}
    with ThreadPoolExecutor(arguments.parallel) as pool:
        runs = {pool.submit(run, program, arguments.scenarios, arguments.jobs): program for program in programs}
        for done in as_completed(runs):
            if (outcomes := done.result()) is None:
                continue
            program = runs[done]
            kept = results.get(program, {}) if arguments.scenarios and not arguments.check else {}
            fresh[program] = kept | outcomes
            if not arguments.check:
                # An interrupted run keeps what it has measured, and what another run has added meanwhile.
                results = json.loads(RESULTS.read_text()) | {program: fresh[program]}
                RESULTS.write_text(json.dumps(results, indent=1, sort_keys=True) + "\n")
                observations.record("rebalances", program, subject(program), is_partial=bool(arguments.scenarios))
    found = [problem for program, outcomes in fresh.items() for problem in problems(program, outcomes)]
    found += [f"serve could not test {program}" for program in programs if program not in fresh]
    if not arguments.check:
        PAGE.write_text(render(results), encoding="utf-8")
    elif PAGE.read_text(encoding="utf-8") != render(results):
        found.append(f"{PAGE} is out of date")
    if found:
        sys.exit("\n".join(found))


if __name__ == "__main__":
    main()
