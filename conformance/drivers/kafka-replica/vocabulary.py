"""What the driver's parts share: node ids, Kafka's error codes, and the ways in which a step can end early."""

import time
from collections.abc import Callable

from wire import PATIENCE_SECONDS, Json

# The running broker. The driver plays all other nodes.
BROKER = 1
PEERS = (2, 3, 4, 5)
# It follows only the partition with which the controller probes the broker.
PROBE_FOLLOWER = 8
CONTROLLER = 9

ERRORS = {
    -1: "UNKNOWN_SERVER_ERROR",
    1: "OFFSET_OUT_OF_RANGE",
    2: "CORRUPT_MESSAGE",
    3: "UNKNOWN_TOPIC_OR_PARTITION",
    5: "LEADER_NOT_AVAILABLE",
    6: "NOT_LEADER_OR_FOLLOWER",
    7: "REQUEST_TIMED_OUT",
    9: "REPLICA_NOT_AVAILABLE",
    19: "NOT_ENOUGH_REPLICAS",
    20: "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    41: "NOT_CONTROLLER",
    42: "INVALID_REQUEST",
    55: "OPERATION_NOT_ATTEMPTED",
    56: "KAFKA_STORAGE_ERROR",
    70: "FETCH_SESSION_ID_NOT_FOUND",
    71: "INVALID_FETCH_SESSION_EPOCH",
    74: "FENCED_LEADER_EPOCH",
    75: "UNKNOWN_LEADER_EPOCH",
    77: "STALE_BROKER_EPOCH",
    78: "OFFSET_NOT_AVAILABLE",
    95: "INVALID_UPDATE_VERSION",
    100: "UNKNOWN_TOPIC_ID",
    107: "INELIGIBLE_REPLICA",
    108: "NEW_LEADER_ELECTED",
}
# A broker responds with one of these until it has applied its election.
NOT_YET_LEADER = {"UNKNOWN_TOPIC_OR_PARTITION", "LEADER_NOT_AVAILABLE", "NOT_LEADER_OR_FOLLOWER"}
NOT_YET_LEADER |= {"UNKNOWN_LEADER_EPOCH"}
CODES = {name: code for code, name in ERRORS.items()}
TIMESTAMPS = {"earliest": -2, "latest": -1}


class Skipped(Exception):
    """The driver cannot perform this step on a running broker."""


class Refused(Exception):
    """The broker has responded with this error, which fails the step."""


class Broken(Exception):
    """The broker or the driver has failed, so the trace has no result."""


def error_name(code: int) -> str:
    if code not in ERRORS:
        raise Broken(f"the broker responded with the error code {code}, which no replication trace uses")
    return ERRORS[code]


def error_code(reply: Json) -> int:
    if "error" in reply and reply["error"] not in CODES:
        raise Skipped(f"a response with the error {reply['error']}")
    return CODES[reply["error"]] if "error" in reply else 0


def wait_for(event: str, condition: Callable[[], object]) -> None:
    """Poll for an event of which the broker sends no notice."""
    deadline, pause = time.monotonic() + PATIENCE_SECONDS, 0.002
    while not condition():
        if time.monotonic() > deadline:
            raise Broken(f"waited {PATIENCE_SECONDS:.0f} s for {event}")
        time.sleep(pause)
        pause = min(1.3 * pause, 0.1)
