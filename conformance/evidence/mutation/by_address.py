#!/usr/bin/env python3
"""Plant a seeded sample of mutants in a running Kafka 4.4.0, and count those that `replay --bootstrap` catches.

Fails if the run misses a mutant that by-address.json records as caught.
"""

import argparse
import json
import random
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

import yaml
from measure import part, survivor_classes
from mutated_kafka import BUILD, HERE, REPLAYER, WORK, build

sys.path.append(str(HERE.parents[1] / "brokers"))
sys.path.append(str(HERE.parent))
import observations
import with_broker

RESULTS = HERE / "by-address.json"
SEED = 0
MUTANTS_PER_PROTOCOL = 20
# The census lists the cleaner's methods under compaction alone, and the coordinator's under fencing.
PROTOCOLS = ["compaction", "fencing"]
JOBS = 32
SWITCH_SECONDS = 30
# The result of a mutant that fails no trace, but turns the run red, for example because the cleaner has stopped.
NO_FAILED_TRACE = "a red run without a failed trace"
# These settings only shorten the run.
SETTINGS = {
    "log.cleaner.backoff.ms": "100",
    "log.cleaner.dedupe.buffer.size": str(2**21),
    "group.initial.rebalance.delay.ms": "0",
    "group.consumer.session.timeout.ms": "10000",
    "group.consumer.min.session.timeout.ms": "10000",
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
}


def sample(protocols: dict[str, str], protocol: str) -> list[str]:
    """Takes the first mutants of a seeded order that a client could notice."""
    mutants = sorted(mutant for mutant in protocols if protocols[mutant] == protocol)
    random.Random(SEED).shuffle(mutants)
    classes, unnoticeable = survivor_classes(), yaml.safe_load((HERE / "unnoticeable.yaml").read_text())
    noticeable = [it for it in mutants if classes.get(it, "matters") == "matters" and it not in unnoticeable]
    return noticeable[:MUTANTS_PER_PROTOCOL]


class Broker(ExitStack):
    """One broker for many mutants, because its start costs more than most replays."""

    def restart(self) -> None:
        self.close()
        self.switch = Path(self.enter_context(tempfile.TemporaryDirectory()), "switch")
        self.address = self.enter_context(with_broker.running("kafka-4.4.0", SETTINGS, self.with_mutants))

    def with_mutants(self, command: list[str]) -> list[str]:
        *java, jars, _, properties = command
        classes = f"{WORK}/mutated:{jars}:{BUILD}/test-classes:{BUILD}/classes"
        return [*java, classes, "fencepost.kafka.MutantBroker", properties, str(self.switch)]

    def replay(self, mutant: str | None, *selection: str) -> tuple[int, dict[str, str]]:
        """Returns the exit code and each trace's verdict."""
        self.switch.with_suffix(".new").write_text(mutant or "")
        self.switch.with_suffix(".new").rename(self.switch)
        deadline = time.monotonic() + SWITCH_SECONDS
        while self.switch.exists():
            if time.monotonic() > deadline:
                return 2, {}
            time.sleep(0.05)
        command = [REPLAYER, "replay", f"--bootstrap={self.address}", "--format=json", f"--jobs={JOBS}"]
        command.append("--compatible-with=latest")
        command += ["--clean-timeout=20", "--start-timeout=20", "--step-timeout=20", *selection]
        run = subprocess.run(command, stdout=subprocess.PIPE, check=False)
        return run.returncode, {it["id"]: it["verdict"] for it in json.loads(run.stdout or "{}").get("traces", [])}

    def control(self, *selection: str) -> list[str]:
        """Requires a green run without a mutant, and returns its passes. A mutant may have left the broker damaged."""
        code, verdicts = self.replay(None, *selection)
        if code != 0:
            self.restart()
            code, verdicts = self.replay(None, *selection)
        if code != 0:
            failed = [name for name, verdict in verdicts.items() if verdict == "failed"]
            sys.exit(f"without a mutant, the replay of {' '.join(selection)} exits with {code}; failed: {failed}")
        return [name for name, verdict in verdicts.items() if verdict == "passed"]

    def catch(self, mutant: str, protocol: str, likely: list[str], passing: list[str]) -> str | None:
        """Returns a trace that fails only with the mutant. The whole protocol runs if no likely trace fails."""
        for selection in likely, [f"--protocol={protocol}"]:
            code, verdicts = self.replay(mutant, *selection)
            if failed := [name for name, verdict in verdicts.items() if verdict == "failed"]:
                # A trace can also fail before the step at which it would be inconclusive, and then cannot run alone.
                killer = max(failed, key=passing.__contains__)
                self.control(killer if killer in passing else f"--protocol={protocol}")
                return killer
        if code == 0:
            return None
        self.control(*likely)
        return NO_FAILED_TRACE


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--part", type=part, default=(1, 1), metavar="K/N", help="run the Kth of N parts")
    parser.add_argument("--missed", action="store_true", help="run only the mutants that are not recorded as caught")
    parser.add_argument("--bless", action="store_true", help="record the results in by-address.json")
    arguments = parser.parse_args()
    protocols, (number, count) = build(HERE / "methods.txt"), arguments.part
    recorded: dict[str, str | None] = json.loads(RESULTS.read_text())
    whole = [mutant for protocol in PROTOCOLS for mutant in sample(protocols, protocol)]
    mutants = whole[len(whole) * (number - 1) // count : len(whole) * number // count]
    mutants = [it for it in mutants if not (arguments.missed and recorded.get(it))] or sys.exit("no mutant is selected")
    results: dict[str, str | None] = {}
    with_broker.exit_on_signals()
    with Broker() as broker:
        broker.restart()
        for protocol in sorted({protocols[mutant] for mutant in mutants}):
            passing = broker.control(f"--protocol={protocol}")
            spread = passing[:: len(passing) // JOBS + 1]
            for mutant in (it for it in mutants if protocols[it] == protocol):
                likely = [name for name in passing if name == recorded.get(mutant)] or spread
                results[mutant] = broker.catch(mutant, protocol, likely, passing)
                print(f"{mutant}: {results[mutant] or 'MISSED'}", flush=True)
    counts = Counter(results.values())
    print(f"caught {len(results) - counts[None]} of {len(results)}, {counts[NO_FAILED_TRACE]} by {NO_FAILED_TRACE}")
    if arguments.bless:
        kept = {mutant: result for mutant, result in (recorded | results).items() if mutant in whole}
        RESULTS.write_text(json.dumps(kept, indent=0, sort_keys=True) + "\n")
        observations.record("mutation", RESULTS.name, "Kafka 4.4.0", is_partial=mutants != whole)
    elif lost := [it for it in mutants if recorded.get(it) and not results[it]]:
        sys.exit(f"no longer caught: {', '.join(lost)}")


if __name__ == "__main__":
    main()
