"""Any running broker, behind the implementer's program (docs/reference/driver-protocol.md)."""

import contextlib
import json
import subprocess

from clients import VERSIONS
from vocabulary import BROKER, Broken
from wire import APIS, HOST, Client, Json

# The first Fetch version with a diverging epoch, and the last that needs neither a topic id nor a broker epoch.
DIVERGING_FETCH = 12


class Node:
    def __init__(self, command: str, peer_ports: dict[int, int]) -> None:
        self.process = subprocess.Popen(["bash", "-c", command], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.idle_connections: list[Client] = []
        peers = [{"id": node, "host": HOST, "port": port} for node, port in peer_ports.items()]
        self.hello = self.ask({"id": BROKER, "peers": peers})
        if not isinstance(self.hello.get("port"), int):
            raise Broken(f"the program's first line needs the broker's `port`, but is {json.dumps(self.hello)}")
        wanted = VERSIONS | {"Fetch": min(int(self.hello.get("fetch_version", DIVERGING_FETCH)), DIVERGING_FETCH)}
        client = self.connect()
        offered = client.call("ApiVersions", 0, {})["ApiKeys"]
        newest = {APIS.get(api["ApiKey"]): int(api["MaxVersion"]) for api in offered}
        self.idle_connections.append(client)
        self.versions = {api: min(version, newest.get(api, version)) for api, version in wanted.items()}

    def ask(self, request: Json) -> Json:
        assert self.process.stdin and self.process.stdout
        with contextlib.suppress(BrokenPipeError):
            self.process.stdin.write(json.dumps(request).encode() + b"\n")
            self.process.stdin.flush()
        line = self.process.stdout.readline().decode(errors="replace")
        with contextlib.suppress(ValueError):
            if isinstance(reply := json.loads(line), dict):
                return reply
        raise Broken(f"the program printed {line!r} instead of a JSON object" if line else "the program has ended")

    def connect(self) -> Client:
        return self.idle_connections.pop() if self.idle_connections else Client(self.hello["port"])
