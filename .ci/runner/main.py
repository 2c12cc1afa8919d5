"""Runs the checks of .ci/checks.yaml. Each check's output is kept in target/ci.

  .ci/run                 the tests and the gates; the first failure stops the run
  .ci/run release         the release pass: the tests, the gates and the release's checks, on one commit
  .ci/run lint paths/new  these checks; LAW_SEED and LAW_CASE repeat one case of a law
  .ci/run --bless         writes again the files that the tests and the gates compute; review the diff

A check whose tools are missing fails if it was named, in the release pass or if CI is set, unless it is optional.
"""

import argparse
import os
import signal
import sys
import tempfile
import time
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from dataclasses import replace

import release
from shell import Outcome, Shell
from tiers import RELEASE, TIERS, Check, read_checks

# Searches can wait for a core, but tests, brokers and clients have time limits.
NICE_WITHOUT_LANE = 10


class Run:
    """Runs checks, and prints their results."""

    def __init__(self, shell: Shell, *, needs_all_tools: bool, stops_at_failure: bool) -> None:
        self.shell = shell
        self.needs_all_tools = needs_all_tools
        self.stops_at_failure = stops_at_failure
        self.start = time.monotonic()
        self.ended: list[tuple[Check, Outcome]] = []

    def seconds(self) -> int:
        return round(time.monotonic() - self.start)

    def check(self, check: Check) -> Outcome:
        print(f"-- {check.name} starts at {self.seconds()} s\n", end="", flush=True)
        outcome = self.shell.run(check, 0 if check.lane else NICE_WITHOUT_LANE)
        if outcome.result == "skipped" and self.needs_all_tools and not check.optional:
            outcome = outcome._replace(result="failed")
        self.ended.append((check, outcome))
        lines = outcome.output().strip().splitlines()
        shown = lines if outcome.result == "failed" else lines[-1:]
        shown.append(f"== {check.name}: {outcome.result} in {outcome.seconds} s")
        print("\n".join(shown) + "\n", end="", flush=True)
        return outcome

    def lane(self, checks: list[Check]) -> None:
        for check in checks:
            if self.check(check).result == "failed" and self.stops_at_failure:
                raise InterruptedError

    def side_by_side(self, checks: list[Check], jobs: int) -> None:
        lanes: dict[str, list[Check]] = {}
        for check in checks:
            lanes.setdefault(check.lane or f"only {check.name}", []).append(check)
        with ThreadPoolExecutor(jobs) as pool:
            try:
                waiting = {pool.submit(self.lane, lane) for lane in lanes.values()}
                while waiting:
                    # Only this thread runs signal handlers, and a signal does not always wake it.
                    ended, waiting = wait(waiting, timeout=0.2, return_when=FIRST_EXCEPTION)
                    for future in ended:
                        future.result()
            except BaseException:
                pool.shutdown(wait=False, cancel_futures=True)
                self.shell.stop()
                raise

    def names(self, result: str) -> list[str]:
        return [check.name for check, outcome in self.ended if outcome.result == result]

    def print_times(self) -> None:
        print(f"\n{'check':24}{'result':9}{'CPU, s':>7}{'budget':>8}")
        for need, outcome in self.shell.prepared.items():
            if outcome.cpu_seconds >= 1:
                print(f"{'needs ' + need:33}{outcome.cpu_seconds:7.0f}")
        for tier in TIERS:
            own = [(check, outcome) for check, outcome in self.ended if check.tier == tier]
            for check, outcome in own:
                print(row(check.name, outcome.result, outcome.cpu_seconds, check.budget))
            if own:
                used = sum(outcome.cpu_seconds for _, outcome in own)
                print(row(f"all of {tier}", "", used, sum(check.budget for check, _ in own)))

    def print_totals(self) -> None:
        print(f"\nThe run took {self.seconds()} s by the clock.")
        for result in ("skipped", "failed"):
            if names := self.names(result):
                print(f"{result.upper()}: {' '.join(names)}")
        print("checks:", ", ".join(f"{len(self.names(result))} {result}" for result in ("passed", "failed", "skipped")))


def row(name: str, result: str, cpu_seconds: float, budget: int) -> str:
    remark = "  over its budget" if round(cpu_seconds) > budget else ""
    return f"{name:24}{result:9}{cpu_seconds:7.0f}{budget:8}{remark}"


def passes(checks: list[Check], jobs: int, *, needs_all_tools: bool, stops_at_failure: bool) -> bool:
    """Exits with 130 after an interrupt."""
    # A run must stop its scripts before it ends.
    signal.signal(signal.SIGPIPE, signal.SIG_IGN)
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    with tempfile.TemporaryDirectory() as folder:
        run = Run(Shell(folder), needs_all_tools=needs_all_tools, stops_at_failure=stops_at_failure)
        try:
            run.side_by_side(checks, jobs)
        except KeyboardInterrupt:
            sys.exit(130)
        except InterruptedError:
            assert run.names("failed"), "only a failure stops the lanes"
    run.print_times()
    run.print_totals()
    return not run.names("failed")


def passes_release(checks: list[Check], jobs: int) -> bool:
    if obstacles := release.obstacles():
        sys.exit(f"The release pass tests one commit, but {', and '.join(obstacles)}.")
    commit = release.commit()
    has_passed = passes(checks, jobs, needs_all_tools=True, stops_at_failure=False)
    if release.obstacles() or release.commit() != commit:
        sys.exit(f"The files changed during the release pass, so it says nothing about {commit}.")
    print(f"The commit {commit} {'passes' if has_passed else 'FAILS'} the release pass.")
    return has_passed


def arguments() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(".ci/run", None, __doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help="`release`, or the names of checks")
    parser.add_argument("--list", action="store_true", help="print each check's tier, its budget and what it guards")
    # A lane of brokers mostly waits.
    jobs = (os.process_cpu_count() or 1) + 1
    parser.add_argument("--jobs", type=int, default=jobs, help="checks that run at once (default: %(default)s)")
    parser.add_argument("--seed", type=int, help="for the release's checks (default: derived from the version)")
    return parser


def main() -> int:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    parser = arguments()
    options = parser.parse_intermixed_args()
    if options.jobs < 1:
        parser.error("--jobs must be positive")
    checks = read_checks(release.seed() if options.seed is None else options.seed)
    is_release = options.names == [RELEASE]
    if options.names and not is_release:
        if RELEASE in options.names:
            parser.error("the release pass has every check, so it takes no other name")
        if unknown := sorted(set(options.names) - {check.name for check in checks}):
            parser.error(f"unknown name {', '.join(unknown)}; see .ci/run --list")
        checks = [check for check in checks if check.name in options.names]
    if options.list:
        for check in checks:
            print(f"{check.name:24}{check.tier:8}{check.budget:5} s  {check.guards}")
        return 0
    if not options.names:
        checks = [check for check in checks if check.tier != RELEASE]
    if options.seed is not None and all(check.tier != RELEASE for check in checks):
        parser.error("--seed is for the release's checks, and none is chosen")

    if is_release:
        has_passed = passes_release(checks, options.jobs)
    elif options.names:
        given = {name: value for name, value in os.environ.items() if name.startswith("LAW_")}
        checks = [replace(check, variables=check.variables | given) for check in checks]
        has_passed = passes(checks, options.jobs, needs_all_tools=True, stops_at_failure=False)
    else:
        has_passed = passes(checks, options.jobs, needs_all_tools=bool(os.environ.get("CI")), stops_at_failure=True)
    return 0 if has_passed else 1


if __name__ == "__main__":
    sys.exit(main())
