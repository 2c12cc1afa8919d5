"""Builds Kafka 4.4.0 with switchable mutants, records the traces on it once, and plays them again with mutants."""

import fcntl
import hashlib
import json
import select
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
MODULE = HERE.parents[1] / "drivers/kafka"
BUILD = MODULE / "target-4.4.0"
WORK = BUILD / "strength"
REPLAYER = str(MODULE.parent / "fencepost-conformance")
JAVA = ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g"]
CLASS_PATH = f"{BUILD}/test-classes:{BUILD}/fencepost-kafka-driver.jar"
DRIVER = [*JAVA, "-cp", f"{WORK}/mutated:{CLASS_PATH}", "fencepost.kafka.MutantDriver"]
# Prints the lines of a file as its responses, and exits at `bye`.
SCRIPTED_DRIVER = """cat "$0" & exec grep -q '"cmd":"bye"' >/dev/null"""
STEP_SECONDS = 15
START_SECONDS = 120


@dataclass
class Recording:
    """One trace on unchanged Kafka."""

    name: str
    # The id or the file that selects the trace.
    source: str
    result: list[object]
    requests: list[str] = field(default_factory=list)
    responses: list[str] = field(default_factory=list)
    reached: set[str] = field(default_factory=set)
    # Each is a jump's mutant, followed by `jumps` or `continues`.
    directions: set[str] = field(default_factory=set)


def digest(files: Iterable[Path]) -> str:
    return hashlib.sha256(b"".join(file.read_bytes() for file in sorted(files))).hexdigest()[:16]


@contextmanager
def exclusively() -> Iterator[None]:
    """Parts that run at once share the mutated classes and the recordings, so they prepare those in turn."""
    with Path(__file__).open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@exclusively()
def build(methods: Path) -> dict[str, str]:
    """Returns each mutant with its protocols. The list in WORK also has the names that precede it in the code."""
    listing = WORK / f"mutants-{digest([methods, *(MODULE / 'src').rglob('*.java')])}.txt"
    if not listing.exists():
        shutil.rmtree(WORK, ignore_errors=True)
        maven = ["mvn", "-q", "-B", "-f", str(MODULE), "-Dkafka.version=4.4.0"]
        subprocess.run([*maven, "package", "-DskipTests"], check=True)
        mutator = [*JAVA, "-cp", CLASS_PATH, "fencepost.kafka.Mutator", str(methods), str(WORK / "mutated")]
        listing.write_bytes(subprocess.check_output(mutator))
    return {row[1]: row[0] for row in map(str.split, listing.read_text().splitlines())}


def replay(target: list[str], *arguments: str) -> dict[str, Any]:
    """Returns the verdict, step and message of each trace that counts in a user's run."""
    command = [REPLAYER, "replay", "--format=json", "--hold-against=right"]
    command += [f"--start-timeout={START_SECONDS}", "--step-timeout=60", "--target", shlex.join(target), *arguments]
    report = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=False).stdout)
    if not report["traces"]:
        sys.exit(f"replay failed: {report['problems']}")
    return {it["id"]: [it["verdict"], *map(it.get("why", {}).get, ("at", "message"))] for it in report["traces"]}


@exclusively()
def record(protocol: str, folder: Path | None) -> list[Recording]:
    """Returns the built-in traces of a protocol, or those in a folder. A later run reuses the recording."""
    files = list((folder or HERE.parents[2] / "fixtures").glob(f"**/{protocol}/**/*.yaml"))
    if not files:
        return []
    lines = WORK / f"{protocol}-{digest(files)}.jsonl"
    if not lines.with_suffix(".json").exists():
        results = replay([*DRIVER, str(lines)], f"--protocol={protocol}", *([str(folder)] if folder else []))
        if broken := [name for name, result in results.items() if result[0] == "broken"]:
            sys.exit(f"the driver breaks without a mutant: {broken}")
        lines.with_suffix(".json").write_text(json.dumps(results))
    results = json.loads(lines.with_suffix(".json").read_text())
    traces = {name: Recording(name, f"{folder}/{name}.yaml" if folder else name, results[name]) for name in results}
    for name, request, response, reached in map(json.loads, lines.read_text().splitlines()):
        if trace := traces.get(name):
            trace.requests.append(request)
            trace.responses.append(response)
            for item in map(sys.intern, reached):
                (trace.directions if " " in item else trace.reached).add(item)
    return [trace for trace in traces.values() if trace.reached]


class MutatedKafka:
    """A JVM that outlives each play."""

    def __init__(self) -> None:
        self.start()

    def start(self) -> None:
        pipe = subprocess.PIPE
        self.jvm = subprocess.Popen(DRIVER, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL, text=True)
        self.hello = self.send('{"cmd":"hello"}', START_SECONDS) or sys.exit("the driver does not start")

    def stop(self) -> None:
        self.jvm.kill()
        self.jvm.wait()

    def restart(self) -> None:
        self.stop()
        self.start()

    def send(self, line: str, seconds: int = STEP_SECONDS) -> str:
        """Returns an empty line if the JVM hangs or has died."""
        assert self.jvm.stdin and self.jvm.stdout
        try:
            print(line, file=self.jvm.stdin, flush=True)
        except BrokenPipeError:
            return ""
        return str(self.jvm.stdout.readline()).strip() if select.select([self.jvm.stdout], [], [], seconds)[0] else ""

    def play(self, mutants: list[str], trace: Recording) -> list[str]:
        """Returns the responses, up to the first one that is missing or has another error than the recording."""
        while not self.send(json.dumps({"cmd": "plant", "mutants": mutants})):
            self.restart()
        responses = []
        for request, recorded in zip(trace.requests, trace.responses, strict=True):
            responses.append(response := self.send(request))
            if not response:
                self.restart()
            if response != recorded and status(response) != status(recorded):
                break
        return responses

    def changes_result(self, responses: list[str], trace: Recording) -> bool:
        """A response can differ in a part that the trace does not compare, so the replayer decides unclear cases."""
        last, recorded = status(responses[-1]), status(trace.responses[len(responses) - 1])
        if last != recorded and "skipped" not in (last, recorded):
            return True
        script = WORK / f"responses-{self.jvm.pid}"
        script.write_text("\n".join([self.hello, *responses, ""]))
        target = ["sh", "-c", SCRIPTED_DRIVER, str(script)]
        return bool(replay(target, trace.source)[trace.name] != trace.result)

    def is_sound(self, trace: Recording) -> bool:
        """False if the trace has another result without any mutant, because an earlier one has damaged the JVM."""
        responses = self.play([], trace)
        return responses == trace.responses or not self.changes_result(responses, trace)


def status(response: str) -> str:
    """The name of the error, or else the kind of response."""
    fields = json.loads(response or "{}")
    kind = next((key for key in ("ok", "skipped", "broken") if key in fields), "missing")
    return str(fields.get("error", kind)).partition("\n")[0]
