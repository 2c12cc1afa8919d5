"""Runs a driver, and responds in its place from some step on: failing_driver.py skips|throws|stops STEP COMMAND..."""

import json
import os
import subprocess
import sys

RESPONSES = {"skips": {"skipped": "connection refused"}, "throws": {"error": "UNKNOWN_SERVER_ERROR\nNullPointer"}}


def main() -> None:
    mode, first_step, *command = sys.argv[1:]
    # A run starts its driver several times, so the steps are counted in a file, with one byte each.
    with (
        open(f"steps-{mode}-{first_step}", "ab", buffering=0) as steps,
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as driver,
    ):
        assert driver.stdin and driver.stdout
        for line in sys.stdin:
            request = json.loads(line)
            if request["cmd"] == "step":
                steps.write(b".")
            has_failed = os.fstat(steps.fileno()).st_size >= int(first_step)
            if request["cmd"] == "bye" or (has_failed and mode == "stops"):
                return
            if has_failed and request["cmd"] == "step":
                print(json.dumps({"trace": request["trace"], "at": request["at"]} | RESPONSES[mode]), flush=True)
            else:
                print(line, end="", file=driver.stdin, flush=True)
                print(driver.stdout.readline(), end="", flush=True)


if __name__ == "__main__":
    main()
