#!/usr/bin/env python3
"""Check the text that the manual takes from fixtures/bugs/findings and from model/data/results/demos.json.

That is the title and the first list of each finding's page or section, the table of docs/findings/README.md,
the list of docs/findings/filing.md, and the figures in the README. The rest is not generated.
"""

import argparse
import json
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
PAGES = ROOT / "docs/findings"
# The order of `fencepost-model findings`: these three add up, and `rank` breaks ties.
HARMS = {"loss": 0, "wrong data": 1, "duplicates": 2, "outage": 2, "minor": 4}
LIKELIHOODS = {"common": 0, "occasional": 1, "rare": 2, "very rare": 3}
KINDS = {"bug": 0, "by design": 3, "improvement": 3}
FIRST_REPORTS = 15
HEAD = r"(?:(?:- \*\*.+\n)+\n)?"


@dataclass(frozen=True)
class Finding:
    """A finding's data file, and the results of its demo by release."""

    name: str
    keys: dict[str, Any]
    runs: dict[str, dict[str, Any]]

    @property
    def order(self) -> tuple[int, int, str]:
        keys = self.keys
        harm = 3 if keys.get("early_expiry") else HARMS[keys["harm"]]
        return harm + LIKELIHOODS[keys["likelihood"]] + KINDS[keys["kind"]], keys["rank"], self.name

    @property
    def title(self) -> str:
        return f"{self.keys['title']} ({self.keys['alias']})" if "alias" in self.keys else str(self.keys["title"])

    @property
    def page(self) -> Path:
        return PAGES / f"{self.keys.get('page', self.name)}.md"

    def link(self, text: str = "") -> str:
        return f"[{text or self.name}]({self.page.name}{'#' + self.name if 'page' in self.keys else ''})"

    def releases_with(self, key: str, value: str | bool) -> set[str]:
        return {release for release, run in self.runs.items() if run.get(key) == value}

    @property
    def clusters(self) -> set[str]:
        """The releases whose running brokers showed the bug under a real controller."""
        return {*self.keys.get("cluster", []), *self.releases_with("bug", "present")}


Catalogue = dict[str, Finding]


def load() -> Catalogue:
    """Return the findings, the worst first. Exit if one cannot be ranked or grouped."""
    demos = json.loads((ROOT / "model/data/results/demos.json").read_text(encoding="utf-8"))
    paths = (ROOT / "fixtures/bugs/findings").glob("*.json")
    files = {file.stem: json.loads(file.read_text("utf-8")) for file in paths}
    for name, keys in files.items():
        for key, values in (("harm", HARMS), ("likelihood", LIKELIHOODS), ("kind", KINDS)):
            if keys.get(key) not in values:
                sys.exit(f"{name}.json: `{key}` must be one of: {', '.join(values)}")
        if (first := keys.get("same_cause_as")) and (first not in files or "same_cause_as" in files[first]):
            sys.exit(f"{name}.json: `same_cause_as` must name a finding without that key")
        for other in (other for other in files if "rule" in keys and files[other].get("rule") == keys["rule"]):
            if files[other].get("fixed_in") != keys.get("fixed_in"):
                sys.exit(f"{name}.json and {other}.json share a rule, so they need the same `fixed_in`")
    findings = [Finding(name, keys, demos.get(name, {})) for name, keys in files.items()]
    return {finding.name: finding for finding in sorted(findings, key=lambda finding: finding.order)}


def root_causes(catalogue: Catalogue) -> list[list[Finding]]:
    """Return each root cause's findings, starting with the one under which the others are listed."""
    return [
        [first, *(other for other in catalogue.values() if other.keys.get("same_cause_as") == first.name)]
        for first in catalogue.values()
        if "same_cause_as" not in first.keys
    ]


def numbers(release: str) -> tuple[int, ...]:
    return tuple(int(part) for part in release.split("."))


def in_order(releases: set[str]) -> str:
    return ", ".join(sorted(releases, key=numbers))


def as_range(releases: set[str], others: set[str]) -> str:
    """Return "FIRST to LAST" if the releases have every line between those two, and none of `others` lies between."""
    first, last = min(releases, key=numbers), max(releases, key=numbers)
    lines = sorted({numbers(release)[:2] for release in releases})
    adjacent = all(
        newer == (major, minor + 1) or ((major, minor), newer) == ((3, 9), (4, 0))
        for (major, minor), newer in pairwise(lines)
    )
    if len(lines) > 2 and adjacent and not any(numbers(first) < numbers(other) < numbers(last) for other in others):
        return f"{first} to {last}"
    return in_order(releases)


def last_read() -> str:
    """Return the date up to which Kafka's history was compared with the findings."""
    history = (ROOT / "fixtures/bugs/history.yaml").read_text(encoding="utf-8")
    return str(re.findall(r"(?m)^last_read: .*date: '([\d-]+)'", history)[0])


def change_name(change: dict[str, Any]) -> str:
    return str(change["tickets"][0]) if change["tickets"] else f"PR {change['pull_request']}"


def change_line(change: dict[str, Any]) -> str:
    state = f"merged into {change['merged_into']}" if "merged_into" in change else "open"
    evidence = "Our test passes with it." if change.get("was_run") else "We have only read it."
    link = f"[pull request {change['pull_request']}](https://github.com/apache/kafka/pull/{change['pull_request']})"
    cost = f"**It adds a loss.** {change['cost']}" if "cost" in change else None
    tickets = f"{', '.join(change['tickets'])}; " if change["tickets"] else ""
    sentences = [f"{tickets}{link} is {state}.", evidence, change.get("leaves"), cost]
    return f"**Reported as:** {' '.join(filter(None, sentences))}"


def kind_line(finding: Finding, catalogue: Catalogue) -> str:
    keys = finding.keys
    first = catalogue.get(keys.get("same_cause_as", ""))
    cause = f"shares a fix with {first.link()}" if first else f"`{keys['root_cause']}`"
    return f"**{keys['kind'].capitalize()}:** {cause}"


def releases_line(finding: Finding) -> str:
    seen = {*finding.keys.get("classes", []), *finding.keys.get("scripted", []), *finding.clusters}
    client = "Java client " if finding.keys.get("client") else ""
    absent = finding.releases_with("bug", "absent") - seen
    line = f"**Seen in:** {client + as_range(seen, absent) if seen else 'the model only'}"
    return f"{line}; not in {as_range(absent, seen)}" if absent else line


def workaround_line(finding: Finding, catalogue: Catalogue) -> str:
    if "workaround" not in finding.keys:
        settings = " `fencepost-model findings` names the settings that the bug depends on."
        return "**Workaround:** None known." + (settings if finding.keys.get("ruled_out_by") else "")
    if failed := finding.releases_with("workaround", False):
        status = f"failed in the demo on {in_order(failed)}"
    else:
        status = "worked in the demo" if finding.releases_with("workaround", True) else "not tested"
    line = f"**Workaround ({status}):** {finding.keys['workaround']}"
    risks = finding.keys.get("workaround_sets_up", [])
    # A known limit and a bug that Kafka has fixed have no page.
    if others := [catalogue[name].link() if name in catalogue else f"the bug of {name}" for name in risks]:
        line += f" This can set up {', '.join(others)}."
    return line


def commands(finding: Finding) -> list[str]:
    """Return the commands that show the bug in the model, on a cluster and on Kafka's classes."""
    keys = finding.keys
    found = [f"fencepost-model show {finding.name}"] if "path" in keys else []
    if "demo" in keys:
        found.append(f"conformance/drivers/kafka-broker/demo {keys['demo']}")
    # For these two kinds of experiment, the script `finding` only starts the demo.
    if any(kind not in ("scenario", "consumer_demo") for kind, *_ in keys.get("reproduce", [])):
        found.append(f"conformance/drivers/kafka/finding {finding.name}")
    return found


def with_short_method(review: str) -> str:
    """A patch's commit spells out how it was compared with Kafka. The manual says that once, under "Our fixes"."""

    def short(method: re.Match[str]) -> str:
        means = "traces and a model" if "model" in method[0] else "traces only"
        return f"It was [compared](../guide/test-a-kafka-build.md#our-fixes) by {means}."

    return re.sub(r"It was compared with Kafka [^.]*\.", short, review)


def head(finding: Finding, catalogue: Catalogue) -> str:
    """Return the first list of a page. A section has no impact and no commands, which its page gives."""
    keys = finding.keys
    lines = [kind_line(finding, catalogue)]
    lines += map(change_line, keys.get("changes", []))
    if "upstream" in keys:
        lines.append(f"**Upstream:** {keys['upstream']}")
    if "fixed_in" in keys:
        lines.append(f"**Fixed in:** {', '.join(keys['fixed_in'])}")
    lines += [releases_line(finding), workaround_line(finding, catalogue)]
    if "arranges" in keys:
        lines.append(f"**Demo:** {keys['arranges'].removeprefix('The demo ')}")
    if "patch_review" in keys:
        lines.append(f"**Our patch is a proposal for review:** {with_short_method(keys['patch_review'])}")
    if "patch_withdrawn" in keys:
        lines.append(f"**Our patch is withdrawn:** {keys['patch_withdrawn']}")
    if "page" not in keys:
        lines.insert(0, f"**Impact:** {keys['impact']}")
        if found := ", ".join(f"`{command}`" for command in commands(finding)):
            lines.append(f"**[Reproduce](README.md#running-a-finding):** {found}")
    return "".join(f"- {line}\n" for line in lines) + "\n"


def evidence(findings: list[Finding]) -> str:
    """Return the strongest evidence for any of the findings, or nothing if that is a cluster."""
    if any(finding.clusters for finding in findings):
        return ""
    for key, label in (("scripted", "scripted controller"), ("classes", "Kafka's classes")):
        if any(finding.keys.get(key) for finding in findings):
            return label
    return "model"


def table(catalogue: Catalogue) -> str:
    rows = ["| Finding | Harm and likelihood |", "| --- | --- |"]
    lesser = []
    for first, *others in root_causes(catalogue):
        keys = first.keys
        if keys["harm"] == "minor" or (keys["kind"] != "bug" and keys["harm"] != "loss"):
            lesser += [finding.link() for finding in (first, *others)]
            continue
        also = f"; also {', '.join(other.link() for other in others)}" if others else ""
        remarks = "; ".join(filter(None, ["" if keys["kind"] == "bug" else keys["kind"], evidence([first, *others])]))
        harm = "loss by early expiry" if keys.get("early_expiry") else keys["harm"]
        harm += f", {keys['likelihood']}" + (f" ({remarks})" if remarks else "")
        harm += f"; fixed in {', '.join(keys['fixed_in'])}" if "fixed_in" in keys else ""
        harm += "".join(f"; {change_name(change)}" for change in keys.get("changes", []))
        rows.append(f"| {first.link(first.title)}{also} | {harm} |")
    return "\n".join([*rows, "", f"Minor, by design, or improvements: {', '.join(lesser)}.", ""])


def filing_list(catalogue: Catalogue) -> str:
    """Return the first reports, in the order of the table."""
    reports: dict[str, list[str]] = {}
    for findings in bugs(catalogue):
        if findings[0].keys.keys() & {"changes", "fixed_in"}:
            continue
        links = [one.link() for one in findings]
        reports.setdefault(findings[0].keys.get("filed_with", findings[0].name), []).extend(links)
    first = list(reports.values())[:FIRST_REPORTS]
    return "".join(f"{number}. {', '.join(links)}\n" for number, links in enumerate(first, 1)) + "\n"


def bugs(catalogue: Catalogue) -> list[list[Finding]]:
    return [findings for findings in root_causes(catalogue) if findings[0].keys["kind"] == "bug"]


def figures(catalogue: Catalogue) -> str:
    losses = [first.keys for first, *_ in bugs(catalogue) if first.keys["harm"] == "loss" and first.clusters]
    tiered = sum(keys["protocol"] == "tiering" for keys in losses)
    unclean = sum("an unclean election" in keys["takes"] for keys in losses)
    return (
        f"We count {len(bugs(catalogue))} bugs by root cause, of which {len(losses)} lose acknowledged records on a "
        f"cluster. Of those losses, {tiered} need tiered storage, and {unclean} need an unclean election."
    )


def upstream_figures(catalogue: Catalogue) -> str:
    changes = [change for finding in catalogue.values() for change in finding.keys.get("changes", [])]
    merged = [change for change in changes if "merged_into" in change]
    run = sum(bool(change.get("was_run")) for change in changes)
    return (
        f"Kafka's developers have also found {len(changes)} of our findings, wholly or in part. "
        f"They have merged fixes for {len(merged)}, and we have run our tests against their changes for {run}."
    )


def passages(catalogue: Catalogue) -> Iterator[tuple[Path, str, str, str]]:
    """Yield each passage's file, a description and a pattern of its place, and its text. The pattern's group stays."""
    for finding in catalogue.values():
        text = head(finding, catalogue)
        if "page" in finding.keys:
            heading = f"## {finding.name}"
            yield finding.page, f"`{heading}` and an empty line", rf"(^{heading}\n\n){HEAD}", text
        else:
            yield finding.page, "a title and an empty line", rf"(\A# ).+\n\n{HEAD}", f"{finding.title}\n\n{text}"
    place = r"(^)\| Finding \|.*\n(?:\|.*\n)+(?:\nMinor, .*\n)?"
    yield PAGES / "README.md", "a table of findings", place, table(catalogue)
    yield PAGES / "README.md", "the date of the survey", r"(pull requests up to )[\d-]+", last_read()
    place = r"(^## Order\n\n(?:.+\n)+\n)(?:(?:\d+\. .+\n)+\n)?"
    yield PAGES / "filing.md", "`## Order` and a paragraph", place, filing_list(catalogue)
    yield ROOT / "README.md", "a line that starts with `We count`", r"(^)We count .+", figures(catalogue)
    place = r"(^)Kafka's developers have also .+"
    yield ROOT / "README.md", "a line about Kafka's developers", place, upstream_figures(catalogue)


def main() -> int:
    """Check or update the pages, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bless", action="store_true", help="write the text into the pages")
    bless = parser.parse_args().bless
    catalogue = load()
    errors = []
    for page, description, place, expected in passages(catalogue):
        text = page.read_text(encoding="utf-8") if page.is_file() else ""
        if not (found := re.search(place, text, re.MULTILINE)):
            errors.append(f"{page.relative_to(ROOT)}: must have {description}")
        elif found[0] != found[1] + expected:
            if bless:
                page.write_text(text[: found.end(1)] + expected + text[found.end() :], encoding="utf-8")
            else:
                errors.append(f"{page.relative_to(ROOT)}: differs from the catalogue; run this script with --bless")
    errors = list(dict.fromkeys(errors))
    print("\n".join([*errors, f"{len(catalogue)} findings checked, {len(errors)} errors"]))
    return 1 if errors or not catalogue else 0


if __name__ == "__main__":
    sys.exit(main())
