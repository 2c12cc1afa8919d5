"""Offset commit fencing (KIP-848, KIP-1251), for any number of members, partitions, targets and delayed commits.

The state is the coordinator's. A commit can name any member id, epoch and partition, and can arrive at any time, so the
theorems judge every commit that the coordinator would accept.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Annotated

from logic import Bool, Number, Sort, Step, Term, Variables, both, choose, either, implies, no, put, when
from proof import Lemma, Proof, Refutation, Theorem, only

Member = Annotated[Term, Sort("member", opaque=True)]
Partition = Annotated[Term, Sort("partition", opaque=True)]
Epoch = Annotated[Term, Sort("epoch")]
Partitions = Callable[[Partition], Bool]
Assignment = Callable[[Member, Partition], Bool]
variables = Variables(m=Member, other=Member, p=Partition, e=Epoch)
forall, exists = variables.forall, variables.exists

NEVER = -1
AWAY = -2
# When a commit with the current member epoch needs ownership.
ALWAYS, WHILE_BEHIND, NOT_AT_ALL = range(3)


@dataclass(frozen=True)
class Group:
    # The rules. They never change, and the proof holds for each choice that `start` allows.
    check: Number
    leave_keeps_epochs: Bool

    target_epoch: Epoch
    target: Assignment
    is_member: Callable[[Member], Bool]
    epoch: Callable[[Member], Epoch]
    # Assigned, or pending revocation.
    owns: Assignment
    assignment_epoch: Callable[[Member, Partition], Epoch]

    # History, which the coordinator does not store.
    # The highest epoch that this id has had.
    reached: Callable[[Member], Epoch]
    # The value of `reached` when another id last advanced with the partition. No earlier commit has a higher epoch.
    outdated: Callable[[Member, Partition], Epoch]
    # The true assignment epoch, which a temporary leave does not reset.
    granted: Callable[[Member, Partition], Epoch]
    # The last member epoch in which this id owned the partition.
    held: Callable[[Member, Partition], Epoch]
    replaced: Callable[[Member], Bool]


def accepts(s: Group, m: Member, e: Epoch, p: Partition) -> Bool:
    """The commit check. Under WHILE_BEHIND, it includes the assumption `commits-what-it-held`."""
    trusts = either(s.check == NOT_AT_ALL, both(s.check == WHILE_BEHIND, s.epoch(m) == s.target_epoch))
    is_owner = both(s.owns(m, p), s.assignment_epoch(m, p) <= e, e <= s.epoch(m))
    return both(s.is_member(m), either(is_owner, both(trusts, e == s.epoch(m), e > 0, s.held(m, p) == e)))


def empty_group(s: None, check: Number, leave_keeps_epochs: Bool) -> Step:
    return when().then(
        check=check,
        leave_keeps_epochs=leave_keeps_epochs,
        target_epoch=0,
        **dict.fromkeys(["target", "is_member", "owns", "replaced"], lambda *_: False),
        **dict.fromkeys(["epoch", "assignment_epoch", "granted"], lambda *_: 0),
        **dict.fromkeys(["reached", "outdated", "held"], lambda *_: NEVER),
    )


def start(s: None, check: Number, leave_keeps_epochs: Bool) -> Step:
    return when(either(check == ALWAYS, check == WHILE_BEHIND)).then(
        **empty_group(s, check, leave_keeps_epochs).changes
    )


def is_exclusive(assignment: Assignment) -> Bool:
    return forall(lambda m, other, p: implies(both(assignment(m, p), assignment(other, p)), m == other))


def new_target(s: Group, epoch: Epoch, target: Assignment) -> Step:
    """The assignor can return anything that gives no partition to two members."""
    only_members = forall(lambda m, p: implies(target(m, p), s.is_member(m)))
    return when(epoch > s.target_epoch, is_exclusive(target), only_members).then(target_epoch=epoch, target=target)


def join(s: Group, m: Member) -> Step:
    """An id that left or was removed can join again, but one that was replaced cannot (`replaced-ids-stay-out`)."""
    return when(no(s.is_member(m)), no(s.replaced(m))).then(
        is_member=put(s.is_member, m, to=True), epoch=put(s.epoch, m, to=0)
    )


def release(s: Group, m: Member, released: Partitions) -> Step:
    """The member epoch stays the same, as between two revocations since Kafka 4.2."""
    return when(s.is_member(m)).then(owns=put(s.owns, m, to=lambda p: both(s.owns(m, p), no(released(p)))))


def advance_at_once(s: Group, m: Member, received: Partitions) -> Step:
    """A wrong rule: the member does not wait until the previous owners have released its partitions."""
    epoch = s.target_epoch

    def owned(p: Partition) -> Bool:
        return either(s.owns(m, p), received(p))

    def dated(old: Callable[[Member, Partition], Epoch], chosen: Partitions) -> Callable[..., Epoch]:
        return put(old, m, to=lambda p: choose(chosen(p), epoch, old(m, p)))

    return when(
        both(s.is_member(m), s.epoch(m) != AWAY, epoch > 0),
        forall(lambda p: implies(owned(p), s.target(m, p))),
    ).then(
        epoch=put(s.epoch, m, to=epoch),
        owns=put(s.owns, m, to=owned),
        assignment_epoch=dated(s.assignment_epoch, received),
        reached=put(s.reached, m, to=epoch),
        outdated=lambda other, p: choose(both(other != m, owned(p)), s.reached(other), s.outdated(other, p)),
        granted=dated(s.granted, received),
        held=dated(s.held, owned),
    )


def advance(s: Group, m: Member, received: Partitions) -> Step:
    """The member takes the target's epoch once it owns nothing else, and receives free partitions of its target."""
    step = advance_at_once(s, m, received)
    are_free = forall(lambda other, p: no(both(received(p), s.owns(other, p))))
    return when(*step.conditions, are_free).then(**step.changes)


def remove(s: Group, m: Member) -> Step:
    """A leave request or a timeout."""
    return when(s.is_member(m)).then(
        is_member=put(s.is_member, m, to=False),
        owns=put(s.owns, m, to=lambda p: False),
        target=put(s.target, m, to=lambda p: False),
    )


def leave_temporarily(s: Group, m: Member) -> Step:
    kept = put(s.assignment_epoch, m, to=lambda p: choose(s.leave_keeps_epochs, s.assignment_epoch(m, p), 0))
    return when(s.is_member(m)).then(epoch=put(s.epoch, m, to=AWAY), assignment_epoch=kept)


def return_after_reset(s: Group, m: Member) -> Step:
    """Kafka's wrong rule: a static member returns with its own id, whatever the leave did to its assignment epochs."""
    return when(s.is_member(m), s.epoch(m) == AWAY).then(epoch=put(s.epoch, m, to=0))


def return_with_same_id(s: Group, m: Member) -> Step:
    """Needs the rule `static_leave=keeps-epochs`. Otherwise it breaks the assumption `new-id-after-leave`."""
    step = return_after_reset(s, m)
    return when(*step.conditions, s.leave_keeps_epochs).then(**step.changes)


def return_with_new_id(s: Group, old: Member, new: Member) -> Step:
    """The new id takes over the target, the partitions and their assignment epochs."""

    def moved(assignment: Assignment) -> Assignment:
        return put(put(assignment, old, to=lambda p: False), new, to=lambda p: assignment(old, p))

    return when(
        both(s.is_member(old), s.epoch(old) == AWAY, no(s.is_member(new))),
        both(s.reached(new) == NEVER, no(s.replaced(new))),
    ).then(
        target=moved(s.target),
        owns=moved(s.owns),
        is_member=put(put(s.is_member, old, to=False), new, to=True),
        epoch=put(s.epoch, new, to=0),
        assignment_epoch=put(s.assignment_epoch, new, to=lambda p: s.assignment_epoch(old, p)),
        granted=put(s.granted, new, to=lambda p: s.assignment_epoch(old, p)),
        replaced=put(s.replaced, old, to=True),
    )


def epochs_are_ordered(s: Group) -> Bool:
    def of(m: Member, p: Partition) -> Bool:
        return both(
            both(s.reached(m) >= NEVER, s.reached(m) <= s.target_epoch),
            both(s.outdated(m, p) <= s.reached(m), s.held(m, p) <= s.reached(m)),
            both(s.assignment_epoch(m, p) >= 0, s.assignment_epoch(m, p) <= s.target_epoch),
            s.granted(m, p) <= s.target_epoch,
        )

    return both(s.target_epoch >= 0, forall(of))


def members_are_current(s: Group) -> Bool:
    return both(
        forall(lambda m, p: implies(either(s.owns(m, p), s.target(m, p)), s.is_member(m))),
        forall(lambda m: no(both(s.is_member(m), s.replaced(m)))),
    )


def target_is_uncontested(s: Group) -> Bool:
    def of(m: Member, p: Partition) -> Bool:
        claims = either(s.target(m, p), both(s.held(m, p) == s.target_epoch, no(s.replaced(m))))
        return implies(claims, s.outdated(m, p) < s.target_epoch)

    return forall(of)


def holder_has_no_rival(s: Group) -> Bool:
    def of(m: Member, other: Member, p: Partition) -> Bool:
        is_rival = both(other != m, either(s.target(other, p), s.owns(other, p)))
        return no(both(s.held(m, p) == s.target_epoch, no(s.replaced(m)), is_rival))

    return forall(of)


def assignment_epochs_fence(s: Group) -> Bool:
    def of(m: Member, p: Partition) -> Bool:
        is_intact = both(s.owns(m, p), either(s.epoch(m) != AWAY, s.leave_keeps_epochs))
        epoch = s.assignment_epoch(m, p)
        return implies(is_intact, both(epoch > s.outdated(m, p), epoch == s.granted(m, p)))

    return forall(of)


LEMMAS = [
    Lemma("rule", lambda s: either(s.check == ALWAYS, s.check == WHILE_BEHIND)),
    # Every epoch is copied from a target's, and those only rise.
    Lemma("ordered", epochs_are_ordered),
    # Removal and replacement clear everything that an id has.
    Lemma("members", members_are_current),
    # Only free partitions are granted.
    Lemma("one owner", lambda s: is_exclusive(s.owns), ["members"]),
    # The assignor promises it, and a replacement moves a target as a whole.
    Lemma("one target", lambda s: is_exclusive(s.target), ["members"]),
    # An owner at the target's epoch has the partition in that target, so no other member gets it before the next.
    Lemma("no rival", holder_has_no_rival, ["ordered", "members", "one owner", "one target"]),
    # So nobody else has received a member's target partitions since the target was computed.
    Lemma("uncontested", target_is_uncontested, ["ordered", "members", "one owner", "one target", "no rival"]),
    # A grant takes the target's epoch, which is therefore above that of every commit from before another's grant.
    Lemma("fence", assignment_epochs_fence, ["ordered", "members", "one owner", "uncontested"]),
]


def of_accepted(claim: Callable[[Group, Member, Epoch, Partition], Bool]) -> Callable[[Group], Bool]:
    return lambda s: forall(lambda m, e, p: implies(accepts(s, m, e, p), claim(s, m, e, p)))


def has_changed_hands(s: Group) -> Bool:
    """A member that lost a partition to another has it again, and can commit it."""
    return exists(lambda m, e, p: both(s.outdated(m, p) > 0, accepts(s, m, e, p)))


ALL = [lemma.name for lemma in LEMMAS]
THEOREMS = [
    Theorem("one-owner-per-partition", lambda s: is_exclusive(s.owns), ALL, has_changed_hands, ["S1"]),
    Theorem(
        "no-zombie-commit",
        of_accepted(
            lambda s, m, e, p: both(s.is_member(m), forall(lambda other: implies(s.owns(other, p), other == m)))
        ),
        ALL,
        has_changed_hands,
        ["S3", "S3'", "S11"],
    ),
    # A commit that was created before another member received the partition is rejected, even if the partition returns.
    Theorem("no-stale-commit", of_accepted(lambda s, m, e, p: e > s.outdated(m, p)), ALL, has_changed_hands),
    Theorem(
        "no-commit-before-assignment",
        of_accepted(lambda s, m, e, p: implies(s.owns(m, p), e >= s.granted(m, p))),
        ALL,
        has_changed_hands,
        ["S7"],
    ),
]

A, B, C = range(3)
T0 = only(0)


def give_to(member: int) -> Assignment:
    return lambda m, p: m == member


A_OWNS = [(join, A), (join, B), (new_target, 1, give_to(A)), (advance, A, T0)]
B_TAKES_OVER = [(new_target, 2, give_to(B)), (release, A, T0), (advance, B, T0)]
A_REGAINS = [(new_target, 3, give_to(A)), (release, B, T0), (advance, A, T0)]
THERE_AND_BACK = [*A_OWNS, *B_TAKES_OVER, *A_REGAINS, (leave_temporarily, A)]

PROOF = Proof(
    "fencing",
    Group,
    start,
    [new_target, join, release, advance, remove, leave_temporarily, return_with_same_id, return_with_new_id],
    LEMMAS,
    THEOREMS,
    universe={"member": [A, B, C], "partition": [0], "epoch": range(AWAY, 5)},
    example=[
        (start, WHILE_BEHIND, True),
        *THERE_AND_BACK,
        (return_with_same_id, A),
        (advance, A, only()),
        (leave_temporarily, A),
        (return_with_new_id, A, C),
        (advance, C, only()),
        (remove, B),
    ],
    refutations=[
        # Kafka accepts the current member epoch without ownership.
        Refutation("late-commit", ["no-zombie-commit"], [(empty_group, NOT_AT_ALL, True), *A_OWNS, *B_TAKES_OVER]),
        Refutation(
            "commit-after-rejoin",
            ["no-zombie-commit"],
            [(empty_group, NOT_AT_ALL, True), *A_OWNS, (remove, A), (join, A), (advance, A, only()), *B_TAKES_OVER],
        ),
        Refutation(
            "static-return",
            ["no-stale-commit", "no-commit-before-assignment"],
            [(start, ALWAYS, False), *THERE_AND_BACK, (return_after_reset, A), (advance, A, only())],
        ),
        Refutation(
            "granted-at-once",
            ["one-owner-per-partition"],
            [(start, ALWAYS, False), *A_OWNS, (new_target, 2, give_to(B)), (advance_at_once, B, T0)],
        ),
    ],
)
