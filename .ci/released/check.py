"""Checks that the files which users stored with a release still open.

Usage: check.py latest|older|COMMIT...

The traces, the matrix and the drivers are read from each commit. The other samples are in this folder, and a release
wrote them. Never edit a sample to make this check pass.
"""

import json
import re
import shutil
import sys
from pathlib import Path

import faults
import formats
import printed
import rules
import traces
from checkout import BIN, HERE, ROOT, checkout, documents, run
from corrected import LATEST, RELEASES, require_corrected

MODEL = BIN / "fencepost-model"
CONFORMANCE = BIN / "fencepost-conformance"
GROUPS = {"latest": [LATEST], "older": RELEASES[:-1]}
PYTHON_DRIVER = "--target=python3 conformance/drivers/python/fencing_functions.py"


def matrix(release: str, old: Path) -> None:
    lines = map(str.split, (ROOT / "model/matrix/released-properties.txt").read_text().splitlines())
    first_ids, changes = {protocol: ids for protocol, *ids in lines}, set[tuple[str, str]]()
    for file in (old / "model/matrix").glob("*.yaml"):
        before, today = (one["rows"] for one in documents(file, ROOT / "model/matrix" / file.name))
        known = {*first_ids[file.stem], *(one for row in before for one in [*row["fails"], *row.get("vacuous", [])])}
        rows = {row["configuration"]: row for row in today}
        for then in before:
            now = rows.get(then["configuration"], {})
            # A stored row without these counts gets the full search.
            if "reduced" not in then:
                now.pop("reduced", None)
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
    verdicts = json.loads((old / "question.json").read_text())["verdicts"]
    if [verdict["property"] for verdict in verdicts if "path" in verdict] != ["S4"]:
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
    if release == faults.SAMPLES.name:
        faults.check(old, MODEL, CONFORMANCE)


def main(names: list[str]) -> None:
    releases = [release for name in names for release in GROUPS.get(name, [name])]
    if not releases or not set(releases) <= set(RELEASES):
        sys.exit(f"usage: check.py latest|older|COMMIT...\nThe releases are {', '.join(RELEASES)}.")
    replays = traces.Replays(CONFORMANCE)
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
            if release == LATEST:
                changes = rules.changes(MODEL, HERE / release / "rules.txt", old)
                require_corrected(release, changes, "the meaning of these rules changed")
            traces.check(release, old, replays)
            matrix(release, old)
        print(f"the files of {release} still open")
    print(f"{len(replays.results)} distinct trace files were replayed")


if __name__ == "__main__":
    main(sys.argv[1:])
