"""A driver for `replay --at`: it replays replication traces on one unmodified, running Kafka broker.

The class path of the broker is in CLASSPATH. README.md describes the method, and
docs/reference/driver-protocol.md the commands.
"""

import json
import os
import re
import signal
import subprocess
import sys
import time
import zipfile

from broker import Broker, temporary_broker
from run import Run, TooSlow
from vocabulary import Broken, Refused, Skipped
from wire import Json

FEATURES = ["restart", "power_loss", "checkpoint_damage", "checkpoint_on_demand", "segment_deletion"]
FEATURES += ["early_lag_check", "request_timeouts"]
ATTEMPTS = 3
TIMEOUT_MARGIN_SECONDS = 0.5


class Session:
    """The broker's clock runs by itself. If that spoils a trace, the session repeats its steps on a new topic."""

    def __init__(self, broker: Broker) -> None:
        self.broker = broker
        self.run: Run | None = None
        self.reset_command: Json = {}
        self.history: list[tuple[Json, Json]] = []
        self.timeouts: dict[str, Json] = {}

    def reset(self, command: Json) -> Json:
        if "only" not in command and len(command["configure"]["brokers"]) > 1:
            raise Skipped("this driver runs one broker; select it with --at")
        self.reset_command, self.history, self.timeouts = command, [], {}
        self.begin()
        return {"ok": {}}

    def begin(self) -> None:
        run, self.run = self.run, None
        if run:
            run.close()
        configure = self.reset_command["configure"]
        self.run = Run(self.broker, configure, self.reset_command.get("only", configure["brokers"][0]), self.timeouts)

    def perform(self, command: Json) -> Json:
        assert self.run, "a step needs a reset before it"
        if "do" not in command:
            return {"ok": {}}
        if command["at"][0] == 0:
            return self.run.set_up(command["do"])
        return self.run.step(command["do"], command.get("message"))

    def step(self, command: Json) -> Json:
        suspect, has_new_timeout = None, self.plan_timeout(command)
        for attempt in range(ATTEMPTS):
            try:
                if (attempt or has_new_timeout) and not self.repeat_history():
                    continue
                response = self.perform(command)
            except TooSlow:
                continue
            if response == suspect or not self.may_come_from_the_clock(command, response):
                self.history.append((command, response))
                if not command.get("observe") or not self.run:
                    return response
                state = {"state": self.run.state()}
                return {"ok": response["ok"] | state} if "ok" in response else response | state
            suspect = response
        raise Skipped(f"the broker's own timers disturbed {ATTEMPTS} attempts")

    def plan_timeout(self, command: Json) -> bool:
        """A request carries its timeout. To let it expire, repeat the steps with one that ends soon after them."""
        name = command.get("do", {}).get("expire")
        if not self.run or name not in self.run.parked:
            return False
        seconds = 1.5 * (time.monotonic() - self.run.parked[name].sent_at) + TIMEOUT_MARGIN_SECONDS
        self.timeouts[name] = {"max_wait_ms": round(1000 * seconds)}
        return True

    def repeat_history(self) -> bool:
        self.begin()
        return all(self.perform(command) == response for command, response in self.history)

    def may_come_from_the_clock(self, command: Json, response: Json) -> bool:
        """Once a follower lags, a periodic check can propose a smaller ISR at any step. A resend looks the same."""
        assert self.run
        if not self.run.has_lagging_followers or {"shrink_isr", "check_isr", "fail"} & set(command.get("do", {})):
            return False
        messages = response.get("ok", {}).get("sends", {}).values()
        sizes = [len(message["alter_partition"]["isr"]) for message in messages if "alter_partition" in message]
        return any(size < len(self.run.changes.isr) for size in sizes)

    def handle(self, command: Json) -> Json:
        try:
            return self.reset(command) if command["cmd"] == "reset" else self.step(command)
        except Skipped as reason:
            return {"skipped": str(reason)}
        except (Broken, Refused, OSError, subprocess.TimeoutExpired) as failure:
            self.run = None
            self.broker.kill()
            return {"broken": str(failure)}


def kafka_version(class_path: list[str]) -> str:
    with zipfile.ZipFile(next(path for path in class_path if re.search(r"kafka-clients-[^/]*\.jar$", path))) as jar:
        return jar.read("kafka/kafka-version.properties").decode().partition("version=")[2].split()[0]


def serve(session: Session, version: str) -> None:
    for line in sys.stdin:
        command = json.loads(line)
        if command["cmd"] == "bye":
            return
        if command["cmd"] == "hello":
            hello = {"protocol_version": 0, "name": "Apache Kafka, a running broker with a scripted controller"}
            abilities = {"protocols": ["replication"], "kinds": ["wire", "state"], "features": FEATURES}
            response: Json = {"hello": hello | {"version": version} | abilities | {"unseen": ["remote", "pending_isr"]}}
        else:
            response = {key: command[key] for key in ("trace", "at") if key in command} | session.handle(command)
        print(json.dumps(response), flush=True)


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    class_path = os.environ["CLASSPATH"]
    with temporary_broker(class_path) as broker:
        broker.start_empty()
        serve(Session(broker), kafka_version(class_path.split(os.pathsep)))


if __name__ == "__main__":
    main()
