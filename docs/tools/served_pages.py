"""Run a page's `explore` command, and follow the page's links to that server.

The text of a link to a state in Stateright's explorer must be the action that leads to the state.
The server gets a free port, so that the check also works beside a running explorer.
"""

import json
import re
import subprocess
import threading
from collections.abc import Iterator
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

COMMAND = "fencepost-model explore"
DEFAULT_ORIGIN = "http://127.0.0.1:3000"
ORIGIN = re.compile(r"http://127\.0\.0\.1:\d+")
LINK = re.compile(rf"\[([^]]+)\]\({re.escape(DEFAULT_ORIGIN)}([^)]*)\)")
READY = "Press Ctrl-C to stop.\n"
TIMEOUT_SECONDS = 120


def fetch(url: str) -> bytes:
    """Return the body of a response. A proxy could not reach the loopback address, so none is used."""
    with build_opener(ProxyHandler({})).open(url, timeout=TIMEOUT_SECONDS) as response:
        return bytes(response.read())


def link_errors(origin: str, page: str) -> Iterator[str]:
    """Find the links that the server does not have, or that lead to another action than they name."""
    for text, link in LINK.findall(page):
        path, _, steps = link.partition("#/steps/")
        try:
            fetch(origin + path)
            if steps:
                parent, _, last = steps.rpartition("/")
                choices = json.loads(fetch(f"{origin}{path}.states/{parent}"))
                action = {str(choice["actionIndex"]): choice["action"] for choice in choices}.get(last)
                if action != text:
                    yield f"{link} leads to {action!r}, and not to {text!r}"
        except OSError as error:
            yield f"{link}: {error}"


def serve(command: str, page: str, folder: Path, environment: dict[str, str]) -> tuple[str, int, list[str]]:
    """Serve until the page's links are checked. Return the output, the exit code and the errors in the links."""
    with subprocess.Popen(
        ["bash", "-c", "exec " + command.replace(COMMAND, f"{COMMAND} --address 127.0.0.1:0")],
        cwd=folder,
        env=environment | {"BROWSER": "true"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
    ) as server:
        assert server.stdout
        watchdog = threading.Timer(TIMEOUT_SECONDS, server.kill)
        watchdog.start()
        try:
            output = ""
            for line in server.stdout:
                output += line
                if line == READY:
                    errors = list(link_errors(ORIGIN.findall(output)[0], page))
                    return ORIGIN.sub(DEFAULT_ORIGIN, output), server.poll() or 0, errors
            return output, server.wait(), [f"`{command}` did not start to serve"]
        finally:
            watchdog.cancel()
            server.kill()
