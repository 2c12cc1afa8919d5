"""The loop that plays every seeded law. A law is a function of one case, which is a seed and a number.

LAW_SEED     the seed (default: 1)
LAW_CASES    the loop plays at least the cases from 0 up to this number (default: 1)
LAW_SECONDS  it then goes on until this time is used (default: 0)
LAW_CASE     it plays only this case
"""

import itertools
import os
import random
import sys
import time
import traceback
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple


class Judged(NamedTuple):
    """One comparison that a case has made. `problem` is empty if the rule held."""

    rule: str
    problem: str = ""


class Case:
    def __init__(self, seed: int, number: int, branch: str = "") -> None:
        self.seed = seed
        self.number = number
        # The turns that led to this case, so that two lists are not drawn in step.
        self.branch = branch
        self.dice = random.Random(f"{seed}{branch}/{number}")

    def turn[T](self, options: Sequence[T]) -> tuple[T, Case]:
        """The options take turns. Returns this case's option, and a case that counts only the turns of that option."""
        number, index = divmod(self.number, len(options))
        return options[index], Case(self.seed, number, f"{self.branch}/{index}")

    def among[T](self, items: Iterable[T]) -> T:
        """The seed shuffles the items, so the first cases take each of them once."""
        shuffled = list(items)
        random.Random(f"{self.seed}{self.branch}").shuffle(shuffled)
        return shuffled[self.number % len(shuffled)]

    def tool_seed(self) -> int:
        """A seed for a program."""
        return self.dice.randrange(2**30)


def numbers() -> Iterator[int]:
    if only := os.environ.get("LAW_CASE"):
        yield int(only)
        return
    least = int(os.environ.get("LAW_CASES", "1"))
    end = time.monotonic() + int(os.environ.get("LAW_SECONDS", "0"))
    yield from itertools.takewhile(lambda number: number < least or time.monotonic() < end, itertools.count())


def judgements(law: Callable[[Case], Iterable[Judged]], case: Case) -> Iterator[Judged]:
    """A case that raises an error, or gives up, fails with its number, and does not stop the later cases."""
    try:
        yield from law(case)
    except (Exception, SystemExit):
        yield Judged("the case ends", traceback.format_exc(limit=-2))


def play(name: str, law: Callable[[Case], Iterable[Judged]], *required: str) -> None:
    """Plays the law and exits. A run of several cases fails unless it has judged each of the `required` rules."""
    seed = int(os.environ.get("LAW_SEED", "1"))
    counts: Counter[str] = Counter()
    played = 0
    problems = 0
    for number in numbers():
        played += 1
        for rule, problem in judgements(law, Case(seed, number)):
            counts[rule] += 1
            if problem:
                problems += 1
                print(f"BROKEN: {rule}", *problem.strip().splitlines(), sep="\n    ")
                print(f"  Repeat it with: LAW_SEED={seed} LAW_CASE={number} bash .ci/run {name}", flush=True)
    if missing := [rule for rule in required if not counts[rule] and not os.environ.get("LAW_CASE")]:
        problems += 1
        print(f"No case has judged this: {', '.join(missing)}")
    judged = ", ".join(f"{rule}: {count}" for rule, count in counts.items())
    print(f"{played} cases of the seed {seed}, {problems} problems ({judged})")
    sys.exit(1 if problems else 0)
