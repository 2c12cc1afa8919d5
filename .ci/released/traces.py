"""Checks that a release's built-in traces still exist and pass."""

import hashlib
import json
import shutil
import sys
import tempfile
from functools import cache
from pathlib import Path
from typing import Any

from checkout import ROOT, documents, run
from corrected import LATEST, require_corrected

# The releases up to 046fefef have two further folders of traces.
HOMES = [f"fixtures/{home}{version}" for home in ("generated", "written") for version in ("", "-v1")]


class Replays:
    """Replays each distinct file once. It keeps the results before any correction, because those differ by release."""

    def __init__(self, conformance: Path) -> None:
        self.conformance = conformance
        # For the hash of a file, the id of each of its traces, and whether that trace passed.
        self.results: dict[bytes, dict[str, bool]] = {}

    def of_release(self, old: Path) -> list[tuple[str, bool]]:
        hashes = {file: hashlib.sha256(file.read_bytes()).digest() for file in trace_files(old)}
        new = [file for file, digest in hashes.items() if digest not in self.results]
        passed = self.passing(old, new) if new else set()
        for file in new:
            ids = [trace["id"] for trace in documents(file) if "id" in trace]
            self.results[hashes[file]] = {name: name in passed for name in ids}
        return [result for digest in hashes.values() for result in self.results[digest].items()]

    def passing(self, old: Path, files: list[Path]) -> set[str]:
        with tempfile.TemporaryDirectory() as name:
            for file in files:
                copy = name / file.relative_to(old)
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(file, copy)
            report = run(Path(name), self.conformance, "replay", "--format=json", "fixtures", codes=(0, 1))
        return {trace["id"] for trace in json.loads(report)["traces"] if trace["verdict"] == "passed"}


def trace_files(root: Path) -> list[Path]:
    return [file for home in HOMES for file in (root / home).rglob("*.yaml")]


def without_notes(value: object) -> object:
    if isinstance(value, dict):
        return {key: without_notes(part) for key, part in value.items() if key != "note"}
    return [without_notes(part) for part in value] if isinstance(value, list) else value


def variant_and_mutant(trace: dict[str, Any]) -> dict[str, object]:
    """Returns the design of a built-in trace in the keys that it had before version 2 of the format."""
    design = trace.get("design", trace)
    return {"variant": design["variant"], "mutant": design.get("mutants", [trace.get("mutant")])[0]}


@cache
def inputs_and_answers(root: Path) -> dict[str, object]:
    """Returns each trace by its id, without its format version and the text that only describes it."""
    prose = dict.fromkeys(["schema", "title", "origin", "rests_on", "holds_for", "design", "role"])
    traces = (trace for trace in documents(*trace_files(root)) if "id" in trace)
    return {trace["id"]: without_notes(trace | variant_and_mutant(trace) | prose) for trace in traces}


def check(release: str, old: Path, replays: Replays) -> None:
    results = replays.of_release(old)
    current = inputs_and_answers(ROOT)
    if lost := {name for name, _ in results} - current.keys():
        sys.exit(f"trace ids were removed: {sorted(lost)}")
    # Expectation lists name a trace's steps and messages, so a trace must stay as it is, even if both forms pass.
    if release == LATEST:
        changed = {(name, "") for name, text in inputs_and_answers(old).items() if current[name] != text}
        require_corrected(release, changed, "these traces changed")
    require_corrected(release, {(name, "") for name, passed in results if not passed}, "these traces no longer pass")
