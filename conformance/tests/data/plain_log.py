"""A driver for a compacted log that shows responses but no state, and never removes a tombstone.

With the argument `drops-tombstones`, it removes them at once. `drops-values` loses every cleaned record,
`throws` reports an exception in `clean`, and `idle` skips everything. After a second argument `smoke`, it skips all
traces but those of the smoke checks.
"""

import json
import sys
from typing import Any

MODE = "".join(sys.argv[1:2])
PLAYED = ("appended-records-are-read", "latest-value-survives") if "smoke" in sys.argv else ("",)
HELLO = {"protocol_version": 0, "name": "plain log", "version": "1", "protocols": ["compaction"], "kinds": ["wire"]}


class Log:
    def __init__(self) -> None:
        self.records: list[tuple[int, str, str | None]] = []
        self.end = self.rolled = self.cleaned = 0

    def apply(self, name: str, body: dict[str, Any]) -> dict[str, object] | None:
        if name == "append":
            first, self.end = self.end, self.end + len(body["records"])
            self.records += [(offset, it["key"], it["value"]) for offset, it in enumerate(body["records"], first)]
            return {"first": first, "last": self.end - 1}
        if name == "roll":
            self.rolled = self.end
        if name == "clean":
            start, self.cleaned = self.cleaned, self.rolled
            latest = {key: offset for offset, key, _ in self.records if start <= offset < self.rolled}
            kept = [it for it in self.records if it[0] >= latest.get(it[1], 0) and MODE != "drops-values"]
            self.records = [it for it in kept if it[2] or MODE != "drops-tombstones"]
            return {"from": start, "bound": self.rolled, "cleaned_to": self.rolled, "map_entries": len(latest)}
        return {"records": self.records} if name == "read" else None


def main() -> None:
    log = Log()
    for command in map(json.loads, sys.stdin):
        response = {key: command[key] for key in ("trace", "at") if key in command}
        if command["cmd"] == "bye":
            return
        if command["cmd"] == "hello":
            response["hello"] = HELLO
        elif MODE == "idle" or not command["trace"].endswith(PLAYED):
            response["skipped"] = "idle"
        elif command["cmd"] == "reset":
            log, response["ok"] = Log(), {}
        elif MODE == "throws" and "clean" in command["do"]:
            response["error"] = f"UNKNOWN_SERVER_ERROR\nno segment in {command['trace']}\nat Cleaner.java:7"
        else:
            response["ok"] = {"answer": log.apply(*command["do"].popitem())}
        print(json.dumps(response), flush=True)


if __name__ == "__main__":
    main()
