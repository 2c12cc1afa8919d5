"""Run JUnit tests on the release that the fixes are for: those that a fix adds, and Kafka's own.

Kafka's own come from its published test jars. Each check returns a title, whether it passed, and the details.
"""

import os
import re
import subprocess
import tempfile
import xml.etree.ElementTree as ElementTree
import zipfile
from dataclasses import dataclass
from pathlib import Path

from apply import JVM, FixError, changes, compile_fixes, libraries

# The first method after an annotation, in Java or Scala.
TEST_METHOD = re.compile(r"@(?:Test|ParameterizedTest)\b.*?\b(?:void|def) (\w+)", re.DOTALL)
# These show that a test does not fit the classes, and say nothing about a bug.
LINKAGE_ERROR = re.compile(r"java\.lang\.(NoSuch\w+Error|NoClassDefFoundError|AbstractMethodError|IllegalAccessError)")


@dataclass(frozen=True)
class Case:
    """One run of a test method. A parameterized test has several."""

    unique_id: str
    owner: str
    name: str
    failure: str | None


def junit(classes: list[str], selectors: list[str]) -> list[Case]:
    """Run the selected tests with these class paths before the release's jars. Skipped tests are left out."""
    with tempfile.TemporaryDirectory() as folder:
        logging = Path(folder, "log4j2.properties")
        logging.write_text("rootLogger.level = off\n", encoding="utf-8")
        command = ["java", *JVM, "-Xmx2g", "-Xss4m", "-ea", f"-Djava.io.tmpdir={folder}"]
        command += [f"--add-opens=java.base/{package}=ALL-UNNAMED" for package in ("java.util", "java.lang")]
        command += [f"-Dlog4j2.configurationFile={logging}", "-cp", os.pathsep.join([*classes, *libraries()])]
        command += ["org.junit.platform.console.ConsoleLauncher", "execute", "--include-engine=junit-jupiter"]
        command += ["--include-classname=.*", "--details=summary", f"--reports-dir={folder}"]
        command += ["--config=junit.jupiter.execution.timeout.default=300s", *selectors]
        result = subprocess.run(command, cwd=folder, capture_output=True, text=True, errors="replace", check=False)
        report = Path(folder, "TEST-junit-jupiter.xml")
        if not report.exists():
            raise FixError(f"JUnit wrote no report:\n{result.stdout}{result.stderr}")
        elements = ElementTree.parse(report).iter("testcase")
        return [read_case(element) for element in elements if element.find("skipped") is None]


def read_case(element: ElementTree.Element) -> Case:
    unique_id = element.findtext("system-out", "").partition("unique-id: ")[2].partition("\n")[0]
    name = f"{element.get('classname', '').rpartition('.')[2]}.{element.get('name', '').partition('(')[0]}"
    failure = next((child.text or child.tag for child in element if child.tag in ("failure", "error")), None)
    return Case(unique_id, element.get("classname", ""), name, failure)


def failed(cases: list[Case]) -> list[Case]:
    return [case for case in cases if case.failure is not None]


def describe(cases: list[Case]) -> str:
    return "\n".join(f"{case.name}: {(case.failure or 'passed')[:3000]}" for case in cases)


def test_methods(lines: list[str]) -> set[str]:
    return set(TEST_METHOD.findall("".join(lines)))


def added_methods(fix: str) -> list[tuple[str, str]]:
    """Return the class and the name of each test method that the fix adds."""
    added = []
    for source, edits in changes([fix]).items():
        if source.is_test:
            old = source.lines()
            added += [(source.class_name(), name) for name in test_methods(edits.apply(old)) - test_methods(old)]
    return added


def selectors_of(methods: list[tuple[str, str]]) -> list[str]:
    classes = [f"--select-class={name}" for name in sorted({name for name, _ in methods})]
    return [*classes, f"--include-methodname={'|'.join(map('#'.join, methods))}"]


def fails_on_the_release(fix: str) -> tuple[str, bool, str]:
    """Without a patch that makes a test pass, only a failed assertion counts as showing the bug."""
    cases = junit([compile_fixes([fix], tests=True)], selectors_of(added_methods(fix)))
    caught = [case for case in failed(cases) if "AssertionFailedError" in (case.failure or "")]
    title = f"it has no patch; {len(caught)} of its {len(cases)} JUnit tests fail on the release"
    title += "".join(f"\n{'':12}{case.name}: {first_line(case)}" for case in failed(cases))
    return title, bool(caught), describe(cases)


def added_tests(fixes: list[str]) -> list[tuple[str, bool, str]]:
    """The tests that a fix adds must pass with these fixes, and one must fail without them. Return a result per fix."""
    added = {fix: added_methods(fix) for fix in fixes}
    if untested := [fix for fix in fixes if not added[fix]]:
        return [("each fix has a JUnit test", False, f"these add no test method: {', '.join(untested)}")]
    selectors = selectors_of([method for fix in fixes for method in added[fix]])
    tests = compile_fixes(fixes, tests=True)
    after, before = junit([compile_fixes(fixes), tests], selectors), junit([tests], selectors)
    results = []
    for fix in fixes:
        names = {f"{owner.rpartition('.')[2]}.{name}" for owner, name in added[fix]}
        results.append(judge(fix, names, *([case for case in run if case.name in names] for run in (after, before))))
    return results


def judge(fix: str, names: set[str], after: list[Case], before: list[Case]) -> tuple[str, bool, str]:
    if absent := names - {case.name for case in after}:
        return f"the JUnit tests of {fix} run", False, f"JUnit did not run {', '.join(absent)}"
    caught = [case for case in failed(before) if not LINKAGE_ERROR.search(case.failure or "")]
    title = f"{len(after)} JUnit tests of {fix}: {len(failed(after))} fail with the fix, {len(caught)} without it"
    title += "".join(dict.fromkeys(f"\n{'':12}{case.name}: {first_line(case)}" for case in caught))
    return title, bool(caught) and not failed(after), describe(failed(after) or before)


def first_line(case: Case) -> str:
    return (case.failure or "").partition("\n")[0].removeprefix("org.opentest4j.AssertionFailedError: ")[:160]


def covering_classes(fixes: list[str]) -> list[str]:
    """Return the changed test classes, those named after a changed class, and those that a fix names with `also`."""
    files = changes(fixes)
    classes = {source.class_name() for source in files if source.is_test and source.class_name().endswith("Test")}
    classes.update(name for edits in files.values() for name in edits.test_classes)
    wanted = {f"{Path(source.path).stem}Test.class" for source in files if not source.is_test}
    for path in (path for path in libraries() if path.endswith("-test.jar")):
        with zipfile.ZipFile(path) as jar:
            entries = (entry for entry in jar.namelist() if entry.rpartition("/")[2] in wanted)
            classes.update(entry.removesuffix(".class").replace("/", ".") for entry in entries)
    return sorted(classes)


def kafkas_tests(fixes: list[str]) -> tuple[str, bool, str]:
    """A test that fails with the fixes must be one of the release, and must fail there too."""
    classes = covering_classes(fixes)
    fixed = [compile_fixes(fixes), compile_fixes(fixes, tests=True)]
    cases = junit(fixed, [f"--select-class={name}" for name in classes])
    idle = sorted(set(classes) - {case.owner for case in cases})
    broken: list[Case] = []
    excused: list[Case] = []
    for owner in sorted({case.owner for case in failed(cases)}):
        # One class's failure can spoil later tests, so a test must fail again when it runs apart from other classes.
        failures = failed(junit(fixed, by_id([case for case in failed(cases) if case.owner == owner])))
        before = failing_on_the_release(failures)
        for case in failures:
            (excused if case.unique_id in before else broken).append(case)
    title = f"{len(cases)} unit tests in {len(classes)} of Kafka's classes: {len(broken)} break"
    if excused:
        title += f"; these fail without the fixes too: {', '.join(sorted({case.name for case in excused}))}"
    details = [describe(broken), *(f"JUnit ran no test of {name}" for name in idle)]
    return title, not broken and not idle, "\n".join(details)


def by_id(cases: list[Case]) -> list[str]:
    return [f"--select-unique-id={case.unique_id}" for case in cases]


def failing_on_the_release(cases: list[Case]) -> set[str]:
    """JUnit writes no report if the release lacks a selected test."""
    try:
        return {case.unique_id for case in failed(junit([], by_id(cases)))} if cases else set()
    except FixError:
        return set()
