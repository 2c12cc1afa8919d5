"""Checks the formats that 0.3.0 added, against samples that it wrote."""

import lzma
import re
import shutil
import sys
from pathlib import Path

from checkout import HERE, run
from formats import require_keys, require_passes

SAMPLES = HERE / "7bc3c913"
# A mistake is an edit of one of the release's example drivers: the driver, its text and the replacement.
Mistake = tuple[str, str, str]
TRUNCATES_AT_START = ("two_replicas", "self.truncate(keep)", "self.truncate(min(keep, self.high_watermark))")
IGNORES_EPOCHS = ("two_replicas", 'if message["epoch"] != self.epoch:', "if False:")
REFUSES_OLDER_EPOCHS = ("coordinator", "<= member.epoch:", "== member.epoch:")


def wrong_target(old: Path, mistake: Mistake) -> str:
    driver, text, replacement = mistake
    source = (old / f"conformance/drivers/python/{driver}.py").read_text()
    (old / "wrong.py").write_text(source.replace(text, replacement))
    return "--target=python3 wrong.py"


def histories_with_faults(old: Path, conformance: Path) -> None:
    """Each history still tells the replica that it came from and a right one apart."""
    for name, mistake in ("history-crash.yaml", TRUNCATES_AT_START), ("history-late-request.yaml", IGNORES_EPOCHS):
        saved: list[str | Path] = [conformance, "test", SAMPLES / name, "--saved-only", "--out=saved"]
        run(old, *saved, "--target=python3 conformance/drivers/python/two_replicas.py")
        run(old, *saved, wrong_target(old, mistake), codes=(1,))


def report_of_a_test(old: Path, conformance: Path) -> None:
    """A test replaces the released report, and keeps its keys."""
    report = Path(shutil.copy(SAMPLES / "test.json", old))
    options = [wrong_target(old, IGNORES_EPOCHS), "--count=10", "--out=saved", f"--json={report}"]
    run(old, conformance, "test", "KIP-320", *options, codes=(1,))
    require_keys(SAMPLES / report.name, report)


def list_with_responses(old: Path, conformance: Path) -> None:
    """The list names an earlier release's histories. An update keeps its reasons, and pins its responses."""
    test: list[str | Path] = [conformance, "test", wrong_target(old, REFUSES_OLDER_EPOCHS), "--count=3", "--out=saved"]
    migrated = old / "migrated.yaml"
    migrated.write_text((SAMPLES / "list.yaml").read_text())
    run(old, *test, "--expect=migrated.yaml", codes=(0, 3))
    run(old, *test, "--expect=migrated.yaml", "--update-expect")
    run(old, *test, "--expect=migrated.yaml")
    text = migrated.read_text()
    (old / "other-responses.yaml").write_text(re.sub(r"=[0-9a-f]{8}", "=00000000", text))
    run(old, *test, "--expect=other-responses.yaml", codes=(1,))
    (old / "other-driver.yaml").write_text(text.replace("- timers", "- cluster"))
    run(old, *test, "--expect=other-driver.yaml", codes=(3,))


def accepted_harm(old: Path, model: Path) -> None:
    report = run(old, model, "hunt", SAMPLES / "accepted-harm.yaml", "--effort=1")
    if "the file accepts it" not in " ".join(report.split()):
        sys.exit(f"the hunt of accepted-harm.yaml no longer shows the harm that the file accepts:\n{report}")


def trace_of_an_added_harm(old: Path, conformance: Path) -> None:
    """The baseline passes the trace that `hunt --export` wrote, and the reviewed change fails it."""
    trace = SAMPLES / "added-harm.yaml"
    require_passes(SAMPLES.name, old, conformance, trace)
    run(old, conformance, "replay", trace, "--rule=commit_check=none", codes=(1,))


def report_of_a_patch(old: Path, model: Path) -> None:
    """The report of `hunt --against` has the runs of both programs, so a later program can draw it."""
    (old / "review.json").write_bytes(lzma.decompress((SAMPLES / "review.json.xz").read_bytes()))
    run(old, model, "gallery", "review.json", "--out=review")
    # The index, the added harm and the fixed bug have a page each.
    if len(pages := list((old / "review").glob("*.html"))) < 3:
        sys.exit(f"the report of a patch has only these pages: {[page.name for page in pages]}")


def check(old: Path, model: Path, conformance: Path) -> None:
    histories_with_faults(old, conformance)
    report_of_a_test(old, conformance)
    list_with_responses(old, conformance)
    accepted_harm(old, model)
    trace_of_an_added_harm(old, conformance)
    report_of_a_patch(old, model)
