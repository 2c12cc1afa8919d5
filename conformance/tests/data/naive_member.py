"""A small, correct group member on raw sockets. Usage: naive_member.py [consumer|eager [BUG]]

The last argument plants a bug; search this file for `BUG`.
"""

import io
import itertools
import os
import signal
import socket
import struct
import sys
import time
import uuid
from os import environ

FETCH, OFFSET_COMMIT, OFFSET_FETCH, FIND_COORDINATOR, INIT_PRODUCER_ID = 1, 8, 9, 10, 22
JOIN, HEARTBEAT, SYNC, CONSUMER_HEARTBEAT = 11, 12, 14, 68
COORDINATOR_ERRORS, UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH = (14, 15, 16), 25, 110
PROTOCOL, BUG = (*(sys.argv[1:] or ["consumer"]), "")[:2]
TOPIC, GROUP, BOOTSTRAP = environ["TOPIC"], environ["GROUP"], int(environ["BOOTSTRAP"].split(":")[1])
CONTROL_BIT = 0x20
TOPIC_ID = b"fencepost-topic1"


def string(text: str) -> bytes:
    return struct.pack(">h", len(text)) + text.encode()


def compact(text: str) -> bytes:
    return bytes([len(text) + 1]) + text.encode()


def topic(partition: int) -> bytes:
    return struct.pack(">i", 1) + string(TOPIC) + struct.pack(">ii", 1, partition)


class Response(io.BytesIO):
    def take(self, layout: str) -> int:
        return int(struct.unpack(">" + layout, self.read(struct.calcsize(">" + layout)))[0])

    def text(self) -> str:
        return self.read(self.take("h")).decode()

    def error(self, layout: str) -> int:
        if (code := self.take(layout)) in COORDINATOR_ERRORS:
            raise ConnectionError(f"error code {code}")
        return code


def call(port: int, key: int, version: int, body: bytes) -> Response:
    with socket.create_connection(("127.0.0.1", port)) as connection, connection.makefile("rb") as stream:
        connection.sendall(struct.pack(">ihhih", len(body) + 10, key, version, 0, 0) + body)
        if not (size := stream.read(4)):
            raise ConnectionError("the connection was closed")
        return Response(stream.read(int.from_bytes(size, "big"))[4:])


class Member:
    def __init__(self) -> None:
        self.id = uuid.uuid4().hex if PROTOCOL == "consumer" else ""
        self.coordinator = self.epoch = 0
        self.owned: list[int] = []
        self.positions: dict[int, int] = {}

    def find_coordinator(self) -> None:
        response = call(BOOTSTRAP, FIND_COORDINATOR, 0, string(GROUP))
        response.error("h")
        self.coordinator = response.take(f"{response.take('4xh')}xi")

    def own(self, partitions: list[int]) -> None:
        self.owned = partitions
        if BUG not in ("keeps-reading", "keeps-position", "commits-released"):
            self.positions = {partition: at for partition, at in self.positions.items() if partition in partitions}

    def consumer_heartbeat(self) -> None:
        owned = struct.pack(f">16sb{len(self.owned)}ib", TOPIC_ID, len(self.owned) + 1, *self.owned, 0)
        body = b"\0" + compact(GROUP) + compact(self.id) + struct.pack(">ihi", self.epoch, 0, 300_000)
        body += b"\2" + compact(TOPIC) + b"\0\0" + (b"\2" + owned if self.owned else b"\1") + b"\0"
        response = call(self.coordinator, CONSUMER_HEARTBEAT, 1, body)
        if response.error("5xh") in (UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH):
            self.epoch = 0
            self.own([])
            return
        self.epoch = response.take(f"{response.take('xb') - 1}xi")
        count = response.take("16xb") - 1 if response.take("5xb") > 1 else 0
        self.own([response.take("i") for _ in range(count)])

    def classic_heartbeat(self) -> None:
        member = string(GROUP) + struct.pack(">i", self.epoch) + string(self.id)
        if self.epoch and not call(self.coordinator, HEARTBEAT, 0, member).error("h"):
            return
        if self.epoch and BUG == "never-rejoins":
            return
        self.epoch = 0
        self.own([])
        subscription = struct.pack(">hi", 0, 1) + string(TOPIC) + bytes(4)
        assignor = "stream" if BUG == "streams" else "range"
        protocols = struct.pack(">i", 1) + string(assignor) + struct.pack(">i", len(subscription)) + subscription
        body = string(GROUP) + struct.pack(">i", 45_000) + string(self.id) + string("consumer") + protocols
        response = call(self.coordinator, JOIN, 0, body)
        if response.error("h"):
            self.id = ""
            return
        generation, self.id = response.take("i"), [response.text() for _ in range(3)][-1]
        body = string(GROUP) + struct.pack(">i", generation) + string(self.id) + bytes(4)
        response = call(self.coordinator, SYNC, 0, body)
        if not response.error("h"):
            self.epoch, count = generation, response.take(f"{len(TOPIC) + 12}xi")
            self.own([response.take("i") for _ in range(count)])

    def commit(self, partition: int, offset: int) -> None:
        body = b"\0" + compact(GROUP) + struct.pack(">i", self.epoch) + compact(self.id) + b"\0\2" + compact(TOPIC)
        response = call(self.coordinator, OFFSET_COMMIT, 9, body + struct.pack(">biqi4x", 2, partition, offset, -1))
        response.error(f"{len(TOPIC) + 12}xh")

    def committed(self, partition: int) -> int:
        response = call(self.coordinator, OFFSET_FETCH, 1, string(GROUP) + topic(partition))
        offset = response.take(f"{len(topic(partition))}xq")
        response.error("2xh")
        return offset + {"skips": 1}.get(BUG, 0)

    def consume(self, partition: int) -> None:
        if partition not in self.positions:
            self.positions[partition] = self.committed(partition)
        request = struct.pack(">iiiib", -1, 10, 1, 9999, 0) + topic(partition)
        response = call(BOOTSTRAP, FETCH, 4, request + struct.pack(">qi", self.positions[partition], 9999))
        response.read(len(topic(partition)) + 30)
        start = end = self.positions[partition]
        offsets: list[int] = []
        while base_offset := response.read(8):
            first, batch = int.from_bytes(base_offset, "big"), Response(response.read(response.take("i")))
            is_control, end = batch.take("9xh") & CONTROL_BIT, first + batch.take("i") + 1
            for _ in range(0 if is_control else batch.take("30xi")):
                # The record is short, so its length, attributes, timestamp and offset take one byte each.
                offsets.append(first + batch.read(batch.take("b") // 2)[2] // 2)
        offsets = [offset for offset in offsets if offset >= start]
        for offset in offsets:
            if BUG == "commits-first":
                self.commit(partition, offset + 1)
            print("read", partition, offset + {"invents": 100}.get(BUG, 0), flush=True)
            if BUG == "overlooks-the-end":
                sys.stdin.readline()
                self.commit(partition, offset + 1)
            elif BUG != "never-waits" and input() == "close":
                sys.exit()
            if BUG == "suspends" and (partition, offset) == (0, 2):
                os.kill(os.getppid(), signal.SIGSTOP)
                time.sleep(4)
                os.kill(os.getppid(), signal.SIGCONT)
                time.sleep(0.1)
            self.positions[partition] = offset + 1
        self.positions[partition] = end
        if end > start:
            self.commit(partition, end)

    def poll(self) -> None:
        if BUG == "gives-up" and self.positions:
            print("error tired", flush=True)
            sys.exit(1)
        self.consumer_heartbeat() if PROTOCOL == "consumer" else self.classic_heartbeat()
        for partition in list(self.positions) if BUG == "keeps-reading" and self.positions else self.owned:
            self.consume(partition)
        if BUG == "commits-released":
            for partition, position in self.positions.items():
                self.commit(partition, position)


def main() -> None:
    member = Member()
    if BUG == "transactional":
        call(BOOTSTRAP, INIT_PRODUCER_ID, 0, string("loop") + struct.pack(">i", 60_000))
    if BUG == "two-members":
        for one in itertools.cycle([member, Member()]):
            one.find_coordinator()
            one.consumer_heartbeat()
    while True:
        try:
            member.find_coordinator()
            while True:
                member.poll()
        except ConnectionError as error:
            print("error", error, flush=True)
            if BUG == "exits":
                sys.exit(1)
            if BUG == "new-member-id":
                member = Member()
            time.sleep(0.02)


if __name__ == "__main__":
    main()
