"""Checks that every expectation list that we ship knows every built-in trace.

A list does not pin a trace that is newer than it, so a gate would not notice that its driver skips that trace.
The replayer decides which traces are new. It runs each list on a driver that supports nothing, which must also fail.
The arguments are the replayer, and optionally patterns of the lists to check.
"""

import json
import shlex
import subprocess
import sys
from pathlib import Path

HELLO = {"protocol_version": 0, "name": "idle", "version": "1", "protocols": ["fencing"], "kinds": ["function"]}


def idle_driver() -> None:
    for command in map(json.loads, sys.stdin):
        if command["cmd"] == "bye":
            return
        response = {key: command[key] for key in ("trace", "at") if key in command}
        response |= {"hello": HELLO} if command["cmd"] == "hello" else {"skipped": "idle"}
        print(json.dumps(response), flush=True)


def problem(replayer: str, path: str) -> str | None:
    driver = shlex.join([sys.executable, __file__])
    command = [replayer, "replay", f"--target={driver}", f"--expect={path}", "--hold-against=all", "--format=json"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    report = json.loads(done.stdout)
    if not report["traces"] or done.returncode == 0:
        return f"{path}: the run of an idle driver exited with {done.returncode}\n{done.stderr}"
    return f"{path}: New traces: {', '.join(report['new_traces'][:10])}" if report["new_traces"] else None


def matching(pattern: str) -> list[str]:
    # The tests' data has lists of earlier releases, which must stay as they are.
    command = ["git", "grep", "-l", "^- pinned:", "--", pattern, ":!conformance/tests/data"]
    found = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout.split()
    return found or sys.exit(f"{pattern} matches no expectation list")


def main(replayer: str, patterns: list[str]) -> None:
    lists = [path for pattern in patterns or ["conformance/*.yaml"] for path in matching(pattern)]
    # A release's sample never learns a trace, so it shows that this check still notices new ones.
    if "New traces" not in (problem(replayer, str(Path(__file__).parents[1] / "released/ed8d5f1/pinned.yaml")) or ""):
        sys.exit("the replayer reported no new trace for an old list")
    if problems := [found for path in lists if (found := problem(replayer, path))]:
        sys.exit("\n".join([*problems, "Run conformance/drivers/update-lists."]))
    print(f"{len(lists)} expectation lists know every built-in trace")


if __name__ == "__main__":
    if len(sys.argv) > 1:
        main(sys.argv[1], sys.argv[2:])
    else:
        idle_driver()
