"""Checks a theorem's list of rules: the manual states it, each rule is needed, and together they are enough."""

import json
import re
import subprocess
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property

import questions
import yaml
from link import ROOT, Json, Link, bounds_of, described, follow_violation


@dataclass
class RuleChecks:
    link: type[Link]
    model: str
    counts: Counter[str]

    def run(self, *, large: bool) -> Iterator[str]:
        yield from self.page()
        yield from self.findings_are_fixed()
        yield from self.rules_are_needed(large)
        if large:
            yield from self.violations_are_fixed()

    @cached_property
    def findings(self) -> dict[str, Json]:
        """The findings that violate a property which the theorem covers."""
        found = {file.stem: json.loads(file.read_text()) for file in sorted(questions.FINDINGS.glob("*.json"))}
        return {
            name: finding
            for name, finding in found.items()
            if finding.get("configuration", "").startswith(f"{self.link.protocol}/")
            and self.link.proof.covered.intersection(finding["properties"])
        }

    def page(self) -> Iterator[str]:
        """Each table row of the theorem's section starts with a rule or an assumption."""
        heading = f"\n## {self.link.proof.name.capitalize()}\n"
        section = (ROOT / "docs/protocols/proofs.md").read_text().partition(heading)[2].partition("\n## ")[0]
        stated = set(re.findall(r"^\| `([^`]+)`", section, re.MULTILINE))
        linked = {rule for design in self.link.designs for rule in design}
        linked |= {assumption.name for assumption in self.link.assumptions}
        yield from (f"docs/protocols/proofs.md does not list {name}" for name in sorted(linked - stated))
        yield from (f"docs/protocols/proofs.md lists {name}, but the link does not" for name in sorted(stated - linked))

    def failures(self, name: str, rules: Iterable[str]) -> list[str]:
        """Links a finding's path under these rules. Where the link cannot run, it searches the finding's bounds."""
        finding = self.findings[name]
        question = self.link.question(bounds_of(finding["configuration"]), rules)
        if not self.link.can_follow(question):
            return self.violations(question)
        try:
            outcome = follow_violation(self.link, self.model, question, finding["path"])
        except subprocess.CalledProcessError as error:
            # A rule can disable one of the path's steps.
            if re.search(r"step \d+ takes action", error.stderr):
                return []
            raise
        return list(described(f"the path of {name} in {question}", outcome))

    def findings_are_fixed(self) -> Iterator[str]:
        """Under the theorem's rules, each finding's path follows the proof or breaks an assumption."""
        for name in self.findings:
            for design in self.link.designs:
                yield from self.failures(name, design)

    def rules_are_needed(self, large: bool) -> Iterator[str]:
        """Without any one rule, the link fails on the path of the rule's finding. A search needs `large`."""
        for design in self.link.designs:
            for rule, name in design.items():
                if name not in self.findings:
                    yield f"{rule} is listed for {name}, which is no finding with a covered property"
                elif not large and not self.link.can_follow(self.findings[name]["configuration"]):
                    continue
                elif self.failures(name, (other for other in design if other != rule)):
                    self.counts["rules needed"] += 1
                else:
                    yield f"{name} does not show that the theorem needs {rule}"

    def violations_are_fixed(self) -> Iterator[str]:
        """Searches all bounds in which the matrix has a violation of a covered property without a mutant."""
        matrix = yaml.safe_load((ROOT / f"model/matrix/{self.link.protocol}.yaml").read_text())
        rows = [row for row in matrix["rows"] if "+" not in row["configuration"]]
        failing = [row["configuration"] for row in rows if self.link.proof.covered.intersection(row["fails"])]
        if not failing:
            yield "the matrix has no violation of a property that the theorems cover"
        for bounds in [*dict.fromkeys(map(bounds_of, filter(self.link.can_follow, failing))), *self.link.searched]:
            for design in self.link.designs:
                self.counts["searches"] += 1
                yield from self.violations(self.link.question(bounds, design))

    def violations(self, question: str) -> list[str]:
        """Reports each covered property whose shortest counterexample is not known to break an assumption."""

        def is_excused(path: str) -> bool:
            can_follow = self.link.can_follow(question)
            return can_follow and bool(follow_violation(self.link, self.model, question, path).broken)

        return [
            f"{question} violates {found['property']}, path {found['path']}"
            for found in questions.check(self.model, question)[1:]
            if found["property"] in self.link.proof.covered and not is_excused(found["path"])
        ]
