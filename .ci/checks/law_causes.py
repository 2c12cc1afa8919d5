"""The law `causes`: a violation has one cause, and the files which we write for a user keep their meaning.

causes   Every command and format names the same cause for the same path.
printed  A file and its printed form give the same `check` and the same `hunt`.
saved    A file from `hunt --save` fails with its bug, and passes with the fix that its first line names. A file for
         which that does not hold says so.
"""

import html
import json
import random
import re
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml
from law import Case, Judged, play
from models import CHECKER, model_names
from questions import Protocol, value

Json = dict[str, Any]
KNOWN = ("finding", "kafka_bug", "known_limit", "permitted")
OLD_DESIGNS = ["replication/1.1", "consumer/2.2"]
# The most questions that a case draws to get a violation.
DRAWS = 20
WALKS = ":walks=300,1,60"
BUGS = yaml.safe_load(Path("fixtures/bugs/history.yaml").read_text())["bugs"]
# Values for the keys that have Kafka's names. The checker refuses those that a key does not have.
SETTINGS = ["0", "1", "2", "3", "true", "false", "earliest", "latest", "read_committed", "compact,delete"]


def plain(text: str) -> str:
    """Removes the line breaks and the markup of any format."""
    return " ".join(html.unescape(text).replace("\\", "").split())


def without(data: Any, keys: set[str]) -> Any:
    if isinstance(data, dict):
        return {key: without(inner, keys) for key, inner in data.items() if key not in keys}
    return [without(inner, keys) for inner in data] if isinstance(data, list) else data


@dataclass
class Laws:
    """Each rule yields one entry per comparison, which is empty if the rule holds."""

    design: str
    dice: random.Random
    hunt_seed: int
    folder: Path

    def __post_init__(self) -> None:
        self.protocol = Protocol.read(CHECKER, self.design.split("/")[0])

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run([CHECKER, *arguments], cwd=self.folder, capture_output=True, text=True, check=False)
        if "panicked" in done.stderr:
            raise RuntimeError(f"{' '.join(arguments)}\n{done.stderr}")
        return done

    def report(self, *arguments: str) -> Json:
        self.run(*arguments, "--threads=1", "--json=report.json")
        report: Json = json.loads((self.folder / "report.json").read_text())
        return report

    def switch(self) -> str:
        """Returns a rule that undoes or applies one of Kafka's fixes, or nothing."""
        own = [bug["id"] for bug in BUGS if bug["protocol"] == self.protocol.name and "rules" in bug]
        return f"{self.dice.choice(own)}={self.dice.choice(['undone', 'applied'])}" if own else ""

    def question(self) -> str:
        """Half of the questions are about the design itself, and the others about any variant or mutant."""
        while True:
            drawn = self.protocol.draw(CHECKER, self.dice, mutant=self.dice.random() < 0.2)
            if self.dice.random() < 0.5:
                switch = self.switch() if self.dice.random() < 0.4 else ""
                drawn = f"{self.design}/{drawn.split('/', 2)[2]}" + (f":rule.{switch}" if switch else "")
            if self.run("check", "--list", drawn).returncode == 0:
                return drawn

    def causes(self) -> Iterator[str]:
        for _ in range(DRAWS):
            name = self.question() + WALKS
            reports = ["--junit=report.xml", "--markdown=report.md"]
            violations = [one for one in self.report("check", name, *reports)["verdicts"] if "path" in one]
            if not violations:
                continue
            texts = {file: (self.folder / file).read_text() for file in ("report.xml", "report.md")}
            texts |= {form: self.run("check", name, f"--format={form}").stdout for form in ("summary", "table")}
            verdict = self.dice.choice(violations)
            yield from self.names_it(verdict, texts | self.shown(verdict))
            yield self.expects_it(name, verdict)
            return

    def hunted_causes(self) -> Iterator[str]:
        for verdict in self.hunted(self.design)["verdicts"]:
            if not verdict["stall"]:
                yield from self.names_it(verdict, self.shown(verdict))

    def shown(self, verdict: Json) -> dict[str, str]:
        """The gallery and the explorer have the same page as `show`."""
        command = ["show", verdict["configuration"], f"--violates={verdict['name']}", f"--path={verdict['path']}"]
        return {form: self.run(*command, f"--format={form}").stdout for form in ("text", "html")}

    def names_it(self, verdict: Json, texts: dict[str, str]) -> Iterator[str]:
        known = next((verdict[key] for key in KNOWN if verdict.get(key)), None)
        for form, text in texts.items():
            wanted = "later releases" if verdict.get("came_later") else known
            # Only the explanation of one path names the rule that removes a new cause.
            if not wanted and form in ("text", "html") and verdict["cause"].startswith("rule-"):
                wanted = "--rule " + verdict["cause"].removeprefix("rule-")
                wanted = wanted if "--rule " in plain(text) else None
            is_named = not wanted or plain(wanted) in plain(text)
            yield "" if is_named else f"{verdict['configuration']}, {verdict['name']}: {form} lacks `{wanted}`"

    def expects_it(self, name: str, verdict: Json) -> str:
        """The first cause that `--print-config` writes is that of the violation, and the printed file is accepted."""
        (self.folder / "own.yaml").write_text(f"configuration: {name}\nexpect: {{{verdict['name']}: fails}}\n")
        printed = self.run("check", "own.yaml", "--print-config").stdout
        written = re.search(rf"(?m)^  {verdict['name']}: fails because (\S+)", printed)
        wanted = verdict.get("kafka_bug") or verdict.get("cause")
        if written and written[1] != wanted:
            return f"{name}, {verdict['name']}: check names {wanted}, and the printed file {written[1]}"
        (self.folder / "printed.yaml").write_text(printed)
        differences = self.report("check", "printed.yaml")["verdicts"][0]["differences"]
        # No expectation excuses a known bug that the name's own rule or mutant adds.
        differences = [one for one in differences if not re.search("change adds|no safe fix|A file accepts", one)]
        return f"{name}: {differences}" if differences else ""

    def hunted(self, *arguments: str) -> Json:
        return self.report("hunt", *arguments, "--effort=1", f"--seed={self.hunt_seed}")

    def file(self) -> str:
        """Returns a file with settings under Kafka's names and keys under their own."""
        name = f"{self.design}/{self.dice.choice(['starter-2', 'general'])}"
        settings = re.findall(r"Kafka's name: (\S+)\.$", self.run("check", name, "--print-config").stdout, re.MULTILINE)
        changes = [("set", key, self.dice.choice(SETTINGS)) for key in settings * 4]
        changes = [(self.dice.choice(["set", "set", "rules"]), key, new) for _, key, new in changes]
        changes = self.dice.sample(changes, min(8, len(changes)))
        for section, keys in ("set", self.protocol.keys), ("rules", self.protocol.rules):
            key = self.dice.choice(list(keys))
            changes += [(section, key, value(keys[key], self.dice, small=True))] * self.dice.randrange(2)
        bug, _, state = self.switch().partition("=")
        changes += [("rules", bug, state)] if bug and self.dice.random() < 0.5 else []
        file: Json = {"configuration": name, "set": {}, "rules": {}}
        for section, key, new in changes:
            (self.folder / "own.yaml").write_text(json.dumps(file | {section: file[section] | {key: new}}))
            if self.run("check", "--list", "own.yaml").returncode == 0:
                file[section][key] = new
        return json.dumps(file)

    def printed(self) -> Iterator[str]:
        varying = {"seconds", "memory_bytes", "peak_memory_bytes", "checksum"}
        results, texts = [], [self.file()]
        for _ in range(2):
            (self.folder / "own.yaml").write_text(texts[-1])
            checked = self.report("check", "own.yaml", "--walks=300")
            if "conclusion" in checked:
                checked["conclusion"] = re.sub(r" in [\d.]+ s\b", "", checked["conclusion"])
            results.append(without([checked, self.hunted("own.yaml")], varying))
            texts.append(self.run("check", "own.yaml", "--print-config").stdout)
        for command, own, other in zip(("check", "hunt"), *results, strict=True):
            keys = [key for key in own if own[key] != other.get(key)]
            yield f"{texts[0]}: {command} of the printed file differs in {keys}" if keys else ""

    def saved(self) -> Iterator[str]:
        self.hunted(self.design, "--save=saved")
        for file in sorted((self.folder / "saved").glob("*.yaml")):
            first = file.read_text().splitlines()[0]
            if "This file" not in first:
                print(f"{self.design}, {file.name}: {first}")
                continue
            fix = re.findall(r"--rule (\S+?)\.?(?: |$)", first)
            expected: list[tuple[list[str], int]] = [([], 0 if "This file expects" in first else 1)]
            expected += [([f"--rule={rule}" for rule in fix], 0)] if fix else []
            for flags, code in expected:
                found = self.run("check", str(file), "--threads=1", *flags).returncode
                yield "" if found == code else f"{self.design}: {file.name} {' '.join(flags)} exits with {found}"


def causes(case: Case) -> Iterator[Judged]:
    # A question costs a small part of a hunt, so it gets more turns.
    rules = [Laws.causes, Laws.printed, Laws.causes, Laws.saved, Laws.causes, Laws.hunted_causes]
    rule, case = case.turn(rules)
    design = case.among([*(f"{model}/latest" for model in model_names()), *OLD_DESIGNS])
    with tempfile.TemporaryDirectory() as folder:
        for problem in rule(Laws(design, case.dice, case.tool_seed(), Path(folder))):
            yield Judged(rule.__name__, problem)


if __name__ == "__main__":
    play("causes", causes, "causes", "printed")
