"""Follows a Stateright model's graph with a proof's own steps.

A link translates each transition into zero or more steps, and then compares the proof's state with the model's. The
translation is not trusted: if it is wrong, a step's condition or the comparison fails.
"""

import itertools
import json
import subprocess
from abc import ABC, abstractmethod
from collections import defaultdict, deque
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, ClassVar

from logic import Term, Universe, finite
from proof import NotAllowedError, Proof, Rule, State, take

ROOT = Path(__file__).resolve().parents[2]
# A theorem's rules are changes to this variant.
BASELINE = "kafka-4.4"
# Enough for the three deliveries that a property can look ahead.
LOOK_AHEAD_STATES = 150

Json = Any
# The part of a model's state that the proof describes.
View = Any


class BrokenAssumptionError(Exception):
    """The model did something that the theorem excludes. The argument is the assumption's name."""


@dataclass(frozen=True)
class Assumption:
    name: str
    # A configuration in which the link must report it, within so many states after the path.
    broken_by: str
    states: int = 100
    path: str = "0"


class Link(ABC):
    """The translation for one configuration. `state` is the proof's state, which `take` advances."""

    proof: ClassVar[Proof]
    protocol: ClassVar[str]
    assumptions: ClassVar[Sequence[Assumption]]
    # Each set of rules under which the theorem holds. A rule, as KEY=VALUE, maps to a finding that needs it.
    designs: ClassVar[Sequence[Mapping[str, str]]]
    # The fixed variant. The designs must follow the proof in the bounds of its default configurations.
    fixed: ClassVar[str]
    # Further bounds in which they must, because those reach other steps.
    more: ClassVar[Sequence[str]] = ()
    # Bounds that the theorem covers and the link cannot follow. They are searched instead.
    searched: ClassVar[Sequence[str]] = ()

    def __init__(self, bounds: Json, rules: Json) -> None:
        self.bounds, self.rules = bounds, rules
        self.state: State = None
        self.instance = 0
        self.taken: set[str] = set()

    @abstractmethod
    def view(self, state: Json) -> View: ...

    @abstractmethod
    def hint(self, action: Json, events: list[str]) -> Hashable:
        """What the translation needs to know about a transition, besides the two views."""

    @abstractmethod
    def universe(self, views: Sequence[View]) -> Universe:
        """Covers every value in the views, so that a quantifier's finite range changes no result."""

    @abstractmethod
    def start(self, view: View) -> None:
        """Reaches the model's initial state from the proof's."""

    @abstractmethod
    def step(self, before: View, hint: Any, after: View) -> None: ...

    @abstractmethod
    def differences(self, view: View) -> Iterator[str]: ...

    @classmethod
    def question(cls, bounds: str, rules: Iterable[str]) -> str:
        """The baseline with these rules and no others."""
        return ":rule.".join([f"{cls.protocol}/{BASELINE}/{bounds}", *rules])

    @staticmethod
    def can_follow(configuration: str) -> bool:
        return True

    @staticmethod
    def looks_ahead(action: Json) -> bool:
        """True if a property can fail before this action, because it judges what the action would do."""
        return False

    def instances(self) -> range:
        """A proof that follows one key runs once for each."""
        return range(1)

    def take(self, rule: Rule, *arguments: Term) -> None:
        assert rule is self.proof.start or rule in self.proof.steps, rule
        self.state = take(self.proof.state, self.state, rule, *arguments)
        self.taken.add(rule.__name__)

    def assume(self, name: str, holds: object) -> None:
        assert any(assumption.name == name for assumption in self.assumptions), name
        if not holds:
            raise BrokenAssumptionError(name)


@dataclass
class Outcome:
    """Nothing is followed beyond a failure or a broken assumption."""

    transitions: int = 0
    taken: set[str] = field(default_factory=set)
    broken: set[str] = field(default_factory=set)
    # Each message, with the actions of a shortest path to it.
    failures: dict[str, list[Json]] = field(default_factory=dict)


class Graph:
    """The output of `audit --print-graph`. Equal views share a number."""

    def __init__(self, kind: type[Link], lines: Iterator[str], violation_after: int | None) -> None:
        header = json.loads(next(lines))
        self.link = kind(header["bounds"], header["rules"])
        numbers: dict[View, int] = {}
        self.view_of: list[int] = []
        # A walk can repeat a step, so each is stored under its line.
        self.steps: dict[int, dict[str, tuple[Hashable, int]]] = defaultdict(dict)
        count = itertools.count()
        for line in lines:
            value = json.loads(line)
            if isinstance(value, dict):
                self.view_of.append(numbers.setdefault(self.link.view(value), len(numbers)))
            else:
                source, target, action, events = value
                if violation_after is None or next(count) < violation_after or self.link.looks_ahead(action):
                    self.steps[source][line] = (self.link.hint(action, events), target)
        self.views = list(numbers)


class Search:
    """Visits each pair of a model's state and a proof's state. They differ in number, because a proof has history."""

    def __init__(self, graph: Graph, outcome: Outcome) -> None:
        self.graph, self.link, self.outcome = graph, graph.link, outcome
        self.parents: dict[tuple[int, int], tuple[tuple[int, int], str] | None] = {}
        self.numbers: dict[State, int] = {}
        self.states: list[State] = []
        self.known: dict[tuple[int, int, Hashable, int], int | None] = {}
        self.linked: set[str] = set()

    def actions_to(self, pair: tuple[int, int]) -> list[Json]:
        actions: list[Json] = []
        while parent := self.parents[pair]:
            pair, line = parent
            actions.insert(0, json.loads(line)[2])
        return actions

    def arrive(self, view: View) -> int:
        for difference in self.link.differences(view):
            raise NotAllowedError(f"the proof and the model differ in {difference}")
        number = self.numbers.setdefault(self.link.state, len(self.states))
        if number == len(self.states):
            self.states.append(self.link.state)
        return number

    def translate(self, pair: tuple[int, int], line: str) -> int | None:
        (source, number), graph = pair, self.graph
        hint, target = graph.steps[source][line]
        key = (number, graph.view_of[source], hint, graph.view_of[target])
        if key not in self.known:
            self.known[key], self.link.state = None, self.states[number]
            try:
                self.link.step(graph.views[key[1]], hint, graph.views[key[3]])
                self.known[key] = self.arrive(graph.views[key[3]])
            except BrokenAssumptionError as error:
                self.outcome.broken.add(str(error))
            except NotAllowedError as error:
                self.outcome.failures.setdefault(str(error), [*self.actions_to(pair), json.loads(line)[2]])
        return self.known[key]

    def run(self) -> None:
        self.link.state = None
        try:
            self.link.start(self.graph.views[0])
            first = (0, self.arrive(self.graph.views[0]))
        except BrokenAssumptionError as error:
            return self.outcome.broken.add(str(error))
        except NotAllowedError as error:
            return self.outcome.failures.update({str(error): []})
        self.parents[first], queue = None, deque([first])
        while queue:
            pair = queue.popleft()
            for line, (_, target) in self.graph.steps[pair[0]].items():
                number = self.translate(pair, line)
                if number is not None:
                    self.linked.add(line)
                    if (target, number) not in self.parents:
                        self.parents[target, number] = (pair, line)
                        queue.append((target, number))


def follow(
    kind: type[Link], model: str, configuration: str, states: int, path: str = "0", *, only_violation: bool = False
) -> Outcome:
    """Links `path`, the next `states` states, and the random walks in the configuration's name.

    With `only_violation`, it links just the steps that the violation at the end of `path` consists of.
    """
    command = [model, "audit", "--print-graph", configuration, f"--states={states}", f"--path={path}"]
    lines = subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()
    graph, outcome = Graph(kind, iter(lines), path.count("/") if only_violation else None), Outcome()
    linked: set[str] = set()
    with finite(graph.link.universe(graph.views)):
        for instance in graph.link.instances():
            graph.link.instance = instance
            search = Search(graph, outcome)
            search.run()
            linked |= search.linked
    outcome.transitions, outcome.taken = len(linked), graph.link.taken
    return outcome


def follow_violation(kind: type[Link], model: str, configuration: str, path: str) -> Outcome:
    states = LOOK_AHEAD_STATES if kind.looks_ahead({"Deliver": None}) else 1
    return follow(kind, model, configuration, states, path, only_violation=True)


def described(configuration: str, outcome: Outcome) -> Iterator[str]:
    for message, actions in outcome.failures.items():
        steps = "".join(f"\n    {json.dumps(action)[:200]}" for action in actions)
        yield f"{configuration}: {message}, after{steps or ' no step'}"


def bounds_of(configuration: str) -> str:
    return configuration.split("/", 2)[2]


def case(value: Json) -> tuple[str, Json]:
    """The name and the content of a serialised Rust enum."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def bits(mask: int) -> list[int]:
    return [bit for bit in range(mask.bit_length()) if mask >> bit & 1]
