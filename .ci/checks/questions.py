"""Draws random questions for the laws, and asks them.

A question is a registered configuration with another variant or a mutant, changed rules, and a few or many changed
bounds. The keys come from `check --print-schema`, so a new key is covered without a change here.
"""

import json
import math
import random
import re
import subprocess
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

HANG_SECONDS = 120
# About one in this many of the budgets that accept `any` gets it.
UNLIMITED_PERIOD = 8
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
    @cache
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
