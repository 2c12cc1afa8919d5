"""The requests of a Kafka consumer, on raw sockets. Each has its own connection, and errors are returned as codes."""

import io
import socket
import struct
from dataclasses import dataclass
from os import environ

TOPIC, GROUP = environ.get("TOPIC", ""), environ.get("GROUP", "")
BOOTSTRAP = int(environ.get("BOOTSTRAP", ":0").split(":")[1])
INSTANCE = environ.get("INSTANCE")
MAX_POLL_MS = int(environ.get("MAX_POLL_MS", "300000"))
READ_COMMITTED = environ.get("ISOLATION") != "read_uncommitted"
TOPIC_ID = b"fencepost-topic1"
EARLIEST, LATEST = -2, -1
CONTROL_BIT, HORIZON_BIT = 0x20, 0x40

OFFSET_OUT_OF_RANGE, ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, REBALANCE_IN_PROGRESS = 1, 22, 25, 27
MEMBER_ID_REQUIRED, FENCED_MEMBER_EPOCH = 79, 110
COORDINATOR_ERRORS = (14, 15, 16)


@dataclass(frozen=True)
class Position:
    """The next offset, and the leader epoch of the record before it."""

    offset: int
    epoch: int = -1


@dataclass(frozen=True)
class Record:
    partition: int
    offset: int
    epoch: int
    value: str

    def after(self) -> Position:
        return Position(self.offset + 1, self.epoch)


@dataclass(frozen=True)
class Leader:
    port: int
    epoch: int


Batch = list[Record]


@dataclass(frozen=True)
class StoredBatch:
    """A batch as the broker sends it. After compaction, `records` may lack some or all offsets below `end`."""

    base: int
    end: Position
    records: Batch
    is_control: bool
    is_aborted: bool
    has_horizon: bool = False

    def data(self) -> Batch:
        return [] if self.is_control or self.is_aborted else self.records


class Response(io.BytesIO):
    def take(self, layout: str) -> int:
        """Read one number. An `x` in the layout skips a byte."""
        return int(struct.unpack(">" + layout, self.read(struct.calcsize(">" + layout)))[0])

    def text(self) -> str:
        return self.read(max(self.take("h"), 0)).decode()

    def compact_text(self) -> str:
        return self.read(max(self.take("B") - 1, 0)).decode()

    def numbers(self, count: int) -> list[int]:
        return [self.take("i") for _ in range(count)]

    def varint(self) -> int:
        value = shift = 0
        while (byte := self.take("B")) & 0x80:
            value, shift = value | (byte & 0x7F) << shift, shift + 7
        value |= byte << shift
        return value >> 1 ^ -(value & 1)


def pack(layout: str, *values: int | bytes) -> bytes:
    return struct.pack(">" + layout, *values)


def string(text: str | None) -> bytes:
    return pack("h", -1) if text is None else pack("h", len(text)) + text.encode()


def compact(text: str | None) -> bytes:
    return b"\0" if text is None else bytes([len(text) + 1]) + text.encode()


def topic(count: int) -> bytes:
    """Start a list that has only the topic, with `count` partitions."""
    return pack("i", 1) + string(TOPIC) + pack("i", count)


TOPIC_BYTES = len(topic(0))


def call(port: int, key: int, version: int, body: bytes) -> Response:
    with socket.create_connection(("127.0.0.1", port)) as connection, connection.makefile("rb") as stream:
        connection.sendall(pack("ihhih", len(body) + 10, key, version, 0, 0) + body)
        if not (size := stream.read(4)):
            raise ConnectionError("the connection was closed")
        return Response(stream.read(int.from_bytes(size, "big"))[4:])


def metadata() -> Leader:
    response = call(BOOTSTRAP, 3, 7, pack("ib", -1, 0))
    ports = [response.take(f"{response.take('4xh')}xi2x") for _ in range(response.take("4xi"))]
    response.text()
    return Leader(ports[response.take(f"{len(TOPIC) + 23}xi")], response.take("i"))


def fetch(leader: Leader, offsets: dict[int, int], wait_ms: int) -> dict[int, int | list[StoredBatch]]:
    """Return the batches or the error code of each partition. The first batch may start below the fetch offset."""
    wanted = b"".join(pack("iiqqi", index, leader.epoch, offset, -1, 9999) for index, offset in offsets.items())
    body = pack("iiiibii", -1, wait_ms, 1, 9999, READ_COMMITTED, 0, -1) + topic(len(offsets)) + wanted + bytes(4)
    response = call(leader.port, 1, 9, body)
    results: dict[int, int | list[StoredBatch]] = {}
    for _ in range(response.take(f"{TOPIC_BYTES + 6}xi")):
        partition, error = response.take("i"), response.take("h")
        aborted = [(response.take("q"), response.take("q")) for _ in range(response.take("24xi"))]
        results[partition] = batches(partition, Response(response.read(max(response.take("i"), 0))), aborted)
        if error:
            results[partition] = error
    return results


def batches(partition: int, data: Response, aborted: list[tuple[int, int]]) -> list[StoredBatch]:
    """`aborted` has the producer and the first offset of each aborted transaction."""
    found = []
    while base_offset := data.read(8):
        base, batch, records = int.from_bytes(base_offset, "big"), Response(data.read(data.take("i"))), []
        epoch, attributes = batch.take("i"), batch.take("5xh")
        is_control, has_horizon = bool(attributes & CONTROL_BIT), bool(attributes & HORIZON_BIT)
        end, producer = Position(base + batch.take("i") + 1, epoch), batch.take("16xq")
        for _ in range(batch.take("6xi")):
            record = Response(batch.read(batch.varint())[1:])
            _timestamp, delta, _key = record.varint(), record.varint(), record.read(max(record.varint(), 0))
            value = "null" if (size := record.varint()) < 0 else record.read(size).decode()
            records.append(Record(partition, base + delta, epoch, "marker" if is_control else value))
        begun = [(owner, first) for owner, first in aborted if owner == producer and first < end.offset]
        found.append(StoredBatch(base, end, records, is_control, bool(begun), has_horizon))
        if is_control:
            aborted = [transaction for transaction in aborted if transaction not in begun]
    return found


def list_offset(leader: Leader, partition: int, timestamp: int) -> int:
    response = call(leader.port, 2, 4, pack("ib", -1, 0) + topic(1) + pack("iiq", partition, leader.epoch, timestamp))
    if error := response.take(f"{TOPIC_BYTES + 8}xh"):
        raise ConnectionError(f"ListOffsets failed with code {error}")
    return response.take("8xq")


def epoch_end(leader: Leader, partition: int, epoch: int) -> Position:
    response = call(leader.port, 23, 2, topic(1) + pack("iii", partition, leader.epoch, epoch))
    if error := response.take(f"{TOPIC_BYTES + 4}xh"):
        raise ConnectionError(f"OffsetsForLeaderEpoch failed with code {error}")
    found = response.take("4xi")
    return Position(response.take("q"), found)


def find_coordinator() -> int:
    response = call(BOOTSTRAP, 10, 0, string(GROUP))
    if error := response.take("h"):
        raise ConnectionError(f"FindCoordinator failed with code {error}")
    return response.take(f"{response.take('4xh')}xi")


def consumer_heartbeat(port: int, member: str, epoch: int, owned: set[int]) -> tuple[int, int, set[int] | None]:
    """Return the error code, the member epoch and the assignment, if there is one."""
    partitions = pack(f"b16sb{len(owned)}ib", 2, TOPIC_ID, len(owned) + 1, *owned, 0) if owned else b"\1"
    body = b"\0" + compact(GROUP) + compact(member) + pack("i", epoch) + compact(INSTANCE) + pack("bi", 0, MAX_POLL_MS)
    response = call(port, 68, 1, body + b"\2" + compact(TOPIC) + b"\0\0" + partitions + b"\0")
    error = response.take("5xh")
    response.compact_text()
    response.compact_text()
    epoch = response.take("i")
    if response.take("4xb") < 0:
        return error, epoch, None
    return error, epoch, set(response.numbers(response.take("16xb") - 1 if response.take("b") > 1 else 0))


def join_group(port: int, member: str, assignor: str, owned: set[int]) -> tuple[int, int, str]:
    """Return the error code, the generation and the member id."""
    subscription = pack("hi", 1, 1) + string(TOPIC) + bytes(4) + topic(len(owned)) + pack(f"{len(owned)}i", *owned)
    protocols = pack("i", 1) + string(assignor) + pack("i", len(subscription)) + subscription
    body = string(GROUP) + pack("ii", 45_000, MAX_POLL_MS) + string(member) + string(INSTANCE) + string("consumer")
    response = call(port, 11, 5, body + protocols)
    return response.take("4xh"), response.take("i"), [response.text() for _ in range(3)][-1]


def sync_group(port: int, member: str, generation: int) -> tuple[int, set[int]]:
    response = call(port, 14, 3, string(GROUP) + pack("i", generation) + string(member) + string(INSTANCE) + bytes(4))
    error = response.take("4xh")
    has_topic = response.take("i") > 0 and response.take("2xi") > 0
    return error, set(response.numbers(response.take(f"{len(TOPIC) + 2}xi") if has_topic else 0))


def heartbeat(port: int, member: str, generation: int) -> int:
    return call(port, 12, 3, string(GROUP) + pack("i", generation) + string(member) + string(INSTANCE)).take("4xh")


def leave_group(port: int, member: str) -> None:
    call(port, 13, 1, string(GROUP) + string(member))


def commit(port: int, member: str, epoch: int, positions: dict[int, Position]) -> int:
    body = b"\0" + compact(GROUP) + pack("i", epoch) + compact(member) + compact(INSTANCE) + b"\2" + compact(TOPIC)
    partitions = b"".join(pack("iqi2x", index, to.offset, to.epoch) for index, to in positions.items())
    return call(port, 8, 9, body + bytes([len(positions) + 1]) + partitions + b"\0\0").take(f"{len(TOPIC) + 12}xh")


def committed(port: int, partition: int, member: str | None, epoch: int, stable: bool) -> tuple[int, Position]:
    """Return the error code and the group's position. Only a KIP-848 member names itself."""
    group = compact(GROUP) + compact(member) + pack("i", epoch) + b"\2" + compact(TOPIC) + pack("bi2x", 2, partition)
    response = call(port, 9, 9, b"\0\2" + group + pack("bx", stable))
    if response.take(f"{len(GROUP) + 7}xb") == 1:
        return response.take("h"), Position(-1)
    position = Position(response.take(f"{len(TOPIC) + 6}xq"), response.take("i"))
    response.compact_text()
    return response.take("h"), position
