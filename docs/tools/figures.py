#!/usr/bin/env python3
"""Check the manual's figures and tables that come from the stored results of experiments.

finding_pages.py does the same for the text that comes from the findings' data files.
"""

import argparse
import json
import re
import sys
import tomllib
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

sys.path += [
    str(Path(__file__).resolve().parents[2] / folder)
    for folder in ("conformance/brokers", "conformance/clients", "conformance/evidence", "model/benches/experiments")
]
import hunts
import observations
import rebalances
import survey
import survey_brokers
from observations import ROOT

README = ROOT / "README.md"
MEASUREMENTS = ROOT / "docs/internals/measurements.md"
JUDGES = ROOT / "docs/internals/judges.md"
RESULTS = ROOT / "model/data/results"
MUTATION = ROOT / "conformance/evidence/mutation"
# The rows of the census, by the protocols that methods.txt gives a class.
AREAS = {
    "fencing": "Group coordinator",
    "compaction": "Cleaner",
    "compaction,replication": "Log",
    "replication": "Replicas, controller and tiered storage",
    "consumer": "Consumer",
}
OUTCOMES = {"killed": "Killed", "matters": "Survive and matter", "harmless": "Harmless", "out-of-scope": "Out of scope"}
TABLE_ROWS = r".*\n(?:\|.*\n)+"
WHOLE_PAGE = r"(?s).+"


@dataclass(frozen=True)
class Passage:
    page: Path
    # A pattern that matches the passage, whatever its figures are.
    place: str
    text: str


def read(file: Path) -> Any:
    text = file.read_text(encoding="utf-8")
    return json.loads(text) if file.suffix == ".json" else yaml.safe_load(text)


def table(head: list[str], rows: Iterable[list[str]]) -> str:
    lines = [head, ["---", *["---:"] * (len(head) - 1)], *rows]
    return "".join(f"| {' | '.join(line)} |\n" for line in lines)


def census_counts() -> dict[str, Counter[str]]:
    """Counts the outcomes in each area. A survivor without a class counts as one that matters."""
    lines = (MUTATION / "methods.txt").read_text(encoding="utf-8").splitlines()
    rows = [line.split() for line in lines if line and not line.startswith("#")]
    areas = {name.rpartition(".")[2].partition("$")[0]: AREAS[protocols] for protocols, name, *_ in rows}
    classes = {mutant: group["class"] for group in read(MUTATION / "survivors.yaml") for mutant in group["mutants"]}
    counts = {area: Counter[str]() for area in [*AREAS.values(), "All"]}
    for mutant, killer in read(MUTATION / "killers.json").items():
        for area in areas[mutant.partition(".")[0]], "All":
            counts[area]["killed" if killer else classes.get(mutant, "matters")] += 1
    return counts


def census() -> Iterator[Passage]:
    counts = census_counts()
    rows = []
    for area, own in counts.items():
        rates = [own["killed"] / own.total(), own["killed"] / (own["killed"] + own["matters"])]
        rows.append([area, *(f"{own[outcome]:,}" for outcome in OUTCOMES), *(f"{rate:.1%}" for rate in rates)])
    head = ["Code", *OUTCOMES.values(), "Raw rate", "Rate of those that matter"]
    yield Passage(MEASUREMENTS, r"\| Code \| Killed" + TABLE_ROWS, table(head, rows))
    total = counts["All"].total()
    entry = observations.read("mutation")["killers.json"]
    yield Passage(MEASUREMENTS, r"has all [\d,]+ mutants", f"has all {total:,} mutants")
    versions = f"They ran in {entry['subject']}, with the traces of fencepost {entry['fencepost']}."
    yield Passage(MEASUREMENTS, r"They ran in .+", versions)
    yield Passage(README, r"\d+% of the bugs", f"{counts['All']['killed'] / total:.0%} of the bugs")


def census_by_address() -> Iterator[Passage]:
    killers = read(MUTATION / "by-address.json")
    entry = observations.read("mutation")["by-address.json"]
    caught = f"{sum(map(bool, killers.values()))} of {len(killers)}"
    text = f"In {entry['subject']}, fencepost {entry['fencepost']} caught {caught}."
    yield Passage(MEASUREMENTS, r"(?m)^In .+ caught \d+ of \d+\.$", text)


def found_by_hunts() -> Iterator[Passage]:
    versions = observations.read("hunts")
    found = Counter[str]()
    totals = Counter[str]()
    rows = []
    for model, kinds in read(RESULTS / "hunts.yaml").items():
        cells = []
        for kind in "mutants", "findings":
            total = kinds[kind]["total"]
            count = total - len(kinds[kind]["missed"])
            found[kind] += count
            totals[kind] += total
            cells.append(f"{count} of {total}")
        rows.append([f"`{model}`", *cells, versions[model]["fencepost"]])
    rows.append(["All", *(f"{found[kind]} of {totals[kind]}" for kind in totals), ""])
    mutants = f"Mutants found, with `--effort {hunts.MUTANT_EFFORT}`"
    findings = f"Findings found, with `--effort {hunts.FINDINGS_EFFORT}`"
    head = ["Model", mutants, findings, "fencepost"]
    yield Passage(MEASUREMENTS, r"\| Model \| Mutants found" + TABLE_ROWS, table(head, rows))


def mistakes_in_models() -> Iterator[Passage]:
    result = read(RESULTS / "patches.json")
    rate = f"{sum(result['fails_its_review'].values())} of {len(result['fails_its_review'])}"
    version = observations.read("patches")["mistakes"]["fencepost"]
    text = f"With fencepost {version} and `--effort {result['effort']}`, {rate} failed their review."
    yield Passage(MEASUREMENTS, r"With fencepost .+ failed their review\.", text)
    yield Passage(README, r"reviews caught \[\d+ of \d+", f"reviews caught [{rate}")


def mistakes_in_implementations() -> Iterator[Passage]:
    lists = tomllib.loads((ROOT / "conformance/mistakes/round-6.toml").read_text(encoding="utf-8"))
    first = lists.pop("first_attempt")
    harmless = lists.pop("harmless", {})
    del lists["not_judged"]
    harmful = sum(map(len, lists.values())) - len(harmless)
    caught = first["caught"]
    text = f"of fencepost {first['fencepost']} caught **{caught} of the {harmful}** mistakes that can harm a client"
    yield Passage(JUDGES, r"of fencepost \S+ caught \*\*.+? \(\d+%\)", f"{text} ({caught / harmful:.0%})")
    yield Passage(README, r"`test` \[\d+ of \d+", f"`test` [{caught} of {harmful}")


def surveys() -> Iterator[Passage]:
    yield Passage(survey_brokers.PAGE, WHOLE_PAGE, survey_brokers.render(read(survey_brokers.RESULTS)))
    yield Passage(survey.PAGE, WHOLE_PAGE, survey.render(**read(survey.RESULTS)))
    yield Passage(rebalances.PAGE, WHOLE_PAGE, rebalances.render(read(rebalances.RESULTS)))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bless", action="store_true", help="write the figures into the pages")
    bless = parser.parse_args().bless
    sources = [census, census_by_address, found_by_hunts, mistakes_in_models, mistakes_in_implementations, surveys]
    passages = [passage for source in sources for passage in source()]
    errors = []
    for passage in passages:
        name = passage.page.relative_to(ROOT)
        text = passage.page.read_text(encoding="utf-8")
        found = re.search(passage.place, text)
        if not found:
            errors.append(f"{name}: must have a passage that matches {passage.place}")
        elif bless:
            passage.page.write_text(text[: found.start()] + passage.text + text[found.end() :], encoding="utf-8")
        elif found[0] != passage.text:
            start = found[0].splitlines()[0]
            errors.append(f"{name}: `{start}` differs from the stored results; run this script with --bless")
    print(*errors, f"{len(passages)} passages checked, {len(errors)} errors", sep="\n")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
