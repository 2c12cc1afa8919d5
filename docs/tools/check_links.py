#!/usr/bin/env python3
"""Check the manual's references, without using the network.

Links and anchors must resolve, and every page must be linked from another.
Traces and configurations that a page names must exist. So must the pages and
numbered sections that code and traces cite, as in `docs/protocols/fencing.md 3.3`.
A cited section may be on a page that the cited one links to in a paragraph that starts with
"The numbering continues". The samples of earlier releases keep the citations of their time.
No page may exceed 5,000 words, and the README 1,000.

A link to a Rust file whose text is a lower-case name in backticks must lead to a function
of that name. If a link's text is the id of a trace, it must lead to that trace. The lines of a code block
with `source="FILE"` must be in that file, in their order, apart from `...` and the indentation.
"""

import re
import subprocess
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
SAMPLES = ROOT / ".ci/released"
CODE_BLOCK = re.compile(r"^```.*?^```", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)")
FUNCTION_LINK = re.compile(r"\[`([a-z_][a-z0-9_]*)`\]\((?!https?:)([^)#]+\.rs)\)")
TRACE_LINK = re.compile(r"\[`((?:fencing|compaction|replication|consumer)/[^`]+)`\]\((?!https?:)([^)#]+\.yaml)\)")
NAME = re.compile(r"[` ]((?:fencing|compaction|replication|consumer)/[a-z0-9][a-z0-9/.+-]*)(?=[`\s])")
CITATION = re.compile(
    r"\b(docs/(?:(?:guide|reference|protocols|internals)/)?[a-z-]+\.md|docs/findings/[a-z]+-[a-z-]+\.md)"
    r"`?(?: (\d+(?:\.\d+)?)\b)?"
)
CONTINUATION = re.compile(r"^The numbering continues.*(?:\n.+)*", re.MULTILINE)
EXCERPT = re.compile(r'^```\w+ source="([^"]+)"\n(.*?)^```', re.MULTILINE | re.DOTALL)
MAX_WORDS = 5000
MAX_README_WORDS = 1000


def read(path: Path) -> str:
    """Return a file's text. Binary files are tolerated."""
    return path.read_text(encoding="utf-8", errors="replace")


@cache
def headings(page: Path) -> list[str]:
    """Return a page's headings."""
    return re.findall(r"^#+ (.+)$", CODE_BLOCK.sub("", read(page)), re.MULTILINE)


@cache
def sections(page: Path) -> set[str]:
    """Return the section numbers of a page and of the pages that continue it."""
    links = LINK.findall("".join(CONTINUATION.findall(read(page))))
    parts = [page, *(page.parent / path for path, _ in links)]
    return {heading.split()[0] for part in parts if part.is_file() for heading in headings(part)}


def anchor(heading: str) -> str:
    """Return the anchor that GitHub gives a heading."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def link_errors(pages: list[Path]) -> Iterator[tuple[Path, str]]:
    """Find broken links, and pages that nothing links to."""
    linked = {ROOT / "README.md"}
    for page in pages:
        for path, fragment in LINK.findall(CODE_BLOCK.sub("", read(page))):
            target = (page.parent / path).resolve() if path else page
            if not target.exists():
                yield page, f"broken link: {path}"
            elif fragment and fragment not in map(anchor, headings(target)):
                yield page, f"no such heading: {path}#{fragment}"
            if target != page:
                linked.add(target)
    for page in pages:
        if page not in linked and page.is_relative_to(ROOT / "docs"):
            yield page, "no other page links to this one"


def definition_errors(pages: list[Path]) -> Iterator[tuple[Path, str]]:
    """Find links to a function or a trace that the linked file does not define. A missing file is a broken link."""
    kinds = [
        ("function", FUNCTION_LINK, r"^ *(?:pub\S* )?(?:const )?fn {}[(<]"),
        ("trace", TRACE_LINK, r"^id: {}$"),
    ]
    for page in pages:
        text = CODE_BLOCK.sub("", read(page))
        for kind, link, definition in kinds:
            for name, path in link.findall(text):
                file = page.parent / path
                if file.is_file() and not re.search(definition.format(re.escape(name)), read(file), re.MULTILINE):
                    yield page, f"no {kind} {name} in {path}"


def excerpt_errors(pages: list[Path]) -> Iterator[tuple[Path, str]]:
    """Find quoted lines of code that their file no longer has."""
    for page in pages:
        for path, excerpt in EXCERPT.findall(read(page)):
            source = map(str.strip, read(ROOT / path).splitlines())
            for line in map(str.strip, excerpt.splitlines()):
                if line != "..." and line not in source:
                    yield page, f"no such line in {path}: {line}"
                    break


def name_errors(pages: list[Path]) -> Iterator[tuple[Path, str]]:
    """Find names that are neither a trace, a configuration, nor a group of them."""
    known: set[str] = set()
    for folder in (ROOT / "fixtures" / home for home in ("generated", "written")):
        known.update(str(path.relative_to(folder).with_suffix("")) for path in folder.rglob("*.yaml"))
    # Any variant can be combined with any named bounds of its protocol.
    for matrix in ROOT.glob("model/matrix/*.yaml"):
        rows = [row["configuration"].split("/", 2) for row in yaml.safe_load(read(matrix))["rows"]]
        variants = {variant for _, variant, _ in rows} | {"fixed", "kafka-4.4"}
        known.update(f"{protocol}/{variant}/{bounds}" for protocol, _, bounds in rows for variant in variants)
    known |= {str(parent) for name in known for parent in Path(name).parents}
    for page in pages:
        # An example trace has an id of its own.
        text = re.sub(r"^id: .*", "", read(page), flags=re.MULTILINE)
        for name in NAME.findall(text):
            # A release can stand wherever a variant can.
            if re.sub(r"^(\w+)/\d+\.[\d.]+(?=/|$)", r"\1/fixed", name.rstrip("/.")) not in known:
                yield page, f"no such trace or configuration: {name}"


def citation_errors(files: list[Path]) -> Iterator[tuple[Path, str]]:
    """Find citations of pages or sections that do not exist."""
    for file in files:
        for page, section in CITATION.findall(read(file)):
            if not (ROOT / page).exists():
                yield file, f"no such page: {page}"
            elif section and section not in sections(ROOT / page):
                yield file, f"no such section: {page} {section}"


def length_errors(pages: list[Path]) -> Iterator[tuple[Path, str]]:
    """Find pages that are too long for one topic. Words are counted as by `wc -w`."""
    for page in pages:
        limit = MAX_README_WORDS if page == ROOT / "README.md" else MAX_WORDS
        if (words := len(read(page).split())) > limit:
            yield page, f"{words:,} words; shorten or split the page to at most {limit:,}"


def main() -> int:
    """Print each error, and return the exit code."""
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    names = subprocess.check_output(command, cwd=ROOT, text=True).split("\0")
    files = [ROOT / name for name in names if (ROOT / name).is_file()]
    pages = [file for file in files if file.suffix == ".md"]
    errors = [
        *link_errors(pages),
        *definition_errors(pages),
        *excerpt_errors(pages),
        *name_errors(pages),
        *citation_errors([file for file in files if SAMPLES not in file.parent.parents]),
        *length_errors(pages),
    ]
    for file, error in errors:
        print(f"{file.relative_to(ROOT)}: {error}")
    print(f"{len(pages)} pages checked, {len(errors)} errors")
    return 1 if errors or not pages else 0


if __name__ == "__main__":
    sys.exit(main())
