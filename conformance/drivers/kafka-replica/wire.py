"""Kafka's wire format, as the message schemas inside the release's own jars define it. A message is a dict."""

import contextlib
import functools
import json
import re
import select
import socket
import struct
import threading
import zipfile
from collections.abc import Callable
from io import BytesIO
from typing import Any

Json = dict[str, Any]

HOST = "127.0.0.1"
# The limit for one event. It is reached only if the broker hangs.
PATIENCE_SECONDS = 120.0
NUMBERS = {"bool": "?", "int8": "b", "int16": "h", "uint16": "H", "int32": "i", "int64": "q", "float64": "d"}
SCHEMAS: dict[str, Json] = {}
APIS: dict[int, str] = {}


def load_schemas(class_path: list[str]) -> None:
    """The first jar that has a schema wins, as for a class."""
    for path in (path for path in class_path if re.search(r"kafka-(clients|metadata)[^/]*\.jar$", path)):
        with zipfile.ZipFile(path) as jar:
            for name in (name for name in jar.namelist() if re.fullmatch(r"common/(message|metadata)/\w+\.json", name)):
                schema = json.loads(re.sub(r"(?m)^\s*//.*$", "", jar.read(name).decode()), strict=False)
                SCHEMAS.setdefault(schema["name"], schema)
    requests = (schema for schema in SCHEMAS.values() if schema["type"] == "request")
    APIS.update({schema["apiKey"]: schema["name"].removesuffix("Request") for schema in requests})


def versions(text: str | None) -> range:
    if text is None or text == "none":
        return range(0)
    low, _, high = text.rstrip("+").partition("-")
    return range(int(low), 1 << 15 if text.endswith("+") else int(high or low) + 1)


def uvarint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + uvarint(number >> 7)


def read_uvarint(data: BytesIO) -> int:
    byte = data.read(1)[0]
    return byte if byte < 128 else byte & 127 | read_uvarint(data) << 7


class Codec:
    """Reads and writes one version of one message. An omitted field gets its default."""

    def __init__(self, name: str, version: int) -> None:
        self.schema, self.version = SCHEMAS[name], version
        self.is_flexible = version in versions(self.schema["flexibleVersions"])
        self.common = {common["name"]: common["fields"] for common in self.schema.get("commonStructs", [])}
        self.layouts: dict[int, tuple[list[Json], dict[int, Json]]] = {}

    def layout(self, parent: Json) -> tuple[list[Json], dict[int, Json]]:
        """Return a structure's ordinary fields, and its tagged ones by tag."""
        if id(parent) not in self.layouts:
            fields = parent.get("fields") or self.common[parent["type"].removeprefix("[]")]
            fields = [field for field in fields if self.version in versions(field["versions"])]
            tagged = {int(f["tag"]): f for f in fields if self.version in versions(f.get("taggedVersions"))}
            self.layouts[id(parent)] = [field for field in fields if field not in tagged.values()], tagged
        return self.layouts[id(parent)]

    def encode(self, message: Json) -> bytes:
        return self.write(message, self.schema, "struct")

    def decode(self, data: BytesIO) -> Json:
        return dict(self.read(data, self.schema, "struct"))

    def write(self, value: Any, field: Json, kind: str) -> bytes:
        if kind in NUMBERS:
            if value is None:
                default = str(field.get("default") or 0).lower()
                value = default == "true" if default in ("true", "false") else int(default, 0)
            return struct.pack(f">{NUMBERS[kind]}", value)
        if kind == "uuid":
            return bytes(value or 16)
        if kind in ("string", "bytes", "records") or kind.startswith("[]"):
            items = value.encode() if isinstance(value, str) else value or b""
            length = -1 if value is None and field.get("default") == "null" else len(items)
            head = uvarint(length + 1) if self.is_flexible else struct.pack(">h" if kind == "string" else ">i", length)
            if kind.startswith("[]"):
                return head + b"".join(self.write(item, field, kind[2:]) for item in items)
            return head + items
        plain, tagged = self.layout(field)
        value = value or {}
        body = b"".join(self.write(value.get(member["name"]), member, member["type"]) for member in plain)
        if not self.is_flexible:
            return body
        tags = {tag: self.write(value[f["name"]], f, f["type"]) for tag, f in tagged.items() if f["name"] in value}
        entries = (uvarint(tag) + uvarint(len(tags[tag])) + tags[tag] for tag in sorted(tags))
        return body + uvarint(len(tags)) + b"".join(entries)

    def read(self, data: BytesIO, field: Json, kind: str) -> Any:
        if kind in NUMBERS:
            return struct.unpack(f">{NUMBERS[kind]}", data.read(struct.calcsize(f">{NUMBERS[kind]}")))[0]
        if kind == "uuid":
            return data.read(16)
        if kind in ("string", "bytes", "records") or kind.startswith("[]"):
            width = "int16" if kind == "string" else "int32"
            length = read_uvarint(data) - 1 if self.is_flexible else self.read(data, field, width)
            if length < 0:
                return None
            if kind.startswith("[]"):
                return [self.read(data, field, kind[2:]) for _ in range(length)]
            return data.read(length).decode() if kind == "string" else data.read(length)
        plain, tagged = self.layout(field)
        value = {member["name"]: self.read(data, member, member["type"]) for member in plain}
        for _ in range(read_uvarint(data) if self.is_flexible else 0):
            tag, body = read_uvarint(data), BytesIO(data.read(read_uvarint(data)))
            if tag in tagged:
                value[tagged[tag]["name"]] = self.read(body, tagged[tag], tagged[tag]["type"])
        return value


@functools.cache
def codec(name: str, version: int) -> Codec:
    return Codec(name, version)


def receive(connection: socket.socket) -> BytesIO:
    def exactly(size: int) -> bytes:
        data = b""
        while len(data) < size:
            if not (chunk := connection.recv(size - len(data))):
                raise ConnectionError("the broker closed the connection")
            data += chunk
        return data

    return BytesIO(exactly(int.from_bytes(exactly(4), "big")))


def transmit(connection: socket.socket, frame: bytes) -> None:
    connection.sendall(struct.pack(">i", len(frame)) + frame)


class Client:
    """A connection to the broker, with at most one request in flight."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection((HOST, port), PATIENCE_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.sent = ("", 0)

    def send(self, api: str, version: int, body: Json) -> None:
        request, self.sent = codec(f"{api}Request", version), (api, version)
        header = struct.pack(">hhih", request.schema["apiKey"], version, 0, 6) + b"driver" + bytes(request.is_flexible)
        transmit(self.socket, header + request.encode(body))

    def has_response(self) -> bool:
        return bool(select.select([self.socket], [], [], 0)[0])

    def response(self) -> Json:
        response, data = codec(f"{self.sent[0]}Response", self.sent[1]), receive(self.socket)
        data.read(4 + response.is_flexible)
        return response.decode(data)

    def call(self, api: str, version: int, body: Json) -> Json:
        self.send(api, version, body)
        return self.response()


class Request:
    """A request from the broker."""

    def __init__(self, connection: socket.socket) -> None:
        self.connection, data = connection, receive(connection)
        key, self.version, self.correlation_id, client_id_length = struct.unpack(">hhih", data.read(10))
        self.api = APIS[key]
        request = codec(f"{self.api}Request", self.version)
        data.read(max(client_id_length, 0) + request.is_flexible)
        self.body = request.decode(data)

    def respond(self, body: Json) -> None:
        """The response is lost if the broker has closed the connection."""
        response = codec(f"{self.api}Response", self.version)
        header = struct.pack(">i", self.correlation_id) + bytes(response.is_flexible and self.api != "ApiVersions")
        with contextlib.suppress(OSError):
            transmit(self.connection, header + response.encode(body))

    def disconnect(self) -> None:
        with contextlib.suppress(OSError):
            self.connection.shutdown(socket.SHUT_RDWR)


def listen(handle: Callable[[Request], None]) -> int:
    """Serve a free port until the process ends, and return it. `handle` gets every request except ApiVersions."""
    supported = {key: versions(SCHEMAS[f"{api}Request"]["validVersions"]) for key, api in APIS.items()}
    keys = [{"ApiKey": key, "MinVersion": span[0], "MaxVersion": span[-1]} for key, span in supported.items() if span]

    def serve(connection: socket.socket) -> None:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with connection, contextlib.suppress(OSError):
            while True:
                request = Request(connection)
                if request.api == "ApiVersions":
                    request.respond({"ApiKeys": keys})
                else:
                    handle(request)

    def accept() -> None:
        while True:
            threading.Thread(target=serve, args=[server.accept()[0]], daemon=True).start()

    server = socket.create_server((HOST, 0))
    threading.Thread(target=accept, daemon=True).start()
    return int(server.getsockname()[1])
