"""Unpacks a release's commit, runs commands in it, and reads its files."""

import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
# The folder of today's programs.
BIN = Path(os.environ.get("FENCEPOST_BIN") or ROOT / "target/release").resolve()


def run(folder: Path, *command: str | Path, codes: tuple[int, ...] = (0,)) -> str:
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode not in codes:
        sys.exit(f"{' '.join(map(str, command))}: exit {done.returncode}\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done.stdout


@contextmanager
def checkout(release: str) -> Iterator[Path]:
    """Yields a temporary folder with the files of that commit."""
    with tempfile.TemporaryDirectory() as name:
        run(ROOT, "git", "archive", f"--output={name}/release.tar", release)
        run(Path(name), "tar", "-xf", "release.tar")
        yield Path(name)


def documents(*files: Path) -> Iterator[Any]:
    """Reads YAML files. Every scalar stays text, because YAML 1.1 would read some of our words as flags."""
    loader = yaml.CBaseLoader if yaml.__with_libyaml__ else yaml.BaseLoader
    for file in files:
        yield from filter(None, yaml.load_all(file.read_bytes(), loader))
