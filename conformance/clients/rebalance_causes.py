"""The known cause of each failure in `serve --group`. A failure that none of them explains fails the check."""

from dataclasses import dataclass, field
from enum import Enum
from fnmatch import fnmatchcase

READ = "read a released partition"
REWIND = "rewound the committed offset"
AHEAD = "committed ahead of the application"
SKIP = "skipped records"
REPEAT = "repeated records"
STALL = "stalled"
EXIT = "exited after an error"
FALL = "lowered its own commit"
UNCOMMITTED = "released a partition without committing"
EPOCH = "committed a wrong leader epoch"
NO_EPOCH = "committed without its epoch"
HIDDEN = "read a marker or an aborted record"


class Kind(Enum):
    BUG = "Bugs"
    MISSING = "Missing features"
    DOCUMENTED = "Documented behaviour"


@dataclass(frozen=True)
class Cause:
    name: str
    kind: Kind
    programs: tuple[str, ...]
    """Patterns for the program and its arguments."""
    scenarios: tuple[str, ...]
    """Patterns for the scenario ids, without `group/`."""
    outcomes: tuple[str, ...]
    text: str
    witness: str | None = None
    """A scenario that must fail. A race has none."""
    confirmed: str = ""
    """A pattern for the programs in which a real broker has shown it, in confirm_causes.py or a finding's demo."""
    source: str = field(kw_only=True)
    """The place in each library's source, separated by commas."""
    is_fixed: bool = False
    """True if the library's pinned version no longer has it."""

    def applies_to(self, program: str) -> bool:
        return any(fnmatchcase(program, pattern) for pattern in self.programs)

    def explains(self, program: str, scenario: str, outcome: str) -> bool:
        fits = any(fnmatchcase(scenario, pattern) for pattern in self.scenarios)
        return fits and self.applies_to(program) and outcome in self.outcomes

    def loses_records(self) -> bool:
        return AHEAD in self.outcomes or SKIP in self.outcomes


OFFSET_FETCH_ERRORS = ("coordinator-moves", "coordinator-loads", "grant/offset-fetch/*")

CAUSES = [
    Cause(
        "early auto-commit",
        Kind.BUG,
        ("java consumer", "java consumer default"),
        ("*",),
        (AHEAD,),
        "With `group.protocol=consumer`, the Java client can auto-commit a batch before the application has processed"
        " it. A crash then loses the batch. It is a race, and can show in any scenario "
        "([finding](early-auto-commit.md)).",
        confirmed="java *",
        source="AsyncKafkaConsumer#collectFetch",
    ),
    Cause(
        "rejoin during a batch",
        Kind.BUG,
        ("java consumer default",),
        ("busy-*", "buffered-*"),
        (REPEAT, READ),
        "Without a rebalance listener, a fenced KIP-848 Java client rejoins while the application still has a batch. "
        "The application then processes records that another member has committed, "
        "and its own commit is accepted ([finding](rejoined-client-commits.md)).",
        source="ConsumerMembershipManager#signalPartitionsLost",
    ),
    Cause(
        "ignored offset error",
        Kind.BUG,
        ("aiokafka*",),
        OFFSET_FETCH_ERRORS,
        (SKIP,),
        "aiokafka ignores the group's error in an OffsetFetch response. It concludes that nothing is committed, and "
        "applies its reset policy.",
        "coordinator-moves",
        source="group_coordinator.py:_do_fetch_commit_offsets",
    ),
    Cause(
        "offset fetch not retried",
        Kind.BUG,
        ("librdkafka *",),
        OFFSET_FETCH_ERRORS,
        (STALL,),
        "librdkafka reports a coordinator error in OffsetFetch once, and never fetches that partition. It stays in "
        "the group, so no other member gets the partition (librdkafka issue 5586).",
        "coordinator-moves",
        source="rd_kafka_assignment_handle_OffsetFetch",
    ),
    Cause(
        "older commit retried",
        Kind.BUG,
        ("librdkafka *",),
        ("*",),
        (FALL,),
        "librdkafka retries a failed auto-commit after a newer one has succeeded, which lowers the committed offset.",
        source="rd_kafka_handle_OffsetCommit_error",
    ),
    Cause(
        "stuck after fencing",
        Kind.BUG,
        ("librdkafka consumer",),
        ("*",),
        (STALL,),
        "librdkafka stops reading and never rejoins if a heartbeat gets FENCED_MEMBER_EPOCH and a commit in flight "
        "gets STALE_MEMBER_EPOCH. It is a race that needs a delayed or lost heartbeat response.",
        source="rd_kafka_cgrp_consumer_defer_offset_commit",
    ),
    Cause(
        "leaves before it pauses",
        Kind.BUG,
        ("librdkafka cooperative",),
        ("poll-interval-expires",),
        (READ,),
        "After max.poll.interval.ms, librdkafka sends LeaveGroup before it pauses its partitions. A poll between the "
        "two can still get a prefetched record. We have seen this race on a loaded machine.",
        source="rd_kafka_cgrp_max_poll_interval_check_tmr_cb",
    ),
    Cause(
        "old position kept",
        Kind.BUG,
        ("kafka-python*",),
        ("rejoin-unknown-member", "*/revoke-all", "commit-fails-regrant"),
        (REWIND, REPEAT),
        "If JoinGroup gets UNKNOWN_MEMBER_ID, kafka-python joins as a new member but keeps its old positions. It does"
        " not fetch the offsets that another member has committed since. Other rebalances can do the same.",
        "rejoin-unknown-member",
        source="subscription_state.py:_apply_assignment",
    ),
    Cause(
        "old assignment kept",
        Kind.BUG,
        ("kafkajs*",),
        ("lost-revocation", "lost-grant", "*/assignment/*", "sync-coordinator-loads"),
        (READ, STALL, REWIND, EXIT),
        "If SyncGroup fails or its response is lost, KafkaJS uses the new generation with its old assignment. It "
        "reads a revoked partition, and never reads a granted one.",
        "lost-grant",
        source="consumerGroup.js:PRIVATE.JOIN",
    ),
    Cause(
        "join not retried",
        Kind.BUG,
        ("kafkajs*",),
        ("*join-coordinator-*", "lost-ack", "*/report/*"),
        (READ, STALL),
        "If its new join is lost or gets COORDINATOR_LOAD_IN_PROGRESS, KafkaJS keeps fetching outside the group. "
        "It delivers the next record, and only then rejoins.",
        "join-coordinator-loads",
        source="consumerGroup.js:joinAndSync",
    ),
    Cause(
        "old commit, new generation",
        Kind.BUG,
        ("kafka-go*",),
        ("*",),
        (REWIND, READ, REPEAT),
        "kafka-go commits a record from before a rebalance under the new generation, so the coordinator accepts it "
        "(kafka-go issue 1308).",
        "busy-revoke",
        source="reader.go:CommitMessages",
    ),
    Cause(
        "old offsets committed",
        Kind.BUG,
        ("aiokafka manual",),
        ("*",),
        (REWIND,),
        "aiokafka's `commit` sends the offsets of an earlier assignment under the current generation.",
        confirmed="aiokafka *",
        source="group_coordinator.py:_do_commit_offsets",
    ),
    Cause(
        "commit without a generation",
        Kind.BUG,
        ("aiokafka*",),
        ("*",),
        (NO_EPOCH,),
        "After its removal from the group, aiokafka forgets its generation and then commits once more. The commit "
        "looks like an administrator's, so a group that is empty by then accepts it.",
        source="group_coordinator.py:reset_generation",
    ),
    Cause(
        "commit without a member epoch",
        Kind.BUG,
        ("java consumer*",),
        ("*",),
        (NO_EPOCH,),
        "With `group.protocol=consumer`, a fenced Java consumer drops its epoch, but can still commit until it has "
        "released its partitions. A group that is empty by then accepts that commit as an administrator's.",
        source="CommitRequestManager#onMemberEpochUpdated",
    ),
    Cause(
        "released partitions used",
        Kind.BUG,
        ("platformatic *",),
        ("*",),
        (READ, REWIND),
        "@platformatic/kafka delivers and commits records of partitions that it has released. Under KIP-848 it also "
        "keeps reading after UNKNOWN_MEMBER_ID, and does not rejoin.",
        "busy-revoke",
        source="messages-stream.js:#commit",
    ),
    Cause(
        "buffer fetched again",
        Kind.BUG,
        ("platformatic *",),
        ("*",),
        (REPEAT,),
        "After a rebalance, @platformatic/kafka delivers its buffer, and then fetches those records again.",
        source="messages-stream.js:#refreshOffsets",
    ),
    Cause(
        "epoch from metadata",
        Kind.BUG,
        ("platformatic *",),
        ("*/elect",),
        (EPOCH,),
        "@platformatic/kafka commits the leader's epoch instead of the record's.",
        source="messages-stream.js:#pushRecords",
    ),
    Cause(
        "stream ends",
        Kind.BUG,
        ("platformatic consumer",),
        ("*removed",),
        (EXIT,),
        "After a commit gets UNKNOWN_MEMBER_ID, @platformatic/kafka sends a request with a null string where the "
        "protocol allows none, and the record stream ends with an error.",
        source="consumer.js:#commit",
    ),
    Cause(
        "empty batch not passed",
        Kind.BUG,
        ("kafkajs*",),
        ("log-empty-*",),
        (STALL,),
        "If a response has only an empty batch, KafkaJS fetches it forever.",
        "log-empty-batch",
        source="runner.js:handleBatch",
    ),
    Cause(
        "empty batch rewinds",
        Kind.BUG,
        ("kafka-go*",),
        ("log-empty-*",),
        (REPEAT,),
        "If a response has only an empty batch, kafka-go continues at offset 1.",
        "log-empty-batch",
        source="batch.go:readMessage",
    ),
    Cause(
        "empty marker raises",
        Kind.BUG,
        ("aiokafka*", "kafka-python*"),
        ("log-empty-marker",),
        (STALL,),
        "Under `read_committed`, both libraries raise an error at an empty control batch, and never pass it.",
        "log-empty-marker",
        source="aiokafka:_contains_abort_marker, kafka-python:_unpack_records",
    ),
    Cause(
        "commit retried",
        Kind.BUG,
        ("franz-go-1.22.3 consumer manual",),
        ("commit-fails-regrant",),
        (REWIND,),
        "franz-go 1.22.3 retries a commit after its partition was revoked and granted again. 1.22.4 fixes it.",
        "commit-fails-regrant",
        source="consumer_group.go:commit",
        is_fixed=True,
    ),
    Cause(
        "partitions kept",
        Kind.BUG,
        ("franz-go-1.22.3 cooperative manual",),
        ("*removed", "rejoin-unknown-member"),
        (REPEAT, READ, REWIND),
        "A cooperative member of franz-go 1.22.3 keeps its partitions after UNKNOWN_MEMBER_ID. 1.22.4 fixes it.",
        "rejoin-unknown-member",
        source="consumer_group.go:handleJoinResp",
        is_fixed=True,
    ),
    Cause(
        "no stable offsets",
        Kind.MISSING,
        ("aiokafka*", "kafkajs*", "kafka-go*", "platformatic *"),
        ("open-transaction",),
        (REPEAT,),
        "The client does not request stable offsets (KIP-447). It repeats the records whose offsets the previous "
        "owner commits in a transaction.",
        "open-transaction",
        source="aiokafka:_do_fetch_commit_offsets, KafkaJS:requests/offsetFetch, kafka-go:Conn.offsetFetch, "
        "platformatic:#listCommittedOffsets",
    ),
    Cause(
        "transactions ignored",
        Kind.MISSING,
        ("kafka-go*",),
        ("log-marker-at-the-end",),
        (HIDDEN,),
        "kafka-go delivers markers and aborted records, even with `ReadCommitted`.",
        "log-marker-at-the-end",
        source="message_reader.go:readMessageV2",
    ),
    Cause(
        "no automatic rejoin",
        Kind.MISSING,
        ("platformatic eager",),
        ("*removed",),
        (EXIT,),
        "If the session has expired, the record stream can end with an error. The application must start a new one.",
        source="messages-stream.js:#refreshOffsets",
    ),
    Cause(
        "unchecked manual commit",
        Kind.DOCUMENTED,
        ("franz-go * manual unchecked",),
        ("busy-*", "buffered-*", "records-during-the-last-commit"),
        (REWIND,),
        "Without `BlockRebalanceOnPoll`, franz-go's `CommitRecords` can commit a partition that has moved. Its "
        "documentation warns of this.",
        "busy-removed",
        source="consumer_group.go:CommitRecords",
    ),
    Cause(
        "commit on delivery",
        Kind.DOCUMENTED,
        ("aiokafka", "librdkafka * default", "kafka-go default", "platformatic * default"),
        ("*",),
        (AHEAD,),
        "With its default offset handling, the library commits a record that the application is still processing.",
        "slow-application",
        confirmed="librdkafka *",
        source="aiokafka:_maybe_do_autocommit, librdkafka:rd_kafka_fetch_op_app_prepare, kafka-go:ReadMessage, "
        "platformatic:#pushRecords",
    ),
    Cause(
        "reads while it rejoins",
        Kind.DOCUMENTED,
        ("java cooperative*",),
        ("*",),
        (UNCOMMITTED,),
        "A cooperative Java client delivers records while it rejoins. The next owner repeats them unless "
        "`onPartitionsRevoked` commits.",
        source="ConsumerCoordinator#onJoinComplete",
    ),
    Cause(
        "periodic commit only",
        Kind.DOCUMENTED,
        ("kafka-go auto",),
        ("*",),
        (UNCOMMITTED,),
        "With `CommitInterval`, kafka-go commits asynchronously, and a rebalance can leave processed records out.",
        source="reader.go:CommitMessages",
    ),
    Cause(
        "last poll not committed",
        Kind.DOCUMENTED,
        ("franz-go consumer", "franz-go cooperative", "franz-go eager", "franz-go * default"),
        ("*",),
        (UNCOMMITTED,),
        "franz-go auto-commits a record only after the next poll, so an earlier close or revocation repeats it.",
        "leave",
        source="consumer_group.go:defaultRevoke",
    ),
]
