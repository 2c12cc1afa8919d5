"""Checks that a program which follows the latest release's manual still works.

The manual's Rust examples are compiled against the libraries of today's test build. Its `console` blocks run on those
examples and on today's programs, and must give the exit codes that the pages show. COMMIT/breaks.yaml lists the
intended breaks, each with its upgrade step.
"""

import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from checkout import BIN, HERE, ROOT, checkout, documents, run
from corrected import LATEST

sys.path.append(str(ROOT / "docs/tools"))
from check_commands import BLOCK, EXIT_CODE, Session

# The name of what no longer works, and the evidence.
Break = tuple[str, str]

EXAMPLES = {
    "own_protocol": "model/examples/own_protocol.rs",
    "own_question": "model/examples/own_question.rs",
    "compacting_log": "conformance/examples/compacting_log/main.rs",
}
TARGET_EXAMPLE = "conformance/drivers/rust-example"
# The guide to drivers calls the user's target `MyCoordinator`.
MY_COORDINATOR = "type MyCoordinator = Toy;\nimpl Toy { fn new() -> Self { Toy } }\n"


def user_pages(old: Path) -> dict[str, str]:
    """Returns the text of each page by its path."""
    pages = [old / "README.md", old / "fixtures/README.md", *sorted(old.glob("docs/**/*.md"))]
    texts = {page.relative_to(old).as_posix(): page.read_text(encoding="utf-8") for page in pages}
    return {name: text for name, text in texts.items() if not name.startswith(("docs/internals", "docs/architecture"))}


def compiler() -> list[str]:
    """Returns a rustc command for an outside crate, with every library of the test build."""
    metadata = json.loads(run(ROOT, "cargo", "metadata", "--format-version=1", "--locked"))
    members = [node for node in metadata["resolve"]["nodes"] if node["id"] in metadata["workspace_members"]]
    direct = {dependency for node in members for dependency in node["dependencies"]}
    own = [package for package in metadata["packages"] if package["id"] in metadata["workspace_members"]]
    asked = [one for package in own for one in package["dependencies"] if one["kind"] != "build"]
    libraries: dict[str, tuple[tuple[bool, bool, int], str]] = {}
    built = run(ROOT, "cargo", "test", "--release", "--workspace", "--no-run", "--message-format=json")
    folders: set[Path] = set()
    for line in built.splitlines():
        message = json.loads(line)
        for file in (file for file in message.get("filenames", []) if file.endswith((".rlib", ".so"))):
            folders.add(Path(file).parent)
            # Of several versions of a crate, the examples need the one that the workspace names. A build script's copy
            # of that version has other features.
            name, features = message["target"]["name"], set(message["features"])
            has_features = all(features >= set(one["features"]) for one in asked if one["name"] == name)
            rank = (message["package_id"] in direct, has_features, len(features))
            libraries[name] = max(libraries.get(name, (rank, file)), (rank, file))
    externs = [f"--extern={name}={file}" for name, (_, file) in libraries.items()]
    flags = ["--edition=2024", "--cap-lints=allow", *(f"-Ldependency={folder}" for folder in sorted(folders))]
    return ["env", "CARGO_PKG_VERSION=0.0.0", "rustc", *flags, *externs]


def failure(name: str, *command: str | Path) -> list[Break]:
    """Runs a command in today's clone, whose toolchain built the libraries. Returns a break if it fails."""
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return [(name, (done.stdout + done.stderr)[-4000:])] if done.returncode else []


def example_breaks(old: Path, programs: Path, rustc: list[str]) -> Iterator[Break]:
    """Compiles the examples that the pages run."""
    for name, source in EXAMPLES.items():
        program = programs / name
        if broken := failure(source, *rustc, f"--crate-name={name}", old / source, "-o", program):
            # The pages' commands then test the upgraded example.
            program.symlink_to(BIN / "examples" / name)
            yield from broken


def target_breaks(old: Path, programs: Path, rustc: list[str]) -> Iterator[Break]:
    """Compiles and runs the example of a target, and type-checks the pages' Rust blocks with its names in scope."""
    library, test = old / TARGET_EXAMPLE / "src/lib.rs", old / TARGET_EXAMPLE / "tests/conformance.rs"
    rustc = [*rustc, f"--out-dir={programs}"]
    run(ROOT, *rustc, "--crate-type=lib", "--crate-name=toy_coordinator", library)
    rustc.append(f"--extern=toy_coordinator={programs}/libtoy_coordinator.rlib")
    if broken := failure(TARGET_EXAMPLE, *rustc, test):
        yield from broken
        test = ROOT / test.relative_to(old)
    else:
        output = run(old, programs / "conformance", codes=(0, 101))
        if not re.search(r"ok\. [1-9]\d* passed", output):
            yield TARGET_EXAMPLE, output[-4000:]
    context = test.read_text().replace("fn main()", "fn example()") + MY_COORDINATOR
    examples = "".join((old / source).read_text() for source in EXAMPLES.values())
    for page, text in user_pages(old).items():
        # A block that only quotes an example is no program.
        blocks = [body for info, body in BLOCK.findall(text) if info == "rust" and body.strip() not in examples]
        for number, body in enumerate(blocks, 1):
            source = programs / "block.rs"
            source.write_text(context + (body if "fn main()" in body else f"fn main() {{\n{body}}}\n"))
            yield from failure(f"{page}: Rust block {number}", *rustc, "--emit=metadata", source)


class ExitCodes(Session):
    """The commands of a release's page. Their text for people may change, so only the exit codes are compared."""

    def __init__(self, page: str, folder: Path, programs: Path, old: Path) -> None:
        super().__init__(page, folder, programs)
        # A user has copied the drivers of that release.
        self.environment["FENCEPOST"] = str(old)
        self.breaks: list[Break] = []

    def command(self, match: re.Match[str]) -> str:
        command, shown = match.groups()
        expected = int(found[1]) if (found := EXIT_CODE.search(shown)) else 0
        output, exit_code = self.run(command)
        self.commands_run += 1
        if exit_code != expected:
            self.errors.append(f"exit code {exit_code} instead of {expected}\n{output[-2000:]}")
        # The other errors are the page's links that `explore` does not serve.
        if self.errors:
            self.breaks.append((command, "\n".join(self.errors)))
            self.errors.clear()
        return match[0]


def command_breaks(old: Path, programs: Path) -> Iterator[Break]:
    count = 0
    for page, text in user_pages(old).items():
        with tempfile.TemporaryDirectory() as folder:
            session = ExitCodes(text, Path(folder), programs, old)
            BLOCK.sub(session.block, text)
        count += session.commands_run
        yield from ((f"{page}: {command}", evidence) for command, evidence in session.breaks)
    if not count:
        sys.exit("the release's manual has no command")
    print(f"{count} documented commands ran")


def errors(release: str, breaks: dict[str, str]) -> Iterator[str]:
    """Compares the breaks with their list, and the list with the changelog's sections after the release."""
    file = HERE / release / "breaks.yaml"
    listed: dict[str, str] = next(documents(file), {}) if file.exists() else {}
    shown = file.relative_to(ROOT)
    pages = [ROOT / "CHANGELOG.md", ROOT / "docs/earlier-releases.md"]
    changelog = "\n".join(page.read_text(encoding="utf-8") for page in pages)
    later, *rest = re.split(rf"(?m)^## .*\b{release}\b", changelog)
    if not rest:
        yield f"no heading of the changelog names {release}"
    for name, evidence in breaks.items():
        if name not in listed:
            yield f"{name}\nThis worked in {release}. Repair it, or list it with its step in {shown}.\n{evidence}"
    for name, step in listed.items():
        if name not in breaks:
            yield f"{name}\nThis is not broken, so remove it from {shown}."
        elif not step.strip() or " ".join(step.split()) not in " ".join(later.split()):
            yield f"{name}\nCHANGELOG.md lacks its upgrade step: {step}"


def main(release: str) -> int:
    rustc = compiler()
    with checkout(release) as old:
        (programs := old / "bin").mkdir()
        for name in ("fencepost-model", "fencepost-conformance"):
            (programs / name).symlink_to(BIN / name)
        breaks = dict(example_breaks(old, programs, rustc))
        breaks.update(target_breaks(old, programs, rustc))
        breaks.update(command_breaks(old, programs))
    found = list(errors(release, breaks))
    print(*found, f"the manual of {release} has {len(breaks)} breaks; {len(found)} errors", sep="\n\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(LATEST))
