"""The driver protocol, for the implementations in this folder that have none of their own."""

import json
import sys
from collections.abc import Callable
from typing import Any

Json = dict[str, Any]
# It takes the broker's name, the operation's name and its value, and returns the answer.
Perform = Callable[[str, str, Any], Json | None]


class KafkaError(Exception):
    """A refusal, with Kafka's name for it."""


def step(perform: Perform, broker: str, operation: Json) -> Json:
    if "at" in operation:
        return step(perform, operation["at"], operation["do"])
    try:
        return {"ok": {"answer": perform(broker, *operation.popitem())}}
    except KafkaError as error:
        return {"error": str(error)}


def serve(name: str, protocol: str, features: list[str], reset: Callable[[Json], Perform]) -> None:
    """Responds to each command. `reset` and its result raise NotImplementedError for what they lack."""
    hello = {"protocol_version": 0, "name": name, "version": "1", "protocols": [protocol], "kinds": ["wire"]}
    for command in map(json.loads, sys.stdin):
        response = {key: command[key] for key in ("trace", "at") if key in command}
        try:
            match command["cmd"]:
                case "hello":
                    response["hello"] = hello | {"features": features}
                case "reset":
                    perform = reset(command["configure"])
                    response["ok"] = {}
                case "step":
                    response |= step(perform, command.get("broker", ""), command["do"])
                case _:
                    return
        except NotImplementedError as error:
            response["skipped"] = f"it lacks {error}"
        except Exception as error:  # noqa: BLE001
            response["error"] = f"UNKNOWN_SERVER_ERROR\n{error!r}"
        print(json.dumps(response), flush=True)
