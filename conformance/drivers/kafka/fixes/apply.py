"""Print fixes as a diff for Kafka's repository, or compile them.

A fix is an edit script in this folder. It holds only our own lines, and edits a file from Kafka's sources jars:

  file ARTIFACT PATH SHA256   selects the file for the commands below
  after N                     inserts the following lines, which start with `+`
  delete FIRST LAST           removes lines
  outdent FIRST LAST          removes two leading spaces from lines

Line numbers refer to the released file, so scripts can be combined. A finding's data file names its fix as `patch`.
"""

import argparse
import difflib
import hashlib
import os
import subprocess
import sys
import tempfile
import zipfile
from dataclasses import dataclass, field
from pathlib import Path

from catalogue import findings

# The newest release whose sources jars we could resolve.
KAFKA_VERSION = "4.3.1"
HERE = Path(__file__).resolve().parent
BUILD = HERE.parent / f"target-{KAFKA_VERSION}"
JVM = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g"]


class FixError(Exception):
    """A fix could not be read, applied or compiled."""


@dataclass(frozen=True)
class Source:
    """A file in one of Kafka's sources jars."""

    artifact: str
    path: str
    checksum: str

    def repository_path(self) -> str:
        module = "core" if self.artifact == "kafka_2.13" else self.artifact.removeprefix("kafka-")
        return f"{module}/src/main/{Path(self.path).suffix[1:]}/{self.path}"

    def lines(self) -> list[str]:
        jar_path = download("org.apache.kafka", self.artifact, KAFKA_VERSION, "sources")
        with zipfile.ZipFile(jar_path) as jar:
            content = jar.read(self.path)
        if hashlib.sha256(content).hexdigest() != self.checksum:
            raise FixError(f"{self.path} in {jar_path} does not have the checksum in the edit script")
        return content.decode().splitlines(keepends=True)


@dataclass
class Edits:
    """The changes to one file, by line number."""

    inserted: dict[int, list[str]] = field(default_factory=dict)
    deleted: set[int] = field(default_factory=set)
    outdented: set[int] = field(default_factory=set)

    def apply(self, old: list[str]) -> list[str]:
        new = []
        for number, line in enumerate(old, 1):
            if number not in self.deleted:
                new.append(line.removeprefix("  ") if number in self.outdented else line)
            new += self.inserted.get(number, [])
        return new


def findings_by_fix() -> dict[str, list[str]]:
    """Return the names of the fixes, each with the findings that it fixes."""
    fixes: dict[str, list[str]] = {}
    for name, finding in findings().items():
        if "patch" in finding:
            fixes.setdefault(finding["patch"], []).append(name)
    return dict(sorted(fixes.items()))


def select(names: list[str]) -> list[str]:
    """Return the fixes for these names of fixes or findings."""
    fixes = findings_by_fix()
    selected = set()
    for name in names:
        matching = [fix for fix, fixed in fixes.items() if name in ("all", fix, *fixed)]
        if not matching:
            raise FixError(f"there is no fix for {name}; the fixes are {', '.join(fixes)}")
        selected.update(matching)
    return sorted(selected)


def read_script(script: Path, files: dict[Source, Edits]) -> None:
    """Add the script's changes to `files`."""
    edits: Edits | None = None
    inserted: list[str] | None = None
    for number, line in enumerate(script.read_text(encoding="utf-8").splitlines(), 1):
        match line.split():
            case _ if line.startswith("+") and inserted is not None:
                inserted.append(line[1:] + "\n")
            case []:
                pass
            case ["file", artifact, path, checksum]:
                edits, inserted = files.setdefault(Source(artifact, path, checksum), Edits()), None
            case ["after", position] if edits and position.isdigit():
                inserted = edits.inserted.setdefault(int(position), [])
            case ["delete" | "outdent" as command, first, last] if edits and (first + last).isdigit():
                lines = edits.deleted if command == "delete" else edits.outdented
                lines.update(range(int(first), int(last) + 1))
            case _:
                raise FixError(f"{script}:{number}: not a valid command: {line}")


def run(command: list[str], purpose: str) -> None:
    """Run a tool. Its output goes to standard error, because standard output carries the result."""
    if subprocess.run(command, stdout=sys.stderr, check=False).returncode:
        raise FixError(f"{command[0]} could not {purpose}")


def download(group: str, artifact: str, version: str, classifier: str = "") -> Path:
    jar = BUILD / "downloads" / f"{artifact}-{version}{classifier and '-'}{classifier}.jar"
    if not jar.exists():
        coordinates = f"{group}:{artifact}:{version}:jar:{classifier}".removesuffix(":")
        goal = "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy"
        options = [f"-Dartifact={coordinates}", f"-DoutputDirectory={jar.parent}"]
        run(["mvn", "-q", "-B", goal, *options], f"download {coordinates}")
    return jar


def compiler(language: str) -> list[str]:
    """Return the command that compiles against the release's jars, which the driver's build copies."""
    libraries = BUILD / "lib"
    if not libraries.exists():
        options = [f"-Dkafka.version={KAFKA_VERSION}", "-Dmaven.test.skip"]
        run(["mvn", "-q", "-B", "-f", str(HERE.parent), "package", *options], "build the driver")
    classpath = os.pathsep.join(map(str, sorted(libraries.glob("*.jar"))))
    if language == "java":
        return ["javac", *(f"-J{flag}" for flag in JVM), "-g", "-proc:none", "-nowarn", "-cp", classpath]
    version = next(libraries.glob("scala-library-*.jar")).stem.removeprefix("scala-library-")
    scalac = download("org.scala-lang", "scala-compiler", version)
    return ["java", *JVM, "-cp", f"{scalac}{os.pathsep}{classpath}", "scala.tools.nsc.Main", "-nowarn", "-usejavacp"]


def compile_language(language: str, texts: dict[str, str]) -> Path:
    """Return the folder of the compiled files. It is named after their content, so it is never outdated."""
    output = BUILD / "fixes" / hashlib.sha256(repr(sorted(texts.items())).encode()).hexdigest()[:16]
    if not output.exists():
        output.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=output.parent) as folder:
            classes = Path(folder, "classes")
            classes.mkdir()
            paths = [Path(folder, name) for name in texts]
            for path in paths:
                path.write_text(texts[path.name], encoding="utf-8")
            options = ["-encoding", "UTF-8", "-d", str(classes)]
            run([*compiler(language), *options, *map(str, paths)], f"compile {', '.join(texts)}")
            classes.rename(output)
    return output


def changes(names: list[str]) -> dict[Source, Edits]:
    files: dict[Source, Edits] = {}
    for fix in select(names):
        read_script(HERE / f"{fix}.edits", files)
    return files


def compile_fixes(names: list[str]) -> str:
    """Return the class path of the changed classes."""
    by_language: dict[str, dict[str, str]] = {}
    for source, edits in changes(names).items():
        path = Path(source.path)
        by_language.setdefault(path.suffix[1:], {})[path.name] = "".join(edits.apply(source.lines()))
    return os.pathsep.join(str(compile_language(language, texts)) for language, texts in by_language.items())


def diff(names: list[str]) -> str:
    lines: list[str] = []
    for source, edits in changes(names).items():
        old, path = source.lines(), source.repository_path()
        lines += difflib.unified_diff(old, edits.apply(old), f"a/{path}", f"b/{path}")
    return "".join(lines)


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="fix",
        description=f"Print fixes for Kafka {KAFKA_VERSION} as a diff for `git apply`.",
        epilog=f"The fixes are {', '.join(findings_by_fix())}.",
    )
    parser.add_argument("names", nargs="+", metavar="NAME", help="a fix, the name of a finding's page, or `all`")
    parser.add_argument("--compile", action="store_true", help="compile them, and print a value for KAFKA_CLASSPATH")
    parser.add_argument("--kafka-version", action="version", version=KAFKA_VERSION, help="print the Kafka version")
    options = parser.parse_args()
    try:
        sys.stdout.write(f"{compile_fixes(options.names)}\n" if options.compile else diff(options.names))
    except (FixError, OSError, zipfile.BadZipFile) as error:
        print(f"fix: {error}", file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
