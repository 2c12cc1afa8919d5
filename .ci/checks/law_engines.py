"""The law `engines`: every search gives the explicit search's verdicts and paths, and its shortcuts pass `audit`.

The cases are random questions and, in turn with them, rows of the matrix, whose counts each engine must also give.
"""

from collections.abc import Iterator

from designs import read
from law import Case, Judged, play
from models import CHECKER, model_names
from questions import Json, Protocol, check, run

QUESTION_STATES = 20_000
AUDITED_STATES = 5_000
# A case takes rows up to this many states in all.
ROW_STATES = 150_000
# Every fifth question about a model has a mutant.
MUTANT_PERIOD = 5
# The models with a lean search, and the property that it does not check.
LEAN = {"replication": "P6c", "controller": ""}


def results(verdicts: list[Json], skipped: str = "") -> object:
    exercised = [name for name in verdicts[0]["exercised"] if name != skipped]
    return exercised, [(one["property"], one["path"]) for one in verdicts[1:] if one["property"] != skipped]


def questions(model: str, case: Case) -> Iterator[Judged]:
    drawn = Protocol.read(CHECKER, model).draw(CHECKER, case.dice, mutant=case.number % MUTANT_PERIOD == 0)
    question = f"{drawn}:walks=0,0,0"
    audit = run(CHECKER, "audit", question, f"--states={AUDITED_STATES}", codes=(0, 1))
    yield Judged("audit", f"audit {question}\n{audit.stdout}" if audit.returncode else "")
    # Only the lean search runs with a budget of `any`, and `audit` has compared it with the full search's first levels.
    if model == "controller" and "=any" in question:
        return
    explicit = check(CHECKER, question, "--engine=fencepost", f"--state-limit={QUESTION_STATES}")
    if explicit[0]["found"] != "holds":
        return
    engines = {"stateright": "", "symbolic": ""} | ({"lean": LEAN[model]} if model in LEAN else {})
    for engine, skipped in engines.items():
        other = check(CHECKER, question, f"--engine={engine}")
        # After a violation by a step that reads two actors, the symbolic search counts fewer states.
        is_counted = engine == "lean" or len(explicit) > 1 or other[0]["unique"] == explicit[0]["unique"]
        is_same = is_counted and results(other, skipped) == results(explicit, skipped)
        # The explicit search stands in where the symbolic one does not apply.
        if other[0]["engine"] != "fencepost":
            yield Judged(engine, "" if is_same else f"check {question} --engine {engine}")


def rows(model: str, case: Case) -> Iterator[Judged]:
    every = [row for row in read(f"model/matrix/{model}.yaml")["rows"] if "simulated" not in row]
    names = []
    room = ROW_STATES
    for row in case.dice.sample(every, len(every)):
        if row["unique"] <= room:
            names.append(row["configuration"])
            room -= row["unique"]

    def verdicts(engine: str) -> list[list[object]]:
        keys = ["configuration", "property", "found", "path", "exercised", "not_exercised", "differences"]
        return [[verdict.get(key) for key in keys] for verdict in check(CHECKER, *names, f"--engine={engine}")]

    explicit = verdicts("fencepost")
    for engine in "stateright", "symbolic":
        for ours, theirs in zip(explicit, verdicts(engine), strict=True):
            yield Judged("rows", "" if ours == theirs else f"the engine {engine} differs:\n{ours}\n{theirs}")


def engines(case: Case) -> Iterator[Judged]:
    model, case = case.turn(model_names())
    kind, case = case.turn([rows, questions, questions, questions])
    return kind(model, case)


if __name__ == "__main__":
    play("engines", engines, "rows", "audit", "stateright", "symbolic")
