"""Asks the checker random questions, and checks its answers.

A question is a registered configuration with another variant or a mutant, changed rules, and a few or many changed
bounds. The keys come from `check --print-schema`, so a new key is covered without a change here. The first questions
are each finding's configuration with its fix alone. The gate fails on a panic, a hang, an invalid trace, a trace that
fails or is inconclusive on the reference, engines that differ, or a violation of a fixed variant that is neither a
finding nor explained in fixtures/bugs/limits.

With --target, it instead replays random paths of a release's models on that driver, and on the reference. Half of the
keys, or all of them, get a uniform value of their range. Every path must be exported, and must pass on both.
"""

import argparse
import json
import math
import os
import random
import re
import secrets
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from models import model_names

COMPARED_STATES = 20_000
# The questions on which the engines agreed.
COMPARED: list[str] = []
HANG_SECONDS = 120
# Every fifth question about a protocol has a mutant.
MUTANT_PERIOD = 5
# About one in this many of the budgets that accept `any` gets it.
UNLIMITED_PERIOD = 8
# Failures come in groups, so many mixes of bounds with few paths each find the most.
PATHS_PER_MIX = 2
# One start of the driver replays the paths of this many mixes.
MIXES_PER_REPLAY = 100
REPLAY_SECONDS = 1800
# A refusal takes back one in this many of the keys that may have caused it.
TAKEN_BACK_PERIOD = 5
# The most values that a uniform draw puts into a list.
LONGEST_LIST = 4
# A driver runs one release, and a trace delivers a fetch in one step and has no write that fails. So paths
# on a driver keep these keys off.
KEPT_OFF = {
    "replication": {"split_fetches": "false", "old_formats": "none"},
    "fencing": {"other": "none", "failed_writes": "false"},
}
# These named bounds give one broker the rules of an older release, which no key changes.
MIXED_RELEASES = ("protocol-raised-", "old-broker-", "old-leader-")
ROOT = Path(__file__).resolve().parents[2]
FINDINGS = ROOT / "fixtures/bugs/findings"
Json = dict[str, Any]
Choose = Callable[[list[str]], list[str]]


class WrongAnswerError(Exception):
    """The arguments are the kind of failure and the evidence."""


def run(
    *command: str, text: str | None = None, codes: tuple[int, ...] = (0, 1, 2), seconds: int = HANG_SECONDS
) -> subprocess.CompletedProcess[str]:
    try:
        done = subprocess.run(command, input=text, capture_output=True, text=True, check=False, timeout=seconds)
    except subprocess.TimeoutExpired:
        raise WrongAnswerError("HANG", " ".join(command)) from None
    if done.returncode not in codes or "panicked" in done.stderr:
        raise WrongAnswerError("CRASH", f"{' '.join(command)}\nexit {done.returncode}\n{done.stderr[-600:]}")
    return done


def value(schema: Json, rng: random.Random, *, small: bool) -> str:
    """Draws a value. Large budgets for many keys at once exceed the model's limits, so `small` avoids them."""
    if "anyOf" in schema:
        return value(rng.choice(schema["anyOf"]), rng, small=small)
    if "enum" in schema:
        chosen = rng.choice([option for option in schema["enum"] if option is not None])
        return chosen if isinstance(chosen, str) else json.dumps(chosen)
    if schema["type"] == "array":
        length = rng.randint(schema.get("minItems", 0), min(3, schema.get("maxItems", 3)))
        return ",".join(value(schema["items"], rng, small=small) for _ in range(length)) or "none"
    if schema.get("pattern") == "^any$" and rng.randrange(UNLIMITED_PERIOD) == 0:
        return "any"
    low, high = schema["minimum"], schema["maximum"]
    wide = [low + 1, rng.randint(low, min(high, 8))] if small else [high, rng.randint(low, high)]
    return str(min(high, rng.choice([low, low + 1, low + 2, *wide])))


def uniform(schema: Json, rng: random.Random) -> str:
    """Draws any value of the range. `value` prefers the smallest ones, because a check must visit every state."""
    if "anyOf" in schema:
        return uniform(rng.choice(schema["anyOf"]), rng)
    if schema.get("type") == "array":
        length = rng.randint(schema.get("minItems", 0), min(LONGEST_LIST, schema.get("maxItems", LONGEST_LIST)))
        return ",".join(uniform(schema["items"], rng) for _ in range(length)) or "none"
    if "enum" in schema:
        return value(schema, rng, small=False)
    unlimited = ["any"] if schema.get("pattern") == "^any$" else []
    return str(rng.choice([*range(schema["minimum"], schema["maximum"] + 1), *unlimited]))


@dataclass
class Protocol:
    """The parts of which a protocol's questions are made."""

    name: str
    configurations: list[list[str]]
    variants: list[str]
    fixed: str
    keys: dict[str, Json]
    rules: dict[str, Json]

    @staticmethod
    def read(model: str, name: str) -> Protocol:
        listing = run(model, "check", "--list", name, codes=(0,)).stdout.splitlines()
        configurations = [line.split()[1].split("/") for line in listing if "/tla-parity/" not in line]
        variants = [line.split()[0] for line in run(model, "variants", name, codes=(0,)).stdout.splitlines()[1:]]
        fixed = run(model, "check", "--list", f"{name}/fixed/{configurations[0][2]}", codes=(0,)).stdout.split("/")[1]
        schemas = json.loads(run(model, "check", "--print-schema", codes=(0,)).stdout)["anyOf"]
        sections = next(schema["properties"] for schema in schemas if schema["title"] == name)
        # Kafka's names for the keys have only a description.
        keys, rules = (
            {key: schema for key, schema in sections[section]["properties"].items() if len(schema) > 1}
            for section in ("set", "rules")
        )
        return Protocol(name, configurations, variants, fixed, keys, rules)

    def draw(self, model: str, rng: random.Random, *, mutant: bool) -> str:
        """Returns a question that the checker accepts."""
        _, own, bounds = rng.choice([parts for parts in self.configurations if "+" in parts[1] or not mutant])
        variant = rng.choice([self.fixed, self.fixed, own.split("+")[0], rng.choice(self.variants)])
        if mutant:
            variant, bounds = own, rng.choice([bounds, rng.choice(self.configurations)[2]])
        many = rng.choice([False, True])
        keys = rng.sample(list(self.keys), len(self.keys) // 2 if many else rng.randint(1, 4))
        changes = {key: value(self.keys[key], rng, small=many) for key in keys}
        for rule in rng.sample(list(self.rules), rng.choice([0, 0, 0, 0, 0, 0, 1, 2])):
            changes[f"rule.{rule}"] = value(self.rules[rule], rng, small=False)
        question = accepted(model, f"{self.name}/{variant}/{bounds}", changes, lambda keys: [rng.choice(keys)])
        return question or self.draw(model, rng, mutant=mutant)

    def mix(self, model: str, release: str, rng: random.Random) -> str:
        """Returns a question about the release that the checker accepts, with uniform values."""
        bounds = rng.choice([parts[2] for parts in self.configurations if not parts[2].startswith(MIXED_RELEASES)])
        off = KEPT_OFF.get(self.name, {})
        free = [key for key in self.keys if key not in off]
        keys = rng.sample(free, len(free) // rng.choice([1, 2]))
        changes = {key: uniform(self.keys[key], rng) for key in keys}

        def largest(suspects: list[str]) -> list[str]:
            """Most refusals are about a sum. Each attempt starts the checker, so several keys go at once."""
            ranked = sorted(suspects, key=lambda key: -max(map(int, re.findall(r"\d+", changes[key])), default=0))
            return ranked[: math.ceil(len(ranked) / TAKEN_BACK_PERIOD)]

        base = changed(f"{self.name}/{release}/{bounds}", off)
        question = accepted(model, base, changes, largest)
        if question is None:
            raise WrongAnswerError("REFUSED", base)
        return question


def changed(configuration: str, changes: dict[str, str]) -> str:
    return ":".join([configuration, *(f"{key}={new}" for key, new in changes.items())])


def accepted(model: str, configuration: str, changes: dict[str, str], choose: Choose) -> str | None:
    """Returns the configuration with the changes that the checker accepts. Each refusal takes back chosen ones."""
    while refusal := run(model, "check", "--list", changed(configuration, changes), codes=(0, 2)).stderr:
        if not changes:
            return None
        named = [key for key in changes if key.removeprefix("rule.") in re.findall(r"[\w.]*\w", refusal)]
        for key in choose(named or list(changes)):
            del changes[key]
    return changed(configuration, changes)


def check(model: str, *arguments: str) -> list[Json]:
    """Returns the verdicts of one configuration, the summary first."""
    with tempfile.TemporaryDirectory() as folder:
        # A question without work or a fault exits with 2. So does an error, which fails the test below.
        flags = ["--threads=1", "--format=table", f"--json={folder}/report.json"]
        run(model, "check", *arguments, *flags, codes=(0, 1, 2, 4))
        verdicts: list[Json] = json.loads(Path(folder, "report.json").read_text())["verdicts"]
    if not verdicts or verdicts[0]["found"] not in ("holds", {"cut": "states"}):
        raise WrongAnswerError("CRASH", f"check {' '.join(arguments)}")
    return verdicts


def compare_engines(model: str, question: str) -> bool:
    """Returns False if the question is too large, or the symbolic search does not apply."""
    question += ":walks=0,0,0"
    explicit = check(model, question, "--engine=fencepost", f"--state-limit={COMPARED_STATES}")
    if explicit[0]["found"] != "holds":
        return False

    def results(verdicts: list[Json], skipped: str) -> object:
        exercised = [name for name in verdicts[0]["exercised"] if name != skipped]
        return exercised, [(one["property"], one["path"]) for one in verdicts[1:] if one["property"] != skipped]

    # Only the lean search runs with a budget of `any`, so `audit` compares it with the full search's first levels.
    if question.startswith("controller/") and "=any" in question:
        if run(model, "audit", question, f"--states={COMPARED_STATES // 4}", codes=(0, 1)).returncode:
            raise WrongAnswerError("ENGINES DIFFER", f"audit {question}")
        return True
    # Replication's lean search does not check P6c.
    lean = {"replication": {"lean": "P6c"}, "controller": {"lean": ""}}.get(question.split("/", 1)[0], {})
    engines = {"symbolic": "", **lean}
    for engine, skipped in engines.items():
        other = check(model, question, f"--engine={engine}")
        # After a violation by a step that reads two actors, the symbolic search counts fewer states.
        counted = engine == "lean" or len(explicit) > 1 or other[0]["unique"] == explicit[0]["unique"]
        if not counted or results(other, skipped) != results(explicit, skipped):
            raise WrongAnswerError("ENGINES DIFFER", f"check {question} --engine {engine}")
    return bool(other[0]["engine"] != "fencepost")


def answer(question: str, protocol: Protocol, args: argparse.Namespace) -> tuple[str, str]:
    """Returns the kind of a right answer with a remark, or raises `WrongAnswerError`."""
    walks = f"{question}:walks={args.walks},{args.seed},80"
    summary, *violations = check(args.model, walks)
    if summary["differences"]:
        raise WrongAnswerError("BROKEN MODEL", "\n".join(summary["differences"]))

    exports = [["simulate", question, f"--seed={args.seed}", f"--count={args.traces}", "--depth=60"]]
    exports += [["show", walks, f"--violates={violation['name']}", "--format=yaml"] for violation in violations[:2]]
    result = ("agrees", "")
    for export in exports:
        traces = run(args.model, *export, codes=(0, 2))
        if traces.returncode:
            result = ("no trace", traces.stderr.strip())
        if traces.stdout:
            replayed = run(args.conformance, "replay", "-", text=traces.stdout)
            evidence = f"{' '.join(export)} | replay -\n{replayed.stdout[:1500]}{replayed.stderr[:600]}"
            if replayed.returncode == 2 and "Nothing was compared" in replayed.stdout and not replayed.stderr:
                raise WrongAnswerError("INCONCLUSIVE", evidence)
            if replayed.returncode:
                raise WrongAnswerError("DISAGREES" if replayed.returncode == 1 else "INVALID TRACE", evidence)

    _, variant, rest = summary["configuration"].split("/", 2)
    if variant == protocol.fixed and ":rule." not in rest:
        # A starter also reports a loss that the settings permit. Such a path can hide one that needs a cause.
        if any("permitted" in found for found in violations):
            walks += ":unconditional=false"
            _, *violations = check(args.model, walks)
        unexplained = [found["name"] for found in violations if not {"finding", "known_limit"} & found.keys()]
        if unexplained:
            raise WrongAnswerError("NO CAUSE", "\n".join(f"show {walks} --violates {name}" for name in unexplained))
    if compare_engines(args.model, question):
        COMPARED.append(question)
    return result


def fixes(protocols: list[Protocol]) -> list[tuple[Protocol, str]]:
    """Each finding's configuration, with the one rule that fixes it."""
    findings = [json.loads(file.read_text()) for file in sorted(FINDINGS.glob("*.json"))]
    return [
        (protocol, f"{finding['configuration']}:rule.{'='.join(finding['rule'])}")
        for protocol in protocols
        for finding in findings
        if finding.get("rule") and finding.get("configuration", "").startswith(f"{protocol.name}/")
    ]


def ask(number: int, protocols: list[Protocol], args: argparse.Namespace) -> str:
    """A negative number selects a finding's fix."""
    # A question depends only on the seed and its number, so that threads cannot change it.
    rng = random.Random(f"{args.seed}/{number}")
    protocol, question = protocols[number % len(protocols)], "while drawing a question"
    try:
        if number < 0:
            protocol, question = fixes(protocols)[number]
        else:
            mutant = args.mutants or number // len(protocols) % MUTANT_PERIOD == 0
            question = protocol.draw(args.model, rng, mutant=mutant)
        kind, detail = answer(question, protocol, args)
    except WrongAnswerError as error:
        kind, detail = error.args
    if kind.isupper() or (args.verbose and detail):
        report(kind, question, detail)
    return kind


def report(kind: str, subject: str, detail: str) -> str:
    print(f"{kind}: {subject}\n    " + detail.strip().replace("\n", "\n    ") + "\n", end="", flush=True)
    return kind


def failures(traces: str, args: argparse.Namespace, target: str) -> dict[str, tuple[str, str] | None]:
    """Replays traces, and returns for each id the kind of failure and the evidence, or None after a pass."""
    options = [f"--target={target}", "--step-timeout=60", "--format=json"]
    replayed = run(args.conformance, "replay", *options, "-", text=traces, seconds=REPLAY_SECONDS)
    results = json.loads(replayed.stdout or "{}").get("traces")
    if not results:
        raise WrongAnswerError("NO REPLAY", f"{replayed.stdout[:1500]}{replayed.stderr[-600:]}")
    place = "THE REFERENCE" if target == "reference" else "THE TARGET"

    def failure(verdict: str, why: Json) -> tuple[str, str] | None:
        evidence = f"step {why['at'][0]}, {why['doing']}: {why['message']}" if verdict == "failed" else json.dumps(why)
        return None if verdict == "passed" else (f"{verdict.upper()} ON {place}", evidence)

    return {one["id"]: failure(one["verdict"], one.get("why", {})) for one in results}


def walk(mixes: range, protocols: list[Protocol], args: argparse.Namespace) -> Counter[tuple[str, str]]:
    """Replays the random paths of these mixes, and counts the results by model and kind."""
    totals: Counter[tuple[str, str]] = Counter()
    traces: list[str] = []
    sources: dict[str, tuple[str, list[str]]] = {}
    for number in mixes:
        rng, protocol = random.Random(f"{args.seed}/mix/{number}"), protocols[number % len(protocols)]
        # Each mix has its own seed, so that the ids of the traces differ even if the bounds are the same.
        options = [f"--seed={args.seed + number}", f"--count={PATHS_PER_MIX}", f"--depth={args.depth}"]
        try:
            export = ["simulate", protocol.mix(args.model, args.release, rng), *options]
            traces.append(run(args.model, *export, codes=(0,)).stdout)
        except WrongAnswerError as error:
            totals[protocol.name, report("NO TRACE", f"mix {number}", "\n".join(error.args))] += PATHS_PER_MIX
            continue
        sources |= dict.fromkeys(re.findall(r"^id: (\S+)", traces[-1], re.MULTILINE), (protocol.name, export))
    replays = [failures("---\n".join(traces), args, target) for target in (args.target, "reference") if traces]
    for trace, (name, export) in sources.items():
        found = [replay.get(trace, ("NOT RUN", "")) for replay in replays]
        kinds = [report(one[0], f"{trace}\n    {' '.join(export)}", one[1]) for one in found if one]
        totals[name, kinds[0] if kinds else "passed"] += 1
    return totals


def walk_all(protocols: list[Protocol], args: argparse.Namespace) -> int:
    print(f"seed {args.seed}, {args.paths} paths of Kafka {args.release}", flush=True)
    mixes = range(math.ceil(args.paths / PATHS_PER_MIX))
    parts = [mixes[first : first + MIXES_PER_REPLAY] for first in mixes[::MIXES_PER_REPLAY]]
    with ThreadPoolExecutor(args.jobs) as pool:
        totals = sum(pool.map(lambda part: walk(part, protocols, args), parts), Counter())
    for (name, kind), count in sorted(totals.items()):
        print(f"{name}: {count} {kind}")
    passed = sum(count for (_, kind), count in totals.items() if kind == "passed")
    return 0 if mixes and passed == len(mixes) * PATHS_PER_MIX else 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("protocols", nargs="*", help="default: all")
    parser.add_argument("--model", default="target/release/fencepost-model")
    parser.add_argument("--conformance", default="target/release/fencepost-conformance")
    parser.add_argument("--seed", type=int, default=secrets.randbits(32), help="default: a fresh one")
    parser.add_argument("--count", type=int, default=200, help="questions")
    parser.add_argument("--walks", type=int, default=200, help="random walks per question, to find violations")
    parser.add_argument("--traces", type=int, default=8, help="random traces per question, to replay")
    parser.add_argument("--mutants", action="store_true", help="ask only about mutants")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--verbose", action="store_true", help="also print why a question has no trace or no verdict")
    paths = parser.add_argument_group("random paths on a driver")
    paths.add_argument("--target", metavar="COMMAND", help="the driver of the release")
    paths.add_argument("--release", help="default: the newest Kafka")
    paths.add_argument("--paths", type=int, default=5000, help="shared evenly among the models")
    paths.add_argument("--depth", type=int, default=50, help="steps of the model per path")
    args = parser.parse_args()
    protocols = [Protocol.read(args.model, name) for name in args.protocols or model_names(args.model)]
    if args.target:
        args.release = args.release or run(str(ROOT / "conformance/drivers/newest-kafka"), codes=(0,)).stdout.strip()
        return walk_all(protocols, args)
    print(f"seed {args.seed}, {args.count} questions", flush=True)
    numbers = range(-len(fixes(protocols)), args.count)
    with ThreadPoolExecutor(args.jobs) as pool:
        totals = Counter(pool.map(lambda number: ask(number, protocols, args), numbers))
    print(", ".join(f"{kind}: {count}" for kind, count in totals.most_common()))
    print(f"the engines agree on {len(COMPARED)} questions of at most {COMPARED_STATES} states")
    return 1 if any(kind.isupper() for kind in totals) or not totals["agrees"] else 0


if __name__ == "__main__":
    sys.exit(main())
