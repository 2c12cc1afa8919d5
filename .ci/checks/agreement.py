"""Checks that the models and the reference agree: `simulate CONFIG | replay -` for every configuration with traces."""

import argparse
import fnmatch
import os
import secrets
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# The configurations that cannot be replayed on the reference, each with the error that it must give.
WITHOUT_TRACES = Path(__file__).with_name("without-traces.txt")


def exceptions() -> dict[str, str]:
    """The expected error for each pattern of configurations."""
    entries = (line.partition(" ") for line in WITHOUT_TRACES.read_text().splitlines())
    return {pattern: error.strip() for pattern, _, error in entries}


def problem(configuration: str, args: argparse.Namespace, excused: dict[str, str]) -> str | None:
    """Returns what went wrong, with the command that repeats it. Adds an excused configuration to `excused`."""
    simulate = [f"{args.bin_dir}/fencepost-model", "simulate", configuration]
    simulate += [f"--seed={args.seed}", f"--count={args.count}", f"--depth={args.depth}"]
    replay = [f"{args.bin_dir}/fencepost-conformance", "replay", "-"]
    command = " ".join([*simulate, "|", *replay])
    simulated = subprocess.run(simulate, capture_output=True, text=True, check=False)
    if simulated.returncode != 0:
        fitting = (pattern for pattern, error in exceptions().items() if error in simulated.stderr)
        pattern = next((pattern for pattern in fitting if fnmatch.fnmatchcase(configuration, pattern)), None)
        if pattern is None:
            return f"{command}\n{simulated.stderr}"
        excused[configuration] = pattern
        # The behaviours before the first one that has no trace are still compared.
        if not simulated.stdout:
            return None
    replayed = subprocess.run(replay, input=simulated.stdout, capture_output=True, text=True, check=False)
    # A trace that decides nothing is skipped, which leaves the exit code at 0.
    if replayed.returncode != 0 or not replayed.stdout.endswith(" 0 failed, 0 known, 0 skipped\n"):
        return f"{command}\n{replayed.stdout[-2000:]}{replayed.stderr[-2000:]}"
    return None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("globs", nargs="*", help="configurations (default: all)")
    parser.add_argument("--bin-dir", default="target/release")
    parser.add_argument("--seed", type=int, default=secrets.randbits(32), help="default: a fresh one")
    parser.add_argument("--count", type=int, default=40)
    parser.add_argument("--depth", type=int, default=25)
    parser.add_argument("--every", type=int, default=1, metavar="N", help="take only every Nth configuration")
    args = parser.parse_args()
    print(f"seed {args.seed}, {args.count} behaviours per configuration", flush=True)
    listing = subprocess.check_output([f"{args.bin_dir}/fencepost-model", "check", "--list", *args.globs], text=True)
    names = [line.split()[1] for line in listing.splitlines()[:: args.every]]
    excused: dict[str, str] = {}
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        problems = [found for found in pool.map(lambda name: problem(name, args, excused), names) if found]
    for found in problems:
        print(f"DISAGREE {found}")
    stale = [] if args.globs or args.every > 1 else sorted(set(exceptions()) - set(excused.values()))
    for pattern in stale:
        print(f"STALE {pattern}: no such configuration gave its error. Remove it from {WITHOUT_TRACES.name}.")
    print(f"{len(names)} configurations, {len(excused)} of them excused: {len(problems)} disagree")
    return 1 if problems or stale or not names else 0


if __name__ == "__main__":
    sys.exit(main())
