"""The vocabulary of the specifications: sorts, connectives, quantifiers and steps.

Each connective builds a Z3 formula, except inside `finite`, where it computes with Python values. So the solver, the
example paths and the links all run the same text.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import product
from typing import Annotated, Any

import z3  # type: ignore  # It has no annotations, and the linters run without it.

# A Z3 expression or a Python value.
Term = Any


@dataclass(frozen=True)
class Sort:
    """A kind of value. An opaque sort has only equality, and any number of elements. The others are integers."""

    name: str
    opaque: bool = False


TRUTH = Sort("truth")
Bool = Annotated[Term, TRUTH]
Number = Annotated[Term, Sort("number")]

Universe = Mapping[str, Sequence[int]]
_universes: list[Universe] = []


@contextmanager
def finite(universe: Universe) -> Iterator[None]:
    """Evaluates formulas directly. `universe` lists the values of each sort, by its name."""
    _universes.append(universe)
    try:
        yield
    finally:
        _universes.pop()


def values(sort: Sort) -> Sequence[int]:
    return _universes[-1][sort.name]


def solver_sort(sort: Sort) -> Any:
    return z3.BoolSort() if sort is TRUTH else z3.DeclareSort(sort.name) if sort.opaque else z3.IntSort()


def both(*terms: Bool) -> Bool:
    return all(terms) if _universes else z3.And(*terms)


def either(*terms: Bool) -> Bool:
    return any(terms) if _universes else z3.Or(*terms)


def no(term: Bool) -> Bool:
    return not term if _universes else z3.Not(term)


def implies(premise: Bool, conclusion: Bool) -> Bool:
    return not premise or conclusion if _universes else z3.Implies(premise, conclusion)


def choose(condition: Bool, then: Term, otherwise: Term) -> Term:
    return (then if condition else otherwise) if _universes else z3.If(condition, then, otherwise)


def below(number: Term, end: Term) -> Bool:
    return both(number >= 0, number < end)


def put(function: Callable[..., Term], *key: Term, to: Term) -> Callable[..., Term]:
    """Changes a function where its first arguments equal `key`. `to` is a value, or a function of the others."""

    def changed(*arguments: Term) -> Term:
        rest = arguments[len(key) :]
        is_key = both(*(one == other for one, other in zip(arguments, key, strict=False)))
        return choose(is_key, to(*rest) if rest else to, function(*arguments))

    return changed


class Variables:
    """Quantifies over a function's parameters. Each parameter's name must be declared here, with its sort."""

    def __init__(self, **declared: Any) -> None:
        self.sorts: dict[str, Sort] = {name: kind.__metadata__[0] for name, kind in declared.items()}

    def forall(self, body: Callable[..., Bool]) -> Bool:
        return self._quantify(body, all, z3.ForAll)

    def exists(self, body: Callable[..., Bool]) -> Bool:
        return self._quantify(body, any, z3.Exists)

    def _quantify(self, body: Callable[..., Bool], fold: Callable[[Any], bool], bind: Any) -> Bool:
        names = body.__code__.co_varnames[: body.__code__.co_argcount]
        if _universes:
            return fold(body(*point) for point in product(*(values(self.sorts[name]) for name in names)))
        bound = [z3.FreshConst(solver_sort(self.sorts[name]), name) for name in names]
        return bind(bound, body(*bound))


@dataclass
class Step:
    """The conditions of a step, and the new values of the fields that it changes."""

    conditions: tuple[Bool, ...]
    changes: dict[str, Term] = field(default_factory=dict)

    def then(self, **changes: Term) -> Step:
        return Step(self.conditions, self.changes | changes)


def when(*conditions: Bool) -> Step:
    return Step(conditions)
