"""Checks the proofs of fencing, replication and tombstones. Exit codes: 0 passed, 1 failed, 2 usage or no checker."""

import argparse
import os
import secrets
import shutil
import subprocess
import sys

import induction
from link import ROOT
from link_checks import LinkChecks
from link_fencing import FencingLink
from link_replication import ReplicationLink
from link_tombstones import TombstonesLink

LINKS = {link.proof.name: link for link in (FencingLink, ReplicationLink, TombstonesLink)}


def find_model() -> str | None:
    if "FENCEPOST_MODEL" in os.environ:
        return shutil.which(os.environ["FENCEPOST_MODEL"])
    built = subprocess.run(["cargo", "build", "--release", "--workspace", "--locked"], cwd=ROOT, check=False)
    return shutil.which(ROOT / "target/release/fencepost-model") if built.returncode == 0 else None


def main() -> int:
    parser = argparse.ArgumentParser("model/proofs/run", description=__doc__)
    parser.add_argument("proofs", nargs="*", help=f"any of {', '.join(LINKS)} (default: all)")
    parser.add_argument("--links", action="store_true", help="also link the default configurations and counterexamples")
    parser.add_argument("--all", action="store_true", help="also link and search the large configurations")
    parser.add_argument("--states", type=int, default=100, help="states per configuration (default: %(default)s)")
    parser.add_argument("--walks", type=int, default=5, help="random walks per configuration (default: %(default)s)")
    parser.add_argument("--questions", type=int, default=0, help="also link this many random questions per proof")
    parser.add_argument("--seed", default="1", help="of walks and questions: a number, or `fresh` (default: 1)")
    args = parser.parse_args()
    if unknown := [name for name in args.proofs if name not in LINKS]:
        parser.error(f"there is no proof {unknown[0]}; choose from {', '.join(LINKS)}")
    if args.states < 1 or min(args.walks, args.questions) < 0 or not (args.seed.isdecimal() or args.seed == "fresh"):
        parser.error("--states must be positive, --walks and --questions at least 0, and --seed a number or `fresh`")
    seed = secrets.randbits(32) if args.seed == "fresh" else int(args.seed)
    links = args.links or args.all or args.questions > 0
    model = find_model() if links else ""
    if model is None:
        parser.error("the links need the checker, but FENCEPOST_MODEL names no program, or the build failed")

    failed = False
    for name in args.proofs or LINKS:
        link = LINKS[name]
        failures = induction.failures(link.proof)
        print(f"{name}: {'NOT PROVED' if failures else 'proved: ' + induction.summary(link.proof)}", flush=True)
        if links:
            checks = LinkChecks(link, model, args.states, args.walks, seed)
            failures += checks.run(large=args.all, questions=args.questions)
        print("".join(f"  FAILED: {failure}\n" for failure in failures), end="", flush=True)
        failed |= bool(failures)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
