"""Reads Cargo's JSON messages, and prints the files that the workspace's crates were compiled from."""

import json
import os
import sys
from collections.abc import Iterator
from pathlib import Path


def sources(output: Path) -> Iterator[str]:
    """The compiler lists them in NAME-HASH.d, beside libNAME-HASH.rmeta or beside a build script."""
    beside = output.with_name(output.stem.removeprefix("lib") + ".d")
    for listing in [beside] if beside.exists() else output.parent.glob("build_script_*.d"):
        lines = listing.read_text().splitlines()
        yield from (os.path.relpath(line[:-1].replace("\\ ", " ")) for line in lines if line.endswith(".rs:"))


def main() -> None:
    for message in map(json.loads, sys.stdin):
        if message["reason"] == "compiler-artifact" and message["package_id"].startswith("path+"):
            print(*sources(Path(message["filenames"][0])), sep="\n")


if __name__ == "__main__":
    main()
