"""Finds the long checks that an edit concerns, from the `inputs` of their entries."""

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from items import Check
from release import PROSE
from values import read

NAMED_INPUTS = ".ci/inputs.yaml"
# The variables of tools.sh that stand for folders.
FOLDERS = {"$drivers": "conformance/drivers", "$evidence": "conformance/evidence"}


def git(*arguments: str) -> str:
    done = subprocess.run(["git", *arguments], capture_output=True, text=True, errors="replace", check=False)
    if done.returncode != 0:
        sys.exit(f"git {' '.join(arguments)}: {done.stderr.strip()}")
    return done.stdout


def default_base() -> str:
    """The branch into which the edit will be merged: the upstream branch if there is one, and otherwise `main`."""
    branch = git("rev-parse", "--symbolic-full-name", "HEAD").strip()
    return git("for-each-ref", "--format=%(upstream:short)", branch).strip() or "main"


def changed_files(base: str) -> list[PurePosixPath]:
    """The files that were committed, edited, deleted or created since this branch left `base`."""
    tracked = git("diff", "--name-only", "--no-renames", "-z", "--merge-base", base, "--")
    untracked = git("ls-files", "--others", "--exclude-standard", "-z")
    return [PurePosixPath(name) for name in (tracked + untracked).split("\0") if name]


def expanded(inputs: list[str]) -> Iterator[str]:
    """Replaces each name from inputs.yaml by its patterns."""
    for entry in inputs:
        if re.fullmatch("[A-Z_]+", entry):
            yield from expanded(read(NAMED_INPUTS)[entry])
        else:
            yield entry


def patterns(item: Check) -> list[str]:
    """The item's declared inputs, and the files that its script names."""
    script = item.run
    for variable, folder in FOLDERS.items():
        script = script.replace(variable, folder)
    named = [word for word in re.findall(r"[\w.-]+(?:/[\w.-]+)+", script) if Path(word).is_file()]
    return [pattern.replace("{}", item.subject) for pattern in expanded(item.inputs)] + named


def is_within(file: PurePosixPath, pattern: str) -> bool:
    return file.full_match(pattern) or file.full_match(f"{pattern}/**")


def concerned(items: list[Check], files: list[PurePosixPath]) -> list[Check]:
    """The items that read one of the files."""
    code = [file for file in files if file.suffix != PROSE]
    wanted = {item.name: patterns(item) for item in items}
    all_patterns = {pattern for own in wanted.values() for pattern in own}
    edited = {pattern for pattern in all_patterns if any(is_within(file, pattern) for file in code)}

    def is_concerned(item: Check) -> bool:
        has_edited_page = any(is_within(file, page) for page in item.pages for file in files)
        return has_edited_page or not edited.isdisjoint(wanted[item.name])

    return [item for item in items if is_concerned(item)]
