"""Checks that the files which users stored with a release still open. The arguments are the releases' commits.

The traces, the matrix and the drivers are read from each commit. The other samples are in this folder, and a release
wrote them. Never edit a sample to make this check pass.
"""

import json
import re
import shutil
import sys
from pathlib import Path

import formats
import printed
import rules
from checkout import BIN, HERE, ROOT, checkout, documents, run
from corrected import require_corrected

MODEL = BIN / "fencepost-model"
CONFORMANCE = BIN / "fencepost-conformance"
# The releases up to 046fefef have two further folders of traces.
HOMES = [f"fixtures/{home}{version}" for home in ("generated", "written") for version in ("", "-v1")]
NEWEST = re.findall(r"^\[(\w+)\]$", (HERE / "corrected.txt").read_text(), re.MULTILINE)[-1]
PYTHON_DRIVER = "--target=python3 conformance/drivers/python/fencing_functions.py"


def without_notes(value: object) -> object:
    if isinstance(value, dict):
        return {key: without_notes(part) for key, part in value.items() if key != "note"}
    return [without_notes(part) for part in value] if isinstance(value, list) else value


def inputs_and_answers(root: Path) -> dict[str, object]:
    """Returns each trace by its id, without its format version and the text that only describes it."""
    prose = dict.fromkeys(["schema", "title", "origin", "rests_on", "holds_for"])
    files = [file for home in HOMES for file in (root / home).rglob("*.yaml")]
    return {trace["id"]: without_notes(trace | prose) for trace in documents(*files) if "id" in trace}


def traces(release: str, old: Path) -> None:
    released, current = inputs_and_answers(old), inputs_and_answers(ROOT)
    if lost := released.keys() - current.keys():
        sys.exit(f"trace ids were removed: {sorted(lost)}")
    # Expectation lists name a trace's steps and messages, so a trace must stay as it is, even if both forms pass.
    if release == NEWEST:
        changed = {(name, "") for name, text in released.items() if current[name] != text}
        require_corrected(release, changed, "these traces changed")
    homes = [home for home in HOMES if (old / home).is_dir()]
    report = run(old, CONFORMANCE, "replay", "--format=json", *homes, codes=(0, 1))
    passed = {trace["id"] for trace in json.loads(report)["traces"] if trace["verdict"] == "passed"}
    require_corrected(release, {(name, "") for name in released.keys() - passed}, "these traces no longer pass")


def matrix(release: str, old: Path) -> None:
    lines = map(str.split, (ROOT / "model/matrix/released-properties.txt").read_text().splitlines())
    first_ids, changes = {protocol: ids for protocol, *ids in lines}, set[tuple[str, str]]()
    for file in (old / "model/matrix").glob("*.yaml"):
        before, today = (one["rows"] for one in documents(file, ROOT / "model/matrix" / file.name))
        known = {*first_ids[file.stem], *(one for row in before for one in [*row["fails"], *row.get("vacuous", [])])}
        rows = {row["configuration"]: row for row in today}
        for then in before:
            now = rows.get(then["configuration"], {})
            # A stored matrix takes the results of later properties from the built-in one.
            now["vacuous"] = [one for one in now.get("vacuous", []) if one in known] or None
            changes |= {(then["configuration"], key) for key in then | now if then.get(key) != now.get(key)}
    require_corrected(release, changes, "these matrix rows changed")
    # This reads the files of all protocols.
    row = "fencing/kafka-4.4/rebalance-timer"
    run(old, MODEL, "check", "--matrix=model/matrix", row, codes=(0, 1) if row in dict(changes) else (0,))


def version(release: str, old: Path) -> None:
    released = re.findall(r'^version = "(.*)"', (old / "Cargo.toml").read_text(), re.MULTILINE)[0]
    for program in (MODEL, CONFORMANCE):
        own = run(old, program, "--version").split()[-1]
        if [*map(int, own.split("."))] <= [*map(int, released.split("."))]:
            sys.exit(f"{program.name} has the version {own}, and {release} had {released}; raise it in Cargo.toml")


def expectation_lists(old: Path) -> None:
    run(old, CONFORMANCE, "test", PYTHON_DRIVER)
    replay: list[str | Path] = [CONFORMANCE, "replay", PYTHON_DRIVER, "--hold-against=all"]
    run(old, *replay, f"--expect={HERE}/python.yaml", "fixtures/written")
    # This list pins the built-in traces of its release.
    run(old, *replay, f"--expect={HERE}/ed8d5f1/pinned.yaml", "--protocol=fencing")


def question_file(old: Path) -> None:
    if not passes(old, HERE / "ed8d5f1/question.yaml"):
        require_corrected("48a14de", {("question.yaml", "untested")}, "this question's result changed")
    if not all(verdict["as_expected"] for verdict in json.loads((old / "question.json").read_text())["verdicts"]):
        sys.exit("ed8d5f1/question.yaml has other verdicts")


def passes(old: Path, file: Path) -> bool:
    """Checks a question. Exit code 2 can mean that a key had no effect, but a refused file leaves no verdicts."""
    output = run(old, MODEL, "check", f"--config={file}", "--json=question.json", codes=(0, 1, 2))
    report = json.loads((old / "question.json").read_text())
    if not report.get("verdicts"):
        sys.exit(f"{file} was refused: {report}{output}")
    return bool(report["exit_code"] == 0)


def questions(release: str, old: Path) -> None:
    """Each file expects what its release found, including the number of states."""
    folder = HERE / release / "questions"
    changed = {(f"questions/{file.name}", "") for file in sorted(folder.glob("*.yaml")) if not passes(old, file)}
    require_corrected(release, changed, "these questions' results changed")


def export_manifest(old: Path) -> None:
    """The manifest must still tell the files that `export` wrote from those that the user edited."""
    folder = Path(shutil.copytree(HERE / "ed8d5f1/export", old / "export"))
    edited = folder / "fencing/late-commit-without-fencing-refused.yaml"
    edited.write_text(edited.read_text() + "# A note.\n")
    run(old, MODEL, "export", "--directory=export", "fencing/late-commit-without-fencing*")
    if (saved := [file.name for file in folder.rglob("*.orig")]) != [f"{edited.name}.orig"]:
        sys.exit(f"export should have saved only the edited trace, but saved {saved}")


def log_directory(old: Path) -> None:
    """The first release's reference wrote this directory."""
    run(old, CONFORMANCE, "verify-log", HERE / "log-directory/t-0")


def samples(release: str, old: Path) -> None:
    """Opens the samples that only this release has."""
    if release == "48a14de":
        log_directory(old)
        expectation_lists(old)
        question_file(old)
        export_manifest(old)
    if release == formats.SAMPLES.name:
        formats.check(ROOT, old, MODEL, CONFORMANCE)
    if release == formats.FINDINGS.name:
        formats.findings_json(old, MODEL)
    if release == formats.CHECKSUMS.name:
        formats.reports_with_checksums(old, MODEL, CONFORMANCE)
    if release == formats.BUG_NAMES.name:
        formats.bug_names(old, MODEL, CONFORMANCE)
    if release == formats.EXPORTS.name:
        formats.exports(old, MODEL, CONFORMANCE)
    if release == formats.STORIES.name:
        formats.stories_and_histories(old, MODEL, CONFORMANCE)
    if release == formats.PROMISES.name:
        formats.histories_with_a_promise(old, MODEL, CONFORMANCE)
    if release == formats.CITATIONS.name:
        formats.export_with_old_citations(old, MODEL, CONFORMANCE)
        formats.list_with_messages(old, CONFORMANCE)
    if release == formats.HARMS.name:
        formats.list_with_harms(old, CONFORMANCE)
        formats.report_of_a_review(old, MODEL)


def main(releases: list[str]) -> None:
    for release in releases:
        with checkout(release) as old:
            version(release, old)
            samples(release, old)
            if (HERE / release / "exported.tar.xz").exists():
                formats.exported_bugs(release, old, MODEL, CONFORMANCE)
            if (examples := old / "conformance/bugs/exported.yaml").exists():
                formats.require_passes(release, old, CONFORMANCE, examples)
            questions(release, old)
            if (files := HERE / release / "printed.yaml.xz").exists():
                require_corrected(release, printed.changes(MODEL, files), "these printed files have other rules")
            if release == NEWEST:
                changes = rules.changes(MODEL, HERE / release / "rules.txt", old)
                require_corrected(release, changes, "the meaning of these rules changed")
            traces(release, old)
            matrix(release, old)
        print(f"the files of {release} still open")


if __name__ == "__main__":
    main(sys.argv[1:])
