"""A consumer without leader epochs, on raw sockets. It reports every offset that is out of range.

The optional argument plants a bug: `repeat`, `silent`, `alarm`, `crash`, `no-commit`, `quiet-reset` or `sasl`.
"""

import io
import socket
import struct
import sys
from os import environ

FETCH, METADATA, OFFSET_COMMIT, OFFSET_FETCH, SASL_HANDSHAKE = 1, 3, 8, 9, 17
OFFSET_OUT_OF_RANGE = 1
CONTROL_BIT = 0x20


def string(text: str) -> bytes:
    return struct.pack(">h", len(text)) + text.encode()


PARTITION = struct.pack(">i", 1) + string(environ["TOPIC"]) + struct.pack(">ii", 1, 0)
GROUP = string(environ["GROUP"])
BOOTSTRAP = int(environ["BOOTSTRAP"].split(":")[1])


class Response(io.BytesIO):
    def take(self, layout: str) -> int:
        return int(struct.unpack(">" + layout, self.read(struct.calcsize(">" + layout)))[0])


def call(port: int, key: int, version: int, body: bytes) -> Response:
    with socket.create_connection(("127.0.0.1", port)) as connection, connection.makefile("rb") as stream:
        connection.sendall(struct.pack(">ihhih", len(body) + 10, key, version, 0, 0) + body)
        return Response(stream.read(int.from_bytes(stream.read(4), "big"))[4:])


def leader_port() -> int:
    response = call(BOOTSTRAP, METADATA, 0, bytes(4))
    ports = [response.take(f"{response.take('4xh')}xi") for _ in range(response.take("i"))]
    return ports[response.take(f"{len(PARTITION) + 4}xi")]


def main(bug: str = "") -> None:
    position = call(BOOTSTRAP, OFFSET_FETCH, 1, GROUP + PARTITION).take(f"{len(PARTITION)}xq")
    if bug == "sasl":
        call(BOOTSTRAP, SASL_HANDSHAKE, 1, string("PLAIN"))
        print("error cannot authenticate", flush=True)
        input()
    while True:
        request = struct.pack(">iiiib", -1, 10, 1, 9999, 0) + PARTITION + struct.pack(">qi", position, 9999)
        response = call(leader_port(), FETCH, 4, request)
        if response.take(f"{len(PARTITION) + 4}xh") == OFFSET_OUT_OF_RANGE:
            if bug == "quiet-reset":
                position -= 1
            else:
                print("error out of range", flush=True)
        if response.take("20xi") <= 0:
            continue
        while base_offset := response.read(8):
            first, batch = int.from_bytes(base_offset, "big"), Response(response.read(response.take("i")))
            is_control, end = batch.take("9xh") & CONTROL_BIT, first + batch.take("i") + 1
            for _ in range(0 if is_control else batch.take("30xi")):
                # The record is short, so each of its numbers takes one byte. It has no headers.
                record = batch.read(batch.take("b") // 2)
                offset, value = first + record[2] // 2, record[5 + record[3] // 2 : -1].decode()
                times = {"repeat": 2, "silent": 0}.get(bug, 1) if offset >= position else 0
                print(f"read {offset} {value}\n" * times + "a log line", flush=True)
            position = end
        if bug == "alarm":
            print("error the log was truncated", flush=True)
        if bug == "crash":
            sys.exit("out of memory")
        if bug != "no-commit":
            member = struct.pack(">ihq", -1, 0, -1)
            call(BOOTSTRAP, OFFSET_COMMIT, 2, GROUP + member + PARTITION + struct.pack(">qh", position, 0))


if __name__ == "__main__":
    main(*sys.argv[1:])
