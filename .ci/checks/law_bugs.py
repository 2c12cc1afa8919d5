"""The law `bugs`: a bug's name means the same in `check`, `export` and `replay`.

checked   A search by its name finds it.
releases  Its traces fail on the first release with it, and pass with its fix, whatever other bugs remain.
exported  What `export` writes keeps the rule in `exported.py`.
twin      Its exported test never contradicts `replay NAME`; see `twins.py`.
"""

import json
import shutil
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import exported
import route
import twins
from law import Case, Judged, play
from models import CHECKER, REPLAYER
from route import Bug

INDEX = json.loads(route.INDEX.read_text())


def exits_with(rule: str, codes: tuple[int, ...], *command: str) -> Judged:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    problem = f"{' '.join(command)} exits with {done.returncode}\n{done.stdout[-2000:]}{done.stderr}"
    return Judged(rule, "" if done.returncode in codes else problem)


def releases(bug: Bug) -> Iterator[Judged]:
    if not bug.traces and bug.name not in INDEX:
        return
    if bug.name not in route.untraced():
        yield exits_with("releases", (0,), REPLAYER, "replay", bug.name)
    if len(set(bug.releases)) < 2:
        return
    # The reference does not cover the oldest releases in every protocol, and then exits with 2.
    first = (2,) if bug.is_withdrawn else (1, 2)
    for variant, codes in zip([*bug.releases, "latest", bug.fixed], [first, (0,), (0,), (0,)], strict=True):
        yield exits_with("releases", codes, REPLAYER, "replay", *(bug.tickets or [bug.name]), "--variant", variant)


def is_modelled(bug: Bug) -> bool:
    command = [CHECKER, "show", bug.name, "--format=yaml"]
    shown = subprocess.run(command, capture_output=True, text=True, check=False)
    return "no model has stored steps" not in shown.stderr


def bugs(case: Case) -> Iterator[Judged]:
    limits = [Bug(name) for name, _, _ in exported.limits()]
    bug = case.among([*route.known_bugs(), *limits])
    needs_test = False
    if bug not in limits:
        yield from releases(bug)
        if is_modelled(bug):
            yield exits_with("checked", (0,), CHECKER, "check", bug.name, "--threads=1")
            has_fix = bool(bug.rule) or not bug.is_finding
            needs_test = has_fix and bug.name not in route.untraced()
    programs = Path(shutil.which(CHECKER) or CHECKER).parent
    problems = exported.problems(programs, bug.name, needs_test=needs_test)
    yield Judged("exported", "\n".join(f"{bug.name}: {problem}" for problem in problems))
    with tempfile.TemporaryDirectory() as folder:
        for twin in twins.export(programs, Path(folder), [bug.name]):
            yield Judged("twin", "\n".join(twins.problems_on_reference(programs, [twin], Counter())))


if __name__ == "__main__":
    play("bugs", bugs, "checked", "releases", "exported", "twin")
