#!/usr/bin/env python3
"""Draw seeded random stories of a consumer, and write the checker's trace of each to traces.yaml for `serve`."""

import argparse
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

TRACES = Path(__file__).resolve().with_name("traces.yaml")
STORIES = 12
# The consumer's model stops at leader epoch 6 and offset 8.
ELECTIONS_LIMIT = 4
OFFSETS_LIMIT = 6


def story(seed: int) -> list[str]:
    """Each story has its own mix of steps. Every election is clean, so a consumer must read each record once."""
    dice = random.Random(seed)
    weights = {verb: dice.choice([1, 2, 4]) for verb in ("append", "transactional", "end_transaction", "elect")}
    leader, is_open, offsets, elections = "A", False, 0, 0
    steps: list[str] = []
    for _ in range(dice.choice([5, 7, 9])):
        possible = ["elect"] if offsets and elections < ELECTIONS_LIMIT else []
        if offsets < OFFSETS_LIMIT:
            # The model has one transaction, with one record.
            has_transaction = any("transactional" in step for step in steps)
            possible += ["append"] + ["end_transaction"] * is_open + ["transactional"] * (not has_transaction)
        if not possible:
            break
        [verb] = dice.choices(possible, [weights[verb] for verb in possible])
        if verb == "elect":
            leader = "B" if leader == "A" else "A"
            elections += 1
        else:
            is_open = verb == "transactional" or (is_open and verb == "append")
            offsets += 1
        steps.append(
            f"append: {{broker: {leader}, kind: transactional}}" if verb == "transactional" else f"{verb}: {leader}"
        )
    # The last record shows whether the consumer has kept its position.
    return steps + [f"end_transaction: {leader}"] * is_open + [f"append: {leader}"]


def trace(checker: str, seed: int) -> str:
    steps = story(seed)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "story.yaml")
        path.write_text(
            "configuration: consumer/4.4\nsteps:\n" + "".join(f"- {step}\n" for step in steps), encoding="utf-8"
        )
        command = [checker, "show", str(path), "--format", "yaml"]
        shown = subprocess.run(command, capture_output=True, text=True, check=False)
    if shown.returncode != 0:
        sys.exit(f"the story of seed {seed} has no trace: {steps}\n{shown.stderr}")
    text = re.sub(r"(?m)^id: .*", f"id: consumer/stories/seed-{seed}", shown.stdout, count=1)
    title = "A consumer reads each record once through random writes and clean elections"
    text = re.sub(r"(?m)^title: .*", f"title: {title}", text, count=1)
    return f"# The story: {'; '.join(steps)}\n{text}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checker", nargs="?", default="fencepost-model", help="the program to run")
    checker = parser.parse_args().checker
    TRACES.write_text("---\n".join(trace(checker, seed) for seed in range(STORIES)), encoding="utf-8")


if __name__ == "__main__":
    main()
