"""Writes a partition with one short record in each batch, which is the slowest kind for `verify-log`."""

import struct
from pathlib import Path

INDEX_INTERVAL_BYTES = 4096
TIMESTAMP = 1000


def with_length(data: bytes) -> bytes:
    """Prefixes fewer than 8,192 bytes with their length as a zigzag varint."""
    high, low = divmod(2 * len(data), 128)
    return bytes([low | 128, high] if high else [low]) + data


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return crc ^ 0xFFFFFFFF


def write(folder: Path, megabytes: int, is_zstd: bool = False) -> None:
    record = with_length(bytes(3) + with_length(b"key00000") + with_length(bytes(range(100))) + bytes(1))
    if is_zstd:
        # A frame with one uncompressed block.
        block = (len(record) << 3 | 1).to_bytes(3, "little") + record
        record = bytes.fromhex("28b52ffd20") + bytes([len(record)]) + block
    body = struct.pack(">hiqqqhii", 4 if is_zstd else 0, 0, TIMESTAMP, TIMESTAMP, -1, -1, -1, 1) + record
    # The checksum does not cover the base offset, so one batch serves for all offsets.
    batch = struct.pack(">iibI", len(body) + 9, 0, 2, crc32c(body)) + body
    size, segment = 8 + len(batch), folder / f"{0:020}"
    offsets, interval = range(megabytes * 10**6 // size), INDEX_INTERVAL_BYTES // size + 1
    folder.mkdir(parents=True, exist_ok=True)
    with segment.with_suffix(".log").open("wb") as log:
        log.writelines(struct.pack(">q", offset) + batch for offset in offsets)
    with segment.with_suffix(".index").open("wb") as index:
        index.writelines(struct.pack(">ii", offset, offset * size) for offset in offsets[interval::interval])
    segment.with_suffix(".timeindex").write_bytes(struct.pack(">qi", TIMESTAMP, 0))
    (folder / "leader-epoch-checkpoint").write_text("0\n1\n0 0\n")
