"""Partition replication (KIP-279, KIP-320, KIP-497, KIP-595, KIP-966), for any number of replicas, epochs and records.

An epoch and an offset identify a record, so a log holds only epochs. Messages are never consumed: a replica can apply
any past version of the metadata, a leader can handle any past fetch, and the controller any past ISR proposal, in any
order and more than once. So a resend needs no step. A deposed leader goes on until it learns of the election. A crash
that loses no record is only a delay.

This file has the state and the steps. `replication_proof.py` has the lemmas and theorems.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Annotated

from logic import Bool, Sort, Step, Term, Variables, below, both, either, implies, no, put, when

Replica = Annotated[Term, Sort("replica", opaque=True)]
Epoch = Annotated[Term, Sort("epoch")]
# A partition epoch.
Version = Annotated[Term, Sort("version")]
Offset = Annotated[Term, Sort("offset")]
Replicas = Callable[[Replica], Bool]
variables = Variables(r=Replica, other=Replica, e=Epoch, w=Epoch, v=Version, o=Offset, later=Offset)
forall, exists = variables.forall, variables.exists


@dataclass(frozen=True)
class Partition:
    # The controller's metadata log, whose versions run from 0 to `version`.
    version: Version
    epoch_of: Callable[[Version], Epoch]
    # The ISR and the eligible leader replicas (ELR). Both can be elected.
    isr: Callable[[Version, Replica], Bool]
    elr: Callable[[Version, Replica], Bool]
    # True if the ISR has min.insync.replicas members.
    enough: Callable[[Version], Bool]
    # An epoch has at most one leader.
    is_leader: Callable[[Epoch, Replica], Bool]
    last_version: Callable[[Epoch], Version]
    # A request to add the replica to this version's ISR was sent. A copy can still arrive after a rejection.
    requested: Callable[[Version, Replica], Bool]
    # A request that was based on this version got INELIGIBLE_REPLICA.
    rejected: Callable[[Version], Bool]

    # Each replica's leader epoch and log.
    epoch: Callable[[Replica], Epoch]
    size: Callable[[Replica], Offset]
    log: Callable[[Replica, Offset], Epoch]
    # The replica's log had this record when it sent a fetch in the first epoch.
    reported: Callable[[Replica, Epoch, Offset, Epoch], Bool]

    # The leader of each epoch. Its log only grows, so the last value also serves for responses in flight.
    began: Callable[[Epoch], Bool]
    first: Callable[[Epoch], Offset]
    end: Callable[[Epoch], Offset]
    served: Callable[[Epoch, Offset], Epoch]
    view: Callable[[Epoch], Version]
    pending: Callable[[Epoch, Replica], Bool]
    position: Callable[[Epoch, Replica], Offset]
    watermark: Callable[[Epoch], Offset]

    # The proof follows one record, and one epoch that may commit it. `start` picks any, and no step reads them.
    commit_epoch: Epoch
    offset: Offset
    record: Epoch


def current(s: Partition) -> Epoch:
    return s.epoch_of(s.version)


def electable(s: Partition, v: Version, r: Replica) -> Bool:
    return either(s.isr(v, r), s.elr(v, r))


def leads(s: Partition, r: Replica) -> Bool:
    return both(s.began(s.epoch(r)), s.is_leader(s.epoch(r), r))


def follows(s: Partition, r: Replica) -> Bool:
    return both(s.began(s.epoch(r)), no(s.is_leader(s.epoch(r), r)))


def last_epoch(s: Partition, r: Replica) -> Epoch:
    return s.log(r, s.size(r) - 1)


def no_divergence(s: Partition, e: Epoch, size: Offset, last: Epoch) -> Bool:
    """The leader has the fetch's last epoch, which ends at or after the fetch offset (KIP-595)."""
    return either(size == 0, exists(lambda o: both(o >= size - 1, o < s.end(e), s.served(e, o) == last)))


def start(s: None, leader: Replica, isr: Replicas, enough: Bool, e: Epoch, o: Offset, w: Epoch) -> Step:
    return when(isr(leader), o >= 0).then(
        version=0,
        isr=lambda v, r: both(v == 0, isr(r)),
        enough=lambda v: both(v == 0, enough),
        is_leader=lambda epoch, r: both(epoch == 0, r == leader),
        epoch=lambda r: -1,
        **dict.fromkeys(["elr", "requested", "rejected", "reported", "began", "pending"], lambda *_: False),
        **dict.fromkeys(["epoch_of", "last_version", "size", "log", "first", "end", "served"], lambda *_: 0),
        **dict.fromkeys(["view", "position", "watermark"], lambda *_: 0),
        commit_epoch=e,
        offset=o,
        record=w,
    )


def publish(s: Partition, e: Epoch, isr: Replicas, elr: Replicas, enough: Bool, allowed: Replicas) -> Step:
    v = s.version + 1
    return when(
        forall(lambda r: implies(either(isr(r), elr(r)), allowed(r))),
        # With enough replicas in sync, the watermark can pass those outside the ISR.
        forall(lambda r: no(both(enough, elr(r)))),
    ).then(
        version=v,
        epoch_of=put(s.epoch_of, v, to=e),
        isr=put(s.isr, v, to=isr),
        elr=put(s.elr, v, to=elr),
        enough=put(s.enough, v, to=enough),
        last_version=put(s.last_version, e, to=v),
    )


def alter(s: Partition, isr: Replicas, elr: Replicas, enough: Bool) -> Step:
    """The controller drops replicas, or applies a request that was based on its current version."""
    v = s.version
    step = publish(s, current(s), isr, elr, enough, lambda r: either(electable(s, v, r), s.requested(v, r)))
    keeps_leader = forall(lambda r: implies(s.is_leader(current(s), r), isr(r)))
    return when(*step.conditions, keeps_leader).then(**step.changes)


def elect(s: Partition, leader: Replica, is_led: Bool, isr: Replicas, elr: Replicas, enough: Bool) -> Step:
    """A clean election, from the ISR or the ELR. It can leave the partition without a leader."""
    e = current(s) + 1
    step = publish(s, e, isr, elr, enough, lambda r: electable(s, s.version, r))
    chosen = put(s.is_leader, e, to=lambda r: both(is_led, r == leader))
    return when(*step.conditions, implies(is_led, isr(leader))).then(**step.changes, is_leader=chosen)


def answer_ineligible(s: Partition) -> Step:
    """INELIGIBLE_REPLICA, which only a request with the current version can get."""
    return when().then(rejected=put(s.rejected, s.version, to=True))


def reject(s: Partition) -> Step:
    """A rejection also raises the version, so the controller accepts no other copy (`rejection_raises_epoch`)."""
    v = s.version
    step = alter(s, lambda r: s.isr(v, r), lambda r: s.elr(v, r), s.enough(v))
    return step.then(**answer_ineligible(s).changes)


def follow(s: Partition, r: Replica, e: Epoch) -> Step:
    return when(s.epoch(r) < e, e <= current(s), no(s.is_leader(e, r))).then(epoch=put(s.epoch, r, to=e))


def lead(s: Partition, r: Replica, v: Version) -> Step:
    """The replica applies its election. It knows no follower's position, because those belong to an epoch."""
    e = s.epoch_of(v)
    return when(below(v, s.version + 1), s.epoch(r) < e, s.is_leader(e, r)).then(
        epoch=put(s.epoch, r, to=e),
        began=put(s.began, e, to=True),
        first=put(s.first, e, to=s.size(r)),
        end=put(s.end, e, to=s.size(r)),
        served=put(s.served, e, to=lambda o: s.log(r, o)),
        view=put(s.view, e, to=v),
    )


def learn(s: Partition, e: Epoch, v: Version) -> Step:
    """Only a newer version ends a pending proposal, because the controller can no longer apply it then."""
    return when(s.began(e), s.view(e) < v, v <= s.version, s.epoch_of(v) == e).then(
        view=put(s.view, e, to=v), pending=put(s.pending, e, to=lambda r: False)
    )


def withdraw(s: Partition, e: Epoch) -> Step:
    """The leader receives the rejection of one copy of its proposal. It knows nothing about the other copies."""
    return when(s.began(e), s.rejected(s.view(e))).then(pending=put(s.pending, e, to=lambda r: False))


def produce(s: Partition, r: Replica) -> Step:
    e, o = s.epoch(r), s.size(r)
    return when(leads(s, r)).then(
        size=put(s.size, r, to=o + 1),
        log=put(s.log, r, o, to=e),
        end=put(s.end, e, to=o + 1),
        served=put(s.served, e, o, to=e),
    )


def send_fetch(s: Partition, r: Replica) -> Step:
    """A leader takes this step too, so that its own log end counts like a follower's."""
    e = s.epoch(r)

    def reported(o: Offset, w: Epoch) -> Bool:
        return either(s.reported(r, e, o, w), both(below(o, s.size(r)), s.log(r, o) == w))

    return when().then(reported=put(s.reported, r, e, to=reported))


def handle_fetch(s: Partition, e: Epoch, r: Replica, size: Offset, last: Epoch) -> Step:
    """The leader takes only fetches of its own epoch (KIP-320). The sender may have moved on and truncated since."""
    was_sent = either(size == 0, s.reported(r, e, size - 1, last))
    return when(s.began(e), was_sent, no_divergence(s, e, size, last)).then(position=put(s.position, e, r, to=size))


def append_next(s: Partition, r: Replica) -> Step:
    e, o = s.epoch(r), s.size(r)
    return when(follows(s, r), o < s.end(e)).then(
        size=put(s.size, r, to=o + 1), log=put(s.log, r, o, to=s.served(e, o))
    )


def copy(s: Partition, r: Replica) -> Step:
    """A follower gets records only once its log no longer diverges."""
    step = append_next(s, r)
    return when(*step.conditions, no_divergence(s, s.epoch(r), s.size(r), last_epoch(s, r))).then(**step.changes)


def truncate(s: Partition, r: Replica, found: Epoch, to: Offset) -> Step:
    """The leader has no epoch after `found` up to the follower's last. The follower truncates to where `found` ends in
    either log (KIP-279)."""
    e, last = s.epoch(r), last_epoch(s, r)
    return when(
        both(follows(s, r), below(to, s.size(r))),
        forall(lambda o: no(both(below(o, s.end(e)), found < s.served(e, o), s.served(e, o) <= last))),
        either(s.log(r, to) > found, to >= s.end(e), s.served(e, to) > last),
    ).then(size=put(s.size, r, to=to))


def request_addition(s: Partition, e: Epoch, r: Replica) -> Step:
    return when(s.began(e), s.position(e, r) >= s.watermark(e)).then(
        pending=put(s.pending, e, r, to=True), requested=put(s.requested, s.view(e), r, to=True)
    )


def propose(s: Partition, e: Epoch, r: Replica) -> Step:
    """An earlier leader may have committed anything below the epoch's first offset, so the follower needs that too."""
    step = request_addition(s, e, r)
    return when(*step.conditions, s.position(e, r) >= s.first(e)).then(**step.changes)


def raise_watermark(s: Partition, e: Epoch, to: Offset) -> Step:
    def has_it(r: Replica) -> Bool:
        return implies(either(s.isr(s.view(e), r), s.pending(e, r)), s.position(e, r) >= to)

    return when(both(s.began(e), to > s.watermark(e)), forall(has_it)).then(watermark=put(s.watermark, e, to=to))


def commit(s: Partition, e: Epoch, to: Offset) -> Step:
    """The leader waits for its ISR and its proposal, and commits nothing below min.insync.replicas (KIP-966)."""
    step = raise_watermark(s, e, to)
    return when(*step.conditions, s.enough(s.view(e))).then(**step.changes)


# Kafka's wrong rules. `answer_ineligible`, `append_next`, `request_addition` and `raise_watermark` are also wrong on
# their own.


def lead_with_old_positions(s: Partition, r: Replica, v: Version, old: Epoch) -> Step:
    """A leader that is elected again keeps its followers' positions."""
    return lead(s, r, v).then(position=put(s.position, s.epoch_of(v), to=lambda other: s.position(old, other)))


def relearn(s: Partition, e: Epoch) -> Step:
    """Metadata that the leader already has clears its pending proposal."""
    return when(s.began(e)).then(pending=put(s.pending, e, to=lambda r: False))


def truncate_to_watermark(s: Partition, r: Replica, own: Offset) -> Step:
    """Before KIP-101. The follower's own watermark can lag by any amount."""
    return when(follows(s, r), below(own, s.size(r))).then(size=put(s.size, r, to=own))
