"""Record batches of format version 2, without keys, producers or compression."""

import struct
from io import BytesIO
from typing import NamedTuple

from wire import read_uvarint, uvarint

HEADER_BYTES = 61


class Record(NamedTuple):
    """In JSON, this is a trace's `[offset, epoch, id]`."""

    offset: int
    epoch: int
    value: str


def crc32c_of_byte(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value


CRC32C = [crc32c_of_byte(byte) for byte in range(256)]


def varint(number: int) -> bytes:
    return uvarint(number << 1 ^ number >> 63)


def read_varint(data: BytesIO) -> int:
    number = read_uvarint(data)
    return number >> 1 ^ -(number & 1)


def batch(base_offset: int, epoch: int, values: list[bytes], first_timestamp: int, tick: int = 1) -> bytes:
    """Each record's timestamp is `tick` more than that of the record before it."""
    records = b""
    for index, value in enumerate(values):
        record = b"\0" + varint(index * tick) + varint(index) + varint(-1) + varint(len(value)) + value + b"\0"
        records += varint(len(record)) + record
    last = len(values) - 1
    timestamps = first_timestamp, first_timestamp + last * tick
    body = struct.pack(">hiqqqhii", 0, last, *timestamps, -1, -1, -1, len(values)) + records
    checksum = 0xFFFFFFFF
    for byte in body:
        checksum = CRC32C[(checksum ^ byte) & 255] ^ checksum >> 8
    return struct.pack(">qiibI", base_offset, len(body) + 9, epoch, 2, checksum ^ 0xFFFFFFFF) + body


def batches(raw: bytes) -> list[bytes]:
    found, position = [], 0
    while len(raw) - position >= HEADER_BYTES:
        end = position + 12 + int.from_bytes(raw[position + 8 : position + 12], "big")
        found.append(raw[position:end])
        position = end
    return found


def read_records(raw: bytes | None) -> list[Record]:
    found = []
    for data in map(BytesIO, batches(raw or b"")):
        header = data.read(HEADER_BYTES)
        base_offset, _, epoch = struct.unpack(">qii", header[:16])
        for _ in range(int.from_bytes(header[-4:], "big")):
            record = BytesIO(data.read(read_varint(data))[1:])
            _timestamp, offset_delta, _key_length = (read_varint(record) for _ in range(3))
            found.append(Record(base_offset + offset_delta, epoch, record.read(read_varint(record)).decode()))
    return found
