"""Links the proof of fencing to the model `fencing`."""

from collections.abc import Hashable, Iterator, Sequence
from typing import Any, NamedTuple

import fencing as spec
from link import Assumption, Json, Link, bits, case
from logic import Universe
from proof import NotAllowedError, only

ABSENT = -1


class Member(NamedTuple):
    epoch: int
    owned: int
    since: tuple[int, ...]
    target: int


class Group(NamedTuple):
    target_epoch: int
    members: tuple[Member, ...]
    # The commit that each partition has staged.
    staged: tuple[int, ...]


class Commit(NamedTuple):
    slot: int
    epoch: int
    partitions: int
    id: int
    # A transactional commit shows its acceptance in `Group.staged` instead.
    is_stored: bool


class FencingLink(Link):
    proof, protocol = spec.PROOF, "fencing"
    fixed = "assignment-epoch-owned"
    designs = (
        {"commit_check=assignment-epoch-owned": "late-commit-after-second-revocation"},
        {"current_epoch=checked-while-behind": "late-commit-after-second-revocation"},
    )
    more = ("static-return:rule.static_leave=keeps-epochs",)
    assumptions = (
        Assumption(
            "commits-what-it-held",
            "fencing/kafka-4.4/general:targets=2:commits=1:give_ups=1:assign_step=true"
            ":rule.current_epoch=checked-while-behind",
            path="0/0/3/5/2/0/0/2/1/0/0/0/0/0/2/4/3/4/5/3/2/0/0/5",
        ),
        Assumption("new-id-after-leave", "fencing/fixed/general:members=1:statics=a:leaves=1:returns=1"),
        Assumption(
            "replaced-ids-stay-out",
            "fencing/fixed/general:members=1:outside=1:statics=a:give_ups=1:leaves=2:restarts=1",
            states=3000,
        ),
        Assumption("no-lost-writes", "fencing/fixed/general:members=1:outside=1:fail_overs=1"),
        Assumption("one-release", "fencing/fixed/general:members=1:fail_overs=1:other=4.2"),
    )

    def view(self, state: Json) -> Group:
        now = state["actors"]["broker"]["now"]
        members = (
            Member(member["epoch"], member["assigned"] | member["pending"], tuple(member["since"]), target)
            for member, target in zip(now["members"], now["target"], strict=True)
        )
        return Group(now["assignment_epoch"], tuple(members), tuple(now["staged"]))

    def hint(self, action: Json, events: list[str]) -> Hashable:
        kind, content = case(action)
        name, commit = case(content["msg"]) if kind == "Deliver" else ("", {})
        if name == "TxnCommit" or "OffsetStored" in events and name == "Commit":
            return Commit(commit["slot"], commit["epoch"], commit["partitions"], commit["id"], name == "Commit")
        return next((event for event in ["FailOverToOtherRelease", "FailOver"] if event in events), None)

    @staticmethod
    def looks_ahead(action: Json) -> bool:
        return "Deliver" in action

    def universe(self, views: Sequence[Group]) -> Universe:
        slots = self.bounds["members"] * (1 + self.bounds["restarts"])
        return {"member": range(slots), "partition": range(self.bounds["partitions"] + self.bounds["other_partitions"])}

    def start(self, view: Group) -> None:
        # Any other rule must accept no more than the fixed variant's.
        trusts = (self.rules["commit_check"], self.rules["current_epoch"]) == (
            "assignment-epoch",
            "checked-while-behind",
        )
        self.take(
            spec.start, spec.WHILE_BEHIND if trusts else spec.ALWAYS, self.rules["static_leave"] == "keeps-epochs"
        )
        self.change_to(view)

    def step(self, before: Group, hint: Any, after: Group) -> None:
        self.assume("one-release", hint != "FailOverToOtherRelease")
        self.assume("no-lost-writes", hint != "FailOver" or before[:2] == after[:2])
        if isinstance(hint, Commit):
            for partition in bits(hint.partitions):
                if hint.is_stored or after.staged[partition] == hint.id:
                    self.judge(hint.slot, hint.epoch, partition)
        if before[:2] != after[:2]:
            self.change_to(after)

    def judge(self, slot: int, epoch: int, partition: int) -> None:
        s = self.state
        if not spec.accepts(s, slot, epoch, partition):
            is_trusted = s.check == spec.WHILE_BEHIND and s.is_member(slot) and epoch == s.epoch(slot) == s.target_epoch
            self.assume("commits-what-it-held", not is_trusted)
            raise NotAllowedError("the model accepts a commit that the proof's check rejects")

    def change_to(self, view: Group) -> None:
        self.change_ids(view)
        if view.target_epoch != self.state.target_epoch:
            self.take(spec.new_target, view.target_epoch, lambda m, p: p in bits(view.members[m].target))
        for slot, member in enumerate(view.members):
            if member.epoch != ABSENT:
                self.reconcile(slot, member)

    def change_ids(self, view: Group) -> None:
        s, slots = self.state, range(len(view.members))
        gone = [slot for slot in slots if s.is_member(slot) and view.members[slot].epoch == ABSENT]
        new = [slot for slot in slots if not s.is_member(slot) and view.members[slot].epoch != ABSENT]
        self.assume("replaced-ids-stay-out", not any(s.replaced(slot) for slot in new))
        if gone and new:
            self.assume("replaced-ids-stay-out", s.reached(new[0]) == spec.NEVER)
            return self.take(spec.return_with_new_id, gone[0], new[0])
        for slot in gone:
            self.take(spec.remove, slot)
        for slot in new:
            self.take(spec.join, slot)

    def reconcile(self, slot: int, member: Member) -> None:
        s, is_away = self.state, member.epoch == spec.AWAY
        if s.epoch(slot) == spec.AWAY and not is_away:
            self.assume("new-id-after-leave", s.leave_keeps_epochs)
            self.take(spec.return_with_same_id, slot)
        had = {p for p in range(len(member.since)) if s.owns(slot, p)}
        has = set(bits(member.owned))
        # A new assignment epoch shows that a partition was released and granted again.
        kept = {p for p in had & has if is_away or s.assignment_epoch(slot, p) == member.since[p]}
        if had != kept:
            self.take(spec.release, slot, only(*(had - kept)))
        if is_away:
            self.take(spec.leave_temporarily, slot)
        elif has != kept or self.state.epoch(slot) != member.epoch:
            self.take(spec.advance, slot, only(*(has - kept)))

    def differences(self, view: Group) -> Iterator[str]:
        s = self.state
        for slot, member in enumerate(view.members):
            partitions = range(len(member.since))
            if member.epoch != (s.epoch(slot) if s.is_member(slot) else ABSENT):
                yield "a member epoch"
            if bits(member.target) != [p for p in partitions if s.target(slot, p)]:
                yield "the target"
            owned = {p: s.assignment_epoch(slot, p) for p in partitions if s.owns(slot, p)}
            if owned != {p: member.since[p] for p in bits(member.owned)}:
                yield "a member's partitions"
