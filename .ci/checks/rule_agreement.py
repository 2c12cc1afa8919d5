"""Checks that the models and the reference agree when one rule of a historic variant takes any other value."""

import argparse
import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from agreement import problem

# For each model, the variants of earlier releases, and bounds in which its rules matter.
HISTORIC = {
    "replication": (
        ["high-watermark", "kip-101", "kip-279", "kip-320", "kafka-4.0"],
        ["fast-fail-over:chosen=3:epochs=3", "old-leader-refuses:unfences=1", "both-move"],
    ),
    "compaction": (["segment-mtime", "kafka-3.9", "kafka-4.1"], ["markers", "late-first-round"]),
    "fencing": (["kafka-4.0", "kafka-4.2", "kafka-4.3"], ["two-members-two-targets", "static-restart"]),
    "consumer": (["no-epoch", "kip-320"], ["replaced-record", "restart"]),
}


def questions() -> Iterator[str]:
    """Yields each historic variant with each value of each rule."""
    for schema in json.loads(Path("model/config.schema.json").read_text())["anyOf"]:
        variants, bounds = HISTORIC.get(schema["title"], ([], []))
        for key, rule in schema["properties"]["rules"].get("properties", {}).items():
            # These keys switch the bugs of a release, which a variant does not have.
            for value in [] if "present" in rule["enum"] else rule["enum"]:
                change = f"rule.{key}={str(value).lower()}"
                yield from (f"{schema['title']}/{variant}/{one}:{change}" for variant in variants for one in bounds)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("words", nargs="*", help="only the questions that contain one of these (default: all)")
    parser.add_argument("--bin-dir", default="target/release")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--depth", type=int, default=50)
    args = parser.parse_args()
    wanted = [name for name in questions() if not args.words or any(word in name for word in args.words)]
    # A value that the variant already has gives the variant's own name.
    listing = subprocess.check_output([f"{args.bin_dir}/fencepost-model", "check", "--list", *wanted], text=True)
    names = sorted({line.split()[1] for line in listing.splitlines()}) if wanted else []
    problems = [found for name in names if (found := problem(name, args, {}))]
    for found in problems:
        print(f"DISAGREE {found}")
    print(f"{len(names)} configurations: {len(problems)} disagree")
    return 1 if problems or not names else 0


if __name__ == "__main__":
    sys.exit(main())
