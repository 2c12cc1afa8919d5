#!/usr/bin/env python3
"""Install a broker from its makers' package, start it on loopback, and run a command with BOOTSTRAP set to its address.

usage: with_broker.py BROKER [KEY=VALUE...] -- COMMAND...

BROKER is kafka-VERSION (such as kafka-3.9.1), librdkafka-mock, kfake or nisshi. Only Kafka takes settings. A feature
level such as transaction.version=0 is also a setting. KAFKA_JARS names the folder with Kafka's jars.
The exit code is the command's, or 2 if the broker did not start.
"""

import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

HERE = Path(__file__).resolve().parent
CLIENTS = HERE.parent / "clients"
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "fencepost-brokers"
HOST = "127.0.0.1"
NISSHI_VERSION = "0.8.1"
START_SECONDS = 180
MOCK = """
from confluent_kafka import Producer
owner = Producer({"test.mock.num.brokers": 1, "log_level": 0})
print("listening on port", owner.list_topics(timeout=60).brokers[1].port, flush=True)
while True:
    owner.poll(1)
"""


class StartError(Exception):
    pass


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server((HOST, 0))).getsockname()[1] for _ in range(count)]


def call(*command: object) -> None:
    run = subprocess.run(list(map(str, command)), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if run.returncode != 0:
        raise StartError(f"{command[0]} failed:\n{run.stdout[-3000:]}")


def kafka_java(version: str) -> list[str]:
    """Return the command line of a JVM that has this release's jars."""
    jars = CACHE / f"kafka-{version}"
    if not jars.exists():
        CACHE.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=CACHE) as partial:
            options = [f"-Dkafka.version={version}", f"-DoutputDirectory={partial}/jars"]
            call("mvn", "-q", "-B", "-f", HERE / "pom.xml", "dependency:copy-dependencies", *options)
            # Another run may have installed the same release meanwhile.
            if not jars.exists():
                Path(partial, "jars").rename(jars)
    return ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g", "-cp", f"{jars}/*"]


def kafka(version: str, settings: dict[str, str], folder: Path) -> tuple[list[str], str]:
    port, controller = free_ports(2)
    features = {key: value for key, value in settings.items() if re.fullmatch(r"\w+\.version", key)}
    protocol = "SASL_PLAINTEXT" if "sasl.enabled.mechanisms" in settings else "PLAINTEXT"
    # These are the settings that one node needs, as in Kafka's own server.properties.
    properties = {
        "node.id": "1",
        "process.roles": "broker,controller",
        "listeners": f"{protocol}://{HOST}:{port},CONTROLLER://{HOST}:{controller}",
        "advertised.listeners": f"{protocol}://{HOST}:{port}",
        "listener.security.protocol.map": f"{protocol}:{protocol},CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name": protocol,
        "controller.listener.names": "CONTROLLER",
        "controller.quorum.voters": f"1@{HOST}:{controller}",
        "log.dirs": str(folder / "logs"),
        "offsets.topic.replication.factor": "1",
        "transaction.state.log.replication.factor": "1",
        "transaction.state.log.min.isr": "1",
    } | {key: value for key, value in settings.items() if key not in features}
    file = folder / "server.properties"
    file.write_text("".join(f"{key}={value}\n" for key, value in properties.items()))
    java = kafka_java(version)
    levels = [f"--feature={key}={value}" for key, value in features.items()]
    call(*java, "kafka.tools.StorageTool", "format", "-t", "fencepostAAAAAAAAAAAAA", "-c", file, *levels)
    return [*java, "kafka.Kafka", str(file)], rf"(?s)Awaiting socket connections on {HOST}:({port}).*Server started"


def librdkafka_mock() -> tuple[list[str], str]:
    call(CLIENTS / "install", "librdkafka")
    return [str(CLIENTS / "target/venv/bin/python"), "-c", MOCK], r"listening on port (\d+)\n"


def kfake() -> tuple[list[str], str]:
    stay = 'echo "listening on $BOOTSTRAP"; exec sleep 86400'
    return [str(HERE.parent / "drivers/kfake/with-cluster"), "sh", "-c", stay], r"listening on .*:(\d+)\n"


def nisshi() -> tuple[list[str], str]:
    root = CACHE / f"nisshi-{NISSHI_VERSION}"
    if not (root / "bin/nisshi").exists():
        options = ["--locked", "--debug", "--config=profile.dev.debug=false", "--no-default-features"]
        # Some dependencies declare Rust 1.96, but compile with the repository's toolchain.
        options.append("--ignore-rust-version")
        call("cargo", "install", f"nisshi@{NISSHI_VERSION}", *options, "--features=dynostore", "--root", root)
    [port] = free_ports(1)
    url = f"tcp://{HOST}:{port}"
    listeners = [f"--listener-url={url}", f"--advertised-listener-url={url}"]
    command = [str(root / "bin/nisshi"), "broker", *listeners, "--storage-engine=memory://nisshi/"]
    return command, rf"(?s)({port}).*ready in"


def prepare(name: str, settings: dict[str, str], folder: Path) -> tuple[list[str], str]:
    """Return the broker's command, and a pattern that finds its port in its output once it is ready."""
    if release := re.fullmatch(r"kafka-(\d+\.\d+\.\d+)", name):
        return kafka(release[1], settings, folder)
    others = {"librdkafka-mock": librdkafka_mock, "kfake": kfake, "nisshi": nisshi}
    if name not in others:
        raise StartError(f"unknown broker {name}; choose kafka-VERSION, such as kafka-3.9.1, or {', '.join(others)}")
    if settings:
        raise StartError(f"{name} takes no settings")
    return others[name]()


@contextmanager
def running(name: str, settings: dict[str, str], adapt: Callable[[list[str]], list[str]] = list) -> Iterator[str]:
    """Start a broker, and yield its address. `adapt` can change its command line."""
    folder = Path(tempfile.mkdtemp(prefix="fencepost-broker-"))
    with ExitStack() as stack:
        stack.callback(shutil.rmtree, folder, ignore_errors=True)
        command, ready = prepare(name, settings, folder)
        log = folder / "output"
        output = stack.enter_context(log.open("w"))
        # In its own session, the broker outlives a Ctrl-C until the command has cleaned up.
        broker = subprocess.Popen(adapt(command), stdout=output, stderr=output, cwd=folder, start_new_session=True)
        stack.callback(stop, broker)
        deadline = time.monotonic() + START_SECONDS
        while not (found := re.search(ready, log.read_text(errors="replace"))):
            if broker.poll() is not None or time.monotonic() > deadline:
                raise StartError(f"{name} did not start:\n{log.read_text(errors='replace')[-3000:]}")
            time.sleep(0.2)
        yield f"{HOST}:{found[1]}"


def stop(broker: subprocess.Popen[bytes]) -> None:
    if broker.poll() is None:
        os.killpg(broker.pid, signal.SIGKILL)
    broker.wait()


def exit_on_signals() -> None:
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))


def main(arguments: list[str]) -> int:
    end = arguments.index("--") if "--" in arguments else 0
    if not 0 < end < len(arguments) - 1 or not all("=" in setting for setting in arguments[1:end]):
        print(__doc__, file=sys.stderr)
        return 2
    exit_on_signals()
    settings = dict(setting.split("=", 1) for setting in arguments[1:end])
    try:
        with running(arguments[0], settings) as address:
            # The command receives Ctrl-C too, and decides when to stop.
            signal.signal(signal.SIGINT, lambda *_: None)
            jars = {"KAFKA_JARS": str(CACHE / arguments[0])} if arguments[0].startswith("kafka-") else {}
            return subprocess.call(arguments[end + 1 :], env=os.environ | jars | {"BOOTSTRAP": address})
    except (StartError, OSError) as error:
        print(f"with_broker.py: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
