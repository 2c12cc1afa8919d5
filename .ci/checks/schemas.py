"""Checks that the JSON Schemas of traces accept every valid trace, and reject invalid ones.

The valid traces are the project's own, the examples of the tests, and random ones that a test of the format writes.
That test program also checks that the schemas are current, and that the reader rejects the same invalid traces.
"""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import jsonschema_rs
import yaml

FIXTURES = Path("fixtures")
VALIDATORS = {
    path.name.removesuffix(".schema.json"): jsonschema_rs.Draft202012Validator(json.loads(path.read_text()))
    for path in (FIXTURES / "schema").glob("*.schema.json")
}


def write_samples(folder: Path) -> None:
    command = [
        "cargo",
        "test",
        "--release",
        "--workspace",
        "--quiet",
        "--test",
        "format",
        "the_samples_for_the_schemas",
    ]
    subprocess.run(command, env=os.environ | {"FENCEPOST_SAMPLES": str(folder)}, stdout=subprocess.DEVNULL, check=True)


def rejected_traces(folder: Path, pattern: str) -> Iterator[str]:
    paths = sorted(folder.glob(pattern))
    print(f"{len(paths)} files in {folder / pattern}")
    if not paths:
        yield f"{folder} has no traces"
    for path in paths:
        for trace in yaml.load_all(path.read_text(), yaml.CSafeLoader):
            for error in VALIDATORS[trace["protocol"]].iter_errors(trace):
                yield f"{path}: {error.message} at {error.instance_path}"


def accepted_edits() -> Iterator[str]:
    for what, protocol, before, after in yaml.safe_load((FIXTURES / "tests/schema/broken.yaml").read_text()):
        example = (FIXTURES / f"tests/examples/{protocol}.yaml").read_text()
        if VALIDATORS[protocol].is_valid(yaml.load(example.replace(before, after, 1), yaml.CSafeLoader)):
            yield f"the schema of {protocol} accepts {what}"


def main() -> int:
    with tempfile.TemporaryDirectory() as samples:
        write_samples(Path(samples))
        problems = [
            *rejected_traces(FIXTURES / "generated", "**/*.yaml"),
            *rejected_traces(FIXTURES / "written", "**/*.yaml"),
            *rejected_traces(FIXTURES / "tests/examples", "*.yaml"),
            *rejected_traces(FIXTURES / "tests/schema", "function.yaml"),
            *rejected_traces(Path(samples), "*.yaml"),
            *accepted_edits(),
        ]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
