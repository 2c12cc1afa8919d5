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
            # Each batch has one short record without a key.
            offset, value = int.from_bytes(base_offset, "big"), response.read(response.take("i"))[55:-1].decode()
            print(f"read {offset} {value}\n" * {"repeat": 2, "silent": 0}.get(bug, 1) + "a log line", flush=True)
            position = offset + 1
        if bug == "alarm":
            print("error the log was truncated", flush=True)
        if bug == "crash":
            sys.exit("out of memory")
        if bug != "no-commit":
            member = struct.pack(">ihq", -1, 0, -1)
            call(BOOTSTRAP, OFFSET_COMMIT, 2, GROUP + member + PARTITION + struct.pack(">qh", position, 0))


if __name__ == "__main__":
    main(*sys.argv[1:])
