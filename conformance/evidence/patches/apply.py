"""Read, apply and compile the fixes for Kafka.

A fix is an edit script in this folder. It holds only our own lines, and edits files from Kafka's sources jars:

  subject TEXT                the first line of the commit message
  include NAME                also applies shared/NAME.edits, once for all fixes
  mixed                       the fix changes what nodes exchange, so check-fixes runs it beside stock nodes
  scenario NAME               scenarios/NAME.java shows a harm that the fix must not do
  file ARTIFACT PATH SHA256   selects the file for the commands below
  test ARTIFACT PATH SHA256   selects a file of Kafka's tests; a new file has `new` as its checksum, and only a line 0
  after N                     inserts the following lines, which start with `+`
  delete FIRST LAST           removes lines
  also CLASS                  names one more of Kafka's test classes that covers the change (see unit_tests.py)
  changes TRACE               names a built-in trace that expects the behaviour that the fix changes

A fix that consists of separate changes has a script NAME.PART.edits for each.
A fix adds at least one test, which compiles against the release and fails there. A withdrawn fix has only its tests.
So has the script of a finding without a patch, which is named after that finding.
Line numbers refer to the released file, so scripts can be combined. A finding's data file names its fix as `patch`.
"""

import hashlib
import os
import re
import subprocess
import sys
import tempfile
import zipfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from catalogue import findings

# The newest release whose sources jars we could resolve.
KAFKA_VERSION = "4.3.1"
HERE = Path(__file__).resolve().parent
DRIVER = HERE.parents[1] / "drivers/kafka"
BUILD = DRIVER / f"target-{KAFKA_VERSION}"
JVM = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g"]
# The commands that describe a whole script.
HEADERS = ("subject", "include", "mixed", "scenario")


class FixError(Exception):
    """A fix could not be read, applied or compiled."""


@dataclass(frozen=True)
class Source:
    """A file in one of Kafka's sources jars."""

    artifact: str
    path: str
    checksum: str
    is_test: bool

    @property
    def language(self) -> str:
        return Path(self.path).suffix[1:]

    @property
    def module(self) -> str:
        """Its folder and Gradle project in Kafka's repository."""
        return "core" if self.artifact == "kafka_2.13" else self.artifact.removeprefix("kafka-")

    def repository_path(self) -> str:
        return f"{self.module}/src/{'test' if self.is_test else 'main'}/{self.language}/{self.path}"

    def class_name(self) -> str:
        """The Scala tests are in folders that are no part of their package."""
        return str(Path(self.path.removeprefix("unit/").removeprefix("integration/")).with_suffix("")).replace("/", ".")

    def lines(self) -> list[str]:
        if self.checksum == "new":
            return []
        classifier = "test-sources" if self.is_test else "sources"
        jar_path = download("org.apache.kafka", self.artifact, KAFKA_VERSION, classifier)
        with zipfile.ZipFile(jar_path) as jar:
            if self.path not in jar.namelist():
                raise FixError(f"{jar_path} has no file {self.path}")
            content = jar.read(self.path)
        if hashlib.sha256(content).hexdigest() != self.checksum:
            raise FixError(f"{self.path} in {jar_path} does not have the checksum in the edit script")
        return content.decode().splitlines(keepends=True)


@dataclass
class Edits:
    """The changes to one file, by line number."""

    inserted: dict[int, list[str]] = field(default_factory=dict)
    deleted: set[int] = field(default_factory=set)
    test_classes: set[str] = field(default_factory=set)
    changed_traces: set[str] = field(default_factory=set)

    def apply(self, old: list[str]) -> list[str]:
        new = list(self.inserted.get(0, []))
        for number, line in enumerate(old, 1):
            if number not in self.deleted:
                new.append(line)
            new += self.inserted.get(number, [])
        return new


def findings_by_fix() -> dict[str, list[str]]:
    """Return the names of the fixes, each with the findings that it fixes."""
    fixes: dict[str, list[str]] = {script.name.split(".")[0]: [] for script in HERE.glob("*.edits")}
    for name, finding in findings().items():
        if "patch" in finding:
            fixes.setdefault(finding["patch"], []).append(name)
    return dict(sorted(fixes.items()))


def data_of(name: str) -> dict[str, Any]:
    """Return the keys of the most harmful finding with this fix, or with this part of one."""
    fix = name.partition(".")[0]
    return next((keys for keys in findings().values() if keys.get("patch") == fix), findings().get(fix, {}))


def why_only_a_test(fix: str) -> str | None:
    keys = data_of(fix)
    if "patch_withdrawn" in keys:
        return f"the fix {fix} is withdrawn. {keys['patch_withdrawn']}"
    return f"{fix} has no patch." if keys and "patch" not in keys else None


def select(names: list[str]) -> list[str]:
    """Return the fixes and parts for these names of fixes, parts or findings. `all` takes those with a patch."""
    fixes = findings_by_fix()
    selected = set()
    for name in names:
        if name == "all":
            matching = [fix for fix in fixes if not why_only_a_test(fix)]
        elif "." in name and (HERE / f"{name}.edits").exists():
            matching = [name]
        else:
            matching = [fix for fix, fixed in fixes.items() if name in (fix, *fixed)]
        if absent := [fix for fix in matching if not scripts_of(fix)]:
            raise FixError(f"a finding names the fix {absent[0]}, but {HERE} has no such edit script")
        if not matching:
            raise FixError(f"there is no fix for {name}; the fixes are {', '.join(fixes)}")
        selected.update(matching)
    return sorted(selected)


def with_needs(fixes: list[str]) -> list[str]:
    """Return these fixes, followed by those that they need. Each must have a patch."""
    applied = list(fixes)
    # The list grows while the loop reads it.
    for fix in applied:
        if reason := why_only_a_test(fix):
            raise FixError(f"{reason}\n`fix {fix} --test-only` prints its test.")
        applied += [need for need in select(data_of(fix).get("patch_needs", [])) if need not in applied]
    return applied


def scripts_of(fix: str) -> list[Path]:
    return sorted(HERE.glob(f"{fix}.*edits"))


def headers(command: str, fixes: list[str]) -> list[str]:
    """Return the distinct arguments of one of HEADERS in the scripts of these fixes."""
    texts = (script.read_text(encoding="utf-8") for fix in fixes for script in scripts_of(fix))
    return list(dict.fromkeys(found for text in texts for found in re.findall(rf"(?m)^{command}\b ?(.*)$", text)))


def read_script(script: Path, files: dict[Source, Edits]) -> None:
    """Add the script's changes to `files`."""
    edits: Edits | None = None
    inserted: list[str] | None = None
    for number, line in enumerate(script.read_text(encoding="utf-8").splitlines(), 1):
        match line.split():
            case _ if line.startswith("+") and inserted is not None:
                # Two fixes may need the same import.
                if not (line.startswith("+import ") and line[1:] + "\n" in inserted):
                    inserted.append(line[1:] + "\n")
            case []:
                pass
            case [command, *_] if command in HEADERS and not edits:
                pass
            case ["file" | "test" as kind, artifact, path, checksum]:
                edits, inserted = files.setdefault(Source(artifact, path, checksum, kind == "test"), Edits()), None
            case ["also", test_class] if edits:
                edits.test_classes.add(test_class)
            case ["changes", trace] if edits:
                edits.changed_traces.add(trace)
            case ["after", position] if edits and position.isdigit():
                inserted = edits.inserted.setdefault(int(position), [])
            case ["delete", first, last] if edits and (first + last).isdigit():
                lines = range(int(first), int(last) + 1)
                if edits.deleted.intersection(lines):
                    raise FixError(f"{script}:{number}: another of the selected fixes changes these lines too")
                edits.deleted.update(lines)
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


def libraries() -> list[str]:
    """Return the jars of the release, of its tests, and of their tools."""
    pom = HERE / "pom.xml"
    folder = BUILD / f"fixes-lib-{digest(pom.read_bytes())}"
    if not (folder / "complete").exists():
        options = [f"-Dkafka.version={KAFKA_VERSION}", f"-DoutputDirectory={folder}"]
        run(["mvn", "-q", "-B", "-f", str(pom), "dependency:copy-dependencies", *options], "download Kafka's jars")
        (folder / "complete").touch()
    # The launcher's jar holds all of JUnit.
    jars = (jar for jar in folder.glob("*.jar") if not jar.name.startswith("junit-") or "standalone" in jar.name)
    return sorted(map(str, jars))


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]


def compiler(language: str, changed: list[str]) -> list[str]:
    """Return the command that compiles against these folders of classes and the release."""
    jars = libraries()
    classpath = os.pathsep.join([*changed, *jars])
    if language == "java":
        return ["javac", *(f"-J{flag}" for flag in JVM), "-g", "-proc:none", "-nowarn", "-cp", classpath]
    version = next(Path(jar).stem for jar in jars if "scala-library-" in jar).removeprefix("scala-library-")
    scalac = download("org.scala-lang", "scala-compiler", version)
    java = ["java", *JVM, "-Xss4m", "-cp", f"{scalac}{os.pathsep}{classpath}"]
    return [*java, "scala.tools.nsc.Main", "-nowarn", "-usejavacp"]


def compile_language(language: str, texts: dict[str, str], changed: list[str]) -> Path:
    """Return the folder of the compiled files. It is named after their content, so it is never outdated."""
    output = BUILD / "fixes" / digest(repr((sorted(texts.items()), changed)).encode())
    if not output.exists():
        output.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=output.parent) as folder:
            classes = Path(folder, "classes")
            classes.mkdir()
            for name, text in texts.items():
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_text(text, encoding="utf-8")
            options = ["-encoding", "UTF-8", "-d", str(classes), *(str(Path(folder, name)) for name in texts)]
            run([*compiler(language, changed), *options], f"compile {', '.join(texts)}")
            try:
                classes.rename(output)
            except OSError:
                # Another process may have compiled the same files meanwhile. Its folder appears whole, as ours would.
                if not output.is_dir():
                    raise
    return output


def changes(fixes: list[str]) -> dict[Source, Edits]:
    """Return the edits of exactly these fixes. A shared script comes first, so that a fix can continue its lines."""
    files: dict[Source, Edits] = {}
    shared = [HERE / f"shared/{name}.edits" for name in headers("include", fixes)]
    for script in [*shared, *sorted({script for fix in fixes for script in scripts_of(fix)})]:
        read_script(script, files)
    return files


def compile_fixes(fixes: list[str], tests: bool = False) -> str:
    """Return the class path of the changed classes, or of the changed tests. The tests see only the release."""
    files = {source: edits for source, edits in changes(fixes).items() if source.is_test == tests}
    folders: list[str] = []
    # Kafka's Scala code uses its Java code.
    for language in ("java", "scala"):
        selected = {source: edits for source, edits in files.items() if source.language == language}
        if texts := {source.path: "".join(edits.apply(source.lines())) for source, edits in selected.items()}:
            folders.append(str(compile_language(language, texts, [] if tests else folders)))
    return os.pathsep.join(folders)
