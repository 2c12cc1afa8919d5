"""The changes to a design that the scripts about hunts and starters measure with, and their recorded results."""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml
from models import model_names

ROOT = Path(__file__).resolve().parents[2]
FIXED, KAFKA = "fixed", "kafka-4.4"


@dataclass(frozen=True)
class Design:
    """A variant of a model, with rules as `KEY=VALUE`."""

    model: str
    variant: str
    rules: tuple[str, ...] = ()
    mutant: str | None = None

    @property
    def name(self) -> str:
        return f"{self.model}/{self.variant}" + (f"+{self.mutant}" if self.mutant else "")

    @property
    def flags(self) -> list[str]:
        return [f"--rule={rule}" for rule in self.rules]


def arguments(parser: argparse.ArgumentParser) -> argparse.Namespace:
    """Adds the options that those scripts share, and parses the command line."""
    parser.add_argument("models", nargs="*", help="default: all")
    parser.add_argument("--model", dest="program", default="target/release/fencepost-model")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--bless", action="store_true", help="record the result")
    args = parser.parse_args()
    known = model_names(args.program)
    if unknown := set(args.models) - set(known):
        parser.error(f"there is no model {min(unknown)}; the models are {', '.join(known)}")
    args.models = args.models or known
    return args


@cache
def read(path: str) -> Any:
    return yaml.load((ROOT / path).read_text(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))


def record(path: str, key: str, value: object) -> None:
    """Replaces one key of a YAML file."""
    file = ROOT / path
    table = yaml.safe_load(file.read_text()) if file.exists() else {}
    file.parent.mkdir(exist_ok=True)
    file.write_text(yaml.safe_dump({**table, key: value}, default_flow_style=None, width=120))


def report(program: str, command: Sequence[str], *, keeps_mutant: bool = False, also_cut: bool = False) -> Any:
    """Runs `check` or `hunt` on one thread, and returns its JSON report."""
    environment = os.environ | ({"FENCEPOST_KEEP_MUTANT": "1"} if keeps_mutant else {})
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "report.json")
        full = [program, *command, "--threads=1", f"--json={file}"]
        run = subprocess.run(full, capture_output=True, text=True, env=environment, check=False)
        if run.returncode not in (0, 1, 2, *([3, 4] if also_cut else [])) or not file.exists():
            sys.exit(f"{' '.join(full)} exited with {run.returncode}:\n{run.stdout[:1000]}{run.stderr}")
        return json.loads(file.read_text())


@cache
def question(program: str, configuration: str) -> Any:
    """Returns the file that `--print-config` writes, with the rules that it only lists in a comment."""
    text = subprocess.check_output([program, "check", configuration, "--print-config"], text=True)
    return yaml.safe_load(re.sub(r"^  # ([a-z_]+: \S+)$", r"  \1", text, flags=re.MULTILINE))


def alone(program: str, model: str, rule: str) -> Design:
    """Returns Kafka with this rule, and with its own values of the rules that would follow that one."""
    kafka, changed = (question(program, f"{model}/{KAFKA}/general{end}")["rules"] for end in ("", f":rule.{rule}"))
    following = [key for key in kafka if changed[key] != kafka[key] and not rule.startswith(f"{key}=")]
    return Design(model, KAFKA, (rule, *(f"{key}={str(kafka[key]).lower()}" for key in following)))


def findings(model: str) -> dict[str, Any]:
    """Returns the findings that the model shows by their names, most harmful first."""
    files = {path.stem: json.loads(path.read_text()) for path in (ROOT / "fixtures/bugs/findings").glob("*.json")}
    modelled = [(name, keys) for name, keys in files.items() if keys["protocol"] == model and "configuration" in keys]
    return dict(sorted(modelled, key=lambda item: item[1]["rank"]))


def mutants(model: str) -> dict[str, list[str]]:
    """Returns the variants in which each mutant violates a property that its control in the matrix satisfies."""
    fails = {row["configuration"]: set(row["fails"]) for row in read(f"model/matrix/{model}.yaml")["rows"]}
    variants: dict[str, list[str]] = {}
    for name, violated in fails.items():
        _, design, bounds = name.split("/")
        variant, _, mutant = design.partition("+")
        control = f"{model}/{variant}/{bounds}"
        if mutant and violated - fails.get(f"{control}-without-{mutant}", fails.get(control, set())):
            variants[mutant] = list(dict.fromkeys([*variants.get(mutant, []), variant]))
    return variants


def is_withdrawn(bug: Any) -> bool:
    """True if the bug's mutant only resembles its ticket, and belongs to no release."""
    return "modelled_since" in bug and [bug["modelled_since"]] == bug["fixed"][-1:]


def history(model: str) -> list[Any]:
    """Returns the bugs that Kafka has fixed, and that violate a property of the model."""
    bugs = [bug for bug in read("fixtures/bugs/history.yaml")["bugs"] if bug["protocol"] == model and bug["fixed"]]
    bugs = [bug for bug in bugs if not is_withdrawn(bug)]
    return [bug for bug in bugs if "shown_by" in bug or bug.get("mutant") in mutants(model)]


def undone(bug: Any, variant: str) -> Design:
    """Returns the variant without Kafka's fix of the bug."""
    rules = [] if "mutant" in bug else [f"{bug['id']}=undone"]
    return Design(bug["protocol"], variant, tuple(rules), bug.get("mutant"))
