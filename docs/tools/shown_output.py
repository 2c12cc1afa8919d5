"""Compare a command's output with the part of it that a page shows.

A line `...` stands for any number of lines, and ` ...` at the end of a line for the rest of that line.
Times and memory figures may differ.
"""

import re
from itertools import groupby

ELLIPSIS = "..."
MEASUREMENT = re.compile(
    r"""
    [ ]*\b                  # The padding depends on the figure's width.
    (?:\d+\.\d[ ]+)?        # The table of `check` has a bare number of seconds before the memory.
    \d[\d.,]*[ ](?:s|MB)\b  # A time or a memory figure.
    """,
    re.VERBOSE,
)


def agrees(shown: str, actual: str) -> bool:
    """Return true if the page's line stands for the actual one."""
    shown, actual = MEASUREMENT.sub("#", shown), MEASUREMENT.sub("#", actual)
    if shown.endswith(f" {ELLIPSIS}"):
        return actual.startswith(shown.removesuffix(ELLIPSIS))
    return shown == actual


def best_start(passage: list[str], actual: list[str]) -> int:
    """Return the first position at which the most lines of the passage agree."""
    return max(range(len(actual) + 1), key=lambda start: sum(map(agrees, passage, actual[start:], strict=False)))


def corrected(shown: list[str], actual: list[str]) -> list[str]:
    """Return `shown` if it is a true excerpt of `actual`, and otherwise a true excerpt with the same gaps."""
    if not shown:
        return actual
    parts = [list(lines) for _, lines in groupby(shown, key=lambda line: line == ELLIPSIS)]
    result: list[str] = []
    for index, passage in enumerate(parts):
        if ELLIPSIS in passage:
            result += passage
            continue
        is_last = index == len(parts) - 1
        # Skip the lines that the gap before this passage stands for. The last passage must end where the output does.
        if index > 0:
            actual = actual[-len(passage) :] if is_last else actual[best_start(passage, actual) :]
        found = actual if is_last else actual[: len(passage)]
        # A line that agrees keeps its text, so that a new measurement does not change the page.
        result += [old if agrees(old, new) else new for old, new in zip(passage, found, strict=False)]
        result += found[len(passage) :]
        actual = actual[len(found) :]
    return result
