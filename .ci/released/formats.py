"""Checks the formats that the later releases added, against samples. Those releases wrote the reports among them."""

import json
import lzma
import re
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path

from checkout import HERE, documents, run
from corrected import require_corrected

SAMPLES = HERE / "583cfd58"
FINDINGS = SAMPLES.with_name("c39c6781")
CHECKSUMS = SAMPLES.with_name("a3898ecd")
BUG_NAMES = SAMPLES.with_name("cce64f4f")
EXPORTS = SAMPLES.with_name("91345319")
STORIES = SAMPLES.with_name("048afba7")
PROMISES = SAMPLES.with_name("2fd3a43c")
CITATIONS = SAMPLES.with_name("046fefef")
HARMS = SAMPLES.with_name("95b7a2c0")


def keys(value: object, path: str = "") -> Iterator[str]:
    """Yields the path of each key, and again with its type. A key with a slash is a configuration's name."""
    yield path
    if value is not None:
        yield f"{path}: {'number' if type(value) in (int, float) else type(value).__name__}"
    if isinstance(value, dict):
        for key, part in value.items():
            yield from keys(part, f"{path}.{'*' if '/' in key else key}")
    elif isinstance(value, list):
        for part in value:
            yield from keys(part, f"{path}[]")


def require_keys(sample: str | Path, report: Path) -> None:
    released, current = (set(keys(json.loads(file.read_text()))) for file in (SAMPLES / sample, report))
    if lost := released - current:
        sys.exit(f"today's report lacks these keys of {sample}: {sorted(lost)}")


def hunts(old: Path, model: Path) -> None:
    finding = "late-commit-after-second-revocation"
    # With two members, the hunt can exhaust every fault that it meets, and its list of sampled faults is then empty.
    options = ["--set=members=3", "--no-stored-paths", "--threads=1", f"--until={finding}", "--json=hunt.json"]
    run(old, model, "hunt", "fencing/kafka-4.4", *options, codes=(1,))
    require_keys("hunt.json", old / "hunt.json")
    # A saved hunt must fail until its cause is fixed.
    run(old, model, "check", f"--config={SAMPLES}/hunt/{finding}.yaml", "--json=saved.json", codes=(1,))
    if "S3" not in [verdict["property"] for verdict in json.loads((old / "saved.json").read_text())["verdicts"]]:
        sys.exit("the saved hunt no longer violates no-zombie-commit")


def findings(old: Path, model: Path) -> None:
    """Programs read `findings --markdown`, because the `findings` of 583cfd58 has no JSON."""

    def columns_and_pages(table: str) -> tuple[list[str], set[str]]:
        return table.splitlines()[0].split("|")[:-1], set(re.findall(r"^\| \[.*?\]\((\S+\.md)\)", table, re.MULTILINE))

    columns, pages = columns_and_pages((SAMPLES / "findings.txt").read_text())
    new_columns, new_pages = columns_and_pages(run(old, model, "findings", "--markdown"))
    if new_columns[: len(columns)] != columns or pages - new_pages:
        sys.exit(f"`findings --markdown` has the columns {new_columns}, and lacks the rows {sorted(pages - new_pages)}")


def findings_json(old: Path, model: Path) -> None:
    def names(file: Path) -> set[str]:
        releases = json.loads(file.read_text())["releases"]
        return {bug["name"] for release in releases for key in ("findings", "fixed_later") for bug in release[key]}

    options = ["--release=3.9.1", "--release=4.4.0", "--config=server.properties", "--set=group.protocol=classic"]
    # This report has no checksum, so the program cannot tell whether the user has edited it.
    report = Path(shutil.copy(FINDINGS / "findings.json", old))
    run(FINDINGS, model, "findings", *options, f"--json={report}", codes=(2,))
    if report.read_bytes() != (FINDINGS / "findings.json").read_bytes():
        sys.exit("`findings` has replaced a report without a checksum")
    report.unlink()
    run(FINDINGS, model, "findings", *options, f"--json={report}")
    require_keys(FINDINGS / "findings.json", report)
    if lost := names(FINDINGS / "findings.json") - names(report):
        sys.exit(f"the JSON of `findings` lacks these bugs: {sorted(lost)}")


def reports_with_checksums(old: Path, model: Path, conformance: Path) -> None:
    """A run replaces a released report, but not one that the user has edited."""
    commands: dict[str, list[str | Path]] = {
        "check": [model, "check", f"--config={CHECKSUMS}/questions/tiering-kafka.yaml", "--json=check.json"],
        "replay": [conformance, "replay", CHECKSUMS / "trace.yaml", "--json=replay.json"],
    }
    folder = Path(shutil.copytree(CHECKSUMS / "reports", old / "reports"))
    for name, command in commands.items():
        run(folder, *command, f"--junit={name}.xml", f"--markdown={name}.txt")
        sample, report = CHECKSUMS / f"reports/{name}.json", folder / f"{name}.json"
        require_keys(sample, report)
        edited = sample.read_text().replace("tiering", "my-note")
        report.write_text(edited)
        run(folder, *command, codes=(2,))
        if report.read_text() != edited:
            sys.exit(f"{name} has replaced an edited report")


def bug_names(old: Path, model: Path, conformance: Path) -> None:
    """The reports of commands that name a bug keep their keys, and have the program's version."""
    # The sample has a warning, and so does a hunt with a fault that never occurs.
    hunt = ["hunt", "fencing/fixed", "--rule=KIP-1251=undone", "--effort=1", "--set=commit_give_ups=1"]
    commands: dict[str, tuple[list[str | Path], int]] = {
        "check": ([model, "check", f"--config={BUG_NAMES}/questions/because-bug.yaml"], 0),
        "hunt": ([model, *hunt], 1),
        "replay": ([conformance, "replay", "KIP-1251"], 0),
    }
    for name, (command, code) in commands.items():
        report = Path(shutil.copy(BUG_NAMES / f"{name}.json", old))
        run(old, *command, f"--json={report}", codes=(code,))
        require_keys(BUG_NAMES / report.name, report)
        if json.loads(report.read_text()).get("version") != run(old, command[0], "--version").split()[-1]:
            sys.exit(f"the report of {name} lacks the program's version")


def exports(old: Path, model: Path, conformance: Path) -> None:
    """Replays the traces that users have exported. Those of a Kafka release name only one of its mutants."""
    (old / "exports.yaml").write_bytes(lzma.decompress((EXPORTS / "exports.yaml.xz").read_bytes()))
    for file in (old / "exports.yaml", EXPORTS / "saved-path.yaml"):
        require_passes(EXPORTS.name, old, conformance, file)
    if "9" not in re.findall(r"^ *(\d+)\b", run(old, model, "show", EXPORTS / "saved-path.yaml"), re.MULTILINE):
        sys.exit("the saved path no longer has its steps")


def stories(release: str, old: Path, model: Path) -> None:
    """The release's built-in stories give the results that they expect."""
    changed = set()
    for story in sorted(old.glob("model/stories/*.yaml")):
        run(old, model, "check", story, "--json=story.json", codes=(0, 1))
        if json.loads((old / "story.json").read_text())["exit_code"]:
            changed.add((f"stories/{story.name}", release))
    require_corrected(release, changed, "these stories' results changed")


def stories_and_histories(old: Path, model: Path, conformance: Path) -> None:
    """The release's saved histories take the same steps."""
    stories(STORIES.name, old, model)
    run(old, model, "check", STORIES / "questions/impossible-step.yaml", "--json=story.json")
    require_keys(STORIES / "story.json", old / "story.json")
    repeat: list[str | Path] = [conformance, "test", "--target=reference", "--saved-only"]
    run(old, *repeat, STORIES / "history-replication.yaml")
    if "bug of KIP-1251" not in run(old, *repeat, STORIES / "history-fencing.yaml", "--compatible-with=4.2.1"):
        sys.exit("the saved history no longer shows the refused commit")


def histories_with_a_promise(old: Path, model: Path, conformance: Path) -> None:
    """The saved history still tells a wrong coordinator from a right one, and the report of `test` keeps its keys."""
    stories(PROMISES.name, old, model)
    right = old / "conformance/drivers/python/coordinator.py"
    (old / "wrong.py").write_text(right.read_text().replace("<= member.epoch:", "== member.epoch:"))
    saved: list[str | Path] = [conformance, "test", PROMISES / "history-promise.yaml", "--saved-only"]
    run(old, *saved, f"--target=python3 {right}")
    run(old, *saved, "--target=python3 wrong.py", codes=(1,))
    options = ["--count=5", "--out=saved", "--json=test.json"]
    run(old, conformance, "test", "--target=python3 wrong.py", *options, codes=(1,))
    require_keys(PROMISES / "test.json", old / "test.json")


def exported_bugs(release: str, old: Path, model: Path, conformance: Path) -> None:
    """The regression tests that `export BUG` wrote still match the model, and still tell each bug from its fix."""
    stories(release, old, model)
    shutil.unpack_archive(HERE / release / "exported.tar.xz", folder := old / "exported")
    bugs = [twin.name.removesuffix("-twin.yaml") for twin in sorted(folder.glob("*/bugs/*-twin.yaml"))]
    report = run(old, model, "export", *bugs, f"--directory={folder}", "--check", codes=(0, 1))
    differing = re.findall(r"/exported/(.+)\.yaml: it differs", report)
    if len(differing) != len(re.findall(r"\.yaml: ", report)):
        sys.exit(report)
    require_corrected(release, {(name, "") for name in differing}, "these exported traces changed")
    require_passes(release, old, conformance, folder)
    for bug in "KIP-1251", "KAFKA-7747", "stale-abort-entry", "lost-ack":
        [twin] = folder.glob(f"*/bugs/{bug.lower()}-twin.yaml")
        run(old, conformance, "replay", twin, f"--rule={bug}=undone", codes=(1,))


def export_with_old_citations(old: Path, model: Path, conformance: Path) -> None:
    """These traces have both format versions, and cite pages that no longer exist. They still match the models."""
    shutil.unpack_archive(CITATIONS / "export.tar.xz", folder := old / "export")
    goals = ["consumer/late-hearing/*", "fencing/classic-group/*rejoining*", "replication/controller/*mutant*"]
    goals += ["replication/fast-fail-over/*", "replication/gaps/*"]
    report = run(old, model, "export", *goals, f"--directory={folder}", "--check", codes=(0, 1))
    differing = re.findall(r"^(?:.*/export/)?([a-z0-9/-]+)(?:\.yaml(?::\d+)?)?: ", report, re.MULTILINE)
    problems = re.search(r"(\d+) problems?\.$", report, re.MULTILINE)
    if not problems or int(problems[1]) != len(differing):
        sys.exit(report)
    require_corrected(CITATIONS.name, {(name, "") for name in differing}, "these exported traces changed")
    require_passes(CITATIONS.name, old, conformance, folder)


def list_with_messages(old: Path, conformance: Path) -> None:
    """An expectation list still accepts the failures whose wording it has stored."""
    options = ["--protocol=fencing", "--variant=no-fencing", "--hold-against=all"]
    stored = CITATIONS / "no-fencing.yaml"
    # The list is not pinned, so a trace that is newer than it would be a new failure.
    listed = re.findall(r"^- trace: (\S+)$", stored.read_text(), re.MULTILINE)
    report = run(old, conformance, "replay", *listed, *options, f"--expect={stored}")
    if f" {len(listed)} known" not in report:
        sys.exit(report)


def list_with_harms(old: Path, conformance: Path) -> None:
    """After one update, a list still accepts the flaw that it was written for, and keeps its reason."""
    driver = (old / "conformance/drivers/python/coordinator.py").read_text()
    (old / "driver.py").write_text(driver.replace("<= member.epoch:", "== member.epoch:"))
    listed = Path(shutil.copy(HARMS / "list.yaml", old))
    test: list[str | Path] = [conformance, "test", "--target=python3 driver.py", "--count=3", f"--expect={listed}"]
    run(old, *test, "--update-expect")
    run(old, *test)
    [[released]] = documents(HARMS / "list.yaml")
    if released["reason"] not in listed.read_text():
        sys.exit("an update has dropped the reason of a released list")


def report_of_a_review(old: Path, model: Path) -> None:
    """A hunt replaces the released report of a review, and keeps its keys."""
    report = Path(shutil.copy(HARMS / "hunt.json", old))
    options = ["--rule=unrevoked_exit=epoch-bumped", "--effort=1", "--fail-on=new", f"--json={report}"]
    run(old, model, "hunt", "fencing/4.4", *options)
    require_keys(HARMS / report.name, report)


def require_passes(release: str, old: Path, conformance: Path, file: Path) -> None:
    """An inconclusive trace does not change the exit code."""
    results = json.loads(run(old, conformance, "replay", "--format=json", file, codes=(0, 1)))["traces"]
    others = {(result["id"], "") for result in results if result["verdict"] != "passed"}
    require_corrected(release, others, f"these traces of {file.name} no longer pass")


def scenarios(root: Path, old: Path, conformance: Path) -> None:
    def ids(tree: Path) -> set[str]:
        return {scenario["id"] for scenario in documents(*(tree / "conformance/scenarios").rglob("*.yaml"))}

    if lost := ids(old) - ids(root):
        sys.exit(f"scenario ids were removed: {sorted(lost)}")
    serve: list[str | Path] = [conformance, "serve", "--group", "--json=serve.json"]
    member = ["--", "python3", "conformance/tests/data/naive_member.py", "eager"]
    run(old, *serve, SAMPLES / "scenario.yaml", *member)
    require_keys("serve-passed.json", old / "serve.json")
    run(old, *serve, "group/handover", *member, "invents", codes=(1,))
    require_keys("serve-failed.json", old / "serve.json")
    # A client that exits at once ends the run after all files have been read.
    run(old, *serve, "conformance/scenarios", "--", "true", codes=(2,))
    if json.loads((old / "serve.json").read_text())["totals"]["planned"] != len(ids(old)):
        sys.exit("the release's group scenarios no longer open")


def check(root: Path, old: Path, model: Path, conformance: Path) -> None:
    hunts(old, model)
    findings(old, model)
    scenarios(root, old, conformance)
