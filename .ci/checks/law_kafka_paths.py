"""The law `kafka-paths`: the newest Kafka's classes agree with the models, the reference and the judges.

paths      Random paths of a release's models, in bounds that are drawn uniformly, pass on Kafka and on the reference.
sequences  Kafka and the reference give the same responses to the random operations of `fuzz`.
histories  Kafka passes `test` as its own release.
"""

import json
import re
import tempfile
from collections.abc import Iterator

from law import Case, Judged, play
from models import CHECKER, REPLAYER, model_names
from questions import Protocol, run

RELEASE = run("conformance/drivers/newest-kafka", codes=(0,)).stdout.strip()
JAR = f"conformance/drivers/kafka/target-{RELEASE}/fencepost-kafka-driver.jar"
KAFKA = f"java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar {JAR}"
REPLAY_SECONDS = 1800
# Failures come in groups, so many mixes of bounds with few paths each find the most.
PATHS_PER_MIX = 2
# One start of the driver replays the paths of this many mixes per model.
MIXES_PER_MODEL = 4
# A sequence of tiering starts brokers, which costs about ten times as much.
SEQUENCES = {"fencing": 30, "compaction": 30, "controller": 30, "tiering": 3}
HISTORIES = {"fencing": 12, "replication": 6, "compaction": 6}


def failures(traces: str, target: str) -> dict[str, str]:
    """Replays traces, and returns the problem of each id, which is empty after a pass."""
    options = [f"--target={target}", "--step-timeout=60", "--format=json"]
    done = run(REPLAYER, "replay", *options, "-", text=traces, seconds=REPLAY_SECONDS)
    results = json.loads(done.stdout or "{}").get("traces")
    if not results:
        raise RuntimeError(f"nothing was replayed\n{done.stdout[:1500]}{done.stderr[-600:]}")
    return {one["id"]: "" if one["verdict"] == "passed" else json.dumps(one.get("why"))[:2000] for one in results}


def paths(case: Case) -> Iterator[Judged]:
    traces = []
    sources: dict[str, str] = {}
    for model in model_names() * MIXES_PER_MODEL:
        question = Protocol.read(CHECKER, model).mix(CHECKER, RELEASE, case.dice)
        # Each mix has its own seed, so that the ids of the traces differ even if the bounds are the same.
        export = ["simulate", question, f"--seed={case.tool_seed()}", f"--count={PATHS_PER_MIX}", "--depth=50"]
        traces.append(run(CHECKER, *export, codes=(0,)).stdout)
        ids = re.findall(r"^id: (\S+)", traces[-1], re.MULTILINE)
        assert len(ids) == PATHS_PER_MIX, f"{' '.join(export)} has written {len(ids)} traces"
        sources |= dict.fromkeys(ids, " ".join(export))
    for place, target in ("Kafka", KAFKA), ("the reference", "reference"):
        found = failures("---\n".join(traces), target)
        for trace, source in sources.items():
            problem = found.get(trace, "it was not run")
            yield Judged(f"paths on {place}", problem and f"{trace}\n{source}\n{problem}")


def on_kafka(rule: str, case: Case, counts: dict[str, int], command: str, release_flag: str) -> Iterator[Judged]:
    protocol, case = case.turn(list(counts))
    options = [f"--protocol={protocol}", f"--seed={case.tool_seed()}", f"--count={counts[protocol]}"]
    options += [f"{release_flag}={RELEASE}", "--step-timeout=60", f"--target={KAFKA}"]
    with tempfile.TemporaryDirectory() as folder:
        done = run(REPLAYER, command, *options, f"--out={folder}", codes=(0, 1, 2, 3, 4), seconds=REPLAY_SECONDS)
    yield Judged(rule, f"{command} {' '.join(options)}\n{done.stdout}{done.stderr}" if done.returncode else "")


def sequences(case: Case) -> Iterator[Judged]:
    return on_kafka("sequences", case, SEQUENCES, "fuzz", "--variant")


def histories(case: Case) -> Iterator[Judged]:
    return on_kafka("histories", case, HISTORIES, "test", "--compatible-with")


def kafka_paths(case: Case) -> Iterator[Judged]:
    kind, case = case.turn([paths, sequences, sequences, histories, sequences, sequences, paths, paths])
    return kind(case)


if __name__ == "__main__":
    play("kafka-paths", kafka_paths, "paths on Kafka", "sequences", "histories")
