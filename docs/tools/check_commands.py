#!/usr/bin/env python3
"""Run the manual's `console` blocks and compare their output with the page.

Each page runs from top to bottom in its own empty folder. CONTRIBUTING.md
describes the block syntax. The script builds nothing: it uses the programs and
the examples that `cargo test --release --workspace` leaves in target/release.
"""

import argparse
import difflib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from itertools import zip_longest
from pathlib import Path

import served_pages
from shown_output import corrected

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ["own_protocol", "own_question", "compacting_log"]
PROGRAMS = ["fencepost-model", "fencepost-conformance", *(f"examples/{name}" for name in EXAMPLES)]
BLOCK = re.compile(r"^```([^\n]*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
EXIT_CODE = re.compile(r"^\[exit code (-?\d+)\]\n\Z", re.MULTILINE)
# Parallel runs finish in any order, so the pages leave out these lines.
PROGRESS = re.compile(r"\[\d+ (of \d+ configurations?|s)\] |\d+ s: (\d+ configurations exhausted, |comparing)")


class Session:
    """The shell commands of one page, which share a working directory."""

    timeout_seconds = 300

    def __init__(self, page: str, folder: Path, bin_dir: Path) -> None:
        self.page = page
        self.folder = folder
        path = os.pathsep.join([str(bin_dir), str(bin_dir / "examples"), os.environ["PATH"]])
        self.environment = os.environ | {"PATH": path, "FENCEPOST": str(ROOT), "NO_COLOR": "1"}
        self.commands_run = 0
        self.errors: list[str] = []

    def block(self, match: re.Match[str]) -> str:
        """Save or run a code block, and return what the page should contain."""
        info, body = match.groups()
        if title := re.search(r'title="([\w.-]+)"', info):
            (self.folder / title[1]).write_text(body, encoding="utf-8")
        elif info == "console":
            body = COMMAND.sub(self.command, body)
        elif driver := re.search(r'driver="([^"]+)"', info):
            body = self.conversation(driver[1], body)
        return f"```{info}\n{body}```"

    def conversation(self, driver: str, shown: str) -> str:
        """Send the lines that start with `>` to a Python driver of the clone, and return them with its responses."""
        commands = re.findall(r"^> (.*)", shown, re.MULTILINE)
        output, exit_code = self.run(f"printf '%s\\n' {shlex.join(commands)} | python3 \"$FENCEPOST\"/{driver}")
        self.commands_run += 1
        if exit_code:
            self.errors.append(f"{driver} exited with {exit_code}:\n{output}")
            return shown
        responses = [f"< {json.dumps(json.loads(line), separators=(',', ':'))}\n" for line in output.splitlines()]
        pairs = zip_longest(commands, responses, fillvalue="")
        return "".join(f"> {command}\n{response}" for command, response in pairs)

    def command(self, match: re.Match[str]) -> str:
        """Run a command, and return it with the output that the page should show."""
        command, shown = match.groups()
        output, exit_code = self.run(command)
        self.commands_run += 1
        actual = [line.rstrip() for line in output.rstrip().splitlines() if not PROGRESS.match(line)]
        # The exit code is kept out of the comparison, so that `...` cannot hide a failure.
        lines = corrected(EXIT_CODE.sub("", shown).splitlines(), actual)
        if exit_code:
            lines.append(f"[exit code {exit_code}]")
        return "".join(f"{line}\n" for line in [f"$ {command}", *lines])

    def run(self, command: str) -> tuple[str, int]:
        """Return a command's output and exit code."""
        if command.startswith(served_pages.COMMAND):
            output, exit_code, errors = served_pages.serve(command, self.page, self.folder, self.environment)
            self.errors += errors
            return output, exit_code
        run = subprocess.run(
            ["bash", "-o", "pipefail", "-c", command],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            timeout=self.timeout_seconds,
            check=False,
        )
        return run.stdout, run.returncode


def main() -> int:
    """Check or update the pages, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="*", type=Path, help="default: the whole manual")
    parser.add_argument("--bin-dir", type=Path, default=ROOT / "target/release", help="default: target/release")
    parser.add_argument("--bless", action="store_true", help="write the actual output into the pages")
    options = parser.parse_args()
    for program in PROGRAMS:
        if not (options.bin_dir / program).exists():
            parser.error(f"{options.bin_dir / program} does not exist; run `cargo test --release --workspace`")
    commands = changed = errors = 0
    for page in options.pages or sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]):
        before = page.read_text(encoding="utf-8")
        with tempfile.TemporaryDirectory() as folder:
            session = Session(before, Path(folder), options.bin_dir.resolve())
            after = BLOCK.sub(session.block, before)
        commands += session.commands_run
        errors += len(session.errors)
        for error in session.errors:
            print(f"{page}: {error}")
        if after != before:
            changed += 1
            diff = difflib.unified_diff(before.splitlines(), after.splitlines(), str(page), "actual", n=1, lineterm="")
            print("\n".join(diff))
            if options.bless:
                page.write_text(after, encoding="utf-8")
    print(f"{commands} commands run, {changed} pages {'updated' if options.bless else 'differ'}, {errors} errors")
    if changed and not options.bless:
        print("If the new output is right, run this script with --bless.")
        return 1
    return 0 if commands and not errors else 1


if __name__ == "__main__":
    sys.exit(main())
