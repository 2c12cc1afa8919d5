"""What a proof consists of, and how its steps run on concrete values."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import product
from typing import Any, get_args, get_type_hints

from logic import TRUTH, Bool, Sort, Step, Term, Universe, values

# An instance of a specification's frozen dataclass. The fields' annotations give their sorts.
State = Any
# Takes a state and annotated parameters. A step that begins a path gets `None`, and sets every field.
Rule = Callable[..., Step]
# A rule and its arguments.
Call = tuple[Any, ...]


@dataclass(frozen=True)
class Lemma:
    """One part of the inductive invariant."""

    name: str
    holds: Callable[[State], Bool]
    # The other lemmas that the solver gets. With all of them, it can instantiate their quantifiers without end.
    uses: Sequence[str] = ()


@dataclass(frozen=True)
class Theorem:
    """Holds in every reachable state. The solver derives it from the lemmas in `uses`."""

    name: str
    holds: Callable[[State], Bool]
    uses: Sequence[str]
    # True in a state about which the theorem says something.
    premise: Callable[[State], Bool]
    # The ids of the model's properties that follow from it.
    covers: Sequence[str] = ()


@dataclass(frozen=True)
class Refutation:
    """A path that takes a wrong rule, and ends in a state that violates each of `theorems`."""

    name: str
    theorems: Sequence[str]
    path: Sequence[Call]


@dataclass(frozen=True)
class Proof:
    """`example` is a path that takes every step and reaches every premise. All paths run within `universe`."""

    name: str
    state: type
    start: Rule
    steps: Sequence[Rule]
    lemmas: Sequence[Lemma]
    theorems: Sequence[Theorem]
    universe: Universe
    example: Sequence[Call]
    refutations: Sequence[Refutation]

    @property
    def covered(self) -> set[str]:
        return {name for theorem in self.theorems for name in theorem.covers}


@cache
def signatures(owner: Any) -> dict[str, list[Sort]]:
    """The sorts of a state's fields or a rule's parameters. A function has its arguments' sorts, then its result's."""

    def sorts(hint: Any) -> list[Sort]:
        if hasattr(hint, "__metadata__"):
            return [hint.__metadata__[0]]
        arguments, result = get_args(hint)
        return [part.__metadata__[0] for part in [*arguments, result]]

    hints = get_type_hints(owner, include_extras=True)
    return {name: sorts(hint) for name, hint in hints.items() if name not in ("s", "return")}


def after(kind: type, state: State, changes: dict[str, Term]) -> State:
    return kind(**changes) if state is None else replace(state, **changes)


class Table:
    """A function on the finite universe. It is 0 or false elsewhere. Equal tables make equal states."""

    def __init__(self, function: Callable[..., Term], sorts: Sequence[Sort]) -> None:
        points = product(*(values(sort) for sort in sorts[:-1]))
        self.entries = {point: value for point in points if (value := function(*point))}
        self.default = False if sorts[-1] is TRUTH else 0
        self.hash = hash(frozenset(self.entries.items()))

    def __call__(self, *point: int) -> Term:
        return self.entries.get(point, self.default)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Table) and self.entries == other.entries

    def __hash__(self) -> int:
        return self.hash

    def __repr__(self) -> str:
        return repr(self.entries)


class NotAllowedError(Exception):
    """A concrete step is not one of the proof's."""


def take(kind: type, state: State, rule: Rule, *arguments: Term) -> State:
    """Takes a step inside `finite`."""
    step = rule(state, *arguments)
    for number, holds in enumerate(step.conditions, 1):
        if not holds:
            shown = ", ".join("..." if callable(argument) else str(argument) for argument in arguments)
            raise NotAllowedError(f"{rule.__name__}({shown}) fails its condition {number}")
    fields = signatures(kind)
    changes = {name: Table(new, fields[name]) if len(fields[name]) > 1 else new for name, new in step.changes.items()}
    return after(kind, state, changes)


def states_of(kind: type, path: Sequence[Call]) -> Iterator[State]:
    state = None
    for call in path:
        state = take(kind, state, *call)
        yield state


def only(*elements: int) -> Callable[[int], bool]:
    """A set, as an argument of a step."""
    return frozenset(elements).__contains__
