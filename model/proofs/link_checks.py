"""Runs one link. It must accept the proved designs, and report counterexamples and broken assumptions."""

import random
import re
import subprocess
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

import questions
import yaml
from link import ROOT, Link, bounds_of, described, follow, follow_violation
from rule_checks import RuleChecks

WALK_STEPS = 80


@dataclass
class LinkChecks:
    link: type[Link]
    model: str
    states: int
    walks: int
    seed: int
    counts: Counter[str] = field(default_factory=Counter)
    taken: set[str] = field(default_factory=set)

    def run(self, *, large: bool, questions: int) -> list[str]:
        try:
            failures = [
                *self.marks(),
                *self.designs(large),
                *RuleChecks(self.link, self.model, self.counts).run(large=large),
                *self.assumptions(),
                *self.traces(),
                *self.random(questions),
            ]
        except subprocess.CalledProcessError as error:
            return [f"{' '.join(error.cmd)}: {error.stderr.strip()}"]
        unused = [rule.__name__ for rule in self.link.proof.steps if rule.__name__ not in self.taken]
        failures += [f"no transition of the model takes the step {name}" for name in unused]
        print(f"  seed: {self.seed}; " + "; ".join(f"{what}: {count:,}" for what, count in self.counts.items()))
        return failures

    def output(self, *arguments: str) -> str:
        return subprocess.run([self.model, *arguments], capture_output=True, text=True, check=True).stdout

    def marks(self) -> Iterator[str]:
        rows = self.output("properties", self.link.protocol).splitlines()
        marked = {row.split()[1] for row in rows if "[theorem" in row}
        if marked != self.link.proof.covered:
            yield f"`properties` marks {sorted(marked)}, but the theorems cover {sorted(self.link.proof.covered)}"

    def accepted(self, configuration: str) -> Iterator[str]:
        name = f"{configuration}:walks={self.walks},{self.seed},{WALK_STEPS}"
        outcome = follow(self.link, self.model, name, self.states)
        self.counts["configurations"] += 1
        self.counts["transitions linked"] += outcome.transitions
        self.taken |= outcome.taken
        yield from described(name, outcome)

    def designs(self, large: bool) -> Iterator[str]:
        rows = [row.split()[:2] for row in self.output("check", "--list", self.link.protocol).splitlines()]
        fixed = f"{self.link.protocol}/{self.link.fixed}/"
        names = [name for tier, name in rows if name.startswith(fixed) and (large or tier == "smoke")]
        for bounds in [*map(bounds_of, filter(self.link.can_follow, names)), *self.link.more]:
            for design in self.link.designs:
                yield from self.accepted(self.link.question(bounds, design))
        # The fixed variant's other rules must not break the theorem.
        for tier, name in rows if large else []:
            if name.startswith(fixed) and tier == "smoke" and self.link.can_follow(name):
                yield from self.accepted(":rule.".join([name, *self.link.designs[0]]))

    def assumptions(self) -> Iterator[str]:
        for assumption in self.link.assumptions:
            outcome = follow(self.link, self.model, assumption.broken_by, assumption.states, assumption.path)
            self.counts["assumptions broken"] += assumption.name in outcome.broken
            yield from described(assumption.broken_by, outcome)
            if assumption.name not in outcome.broken:
                yield f"the link does not report the assumption {assumption.name} in {assumption.broken_by}"

    def rejected(self, configuration: str, violated: str, path: str) -> Iterator[str]:
        """If the link followed a counterexample to its end, it would contradict the theorem."""
        outcome = follow_violation(self.link, self.model, configuration, path)
        if outcome.failures or outcome.broken:
            self.counts["counterexamples " + ("rejected" if outcome.failures else "outside the assumptions")] += 1
        else:
            yield f"the link accepts the violation of {violated} in {configuration}, path {path}"

    def traces(self) -> Iterator[str]:
        """Each variant and mutant has a generated trace for every property that it violates."""
        files = sorted((ROOT / "fixtures/generated" / self.link.protocol).rglob("*.yaml"))
        loader = yaml.CBaseLoader if yaml.__with_libyaml__ else yaml.BaseLoader
        origins = (yaml.load(file.read_bytes(), loader)["origin"].get("counterexample") for file in files)
        found = [origin for origin in origins if origin and origin["property"] in self.link.proof.covered]
        # The folder also has the traces of other models, such as those of `tiering` under replication.
        own = [origin for origin in found if origin["configuration"].startswith(f"{self.link.protocol}/")]
        wanted = {(origin["configuration"], origin["path"]): origin["property"] for origin in own}
        if not wanted:
            yield "no generated trace violates a property that the theorems cover"
        for (name, path), violated in wanted.items():
            if self.link.can_follow(name):
                yield from self.rejected(name, violated, path)

    def random(self, count: int) -> Iterator[str]:
        """Each question runs under its own rules or mutant, and then under a design that the proof covers."""
        if not count:
            return
        protocol = questions.Protocol.read(self.model, self.link.protocol)
        for number in range(count):
            generator = random.Random(f"{self.seed}/{number}")
            question = protocol.draw(self.model, generator, mutant=number % 2 == 0)
            if not self.link.can_follow(question):
                continue
            self.counts["questions"] += 1
            for found in questions.check(self.model, f"{question}:walks=200,{self.seed},{WALK_STEPS}")[1:]:
                if found["property"] in self.link.proof.covered:
                    yield from self.rejected(question, found["property"], found["path"])
            bounds = re.sub(r":rule\.[^:]*", "", bounds_of(question))
            design = self.link.question(bounds, generator.choice(self.link.designs))
            # Some bounds are valid only with the question's mutant.
            if not questions.run(self.model, "check", "--list", design, codes=(0, 2)).stderr:
                yield from self.accepted(design)
