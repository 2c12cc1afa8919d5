"""Runs the project's checks. Each check's output is kept in target/ci.

  .ci/run                 the gates of every commit; the first failure stops the run
  .ci/run lint release    these gates, suites, entries or items; all of them run
  .ci/run --changed       the long checks that your edit concerns; with --list, only their names
  .ci/run --bless         records the quick results (recorded.yaml); with names or --changed, also slow ones
  .ci/run --tag           the release pass (release.yaml), except the items that this code has already passed
  .ci/run --status        how far that pass is; with names, the result of each item

Random checks take a seed that is derived from the version. Outside the release pass, SEED sets another one.
A check whose tools are missing fails if it was named, is in the release pass or CI is set, unless it is optional.
"""

import argparse
import os
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

import changes
import release
from items import Check, read_items, read_recorded, read_stages
from release import Marks
from shell import Shell

EDITED = "A file other than prose has changed during the run, so the pass must start again."


class Run:
    """Runs checks, and prints their results. With `marks`, it also keeps them."""

    def __init__(self, shell: Shell, is_strict: bool, marks: Marks | None) -> None:
        self.shell, self.is_strict, self.marks = shell, is_strict, marks
        self.start = time.monotonic()
        self.names: dict[str, list[str]] = {"passed": [], "failed": [], "skipped": []}

    def seconds(self) -> int:
        return round(time.monotonic() - self.start)

    def check(self, check: Check, nice: int = 0) -> None:
        print(f"-- {check.name} starts at {self.seconds()} s\n", end="", flush=True)
        seed = release.seed() if check.is_random else ""
        outcome = self.shell.run(check, seed, nice)
        result = outcome.result
        note = outcome.output().splitlines()[-1] if result == "skipped" else seed and f"seed {seed}"
        if result == "skipped" and self.is_strict and not check.optional:
            result = "failed"
        title = f"{check.name} ({note})" if note else check.name
        self.names[result].append(title)
        output = outcome.output() if result == "failed" or not check.is_item else ""
        print(f"{output}== {title}: {result} in {outcome.seconds} s\n", end="", flush=True)
        if self.marks and self.marks.was_edited():
            sys.exit(EDITED)
        if self.marks and result != "skipped":
            self.marks.write(check, result, outcome.seconds)

    def lane(self, name: str, gates: list[Check]) -> None:
        for gate in gates:
            # Searches can wait for a core, but brokers and clients have time limits.
            self.check(gate, nice=10 if name == "models" else 0)
            if self.names["failed"]:
                raise InterruptedError

    def side_by_side(self, tasks: Sequence[Callable[[], None]], jobs: int) -> None:
        with ThreadPoolExecutor(jobs) as pool:
            try:
                waiting = {pool.submit(task) for task in tasks}
                while waiting:
                    # Only this thread runs signal handlers, and a signal does not always wake it.
                    ended, waiting = wait(waiting, timeout=0.2, return_when=FIRST_EXCEPTION)
                    for future in ended:
                        future.result()
            except BaseException:
                pool.shutdown(wait=False, cancel_futures=True)
                self.shell.stop()
                raise

    def verdict(self) -> int:
        passed, failed, skipped = self.names.values()
        end = "".join(f"; SKIPPED {title}" for title in skipped)
        if failed:
            print(f"\n== FAILED: {' '.join(failed)}{end}")
            return 1
        print(f"\n== the checks that ran ({len(passed)}) passed in {self.seconds()} s{end}")
        return 0


@contextmanager
def running(is_strict: bool, marks: Marks | None = None) -> Iterator[Run]:
    """Exits with 130 after an interrupt."""
    # A run must stop its scripts before it ends.
    signal.signal(signal.SIGPIPE, signal.SIG_IGN)
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    with tempfile.TemporaryDirectory() as folder:
        run = Run(Shell(folder), is_strict, marks)
        try:
            yield run
        except KeyboardInterrupt:
            sys.exit(130)
        except InterruptedError:
            assert run.names["failed"], "only a failure stops the lanes"


def run_gates(stages: list[dict[str, list[Check]]]) -> int:
    with running(is_strict=bool(os.environ.get("CI"))) as run:
        for stage in stages:
            run.side_by_side([partial(run.lane, *lane) for lane in stage.items()], len(stage))
    return run.verdict()


def run_named(checks: list[Check], jobs: int) -> int:
    with running(is_strict=True) as run:
        run.side_by_side([partial(run.check, check) for check in checks], jobs)
    return run.verdict()


def run_bless(checks: list[Check]) -> int:
    """Records the results in order, and stops at the first failure."""
    if os.environ.get("FENCEPOST_BIN"):
        sys.exit("--bless builds the programs between its steps, so it cannot use FENCEPOST_BIN.")
    # The parts of an entry can share one script.
    scripts: dict[str, Check] = {}
    for check in checks:
        scripts.setdefault(check.bless, check)
    with running(is_strict=True) as run:
        for script, check in scripts.items():
            run.shell.forget_preparations()
            run.lane("bless", [replace(check, run=f"export FENCEPOST_BLESS=1 INSTA_UPDATE=always\n{script}")])
    return run.verdict()


def run_pass(items: list[Check], jobs: int) -> int:
    if obstacles := release.obstacles():
        sys.exit(f"The release pass tests only the commit that gets the tag, but {', and '.join(obstacles)}.")
    marks = Marks(items)
    if waiting := marks.waiting():
        print(f"{len(waiting)} of {len(items)} items have not yet passed on this code.", flush=True)
        with running(is_strict=True, marks=marks) as run:
            run.side_by_side([partial(run.check, item) for item in waiting], jobs)
        run.verdict()
    # The fingerprints are taken again, because a page that an item reads may have changed meanwhile.
    marks = Marks(items)
    print(marks.status(each=False))
    return 1 if marks.waiting() else 0


def listing(checks: list[Check], in_pass: set[str]) -> str:
    """One line per gate and entry, which says when it runs."""
    rows = []
    entries: dict[str, list[Check]] = {}
    for check in checks:
        entries.setdefault(check.entry, []).append(check)
    for name, own in entries.items():
        count = sum(item.name in in_pass for item in own)
        when = f"{count} of {len(own)} per release" if count else f"{len(own)} weekly"
        rows.append(f"{name:27} {when if own[0].is_item else 'every commit':23} {own[0].guards}")
    return "\n".join(rows)


def short_names(chosen: list[Check], items: list[Check]) -> list[str]:
    """Names an entry instead of its items, if all of them are chosen."""
    names = {item.name for item in chosen}
    partly_chosen = {item.entry for item in items if item.name not in names}
    return list(dict.fromkeys(item.name if item.entry in partly_chosen else item.entry for item in chosen))


def bless(chosen: list[Check], concerned: list[Check], items: list[Check]) -> int:
    """Records the chosen results, and names the other slow ones that the edit concerns."""
    code = run_bless([check for check in chosen if check.bless])
    if left := [item for item in concerned if item.bless and item not in chosen]:
        print("Your edit also concerns these slow results. Check one with `.ci/run NAME`, or record it with --bless.")
        print(*short_names(left, items), sep="\n")
    return code


def arguments() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(".ci/run", None, __doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help="`*` matches any text")
    parser.add_argument("--jobs", type=int, help="items that run at once (default: 2 with --tag, otherwise 1)")
    parser.add_argument("--changed", action="store_true", help="choose the long checks that read an edited file")
    parser.add_argument(
        "--since", metavar="COMMIT", help="where the edit starts (default: the upstream branch, or else main)"
    )
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--status", action="store_true", help="count the items that this code has passed")
    mode.add_argument("--tag", action="store_true", help="run the release pass, or only its named items")
    mode.add_argument("--list", action="store_true", help="print what each gate and entry guards")
    mode.add_argument("--bless", action="store_true", help="record the stored results again; review the diff")
    return parser


def run_changed(options: argparse.Namespace, items: list[Check], jobs: int) -> int:
    """Lists, runs or records the items that the edit concerns."""
    base = options.since or changes.default_base()
    concerned = changes.concerned(items, changes.changed_files(base))
    if options.bless:
        return bless(read_recorded() + (concerned if options.changed else []), concerned, items)
    if not concerned:
        print(f"No long check reads a file that has changed since {base}.", file=sys.stderr)
        return 0
    print(*short_names(concerned, items), sep="\n", flush=True)
    return 0 if options.list else run_named(concerned, jobs)


def main() -> int:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    parser = arguments()
    options = parser.parse_intermixed_args()
    names = options.names
    jobs = (2 if options.tag else 1) if options.jobs is None else options.jobs
    if jobs < 1:
        parser.error("--jobs must be positive")
    stages, items = read_stages(), read_items()
    gates = [gate for stage in stages for lane in stage.values() for gate in lane]
    is_resumable = options.status or options.tag
    if options.changed and (names or is_resumable):
        parser.error("--changed chooses the checks, so it takes no names, --tag or --status")
    if options.since and not (options.changed or options.bless):
        parser.error("--since needs --changed or --bless")
    known = items if is_resumable else gates + items
    if options.bless:
        known = read_recorded() + [item for item in items if item.bless]
    if unknown := [name for name in names if not any(check.is_named(name) for check in known)]:
        if options.bless:
            parser.error(f"{', '.join(unknown)} has no recorded results; see .ci/recorded.yaml and .ci/suites.yaml")
        parser.error(f"unknown name {', '.join(unknown)}; see .ci/run --list")
    chosen = {check.name: check for name in names for check in known if check.is_named(name)}
    if options.bless and names:
        return bless(list(chosen.values()), [], items)
    if options.changed or options.bless:
        return run_changed(options, items, jobs)
    if options.list:
        print(listing(list(chosen.values()) or known, {item.name for item in release.items_of_pass(items)}))
        return 0
    if not is_resumable:
        return run_named(list(chosen.values()), jobs) if names else run_gates(stages)

    own = [item for item in release.items_of_pass(items) if not names or item.name in chosen]
    if outside := [name for name in names if not any(item.is_named(name) for item in own)]:
        parser.error(f"the release pass has no item of {', '.join(outside)}; run that without --tag or --status")
    if options.status:
        print(Marks(own).status(each=bool(names)))
        return 0
    return run_pass(own, jobs)


if __name__ == "__main__":
    sys.exit(main())
