"""The seed of the release pass, and the conditions under which its result holds for a commit."""

import hashlib
import os
import subprocess
import tomllib
from pathlib import Path

# With any of these variables, a check tests other programs or other cases than those of the release.
OVERRIDES = ("FENCEPOST_", "KAFKA_CLASSPATH", "CARGO_TARGET_DIR", "CARGO_BUILD_TARGET", "LAW_", "PROPTEST_")


def seed() -> int:
    """Each version gets new cases, and repeats them after a fix. Every tool accepts a seed of 30 bits."""
    version = tomllib.loads(Path("Cargo.toml").read_text(encoding="utf-8"))["workspace"]["package"]["version"]
    return int(hashlib.sha256(version.encode()).hexdigest(), 16) % 2**30


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", "--no-optional-locks", *arguments], text=True, errors="replace")


def commit() -> str:
    return git("rev-parse", "--short", "HEAD").strip()


def obstacles() -> list[str]:
    """The reasons why a result would not hold for the commit."""
    reasons = [f"{name} is set" for name, value in os.environ.items() if value and name.startswith(OVERRIDES)]
    changes = git("status", "--porcelain", "--untracked-files=all", "--no-renames").splitlines()
    return reasons + [f"{line[3:]} is not committed" for line in changes[:3]]
