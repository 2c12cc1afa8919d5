#!/usr/bin/env python3
"""Follow docs/guide/change-a-model.md in a scratch copy of the repository, and print each command's CPU time.

The script applies the page's `diff` blocks, and checks its `shell-session` blocks as check_commands.py does `console`.
"""

import difflib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from check_commands import BLOCK, COMMAND, ROOT, Session

PAGE = ROOT / "docs/guide/change-a-model.md"


class Clone(Session):
    """The commands that edit and build a clone."""

    timeout_seconds = 3600

    def block(self, match: re.Match[str]) -> str:
        info, body = match.groups()
        if info == "shell-session":
            return f"```{info}\n{COMMAND.sub(self.command, body)}```"
        if info == "diff":
            subprocess.run(["git", "apply"], input=body, text=True, cwd=self.folder, check=True)
            print("edited", *re.findall(r"^\+\+\+ b/(.*)", body, re.MULTILINE))
        return match[0] if info == "console" else super().block(match)

    def run(self, command: str) -> tuple[str, int]:
        before, result, after = os.times(), super().run(command), os.times()
        seconds = after.children_user + after.children_system - before.children_user - before.children_system
        print(f"{seconds:6.1f} CPU-seconds: {command}\n{result[0]}", flush=True)
        return result


def copy_repository(folder: Path) -> None:
    for name in subprocess.check_output(["git", "ls-files"], cwd=ROOT, text=True).splitlines():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, folder / name, follow_symlinks=False)
    # Otherwise `git apply` would resolve its paths in a repository above the folder.
    subprocess.run(["git", "init", "--quiet"], cwd=folder, check=True)
    # The baseline of a review is a commit.
    subprocess.run(["git", "add", "--all"], cwd=folder, check=True)
    author = ["-c", "user.name=fencepost", "-c", "user.email=fencepost@example.org"]
    subprocess.run(["git", *author, "commit", "--quiet", "--message", "The unpatched sources"], cwd=folder, check=True)


def main() -> int:
    page = PAGE.read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        copy_repository(Path(folder))
        clone = Clone(page, Path(folder), Path(folder))
        # Cargo does not build incrementally if `CI` is set.
        for name in ("CARGO_TARGET_DIR", "CARGO_INCREMENTAL", "CI"):
            clone.environment.pop(name, None)
        actual = BLOCK.sub(clone.block, page)
    print("\n".join(difflib.unified_diff(page.splitlines(), actual.splitlines(), str(PAGE), "actual", lineterm="")))
    return 0 if actual == page and clone.commands_run else 1


if __name__ == "__main__":
    sys.exit(main())
