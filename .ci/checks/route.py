"""Follows every bug in Kafka's history and every finding from its name to a replay, as a user would.

For a modelled bug, the name must show the violation, the fix must remove it and visibly change the blamed step, and the
exported trace must pass on the reference with the bug and fail with the fix. `model/data/untraced.txt` lists the
exceptions. The script also computes the files in `conformance/bugs`, from which `replay NAME` takes a bug's traces.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from designs import is_withdrawn

INDEX = Path("conformance/bugs/index.json")
EXPORTED = Path("conformance/bugs/exported.yaml")
UNTRACED = Path("model/data/untraced.txt")
# That rule checks each deletion by size again, so with it a bug that only miscounts the size changes no response.
FIXED = {"tiering": "fixed:rule.counts_offsets_once=false"}


@dataclass
class Bug:
    name: str
    # The first release with a historic bug, and the first line with its fix.
    releases: list[str] = field(default_factory=list)
    # Its Jira ids, if it is listed under a KIP. The KIP's name can select other bugs too.
    tickets: list[str] = field(default_factory=list)
    # A design with our fixes, on which its traces must pass.
    fixed: str = "fixed"
    # True if its mutant only resembles the ticket.
    is_withdrawn: bool = False
    # The other fields are empty for a bug in Kafka's history.
    is_finding: bool = False
    properties: list[str] = field(default_factory=list)
    rule: list[str] = field(default_factory=list)
    traces: list[str] = field(default_factory=list)


def known_bugs() -> Iterator[Bug]:
    for entry in yaml.safe_load(Path("fixtures/bugs/history.yaml").read_text())["bugs"]:
        tickets = entry.get("names", []) if entry["id"].startswith("KIP-") else []
        releases = [entry["since"], *entry.get("fixed", [])[-1:]]
        fixed = FIXED.get(entry["protocol"], "fixed")
        yield Bug(entry["id"], releases=releases, tickets=tickets, fixed=fixed, is_withdrawn=is_withdrawn(entry))
    for path in sorted(Path("fixtures/bugs/findings").glob("*.json")):
        keys = json.loads(path.read_text())
        traces = [trace for kind, *ids in keys.get("reproduce", []) if kind == "trace" for trace in ids]
        yield Bug(
            path.stem,
            is_finding=True,
            properties=keys["properties"] if "configuration" in keys else [],
            rule=keys.get("rule", []),
            traces=traces,
        )


def untraced() -> set[str]:
    return {line.split()[0] for line in UNTRACED.read_text().splitlines() if not line.startswith("#")}


def header_of(trace: str) -> dict[str, str]:
    """The plain values in the header of a trace that the checker wrote, including those of its origin."""
    header = yaml.safe_load(trace.partition("\nconfigure:")[0])
    (origin,) = header["origin"].values()
    return {key: value for key, value in {**header, **origin}.items() if isinstance(value, str)}


class Route:
    """Runs both programs, and collects the contents of `conformance/bugs`."""

    def __init__(self, pages: Path) -> None:
        self.pages = pages
        self.generated = [header_of(path.read_text()) for path in sorted(Path("fixtures").glob("generated/**/*.yaml"))]
        self.untraced = untraced()
        self.index: dict[str, dict[str, Any]] = {}
        self.exported: list[str] = []

    def run(self, program: str, *arguments: str, given: str = "") -> subprocess.CompletedProcess[str]:
        command = [f"fencepost-{program}", *arguments]
        return subprocess.run(command, input=given, capture_output=True, text=True, check=False)

    def problems(self, bug: Bug) -> Iterator[str]:
        self.index[bug.name] = {"traces": bug.traces}
        shown = self.run("model", "show", bug.name.swapcase(), "--format", "yaml")
        if "no model has stored steps" in shown.stderr:
            if bug.properties or bug.name in self.untraced:
                yield "its model does not show it"
            return
        yield from self.problems_of_page(bug)
        problem = shown.stderr if shown.returncode != 0 else self.problem_of_trace(bug, shown.stdout)
        if bug.name not in self.untraced:
            yield from [problem] if problem else []
        elif not problem:
            yield f"its trace shows it; remove it from {UNTRACED}"
        elif "No trace tells" not in shown.stderr:
            yield "`show --format yaml` does not say that no trace shows it"
        if not problem:
            self.add_traces(bug, shown.stdout)

    def problems_of_page(self, bug: Bug) -> Iterator[str]:
        file = self.pages / f"{bug.name.lower()}.html"
        page = file.read_text() if file.exists() else ""
        if ("The planted bug acts" if bug.is_withdrawn else " is the bug.") not in page:
            yield "it has no page that blames a step"
        elif bug.rule or not bug.is_finding:
            if "does not violate the property" not in page:
                yield "its fix does not remove it"
            elif not re.search(r"Step \d+ differs", page):
                yield "its fix changes nothing visible at the blamed step"

    def problem_of_trace(self, bug: Bug, trace: str) -> str | None:
        replayed = self.run("conformance", "replay", "-", given=trace)
        if replayed.returncode != 0:
            return f"the reference with the bug fails its trace\n{replayed.stdout}{replayed.stderr}"
        if bug.is_finding and not bug.rule:
            return None
        fixed = f"--rule={bug.name}=applied"
        code = self.run("conformance", "replay", "-", fixed, given=trace).returncode
        return None if code == 1 else f"replaying its trace with {fixed} exits with {code}, and not with 1"

    def add_traces(self, bug: Bug, trace: str) -> None:
        """Lists the generated traces of the same violation or mutant, and keeps `trace` if there are none."""
        own = header_of(trace)
        if not bug.is_finding:
            # The trace comes from a whole release, and the generated ones from the example's own configuration.
            shown = self.run("model", "show", bug.name).stdout
            shortest = re.findall(r"^    \S+ show '?([^'\s]+)'? --violates", shown, re.MULTILINE)
            own["configuration"] = (shortest or re.findall(r"^In (\S+):$", shown, re.MULTILINE))[0]
        mutant = re.search(r"\+[^/]+/", own["configuration"])
        from_empty_logs = re.sub(r":start\.records=\d+", "", own["configuration"])

        def shows_it(header: dict[str, str]) -> bool:
            configuration = header.get("configuration", "")
            if mutant:
                return mutant[0] in configuration and header["protocol"] == own["protocol"]
            return (
                configuration in (own["configuration"], from_empty_logs) and header.get("property") == own["property"]
            )

        same = [header for header in self.generated if shows_it(header)]
        ids = {header[key] for header in same for key in ("id", "twin") if key in header}
        self.index[bug.name]["traces"] = sorted({*bug.traces, *ids})
        has_twin = any("twin" in header for header in same)
        is_in_release = mutant and not bug.is_withdrawn
        if not bug.traces and (not has_twin or (is_in_release and self.pass_on_first_release(bug, ids))):
            self.index[bug.name]["exported"] = own["id"]
            self.exported.append(trace)

    def pass_on_first_release(self, bug: Bug, ids: set[str]) -> bool:
        """A mutant's traces come from today's design, so they may not reach the faulty code of an old release."""
        releases = ["--variant", bug.releases[0], "--compatible-with", bug.releases[-1]]
        return self.run("conformance", "replay", *ids, *releases).returncode == 0

    def files(self, bugs: list[Bug]) -> dict[Path, str]:
        """The index leaves out the traces that a finding's own file names."""
        lines = []
        for bug in bugs:
            entry = self.index[bug.name]
            entry = entry | {"traces": [trace for trace in entry["traces"] if trace not in bug.traces]}
            if own := {key: value for key, value in entry.items() if value}:
                lines.append(f'  "{bug.name}": {json.dumps(own)}')
        return {INDEX: "{\n" + ",\n".join(lines) + "\n}\n", EXPORTED: "---\n".join(self.exported)}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bless", action="store_true", help="rewrite conformance/bugs; then build again")
    args = parser.parse_args()
    bugs = list(known_bugs())
    with tempfile.TemporaryDirectory() as pages:
        route = Route(Path(pages))
        modelled = [bug.name for bug in bugs if bug.properties]
        route.run("model", "gallery", "--out", pages, "KAFKA-*", "KIP-*", "PR-*", *modelled).check_returncode()
        problems = [f"{bug.name}: {problem}" for bug in bugs for problem in route.problems(bug)]
    for path, text in route.files(bugs).items():
        if path.read_text() == text:
            continue
        if args.bless:
            path.write_text(text)
        else:
            problems.append(f"{path} is stale; run this script with --bless")
    print(*problems, f"{len(bugs)} bugs: {len(problems)} problems", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
