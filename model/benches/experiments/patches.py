"""Builds a patched `fencepost-model` with the edits in patches.yaml, and reviews each against the unpatched one.

edits       Each edit still applies to the sources. This builds nothing.
wired       Hard-wiring a rule or a mutant gives the entries that the hunt of that rule or mutant gives.
structure   A refactoring gives no difference, and what only one program has is reported.
tables      A KIP's table shows a patch that reads data which it usually forgets.
mistakes    Each mistake fails the review, or shows as a difference. Kafka passes each exported trace.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml

sys.path.append(str(Path(__file__).resolve().parents[3] / "conformance/evidence"))
import observations

ROOT = Path(__file__).resolve().parents[3]
RESULTS = ROOT / "model/data/results/patches.json"
EDITS = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
SWITCH = (
    "{{ static IS: std::sync::LazyLock<bool> = std::sync::LazyLock::new("
    '|| std::env::var("FENCEPOST_PATCH").is_ok_and(|name| name == "{}")); *IS }}'
)

type Report = dict[str, Any]


def patched_sources() -> dict[str, bytes]:
    """The contents of every file of the repository, with the edits."""
    names = subprocess.check_output(["git", "ls-files"], cwd=ROOT, text=True).splitlines()
    sources = {name: (ROOT / name).read_bytes() for name in names if (ROOT / name).is_file()}
    always = [("", edit) for edit in [*EDITS["refactoring"], EDITS["wiring"]]]
    switched = [item for part in ("structure", "tables", "mistakes") for item in EDITS[part].items()]
    for name, edit in always + switched:
        if "file" in edit:
            text = sources[edit["file"]].decode()
            if text.count(edit["old"]) != 1:
                sys.exit(f"{edit['file']} does not have this text exactly once:\n{edit['old']}")
            new = re.sub(r"\bON\b", f"std::convert::identity({SWITCH.format(name)})", edit["new"])
            sources[edit["file"]] = text.replace(edit["old"], new).encode()
    return sources


def build() -> Path:
    """Only a file that differs is written, so that the next run compiles nothing."""
    folder = ROOT / "target/patches"
    for name, contents in patched_sources().items():
        path = folder / name
        if not path.is_file() or path.read_bytes() != contents:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(contents)
    command = ["cargo", "build", "--quiet", "--release", "--locked", "-p", "fencepost-model", "--target-dir", "target"]
    subprocess.run(command, cwd=folder, check=True)
    return folder / "target/release/fencepost-model"


class Reviews:
    def __init__(self, programs: Path, effort: int, folder: Path) -> None:
        self.baseline = programs / "fencepost-model"
        self.replayer = programs / "fencepost-conformance"
        self.patched = build()
        self.effort = effort
        self.folder = folder
        self.fails_its_review: dict[str, bool] = {}

    def hunt(self, program: Path, arguments: list[str], patch: str = "") -> tuple[int, str, Report]:
        report = self.folder / "report.json"
        command = [str(program), "hunt", *arguments, "--effort", str(self.effort), "--json", str(report)]
        environment = os.environ | {"FENCEPOST_PATCH": patch}
        before = os.times()
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        seconds = os.times().children_user - before.children_user
        print(f"{seconds:5.1f} CPU-seconds, exit {done.returncode}: {patch or arguments}: {done.stdout.split('\n')[0]}")
        if done.returncode not in (0, 1, 4):
            sys.exit(done.stdout + done.stderr)
        return done.returncode, " ".join(done.stdout.split()), json.loads(report.read_text(encoding="utf-8"))

    def review(self, design: str, patch: str, *flags: str) -> tuple[int, str, Report]:
        # The baseline inherits the variable, but has no code that reads it.
        return self.hunt(self.patched, [design, "--against", str(self.baseline), *flags], patch)

    def wired(self, change: str) -> str | None:
        model, sign, own = re.split(r"([ +])", change)
        arguments = [f"{model}/4.4+{own}"] if sign == "+" else [f"{model}/4.4", "--rule", own]
        expected = effects(self.hunt(self.baseline, arguments)[2], own)
        found = effects(self.review(f"{model}/4.4", change)[2], own)
        if found and found == expected:
            return None
        return f"the rule has {sorted(expected)}, but the patch {sorted(found)}"

    def structure(self, name: str) -> str | None:
        edit = EDITS["structure"].get(name, {"design": "replication/4.4", "exits": 0, "says": "found no difference"})
        code, text, _ = self.review(edit["design"], name)
        return None if code == edit["exits"] and edit["says"] in text else f"exit code {code}: {text}"

    def tables(self, name: str) -> str | None:
        edit = EDITS["tables"][name]
        environment = os.environ | {"FENCEPOST_PATCH": name}
        command = [str(self.patched), "check", edit["check"]]
        text = subprocess.run(command, env=environment, capture_output=True, text=True, check=False).stdout
        return None if edit["says"] in " ".join(text.split()) else text

    def mistakes(self, name: str) -> str | None:
        traces = self.folder / name
        code, text, report = self.review(EDITS["mistakes"][name]["design"], name, "--export", str(traces))
        self.fails_its_review[name] = code == 1
        exported = list(traces.glob("*.yaml"))
        missing = text.count("Not exported")
        print(f"      {len(report['differences'])} differences, {len(exported)} traces, {missing} without one")
        if exported and subprocess.run([self.replayer, "replay", traces], capture_output=True, check=False).returncode:
            return "the reference fails an exported trace"
        return None if code == 1 or report["differences"] else f"it passes without a difference: {text}"


def effects(report: Report, change: str) -> set[tuple[str, str]]:
    """What the change fixes and adds. A cause that is the change itself has another name on each route."""
    own = {"patch", change, f"rule-{change.partition('=')[0]}"}
    entries = [one for one in report["verdicts"] + report["fixed"] if one["change"] in ("fixed", "added")]
    causes = {(one["change"], "the change" if one["cause"] in own else one["cause"]) for one in entries}
    return causes | {("cost", one["name"]) for one in report["costs"]}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin-dir", type=Path, default=ROOT / "target/release", help="the unpatched programs")
    parser.add_argument("--effort", type=int, default=3)
    parser.add_argument("--bless", action="store_true", help="record which mistakes fail their review")
    parser.add_argument("part", choices=["edits", "wired", "structure", "tables", "mistakes"])
    parser.add_argument("names", nargs="*", help="only these edits")
    arguments = parser.parse_args()
    if arguments.bless and (arguments.part != "mistakes" or arguments.names):
        parser.error("--bless needs all mistakes")
    if arguments.part == "edits":
        patched_sources()
        print("every edit applies")
        return 0
    names = arguments.names or [*EDITS[arguments.part], *(["refactoring"] if arguments.part == "structure" else [])]
    with tempfile.TemporaryDirectory() as folder:
        reviews = Reviews(arguments.bin_dir.resolve(), arguments.effort, Path(folder))
        check = getattr(reviews, arguments.part)
        failures = [f"{name}: {why}" for name in names if (why := check(name))]
    if arguments.bless:
        result = {"effort": arguments.effort, "fails_its_review": reviews.fails_its_review}
        RESULTS.write_text(json.dumps(result, indent=2) + "\n", encoding="utf-8")
        observations.record("patches", "mistakes", "our models")
    print(*failures, f"{len(names) - len(failures)} of {len(names)} as expected", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
