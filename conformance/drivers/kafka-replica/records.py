"""Record batches of format version 2. The driver writes them without keys, producers or compression."""

import functools
import gzip
import os
import struct
import subprocess
import zlib
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

from vocabulary import Broken, Refused
from wire import read_uvarint, uvarint

HEADER_BYTES = 61
# The checksum covers the bytes from here on.
CHECKED_FROM = 21
CODEC_MASK, GZIP = 7, 1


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
    return struct.pack(">qiibI", base_offset, len(body) + 9, epoch, 2, crc32c(body)) + body


def crc32c(data: bytes) -> int:
    checksum = 0xFFFFFFFF
    for byte in data:
        checksum = CRC32C[(checksum ^ byte) & 255] ^ checksum >> 8
    return checksum ^ 0xFFFFFFFF


def batches(raw: bytes) -> list[bytes]:
    """A response may end inside a batch, which is then left out."""
    found, position = [], 0
    while (end := position + 12 + int.from_bytes(raw[position + 8 : position + 12], "big")) <= len(raw):
        found.append(raw[position:end])
        position = end
    return found


def read_records(raw: bytes | None) -> list[Record]:
    try:
        return [record for data in batches(raw or b"") for record in read_batch(data)]
    except (ValueError, IndexError, EOFError, struct.error, zlib.error, gzip.BadGzipFile) as error:
        raise Refused("CORRUPT_MESSAGE") from error


def read_batch(raw: bytes) -> list[Record]:
    base_offset, _, epoch, magic, checksum, attributes = struct.unpack_from(">qiibIh", raw)
    if magic != 2 or checksum != crc32c(raw[CHECKED_FROM:]):
        raise ValueError("a wrong format version or checksum")
    found, data = [], BytesIO(decompress(attributes & CODEC_MASK, raw[HEADER_BYTES:]))
    for _ in range(int.from_bytes(raw[HEADER_BYTES - 4 : HEADER_BYTES], "big")):
        record = BytesIO(data.read(read_varint(data))[1:])
        _timestamp, offset_delta, key_length = (read_varint(record) for _ in range(3))
        record.read(max(key_length, 0))
        found.append(Record(base_offset + offset_delta, epoch, record.read(read_varint(record)).decode()))
    return found


def decompress(codec: int, data: bytes) -> bytes:
    if codec <= GZIP:
        return gzip.decompress(data) if codec else data
    java = decompressor()
    assert java.stdin and java.stdout
    print(codec, data.hex(), file=java.stdin, flush=True)
    if not (line := java.stdout.readline()):
        raise Broken("cannot decompress a batch; FENCEPOST_KAFKA_JARS needs Kafka's jars for snappy, lz4 and zstd")
    return bytes.fromhex(line)


@functools.cache
def decompressor() -> subprocess.Popen[str]:
    """The process ends with its input."""
    source = str(Path(__file__).with_name("Decompress.java"))
    command = ["java", "-XX:TieredStopAtLevel=1", "-cp", os.environ.get("FENCEPOST_KAFKA_JARS", ""), source]
    return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
