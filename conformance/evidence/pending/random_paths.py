#!/usr/bin/env python3
"""Replays random paths of a pending change's rule on Kafka's classes with that change.

KAFKA_CLASSPATH names the changed classes. Both programs must be on the PATH.
A third of the paths have random bounds, and the others have those of random-paths.yaml. A path reaches the change if it
fails on the reference of the plain release. Those paths show a rule that does more than the change, and the others show
a rule that does less. The script replays a sample of each kind.
"""

import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

sys.path.append(str(Path(__file__).resolve().parents[3] / ".ci/checks"))
from models import CHECKER, REPLAYER
from questions import ROOT, Protocol, run

FOCUSED = yaml.safe_load(Path(__file__).with_name("random-paths.yaml").read_text(encoding="utf-8"))
PATHS_PER_DRAW = 25
REPLAY_SECONDS = 1800


def draw(question: str, change: str, seed: int) -> dict[str, str]:
    """Returns the traces by their ids."""
    options = [f"--rule={change}=applied", f"--seed={seed}", f"--count={PATHS_PER_DRAW}", "--depth=60"]
    done = run(CHECKER, "simulate", question, *options, codes=(0, 2))
    if done.returncode:
        sys.exit(done.stderr.strip())
    traces = re.split(r"(?m)^---\n", done.stdout)
    return {re.findall(r"(?m)^id: (\S+)", trace)[0]: trace for trace in traces}


def failing_on_reference(traces: dict[str, str], *options: str) -> list[str]:
    text = "---\n".join(traces.values())
    done = run(REPLAYER, "replay", "-", "--format=json", *options, text=text, codes=(0, 1), seconds=REPLAY_SECONDS)
    return [result["id"] for result in json.loads(done.stdout)["traces"] if result["verdict"] == "failed"]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("change", choices=FOCUSED)
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    parser.add_argument("--draw", type=int, default=600, help="the paths to draw (default: %(default)s)")
    parser.add_argument("--replay", type=int, default=60, help="the most paths of each kind (default: %(default)s)")
    args = parser.parse_args()
    if not os.environ.get("KAFKA_CLASSPATH"):
        parser.error("KAFKA_CLASSPATH must name the classes with the change")
    release = run(str(ROOT / "conformance/drivers/newest-kafka"), codes=(0,)).stdout.strip()
    focused = FOCUSED[args.change]
    protocol = Protocol.read(CHECKER, focused[0].split("/")[0])
    dice = random.Random(args.seed)
    traces: dict[str, str] = {}
    while len(traces) < args.draw:
        for question in (protocol.mix(CHECKER, release, dice), dice.choice(focused), dice.choice(focused)):
            traces |= draw(question, args.change, dice.randrange(2**30))

    reaching = failing_on_reference(traces, f"--variant={release}")
    others = [name for name in traces if name not in reaching]
    chosen = [name for kind in (reaching, others) for name in dice.sample(kind, min(args.replay, len(kind)))]
    print(f"{len(reaching)} of {len(traces)} paths reach the change.")
    print(f"Replaying {min(args.replay, len(reaching))} of those, and {len(chosen)} in all.", flush=True)
    if differing := failing_on_reference({name: traces[name] for name in chosen}):
        print("The reference with the rule fails these paths:", *differing, sep="\n  ", flush=True)
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "paths.yaml")
        file.write_text("---\n".join(traces[name] for name in chosen), encoding="utf-8")
        replay = [str(ROOT / "conformance/drivers/kafka/replay"), release, str(file), "--step-timeout=60"]
        code = subprocess.run(replay, check=False).returncode
    if not reaching:
        print("No path has reached the change. Draw more, or add bounds to random-paths.yaml.")
        return code or 2
    return code or int(bool(differing))


if __name__ == "__main__":
    sys.exit(main())
