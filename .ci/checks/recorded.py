"""Compares the rows of a table in model/data/results with a run. A row is a question, a colon and its result."""

import argparse
import re
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[2] / "model/data/results"


def part(text: str) -> slice:
    """`K/N` selects every Nth row, from row K on."""
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError(f"{text} is not a part, such as 2/3")
    return slice(int(found[1]) - 1, None, int(found[2]))


class Table:
    def __init__(self, name: str) -> None:
        self.path = FOLDER / name
        self.rows = dict(line.split(": ", 1) for line in self.path.read_text(encoding="utf-8").splitlines())
        self.compared = self.differences = 0

    def compare(self, question: str, result: str) -> None:
        print(f"{question}: {result}", flush=True)
        self.compared += 1
        if self.rows.get(question) != result:
            print(f"  DIFFERS from the recorded result: {self.rows.get(question)}", flush=True)
            self.differences += 1
        self.rows[question] = result

    def finish(self, questions: list[str], bless: bool) -> int:
        """Returns the exit code. `questions` are those of all parts."""
        stale = sorted(self.rows.keys() - set(questions))
        print(f"{self.compared} rows compared, {self.differences} differ; no longer asked: {stale or 'none'}")
        if bless:
            rows = (f"{question}: {self.rows[question]}\n" for question in questions if question in self.rows)
            self.path.write_text("".join(rows), encoding="utf-8")
        return int(not bless and bool(self.differences or stale or not self.compared))
