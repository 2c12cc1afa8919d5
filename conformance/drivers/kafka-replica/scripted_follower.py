"""The follower that replicates from a running broker in a trace that is judged by its outcome.

It reacts as Kafka's does (`AbstractFetcherThread`), so a wrong response costs it the same records.
"""

import time

from clients import Clients
from fetch_sessions import FollowerSession
from node import DIVERGING_FETCH
from peers import ScriptedReplica
from records import Record
from vocabulary import Refused
from wire import Json

# A leader may send an empty response or a passing error. The follower repeats its request this often, at this interval.
ATTEMPTS, WAIT_MS = 10, 250
# Kafka's follower retries after every other error.
DECISIVE_ERRORS = ("OFFSET_OUT_OF_RANGE", "FENCED_LEADER_EPOCH")


class ScriptedFollower:
    def __init__(self, replica: ScriptedReplica, node: int, clients: Clients) -> None:
        self.replica, self.node, self.clients = replica, node, clients
        self.kept_below, self.session = replica.log_end(), FollowerSession()

    def replicate(self, rounds: int, leaders_log: list[Record]) -> None:
        """`leaders_log` decides only whether news is worth waiting for."""
        is_truncating, empty_responses = self.clients.versions["Fetch"] < DIVERGING_FETCH, 0
        for _ in range(rounds):
            if is_truncating and self.replica.log:
                is_truncating = not self.truncate_by(self.call("offset_for_leader_epoch", epoch=self.last_epoch()))
                continue
            is_truncating, is_behind = False, self.replica.log != leaders_log
            empty_responses += not self.fetch(is_behind)
            # A leader may read its high watermark before it counts the fetch, so only the second response has it.
            if empty_responses > (0 if is_behind else 1):
                break
        self.clients.close(self.session, self.node)

    def read_all(self, known_end: int) -> list[Record]:
        """Without a last fetched epoch, a bug in the broker's own check for divergence cannot change the result."""
        while True:
            end = self.replica.log_end()
            reply = self.call("fetch", end < known_end, offset=end, last_fetched_epoch=-1, session=self.session)
            if "error" in reply:
                raise Refused(reply["error"])
            if not (found := [it for it in reply.get("records", []) if it.offset >= end]):
                self.clients.close(self.session, self.node)
                return self.replica.log
            self.replica.log += found

    def fetch(self, is_behind: bool) -> bool:
        """Return false if the response had no news."""
        replica, end = self.replica, self.replica.log_end()
        reply = self.call("fetch", is_behind, offset=end, last_fetched_epoch=self.last_epoch(), session=self.session)
        if "error" in reply:
            self.truncate(self.call("list_offsets", timestamp="latest")["offset"])
        elif "diverging" in reply:
            self.truncate_by(reply["diverging"])
        else:
            replica.log += reply["records"]
            replica.high_watermark = min(reply.get("high_watermark", replica.high_watermark), replica.log_end())
            return bool(reply["records"])
        return True

    def truncate_by(self, end: Json) -> bool:
        """Return true if the leader need not be asked again (KIP-279)."""
        if end["end_offset"] < 0 or end["epoch"] < 0:
            self.truncate(self.replica.high_watermark if end["end_offset"] < 0 else end["end_offset"])
            return True
        epoch, own_end = self.replica.end_of(end["epoch"])
        is_common: bool = epoch == end["epoch"]
        self.truncate(min(own_end, end["end_offset"]) if is_common else own_end)
        return is_common

    def truncate(self, offset: int) -> None:
        self.replica.log = [record for record in self.replica.log if record.offset < offset]
        self.replica.high_watermark = min(self.replica.high_watermark, offset)
        self.kept_below = min(self.kept_below, offset)

    def last_epoch(self) -> int:
        return self.replica.log[-1].epoch if self.replica.log else -1

    def call(self, kind: str, awaits_news: bool = False, **fields: object) -> Json:
        fields |= {"current_leader_epoch": self.replica.leader_epoch, "max_wait_ms": WAIT_MS if awaits_news else 0}
        for attempt in range(ATTEMPTS):
            next_attempt = time.monotonic() + WAIT_MS / 1000
            reply = self.clients.call_leader(kind, fields, self.node)
            is_passing_error = "error" in reply and reply["error"] not in DECISIVE_ERRORS
            if not is_passing_error and not (awaits_news and reply.get("records") == []):
                break
            if attempt > 0:
                time.sleep(max(0, next_attempt - time.monotonic()))
        if "error" in reply and (kind, reply["error"]) != ("fetch", "OFFSET_OUT_OF_RANGE"):
            raise Refused(reply["error"])
        return reply
