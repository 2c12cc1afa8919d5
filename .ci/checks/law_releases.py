"""The law `releases`: a release means the same in the checker, in its traces and in the replayer.

bugs    A bug's trace passes on the release that it came from, also with a fix that this release has, and fails with its
        own fix. So does a counterexample that the checker finds in the whole release. `model/data/untraced.txt` lists
        the bugs that no trace can show. The trace of a withdrawn mutant passes as it is written, and fails on a release
        with that ticket.
paths   A random path of a release passes as it is written, and under the name of that release.
files   An edit of a printed file asks the same question as the flags for that edit.
hunts   A hunt of an unchanged release finds no new cause, which would be a bug that `fixtures/bugs/history.yaml`
        lacks. It names no bug of a later release.

The releases are those at which a model's bugs or features change, because any other equals the one before it.
"""

import fnmatch
import json
import re
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import yaml
from designs import is_withdrawn, report
from law import Case, Judged, play
from models import CHECKER, model_names

HISTORY = yaml.safe_load(Path("fixtures/bugs/history.yaml").read_text())
UNTRACED = {line.split()[0] for line in Path("model/data/untraced.txt").read_text().splitlines()}
SCHEMAS = {one["title"]: one["properties"] for one in json.loads(Path("model/config.schema.json").read_text())["anyOf"]}
# The bounds or edits that one case tries.
PER_CASE = 4


def numbers(release: str) -> tuple[int, ...]:
    return (*map(int, release.split(".")), 0, 0)[:4]


@dataclass
class Laws:
    """Each rule yields one entry per comparison, which is empty if the rule holds."""

    case: Case

    def run(self, program: str, *arguments: str, given: str = "") -> subprocess.CompletedProcess[str]:
        command = [f"fencepost-{program}", *arguments]
        return subprocess.run(command, input=given, capture_output=True, text=True, check=False)

    def replay(self, source: str, traces: str, verdict: str, *flags: str) -> str:
        done = self.run("conformance", "replay", "-", "--format=json", *flags, given=traces)
        results = json.loads(done.stdout or "{}").get("traces", [])
        others = [result for result in results if result["verdict"] != verdict]
        if results and not others:
            return ""
        details = "".join(f"  {one['id']}: {one.get('why', {}).get('message', one['verdict'])}\n" for one in others)
        return f"{source} | replay - {' '.join(flags)}: not {verdict}\n{details}{done.stderr}"

    def release(self, model: str) -> str:
        rows = [row for key in ("bugs", "changes") for row in HISTORY[key] if row["protocol"] == model]
        rows += [feature for feature in HISTORY["features"] if model in feature.get("without", {})]
        points = {one for row in rows for one in [row["since"], *row.get("fixed", []), *row.get("backports", [])]}
        refusal = self.run("model", "check", "--list", f"{model}/0.8/general").stderr
        oldest = re.search(r"starts with Kafka ([\d.]+)", refusal)
        first = f"{oldest[1] if oldest else 0.8}.0"
        points |= {*HISTORY["surveyed"], *HISTORY["replayed"]}
        later = {one for one in points if numbers(one) > numbers(first)}
        return self.case.among([first, *sorted(later, key=numbers)])

    def bugs(self, model: str) -> Iterator[str]:
        own = [bug for bug in HISTORY["bugs"] if bug["protocol"] == model and ("mutant" in bug or "rules" in bug)]
        shown_bugs = [bug for bug in own if "example" in bug or "shown_by" in bug]
        traced = [bug for bug in shown_bugs if bug["id"] not in UNTRACED and bug["fixed"] != [bug["since"]]]
        if not traced:
            return
        bug = self.case.among(traced)
        name = bug["id"]
        shown = self.run("model", "show", name, "--format=yaml")
        if is_withdrawn(bug):
            yield self.replay(f"show {name}", shown.stdout, "passed")
            yield self.replay(f"show {name}", shown.stdout, "failed", f"--rule={name}=applied")
            yield self.replay(f"show {name}", shown.stdout, "failed", f"--variant={bug['since']}")
            return
        if not (found := re.search(rf"{name} in Kafka ([\d.]+)", shown.stdout)):
            yield f"show {name} names no release\n{shown.stderr}"
            return
        release = found[1]
        present = [one for one in own if one["fixed"] and numbers(one["fixed"][-1]) <= numbers(release)]
        applied = [f"--rule={one['id']}=applied" for one in present]
        for start in [], [f"--variant={release}"]:
            yield self.replay(f"show {name}", shown.stdout, "passed", *start)
            yield self.replay(f"show {name}", shown.stdout, "passed", *start, *applied)
            yield self.replay(f"show {name}", shown.stdout, "failed", *start, f"--rule={name}=applied")
        if "shown_by" in bug:
            untraced = "".join(f":rule.{one['id']}=applied" for one in own if one["id"] in UNTRACED)
            bounds, violated = bug["shown_by"]
            yield from self.searched(f"{model}/{release}/{bounds}{untraced}", violated, applied)

    def searched(self, question: str, violated: str, applied: list[str]) -> Iterator[str]:
        """Another bug of the release can have a shorter counterexample, so only all fixes together must remove it."""
        command = ["show", question, f"--violates={violated}", "--format=yaml"]
        trace, source = self.run("model", *command).stdout, " ".join(command)
        yield self.replay(source, trace, "passed", *applied)
        yield self.replay(source, trace, "passed", f"--variant={question.split('/')[1]}")
        yield self.replay(source, trace, "failed", "--variant=fixed")

    def bounds(self, model: str) -> list[str]:
        """Returns the names of the model's bounds whose paths a trace can express."""
        listed = self.run("model", "check", "--list", "--all", model).stdout
        names = {line.split()[1] for line in listed.splitlines() if line[:1].isalpha()}
        globs = [line.split()[0] for line in Path(".ci/checks/without-traces.txt").read_text().splitlines()]
        traced = (name for name in names if not any(fnmatch.fnmatchcase(name, glob) for glob in globs))
        return sorted({name.split("/")[2] for name in traced} - {"general"})

    def paths(self, model: str) -> Iterator[str]:
        bounds = self.bounds(model)
        release = self.release(model)
        for name in self.case.dice.sample(bounds, min(PER_CASE, len(bounds))):
            command = ["simulate", f"{model}/{release}/{name}", f"--seed={self.case.dice.randrange(10**6)}"]
            command += ["--count=5", "--depth=50"]
            walks, source = self.run("model", *command), " ".join(command)
            # Bounds can require a feature that the release lacks.
            if walks.returncode == 2 and self.run("model", "check", "--list", command[1]).returncode == 2:
                continue
            if f"configuration: {model}/{release}" not in walks.stdout:
                yield f"{source} does not name the release\n{walks.stderr}"
                continue
            yield self.replay(source, walks.stdout, "passed")
            yield self.replay(source, walks.stdout, "passed", f"--variant={release}")

    def files(self, model: str) -> Iterator[str]:
        """A question's full name determines its model, so equal names give equal results."""
        release = self.release(model)
        name = f"{model}/{release}/{self.case.dice.choice(['general', 'starter-2'])}"
        printed = self.run("model", "check", name, "--print-config").stdout
        for flag, key, value in self.case.dice.sample(list(edits(model)), PER_CASE):
            section = "\nset:" if flag == "--set" else "\nrules:"
            head, _, keys = printed.partition(section)
            line = rf"(?m)^  (# )?{re.escape(key)}: .*"
            edited = head + section + re.sub(line, f"  {key}: {value}", keys, count=1)
            if edited == printed:
                continue
            with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
                Path(file.name).write_text(edited)
                by_file = self.run("model", "check", "--list", f"--config={file.name}")
            by_flag = self.run("model", "check", "--list", name, flag, key + "=" + value.strip('"'))
            # Two refusals agree, but they show nothing about the release.
            if by_file.returncode == by_flag.returncode == 2:
                continue
            is_same = (by_file.returncode, by_file.stdout) == (by_flag.returncode, by_flag.stdout)
            is_named = f"{model}/{release}" in by_file.stdout
            yield "" if is_same and is_named else f"{name} {flag} {key}={value}:\n{by_flag.stdout}{by_file.stdout}"

    def hunts(self, model: str) -> Iterator[str]:
        release = self.release(model)
        flags = [f"--seed={self.case.tool_seed()}", "--effort=1", "--fail-on=new", "--until=new"]
        command = ["hunt", f"{model}/{release}", *flags]
        result = report(CHECKER, command)
        if "does not cover" in result.get("error", ""):
            return
        later = {bug["id"] for bug in HISTORY["bugs"] if numbers(bug["since"]) > numbers(release)}
        wrong = [f"{one['name']} is new in {one['configuration']}" for one in result["verdicts"] if one["new"]]
        wrong += [f"{one['kafka_bug']} came later" for one in result["verdicts"] if one["kafka_bug"] in later]
        if result["exit_code"]:
            wrong.append(f"exit code {result['exit_code']}")
        yield "\n".join([" ".join(command), *wrong]) if wrong else ""


def edits(model: str) -> Iterator[tuple[str, str, str]]:
    """Yields a flag, a key, and a value in YAML."""
    for flag, section in ("--set", "set"), ("--rule", "rules"):
        for key, schema in SCHEMAS[model][section]["properties"].items():
            samples: dict[str, list[int]] = {"boolean": [True, False], "integer": [1, 2]}
            values = schema.get("enum") or samples.get(str(schema.get("type")), [])
            yield from ((flag, key, json.dumps(value)) for value in values)


def releases(case: Case) -> Iterator[Judged]:
    rule, case = case.turn([Laws.bugs, Laws.paths, Laws.files, Laws.hunts])
    model, case = case.turn(model_names())
    return (Judged(rule.__name__, problem) for problem in rule(Laws(case), model))


if __name__ == "__main__":
    play("releases", releases, "bugs", "paths", "files", "hunts")
