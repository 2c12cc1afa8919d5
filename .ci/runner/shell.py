"""Runs the script of a check, after preparing what it needs."""

import contextlib
import os
import re
import signal
import subprocess
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from tiers import Check

# The exit code of `lacks` in tools.sh.
LACKS_A_TOOL = 77
# This ends a check that hangs. It is far above every budget, because the machine may be slow or busy.
HANG_SECONDS = 3600
LOGS = Path("target/ci")


class Outcome(NamedTuple):
    result: str
    seconds: int
    # Of the script and of every process that it has waited for.
    cpu_seconds: float
    log: Path

    def output(self) -> str:
        return self.log.read_text(encoding="utf-8", errors="replace")


@contextlib.contextmanager
def ended_with_runner(group: int) -> Iterator[None]:
    """A killed runner cannot stop its scripts, which would then disturb the next run. Its death closes this pipe."""
    script = f"read -r || kill -- -{group}"
    with subprocess.Popen(["bash", "-c", script], stdin=subprocess.PIPE, start_new_session=True) as watcher:
        try:
            yield
        finally:
            watcher.communicate(b"\n")


class Shell:
    """Several threads may use it. Each script gets its own process group, so that `stop` ends all that it started."""

    def __init__(self, folder: str) -> None:
        # Only a check's own variables choose the cases of a law.
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("LAW_")}
        self.environment["RUN_FOLDER"] = folder
        self.running: set[int] = set()
        self.is_stopped = False
        self.lock = threading.Lock()
        self.prepared: dict[str, Outcome] = {}
        self.preparing = threading.Lock()

    def run(self, check: Check, nice: int) -> Outcome:
        """The measured time leaves out the preparation, which all checks of a run share."""
        for need in check.needs:
            with self.preparing:
                if need not in self.prepared:
                    self.prepared[need] = self.script(f"needs/{need}", f"need_{need}", {})
            if self.prepared[need].result != "passed":
                return self.prepared[need]._replace(seconds=0, cpu_seconds=0)
        variables = dict(check.variables)
        if "programs" in check.needs:
            folder = Path(os.environ.get("FENCEPOST_BIN") or "target/release").resolve()
            variables |= {"bin": str(folder), "PATH": f"{folder}:{os.environ['PATH']}"}
            variables |= {f"FENCEPOST_{one.upper()}": f"{folder}/fencepost-{one}" for one in ("model", "conformance")}
        outcome = self.script(check.name, check.run, variables, nice)
        # Cargo succeeds if its filter matches no test.
        is_idle = set(re.findall(r"^test result: \w+\. (\d+) passed", outcome.output(), re.MULTILINE)) == {"0"}
        # Only a preparation may skip a check.
        return outcome._replace(result="failed") if is_idle or outcome.result == "skipped" else outcome

    def script(self, name: str, text: str, variables: dict[str, str], nice: int = 0) -> Outcome:
        log, start = LOGS / f"{name}.log", time.monotonic()
        log.parent.mkdir(parents=True, exist_ok=True)
        with self.lock, log.open("w") as output:
            if self.is_stopped:
                raise InterruptedError
            process = subprocess.Popen(
                ["nice", f"-n{nice}", "bash", "-euo", "pipefail", "-c", f"source .ci/tools.sh\n{text}"],
                env=self.environment | variables,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                preexec_fn=os.setpgrp,
            )
            self.running.add(process.pid)
        alarm = threading.Timer(HANG_SECONDS, self.end, [process.pid])
        alarm.start()
        with ended_with_runner(process.pid):
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        alarm.cancel()
        with self.lock:
            self.end(process.pid)
        if self.is_stopped:
            raise InterruptedError
        result = {0: "passed", LACKS_A_TOOL: "skipped"}.get(process.returncode, "failed")
        return Outcome(result, round(time.monotonic() - start), usage.ru_utime + usage.ru_stime, log)

    def end(self, group: int) -> None:
        self.running.discard(group)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(group, signal.SIGTERM)

    def stop(self) -> None:
        """Ends all scripts. Their callers get InterruptedError, and no result."""
        with self.lock:
            self.is_stopped = True
            for group in list(self.running):
                self.end(group)
