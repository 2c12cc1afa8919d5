"""Follows every bug in Kafka's history and every finding from its name to a replay, as a user would.

For a modelled bug, the name must show the violation, the fix must remove it and visibly change the blamed step, and the
exported trace must pass on the reference with the bug and fail with the fix. `model/data/untraced.txt` lists the
exceptions. `export NAME` must keep the law in `exported.py`. The script also checks the files in `conformance/bugs`,
from which `replay NAME` takes a bug's traces.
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

import exported
import yaml
from designs import is_withdrawn

INDEX = Path("conformance/bugs/index.json")
EXPORTED = Path("conformance/bugs/exported.yaml")
UNTRACED = Path("model/data/untraced.txt")
# A name can select hundreds of traces, so without --search only these bugs are exported and replayed by name.
SAMPLE = slice(1, None, 6)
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


def header_of(trace: str) -> dict[str, str]:
    """The plain values in the header of a trace that the checker wrote, including those of its origin."""
    header = yaml.safe_load(trace.partition("\nconfigure:")[0])
    (origin,) = header["origin"].values()
    return {key: value for key, value in {**header, **origin}.items() if isinstance(value, str)}


class Route:
    """Runs both programs, and collects the contents of `conformance/bugs`."""

    def __init__(self, bin_dir: Path, pages: Path) -> None:
        self.bin_dir, self.pages = bin_dir, pages
        self.generated = [header_of(path.read_text()) for path in sorted(Path("fixtures").glob("generated/**/*.yaml"))]
        self.untraced = {line.split()[0] for line in UNTRACED.read_text().splitlines() if not line.startswith("#")}
        self.index: dict[str, dict[str, Any]] = {}
        self.exported: list[str] = []

    def run(self, program: str, *arguments: str, given: str = "") -> subprocess.CompletedProcess[str]:
        command = [str(self.bin_dir / f"fencepost-{program}"), *arguments]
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

    def problems_of_releases(self, bug: Bug) -> Iterator[str]:
        """`replay NAME` must fail on a release with the bug, and pass with its fix, whatever other bugs remain."""
        if len(set(bug.releases)) < 2 or not any(map(self.index[bug.name].get, ["traces", "exported"])):
            return
        names = bug.tickets or [bug.name]
        # The reference does not cover the oldest releases in every protocol, and then exits with 2.
        first = (2,) if bug.is_withdrawn else (1, 2)
        for variant, codes in zip([*bug.releases, "latest", bug.fixed], [first, (0,), (0,), (0,)], strict=True):
            if (code := self.run("conformance", "replay", *names, "--variant", variant).returncode) not in codes:
                yield f"{bug.name}: its traces give the exit code {code} on {variant}"

    def problems_of_export(self, bug: Bug) -> Iterator[str]:
        """A bug needs a regression test if it has a page, and a fix that a trace can show."""
        has_fix = (bool(bug.rule) or not bug.is_finding) and bug.name not in self.untraced
        needs_test = has_fix and (self.pages / f"{bug.name.lower()}.html").exists()
        return (f"{bug.name}: {one}" for one in exported.problems(self.bin_dir, bug.name, needs_test=needs_test))

    def problems_of_commands(self, names: list[str], *, searches: bool) -> Iterator[str]:
        traced = [name for name in names if self.index[name]["traces"] or "exported" in self.index[name]]
        traced = [name for name in (traced if searches else traced[SAMPLE]) if name not in self.untraced]
        commands = [["conformance", "replay", *traced]] if traced else []
        modelled = [name for name in names if (self.pages / f"{name.lower()}.html").exists()]
        commands += (
            [["model", "check", name] for name in modelled] if searches else [["model", "check", "--list", *modelled]]
        )
        for command in commands:
            if (result := self.run(*command)).returncode != 0:
                yield f"{' '.join(command[1:3])}: exit code {result.returncode}\n{result.stdout}{result.stderr}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin-dir", type=Path, default="target/release")
    parser.add_argument("--bless", action="store_true", help="rewrite conformance/bugs; then build again")
    parser.add_argument("--search", action="store_true", help="also check, export and replay each bug by name")
    args = parser.parse_args()
    bugs = list(known_bugs())
    with tempfile.TemporaryDirectory() as pages:
        route = Route(args.bin_dir, Path(pages))
        modelled = [bug.name for bug in bugs if bug.properties]
        route.run("model", "gallery", "--out", pages, "KAFKA-*", "KIP-*", "PR-*", *modelled).check_returncode()
        problems = [f"{bug.name}: {problem}" for bug in bugs for problem in route.problems(bug)]
        if not args.bless:
            problems += route.problems_of_commands([bug.name for bug in bugs], searches=args.search)
            replayed = bugs if args.search else bugs[SAMPLE]
            problems += [problem for bug in replayed for problem in route.problems_of_releases(bug)]
            limits = [Bug(name) for name, _, _ in exported.limits()]
            replayed = replayed + (limits if args.search else limits[SAMPLE])
            problems += [problem for bug in replayed for problem in route.problems_of_export(bug)]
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
