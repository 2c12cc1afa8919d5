"""Replays replication traces on one running Kafka broker.

A driver that skips its steps fails no trace, so each check also counts the traces that pass.
"""

import argparse
import json
import os
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

DRIVERS = Path(__file__).resolve().parents[2] / "conformance/drivers"
VERSION, OLD_VERSION = subprocess.check_output([DRIVERS / "newest-kafka"], text=True).strip(), "3.9.2"
AS_KAFKA = ["--compatible-with", VERSION]
# The least number of kafka-4.4's traces that must pass on each of their brokers. A loaded machine skips a few.
DECIDED = 175
LOST_ACK = "replication/acknowledged-record-lost-after-skipped-epoch"
PROPOSAL_DROPPED = "replication/finding-known-record-drops-proposal"
# For each fix: the broker that has the bug, the bug's trace, and the fixed trace.
FIXES = {
    "lost-ack": ("B", LOST_ACK, f"{LOST_ACK}-twin"),
    "proposal-dropped": ("A", PROPOSAL_DROPPED, "replication/finding-known-record-keeps-proposal"),
}

Trace = dict[str, Any]


def run(version: str, broker: str, *options: str, status: int = 0, classes: str = "") -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder, "report.json")
        command = [f"{DRIVERS}/kafka-replica/replay", version, "--at", broker, "--json", str(report), *options]
        result = subprocess.run(command, env=os.environ | {"KAFKA_CLASSPATH": classes}, check=False)
        if result.returncode != status:
            sys.exit(f"the exit code is {result.returncode}, and should be {status}")
        return dict(json.loads(report.read_text(encoding="utf-8")))


def replay(version: str, broker: str, *options: str, status: int = 0, classes: str = "") -> list[Trace]:
    return list(run(version, broker, *options, status=status, classes=classes)["traces"])


def passed(traces: list[Trace]) -> set[str]:
    return {trace["id"] for trace in traces if trace["verdict"] == "passed"}


def require_passes(version: str, broker: str, *ids: str) -> None:
    if missing := set(ids) - passed(replay(version, broker, *AS_KAFKA, *ids)):
        sys.exit(f"these traces did not pass: {', '.join(sorted(missing))}")


def converge(program: str, brokers: str, verdict: str, *patterns: str) -> None:
    """Each of these traces, which are judged by their outcome, must get this verdict in each of these roles."""
    for broker in brokers:
        command = [f"{DRIVERS}/kafka-replica/converge", program, "--at", broker, "--format=json"]
        command += [f"replication/convergence/{pattern}" for pattern in patterns]
        report = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=False).stdout)
        others = [trace for trace in report["traces"] if trace["verdict"] != verdict]
        if others or not report["traces"]:
            sys.exit(f"`{program}` as {broker} has not {verdict} every trace: {others or report['problems']}")
        print(f"`{program}` as {broker} has {verdict} {len(report['traces'])} traces")


def toy() -> None:
    """Another way to converge passes, and each flaw fails."""
    program = shlex.join([sys.executable, "-B", f"{DRIVERS}/kafka-replica/toy_node.py"])
    converge(f"{program} right", "AB", "passed", "*")
    converge(f"{program} no-empty-epoch", "A", "failed", "clean/leader-0-follower-01-hw-0")
    converge(f"{program} halting", "AB", "passed", "longer/*")
    converge(f"{program} wrong-checksum", "A", "failed", "clean/leader-002-follower-01-hw-1")
    for flaw in ("idle", "copies-again", "offset-only", "consumer", "other-id", "epoch-too-high"):
        converge(f"{program} {flaw}", "B", "failed", "clean/leader-002-follower-01-hw-1")


def compression() -> None:
    program = shlex.join([sys.executable, "-B", f"{DRIVERS}/kafka-replica/kafka_node.py"])
    for codec in ("gzip", "snappy", "lz4", "zstd"):
        converge(f"{program} --set compression.type={codec}", "A", "passed", "longer/*")


def short() -> None:
    """The expectation list has the first trace, so the run also shows that the driver notices a difference."""
    expected = {f"{LOST_ACK}-twin": "failed", "replication/follower-fetch/answer-of-an-earlier-epoch": "passed"}
    expected["replication/restart/newest-epoch-lost"] = "passed"
    verdicts = {trace["id"]: trace["verdict"] for trace in replay(VERSION, "B", *expected)}
    if verdicts != expected:
        sys.exit(f"unexpected verdicts: {verdicts}")
    converge(VERSION, "AB", "passed", "longer/*", "*/leader-0-follower-01-*", "unclean/leader-returns")


def variant() -> None:
    """Kafka fails this fixed trace only as broker A, so its pass as B must not identify the fixed variant."""
    fixed = FIXES["proposal-dropped"][2]
    [found] = run(VERSION, "B", *AS_KAFKA, fixed, "replication/follower-fetch/older-epoch")["fingerprints"]
    if "kafka-4.4" not in found["like"]:
        sys.exit(f"the report says that Kafka behaves like {found['like']}")


def every_trace() -> None:
    """The runs mostly wait, so they share the machine. The short run before them downloads the release."""
    variant()
    with ThreadPoolExecutor() as pool:
        runs = list(pool.map(lambda broker: replay(VERSION, broker, *AS_KAFKA), "ABC"))
    traces = [trace for one in runs for trace in one if "kafka-4.4" in trace["holds_for"]]
    decided = passed(traces) - {trace["id"] for trace in traces if trace["verdict"] != "passed"}
    print(f"{len(decided)} traces of kafka-4.4 pass on each of their brokers")
    if len(decided) < DECIDED:
        sys.exit(f"at least {DECIDED} must pass")


def old_release() -> None:
    require_passes(OLD_VERSION, "A", PROPOSAL_DROPPED, "replication/finding-proposal-taken-back")
    require_passes(OLD_VERSION, "B", LOST_ACK, "replication/restart/truncated-epoch-stays-removed")


def fixes() -> None:
    """The release passes only the bug's trace, and with the fix only the fixed one."""
    version = subprocess.check_output([DRIVERS / "kafka/fix", "--kafka-version"], text=True).strip()
    for fix, (broker, bug, fixed) in FIXES.items():
        compiled = subprocess.check_output([DRIVERS / "kafka/fix", "--compile", fix], text=True).strip()
        for classes, expected in (("", bug), (compiled, fixed)):
            traces = replay(version, broker, "--hold-against", "all", bug, fixed, status=1, classes=classes)
            if passed(traces) != {expected}:
                sys.exit(f"only {expected} should pass {'with' if classes else 'without'} the fix {fix}")


CHECKS: dict[str, Callable[[], None]] = {"short": short, "all": every_trace, "old": old_release, "fixes": fixes}
CHECKS |= {"convergence": lambda: converge(VERSION, "AB", "passed", "*"), "toy": toy, "compression": compression}

if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checks", nargs="+", choices=CHECKS)
    for check in parser.parse_args().checks:
        CHECKS[check]()
