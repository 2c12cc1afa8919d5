#!/usr/bin/env python3
"""Run `replay --bootstrap` on several brokers, confirm their failures with librdkafka, and generate a page.

The page is docs/findings/brokers.md. The results are kept in model/data/results, so a run of some brokers keeps those
of the others.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from string import Template
from typing import Any

from with_broker import CLIENTS, HERE, NISSHI_VERSION, StartError, call, exit_on_signals, running

sys.path.append(str(HERE.parent / "evidence"))
import observations

RESULTS = HERE.parents[1] / "model/data/results/brokers.json"
PAGE = HERE.parents[1] / "docs/findings/brokers.md"
# The checks must hold on this broker, or they prove nothing about the others.
CONTROL = "kafka-4.4.0"
LATEST = "--compatible-with=latest"
# Each broker's options for `replay`. The page explains them.
BROKERS = {
    "kafka-3.9.1": ["--compatible-with=3.9.1"],
    "kafka-4.0.2": ["--compatible-with=4.0.2"],
    "kafka-4.1.2": ["--compatible-with=4.1.2"],
    CONTROL: [LATEST],
    "librdkafka-mock": [LATEST, "--max-version=ConsumerGroupHeartbeat=off,LeaveGroup=1"],
    "kfake": [LATEST],
    "nisshi": [LATEST],
}
CONFIRMED = [name for name in BROKERS if name == CONTROL or not name.startswith("kafka-")]
CLASSIC = "fencing/classic-group/"
AREAS = {"Classic groups": CLASSIC, "Other fencing": "fencing/", "Compaction": "compaction/", "Consumer": "consumer/"}
# For each check in confirm.py, the trace with the same subject and what Kafka does.
CHECKS = {
    "replaced-member": (CLASSIC + "commit/replaced-static-member", "Rejects a commit from a replaced static member"),
    "outsider": (CLASSIC + "commit/outsider", "Rejects a commit from outside a group that has members"),
    "left-member": (CLASSIC + "transaction/last-member-has-left", "Rejects a transactional commit after a leave"),
    "previous-generation": (
        CLASSIC + "transaction/previous-generation",
        "Rejects a transactional commit from the previous generation",
    ),
    "replaced-member-transaction": (
        CLASSIC + "transaction/replaced-static-member",
        "Rejects a transactional commit from a replaced static member",
    ),
    "owner-during-rebalance": (CLASSIC + "commit/owner-while-others-join", "Accepts the owner's commit in a rebalance"),
    "outsider-of-empty-group": (CLASSIC + "commit/outsider-of-an-empty-group", "Accepts a commit for an empty group"),
    "static-restart": (
        CLASSIC + "rebalance/static-restart-keeps-the-generation",
        "Keeps the generation when a static member restarts",
    ),
    "transaction-is-stored": (CLASSIC + "transaction/owner", "Stores the offsets of a committed transaction"),
    "stable-fetch": (CLASSIC + "fetch/stable-during-a-transaction", "Delays a stable fetch during a transaction"),
    "stable-fetch-of-another-partition": (
        CLASSIC + "fetch/stable-of-another-partition",
        "Delays it only for the transaction's partitions",
    ),
    "late-marker": (CLASSIC + "fetch/plain-commit-before-the-marker", "Keeps a plain commit that precedes the marker"),
    "committed-epoch": (CLASSIC + "leader-epoch/zero", "Returns the committed leader epoch"),
    "no-committed-epoch": (CLASSIC + "leader-epoch/absent", "Returns no leader epoch if none was committed"),
    "large-metadata": ("fencing/commit/metadata-too-large", "Rejects more than 4,096 bytes of commit metadata"),
    "listed-epoch": ("consumer/reset/latest", "Returns a leader epoch in ListOffsets"),
    "open-transaction": (
        "consumer/transactions/up-to-the-last-stable-offset",
        "Hides an open transaction from `read_committed`",
    ),
    "marker-checksum": ("consumer/transactions/aborted-then-committed", "Writes markers with a valid checksum"),
    "compaction-log-start": ("compaction/black-box/log-start-stays", "Keeps the log start offset when it compacts"),
    "compaction-open-write": (
        "compaction/black-box/open-transaction-then-abort",
        "Keeps a value that an open transaction overwrites",
    ),
}

Result = dict[str, Any]


def replay(name: str) -> Result:
    with tempfile.TemporaryDirectory() as folder, running(name, {}) as address:
        file = Path(folder, "report.json")
        options = ["--jobs=32", "--step-timeout=60", "--clean-timeout=180"]
        options += [f"--json={file}", f"--bootstrap={address}", *BROKERS[name]]
        subprocess.run([HERE.parent / "drivers/fencepost-conformance", "replay", *options], check=False)
        report = json.loads(file.read_text())
    # A broker may lose traces to a time-out. The results then have its exit code, 4.
    if any(not problem.startswith("Traces that timed out: ") for problem in report["problems"]):
        sys.exit(f"{name} got no complete run: {report['problems']}")
    verdicts = {trace["id"]: trace["verdict"] for trace in report["traces"]}
    counts = {area: {"passed": 0, "failed": 0, "broken": 0, "inconclusive": 0} for area in AREAS}
    for trace, verdict in verdicts.items():
        counts[next(area for area, prefix in AREAS.items() if trace.startswith(prefix))][verdict] += 1
    traces = {check: verdicts[trace] for check, (trace, _) in CHECKS.items()}
    return {"played_traces": len(verdicts), "exit": report["exit"], "counts": counts, "traces": traces}


def confirm(name: str, traces: dict[str, str]) -> dict[str, bool | str]:
    """Run the checks whose trace failed on a new broker. The control gets all of them."""
    checks = [check for check, verdict in traces.items() if name == CONTROL or verdict in ("failed", "broken")]
    if not checks:
        return {}
    call(CLIENTS / "install", "librdkafka")
    with running(name, {}) as address:
        command = [str(CLIENTS / "target/venv/bin/python"), str(HERE / "confirm.py"), address, *checks]
        outcomes: dict[str, bool | str] = json.loads(subprocess.check_output(command))
    if name == CONTROL and any(outcome is not True for outcome in outcomes.values()):
        sys.exit(f"a check in confirm.py does not hold on {CONTROL}: {outcomes}")
    return outcomes


def subject(name: str) -> str:
    """Return the package and the version that with_broker.py installs."""
    if name == "librdkafka-mock":
        pins = (CLIENTS / "python/requirements.txt").read_text()
        return "confluent-kafka " + str(re.findall(r"confluent-kafka==(\S+)", pins)[0])
    if name == "kfake":
        pins = (HERE.parent / "drivers/kfake/go.mod").read_text()
        return "kfake " + str(re.findall(r"pkg/kfake (\S+)", pins)[0])
    if name == "nisshi":
        return f"nisshi {NISSHI_VERSION}"
    return name.replace("kafka-", "Kafka ")


def table(rows: list[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])


def area_cell(counts: dict[str, int]) -> str:
    """The cell has no counts, because each new trace would outdate them."""
    problems = [word for verdict, word in [("failed", "differs"), ("broken", "invalid")] if counts[verdict]]
    if problems:
        return ", ".join(problems)
    return "passes" if counts["passed"] else "not tested"


def area_rows(results: dict[str, Result]) -> list[list[str]]:
    rows = [["Broker", *AREAS]]
    for name in BROKERS:
        if name in results:
            rows.append([name, *(area_cell(results[name]["counts"][area]) for area in AREAS)])
    return rows


def check_cell(result: Result, check: str) -> str:
    verdict = result["traces"][check]
    if verdict in ("failed", "broken"):
        return "**no**" if result["client"][check] is False else "unconfirmed"
    return "yes" if verdict == "passed" else "not tested"


def check_rows(results: dict[str, Result]) -> list[list[str]]:
    names = [name for name in CONFIRMED if name in results]
    rows = [["The broker", *names]]
    for check, (trace, title) in CHECKS.items():
        [file] = (HERE.parents[1] / "fixtures").glob(f"*/{trace}.yaml")
        link = f"[{title}](../../{file.relative_to(HERE.parents[1])})"
        rows.append([link, *(check_cell(results[name], check) for name in names)])
    return rows


def run_rows(results: dict[str, Result]) -> list[list[str]]:
    rows = [["Broker", "Its version", "fencepost", "Traces played"]]
    versions = observations.read("brokers")
    for name in BROKERS:
        if name in results:
            entry = versions[name]
            rows.append([name, entry["subject"], entry["fencepost"], f"{results[name]['played_traces']:,}"])
    return rows


def render(results: dict[str, Result]) -> str:
    template = Template((HERE / "page.template").read_text(encoding="utf-8"))
    tables = {"areas": area_rows(results), "checks": check_rows(results), "runs": run_rows(results)}
    return template.substitute({name: table(rows) for name, rows in tables.items()})


def outdated_lines(results: dict[str, Result]) -> list[str]:
    """Return the rows of results that the page should have, but lacks. The number of traces may differ."""
    published = PAGE.read_text(encoding="utf-8").splitlines()
    lines = "\n".join([table(area_rows(results)), table(check_rows(results))]).splitlines()
    return [line for line in lines if line not in published]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("brokers", nargs="*", default=list(BROKERS), help=f"default: {', '.join(BROKERS)}")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a cell of the page differs")
    arguments = parser.parse_args()
    if unknown := set(arguments.brokers) - set(BROKERS):
        parser.error(f"unknown broker {unknown.pop()}; choose from {', '.join(BROKERS)}")
    exit_on_signals()
    fresh = {}
    for name in arguments.brokers:
        fresh[name] = replay(name)
        fresh[name]["client"] = confirm(name, fresh[name]["traces"]) if name in CONFIRMED else {}
    stored = json.loads(RESULTS.read_text())
    results = stored | fresh
    if not arguments.check:
        RESULTS.write_text(json.dumps(results, indent=2) + "\n")
        for name in fresh:
            observations.record("brokers", name, subject(name))
        PAGE.write_text(render(results), encoding="utf-8")
    elif lines := outdated_lines(results):
        sys.exit("\n".join([f"these lines differ from {PAGE.name}:", *lines]))


if __name__ == "__main__":
    try:
        main()
    except StartError as error:
        sys.exit(str(error))
