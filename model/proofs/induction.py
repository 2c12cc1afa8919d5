"""Checks a proof: its obligations with Z3, and its example and refutations on concrete values."""

from collections.abc import Iterator, Sequence

import z3  # type: ignore  # It has no annotations, and the linters run without it.
from logic import Bool, Sort, Term, finite, no, solver_sort
from proof import Lemma, NotAllowedError, Proof, Refutation, Rule, State, Theorem, after, signatures, states_of

# Z3 counts its own operations, so a busy machine gets the same verdict. The hardest obligation needs under a tenth.
EFFORT = 10_000_000
# Z3 rarely finds a model of a false obligation, so it gets less for those.
EFFORT_IF_FALSE = 400_000
TIMEOUT_MS = 60_000


def unknowns(declared: dict[str, list[Sort]], prefix: str) -> dict[str, Term]:
    def unknown(name: str, sorts: Sequence[Sort]) -> Term:
        make = z3.Function if len(sorts) > 1 else z3.Const
        return make(prefix + name, *map(solver_sort, sorts))

    return {name: unknown(name, sorts) for name, sorts in declared.items()}


def verdict(facts: Sequence[Bool], goal: Bool, effort: int = EFFORT) -> str:
    """Returns "unsat" if the goal follows from the facts."""
    solver = z3.SimpleSolver()
    solver.set(rlimit=effort, timeout=TIMEOUT_MS)
    solver.add(*facts, no(goal))
    return str(solver.check())


class Obligations:
    """The formulas of one proof about an arbitrary state."""

    def __init__(self, proof: Proof) -> None:
        self.proof = proof
        self.state = proof.state(**unknowns(signatures(proof.state), "state."))
        self.lemmas = {lemma.name: lemma.holds(self.state) for lemma in proof.lemmas}

    def kept(self, rule: Rule, lemmas: Sequence[Lemma], effort: int) -> Iterator[tuple[Lemma, str]]:
        is_start = rule.__annotations__["s"] is None
        before = None if is_start else self.state
        step = rule(before, **unknowns(signatures(rule), "argument."))
        state = after(self.proof.state, before, step.changes)
        for lemma in lemmas:
            known = [] if is_start else [self.lemmas[name] for name in [lemma.name, *lemma.uses]]
            yield lemma, verdict([*known, *step.conditions], lemma.holds(state), effort)

    def implied(self, theorem: Theorem) -> str:
        return verdict([self.lemmas[name] for name in theorem.uses], theorem.holds(self.state))


def unproved(proof: Proof, obligations: Obligations) -> Iterator[str]:
    for rule in [proof.start, *proof.steps]:
        for lemma, found in obligations.kept(rule, proof.lemmas, EFFORT):
            if found != "unsat":
                yield f"{rule.__name__} may break the lemma {lemma.name} (Z3: {found})"
    for theorem in proof.theorems:
        if (found := obligations.implied(theorem)) != "unsat":
            yield f"the lemmas may not imply {theorem.name} (Z3: {found})"


def vacuous(proof: Proof) -> Iterator[str]:
    taken, rules = {call[0] for call in proof.example}, {proof.start, *proof.steps}
    yield from (f"the example does not take {rule.__name__}" for rule in rules - taken)
    yield from (f"the example takes {rule.__name__}, which is no step of the proof" for rule in taken - rules)
    with finite(proof.universe):
        states = list(states_of(proof.state, proof.example))
        unmet = [theorem.name for theorem in proof.theorems if not any(map(theorem.premise, states))]
        # This also compares the two ways of evaluating the specification.
        claims: list[Lemma | Theorem] = [*proof.lemmas, *proof.theorems]
        false = [claim.name for claim in claims if not all(map(claim.holds, states))]
    yield from (f"the example does not reach the premise of {name}" for name in unmet)
    yield from (f"the example violates {name}" for name in false)


def first_breach(proof: Proof, states: Sequence[State]) -> tuple[int, Lemma] | None:
    for number, state in enumerate(states):
        for lemma in proof.lemmas:
            if not lemma.holds(state):
                return number, lemma
    return None


def not_refuted(proof: Proof, obligations: Obligations, refutation: Refutation) -> Iterator[str]:
    """The path must violate its theorems, and Z3 must fail on the first lemma that it breaks."""
    theorems = {theorem.name: theorem for theorem in proof.theorems}
    with finite(proof.universe):
        states = list(states_of(proof.state, refutation.path))
        kept = [name for name in refutation.theorems if name not in theorems or theorems[name].holds(states[-1])]
        breach = first_breach(proof, states)
    yield from (f"the path of {refutation.name} does not violate {name}" for name in kept)
    if breach is None:
        yield f"the path of {refutation.name} breaks no lemma"
        return
    number, lemma = breach
    rule = refutation.path[number][0]
    for _, found in obligations.kept(rule, [lemma], EFFORT_IF_FALSE):
        if found == "unsat" or rule in [proof.start, *proof.steps]:
            yield f"{rule.__name__} breaks {lemma.name} on the path of {refutation.name}, but counts as proved"


def failures(proof: Proof) -> list[str]:
    obligations = Obligations(proof)
    found = list(unproved(proof, obligations))
    # Without a refutation, a statement that says only "true" would pass.
    refuted = {name for refutation in proof.refutations for name in refutation.theorems}
    found += [f"no wrong rule refutes {theorem.name}" for theorem in proof.theorems if theorem.name not in refuted]
    try:
        found += vacuous(proof)
        for refutation in proof.refutations:
            found += not_refuted(proof, obligations, refutation)
    except NotAllowedError as error:
        found.append(f"a path cannot be taken: {error}")
    return found


def summary(proof: Proof) -> str:
    count = (len(proof.steps) + 1) * len(proof.lemmas) + len(proof.theorems)
    return f"{len(proof.theorems)} statements, {count} obligations, {len(proof.refutations)} wrong rules refuted"
