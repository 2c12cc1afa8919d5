"""A driver that fails in the way that its first argument names.

The second argument limits the failure to traces whose id contains it. The mode `only` skips all other traces.
"""

import itertools
import json
import os
import signal
import sys

ERRORS = itertools.count()
TEXT = "\x1b[2J\x00\uffff __init__ ![image](x.png) <b> a\\|b\nexit 0"


def respond(mode: str) -> dict[str, object]:
    """Return the response to one function call."""
    if mode == "die":
        sys.exit("out of memory")
    if mode == "interrupt":
        os.kill(os.getppid(), signal.SIGINT)
        signal.pause()
    if mode == "kill":
        os.kill(os.getppid(), signal.SIGKILL)
        sys.exit()
    if mode == "hangup":
        os.kill(os.getppid(), signal.SIGHUP)
    if mode == "skip":
        return {"skipped": "unsupported"}
    if mode == "accept":
        return {"ok": {"outcome": {"accepted": ["t-0", "t-9"]}}}
    if mode == "text":
        return {"error": TEXT}
    if mode == "huge":
        return {"error": "<" * 5000 + str(next(ERRORS))}
    return {"error": "FENCED_MEMBER_EPOCH"}


def main() -> None:
    """Serve the driver protocol until `bye`."""
    mode, only = sys.argv[1], "".join(sys.argv[2:])
    for line in sys.stdin:
        command = json.loads(line)
        if command["cmd"] == "bye":
            return
        response = {key: command[key] for key in ("trace", "at") if key in command}
        if command["cmd"] == "hello":
            response["hello"] = {
                "protocol_version": 0,
                "name": TEXT if mode == "text" else "faulty",
                "version": "1",
                "protocols": ["fencing", "compaction", "replication", "consumer"],
                "kinds": ["function"],
            }
        elif mode == "only":
            response.update(respond("fence" if only in command["trace"] else "skip"))
        else:
            response.update(respond(mode if only in command["trace"] else "fence"))
        sys.stdout.write(json.dumps(response) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
