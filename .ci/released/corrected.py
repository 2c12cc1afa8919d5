"""Compares changed results with the corrections that corrected.txt lists."""

import fnmatch
import re
import sys

from checkout import HERE

# The releases' commits, the oldest first.
RELEASES: list[str] = re.findall(r"^\[(\w+)\]$", (HERE / "corrected.txt").read_text(), re.MULTILINE)
LATEST = RELEASES[-1]


def require_corrected(release: str, changes: set[tuple[str, str]], what: str) -> None:
    """A result may differ from the release's only if corrected.txt lists it. A change is a name and a field."""
    text = (HERE / "corrected.txt").read_text().partition(f"[{release}]\n")[2]
    entries = [line.split() for line in text.splitlines() if line and line[0] not in "#["]

    def is_listed(name: str, field: str) -> bool:
        globs = (entry[0] for entry in entries if entry[1:] == [field])
        return [name] in entries or any(fnmatch.fnmatchcase(name, glob) for glob in globs)

    if missing := sorted(f"{name} {field}" for name, field in changes if not is_listed(name, field)):
        sys.exit(f"{what} since {release}, but corrected.txt does not list them:\n" + "\n".join(missing))
