"""Keeps the versions that each row of an experiment's stored result has measured, in model/data/results/versions.json.

An entry has our version, the subject with its version, and the date. That of a demo also has the hash of its source.
As a program, this records one row: observations.py EXPERIMENT ROW SUBJECT.
"""

import datetime
import fcntl
import hashlib
import json
import re
import sys
import tomllib
from functools import cache
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
VERSIONS = ROOT / "model/data/results/versions.json"
# Stands for the hash of a demo whose recorded run had an earlier source.
EARLIER_SOURCE = "earlier"
# The first group is a literal, a word or a sign. A comment has no group.
JAVA_TOKEN = re.compile(r'''//[^\n]*|/\*.*?\*/|(""".*?"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\w+|\S)''', re.DOTALL)

Entry = dict[str, str]


def read(experiment: str) -> dict[str, Entry]:
    rows: dict[str, Entry] = json.loads(VERSIONS.read_text(encoding="utf-8"))[experiment]
    return rows


def record(experiment: str, row: str, subject: str, *, source: str = "", is_partial: bool = False) -> None:
    """A partial run keeps some of the row's earlier results, so the row then also keeps their versions."""
    own = tomllib.loads((ROOT / "Cargo.toml").read_text(encoding="utf-8"))["workspace"]["package"]["version"]
    entry = {"fencepost": own, "subject": subject, "date": datetime.date.today().isoformat()}
    if source:
        entry["source"] = source
    with Path(__file__).open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        experiments = json.loads(VERSIONS.read_text(encoding="utf-8"))
        earlier = experiments[experiment].get(row)
        if is_partial and earlier:
            for key in "fencepost", "subject":
                entry[key] = " and ".join(dict.fromkeys([*earlier[key].split(" and "), entry[key]]))
        experiments[experiment][row] = entry
        save(VERSIONS, experiments)


def save(file: Path, groups: dict[str, dict[str, Entry]]) -> None:
    """Writes one line per row."""
    blocks = []
    for name, rows in sorted(groups.items()):
        lines = (f"    {json.dumps(row)}: {json.dumps(entry)}" for row, entry in sorted(rows.items()))
        blocks.append(f'  "{name}": {{\n' + ",\n".join(lines) + "\n  }")
    draft = file.with_suffix(".tmp")
    draft.write_text("{\n" + ",\n".join(blocks) + "\n}\n", encoding="utf-8")
    draft.replace(file)


def demo_file(demo: str) -> Path:
    """Finds the file as the script `demo` does."""
    name = demo.title().replace("-", "")
    scenario = HERE / f"demos/{name}.java"
    return scenario if scenario.exists() else HERE / f"cluster-demos/dev/fencepost/broker/demo/Demo{name}.java"


@cache
def tokens(file: Path) -> list[str]:
    return list(filter(None, JAVA_TOKEN.findall(file.read_text(encoding="utf-8"))))


def source_hash(demo: str) -> str:
    """Covers the demo's class, and the classes in the same folder that it uses. Comments and layout do not count."""
    files = [demo_file(demo)]
    beside = {file.stem: file for file in files[0].parent.glob("*.java")}
    for file in files:
        files += [beside[word] for word in dict.fromkeys(tokens(file)) if word in beside and beside[word] not in files]
    text = " ".join(token for file in files for token in tokens(file))
    return hashlib.sha256(text.encode()).hexdigest()[:12]


if __name__ == "__main__":
    record(*sys.argv[1:])
