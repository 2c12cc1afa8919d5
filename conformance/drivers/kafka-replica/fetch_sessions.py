"""Both ends of a fetch session (KIP-227), in which requests and responses leave out the unchanged partitions."""

import itertools
from collections.abc import Callable
from dataclasses import dataclass, field

from vocabulary import CODES
from wire import Json

# The session epochs of a full request that opens a session, and of one that opens none. Both close the old session.
INITIAL, FINAL = 0, -1


class FollowerSession:
    """Kafka's `FetchSessionHandler`, for one partition. A leader without sessions gets only full requests."""

    def __init__(self) -> None:
        self.id, self.epoch = 0, INITIAL
        self.topics: list[Json] = []

    def request(self, body: Json) -> Json:
        is_known = self.epoch != INITIAL and body["Topics"] == self.topics
        self.topics = body["Topics"]
        return body | {"SessionId": self.id, "SessionEpoch": self.epoch, "Topics": [] if is_known else self.topics}

    def receive(self, body: Json) -> None:
        self.id = 0 if body.get("ErrorCode") else body.get("SessionId", 0)
        self.epoch = self.epoch + 1 if self.id else INITIAL


# A topic's name or id, and a partition.
Key = tuple[str | None, bytes | None, int]


@dataclass
class Cached:
    next_epoch: int = 1
    asked: dict[Key, Json] = field(default_factory=dict)
    # The high watermark in each partition's last response, or None after an error.
    reported: dict[Key, int | None] = field(default_factory=dict)

    def update(self, body: Json) -> None:
        for topic in body["Topics"]:
            self.asked |= {key_of(topic, asked["Partition"]): asked for asked in topic["Partitions"]}
        for topic in body.get("ForgottenTopicsData", []):
            for index in topic["Partitions"]:
                self.asked.pop(key_of(topic, index), None)
                self.reported.pop(key_of(topic, index), None)

    def must_report(self, key: Key, part: Json) -> bool:
        before = self.reported.get(key)
        now = self.reported[key] = None if part.get("ErrorCode") else part.get("HighWatermark", 0)
        return now is None or now != before or bool(part.get("Records")) or "DivergingEpoch" in part


class LeaderSessions:
    """Kafka's `FetchManager`, without evictions."""

    def __init__(self) -> None:
        self.sessions: dict[int, Cached] = {}
        self.ids = itertools.count(1)

    def respond(self, body: Json, answer: Callable[[Json, Json], Json]) -> Json:
        """`answer` takes a topic and the request for one of its partitions."""
        number, epoch = body.get("SessionId", 0), body.get("SessionEpoch", FINAL)
        if epoch in (INITIAL, FINAL):
            self.sessions.pop(number, None)
            number, session = next(self.ids) if epoch == INITIAL else 0, Cached()
            if number:
                self.sessions[number] = session
        elif number not in self.sessions:
            return {"ErrorCode": CODES["FETCH_SESSION_ID_NOT_FOUND"]}
        elif (session := self.sessions[number]).next_epoch != epoch:
            return {"ErrorCode": CODES["INVALID_FETCH_SESSION_EPOCH"]}
        else:
            session.next_epoch += 1
        session.update(body)
        topics: dict[object, Json] = {}
        for key, asked in session.asked.items():
            topic = topics.setdefault(key[:2], {"Topic": key[0], "TopicId": key[1], "Partitions": []})
            if session.must_report(key, part := answer(topic, asked)):
                topic["Partitions"].append(part)
        return {"SessionId": number, "Responses": [topic for topic in topics.values() if topic["Partitions"]]}


def key_of(topic: Json, partition: int) -> Key:
    return topic.get("Topic"), topic.get("TopicId"), partition
