"""Checks that a file which a release printed for a Kafka release or a variant still asks about that design.

Usage: printed.py PROGRAM OUTPUT, in the sources of the release that PROGRAM was built from.

Such a file has a copy of the design's rules and bugs. If the design is corrected later, the copy must not bring the old
one back. model/src/question_file/copies.yaml lists the copies that are ignored for that reason.
"""

import lzma
import re
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from checkout import documents, run

SEPARATOR = "---\n"


def designs() -> Iterator[str]:
    """Yields each variant in the matrix, and each Kafka release at which a model gains or loses a bug."""
    [history] = documents(Path("fixtures/bugs/history.yaml"))
    for model in sorted(plan.stem for plan in Path("model").glob("**/hunt/*.yaml")):
        bugs = [bug for bug in history["bugs"] if bug["protocol"] == model]
        variants = re.findall(rf"configuration: {model}/([^/+\s]+)", Path(f"model/matrix/{model}.yaml").read_text())
        releases = [release for bug in bugs for release in [bug["since"], *bug["fixed"]]]
        yield from (f"{model}/{name}/general" for name in sorted({"fixed", "latest", *variants, *releases}))


def record(program: Path, output: Path) -> None:
    # A model refuses the releases before its first.
    texts = [run(Path(), program, "check", name, "--print-config", codes=(0, 2)) for name in designs()]
    output.write_bytes(lzma.compress(SEPARATOR.join(filter(None, texts)).encode()))


def changes(program: Path, samples: Path) -> set[tuple[str, str]]:
    """Returns each design for which its printed file now has other rules, each with the first such rule."""
    texts = lzma.decompress(samples.read_bytes()).decode().split(SEPARATOR)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for number, text in enumerate(texts):
            (folder / f"{number:04}.yaml").write_text(text)
        listed = run(folder, program, "check", "--list", *sorted(folder.glob("*.yaml")))
    # A full name has the rules that differ from its design's.
    names = [line.split()[1] for line in listed.splitlines()]
    if len(names) != len(texts):
        sys.exit(f"{samples} has {len(texts)} files, but the checker lists {len(names)} questions")
    found = (re.fullmatch(r"(.*?):rule\.([^:]*).*", name) for name in names)
    return {(f"printed/{match[1]}", match[2]) for match in found if match}


if __name__ == "__main__":
    record(Path(sys.argv[1]).resolve(), Path(sys.argv[2]))
