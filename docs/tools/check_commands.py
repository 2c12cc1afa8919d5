#!/usr/bin/env python3
"""Run the manual's `console` blocks and compare their output with the page.

Each page runs from top to bottom in its own empty folder. CONTRIBUTING.md
describes the block syntax. The script builds nothing: it uses the programs and
the example that `cargo test --release --workspace` leaves in target/release.
"""

import argparse
import difflib
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ["fencepost-model", "fencepost-conformance", "examples/own_protocol"]
BLOCK = re.compile(r"^```([^\n]*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
# A time or memory figure. The table of `check` has a bare number of seconds before the memory.
MEASUREMENT = re.compile(r" *\b(?:\d+\.\d +)?\d[\d.,]* (?:s|MB)\b")
# Parallel runs finish in any order, so the pages leave out these lines.
PROGRESS = re.compile(r"\[\d+ of \d+\] ")
TIMEOUT_SECONDS = 300


class Session:
    """The shell commands of one page, which share a working directory."""

    def __init__(self, folder: Path, bin_dir: Path) -> None:
        self.folder = folder
        path = os.pathsep.join([str(bin_dir), str(bin_dir / "examples"), os.environ["PATH"]])
        self.environment = os.environ | {"PATH": path, "FENCEPOST": str(ROOT), "NO_COLOR": "1"}
        self.commands_run = 0

    def block(self, match: re.Match[str]) -> str:
        """Save or run a code block, and return what the page should contain."""
        info, body = match.groups()
        if title := re.search(r'title="([\w.-]+)"', info):
            (self.folder / title[1]).write_text(body, encoding="utf-8")
        elif info == "console":
            body = COMMAND.sub(self.command, body)
        return f"```{info}\n{body}```"

    def command(self, match: re.Match[str]) -> str:
        """Run a command. Keep the page's output if only measurements differ."""
        command, expected = match.groups()
        run = subprocess.run(
            ["bash", "-o", "pipefail", "-c", command],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
        self.commands_run += 1
        actual = "".join(f"{line.rstrip()}\n" for line in run.stdout.splitlines() if not PROGRESS.match(line))
        if run.returncode:
            actual += f"[exit code {run.returncode}]\n"
        same = MEASUREMENT.sub("#", actual) == MEASUREMENT.sub("#", expected)
        return f"$ {command}\n{expected if same else actual}"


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
    commands = changed = 0
    for page in options.pages or sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]):
        before = page.read_text(encoding="utf-8")
        with tempfile.TemporaryDirectory() as folder:
            session = Session(Path(folder), options.bin_dir.resolve())
            after = BLOCK.sub(session.block, before)
        commands += session.commands_run
        if after != before:
            changed += 1
            diff = difflib.unified_diff(before.splitlines(), after.splitlines(), str(page), "actual", n=1, lineterm="")
            print("\n".join(diff))
            if options.bless:
                page.write_text(after, encoding="utf-8")
    print(f"{commands} commands run, {changed} pages {'updated' if options.bless else 'differ'}")
    if changed and not options.bless:
        print("If the new output is right, run this script with --bless.")
        return 1
    return 0 if commands else 1


if __name__ == "__main__":
    sys.exit(main())
