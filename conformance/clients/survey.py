#!/usr/bin/env python3
"""Run the example consumers against `serve`, and generate the page docs/findings/clients.md from the results.

The results are kept in model/data/results, so a run of some clients keeps those of the others.
"""

import argparse
import difflib
import json
import re
import subprocess
import sys
from pathlib import Path
from string import Template

sys.path.append(str(Path(__file__).resolve().parents[1] / "evidence"))
import observations

HERE = Path(__file__).resolve().parent
DRIVERS = HERE.parent / "drivers"
RESULTS = HERE.parents[1] / "model/data/results/clients.json"
PAGE = HERE.parents[1] / "docs/findings/clients.md"

# Each client's package, and the file that pins its version.
CLIENTS = {
    "java": ("kafka-clients", "java/pom.xml"),
    "librdkafka": ("confluent-kafka", "python/requirements.txt"),
    "franz-go": ("twmb/franz-go", "go/go.mod"),
    "kafka-python": ("kafka-python", "python/requirements.txt"),
    "sarama": ("IBM/sarama", "go/go.mod"),
    "kafka-go": ("segmentio/kafka-go", "go/go.mod"),
    "kafkajs": ("kafkajs", "node/package.json"),
    "aiokafka": ("aiokafka", "python/requirements.txt"),
}
TRUNCATION = "s20/goes-where-the-logs-part-earliest"
RESTART = "regression/librdkafka-5158-committed-pair-is-validated"
# The rows of the table. A folder stands for its traces that have no row of their own.
SCENARIOS = {
    TRUNCATION: "Truncated while running, `earliest`",
    "s20/goes-where-the-logs-part-latest": "Truncated while running, `latest`",
    "s20/truncation-is-seen": "Truncated while running, `none`",
    "s20/same-leader-returns": "Truncated while running, the same broker leads again, `none`",
    "s15/replaced-record-accepted-earliest": "An old leader returns with other records, `earliest`",
    "three-brokers/kip-320": "Two unclean elections, `earliest`",
    RESTART: "Restart, the log has grown past the commit, `none`",
    "commit/pair-restarts-validated": "Restart, the log ends below the commit, `none`",
    "commit/pair-restarts-after-growth": "Restart, the log has grown past the client's own commit, `none`",
    "regression/kafka-19902-committed-with-epoch": "Restart, the log ends below the commit, `latest`",
    "regression/kafka-19902-committed-without-epoch-earliest": "The same, but the commit has no epoch, `earliest`",
    "fetch/up-to-the-high-watermark": "Control: one leader",
    "fetch/position-inside-a-batch": "Restart inside a batch",
    "regression/kafka-7747-position-is-validated": "Control: clean election",
    "late-answers/fetch-fenced": "Control: the leader's epoch increases",
    "s20/zombie-leader-refuses": "Control: metadata is ahead of the leader",
    "regression/sarama-3418-commit-keeps-an-old-epoch": "Control: records of a newer epoch than the commit",
    "compacted/missing-offsets": "Compacted: missing offsets",
    "compacted/batch-without-its-tail": "Compacted: a batch without its tail",
    "compacted/empty-batch": "Compacted: an empty batch",
    "compacted/empty-marker": "Compacted: an empty marker",
    "compacted/marker-at-the-end": "A marker at the end",
    "transactions/abort-inside-an-aborted-transaction": "Nested aborts",
    "transactions/abort-marker-without-its-data": "An abort marker whose records are gone",
    "transactions/": "Other transactions",
    "batch-by-batch/transactions/": "One batch per response",
    "tombstones/before-a-cleaning": "Tombstones: before a cleaning",
    "tombstones/with-a-horizon": "Tombstones: with a delete horizon",
    "tombstones/expired": "Tombstones: expired, and their horizon remains",
    "tombstones/at-both-ends": "Tombstones: the first and the last record",
    "tombstones/in-transactions": "Tombstones: in transactions, and markers with a horizon",
    "tombstones/empty-value": "Tombstones: beside an empty value",
}
# The topics of DemoTruncation: the scenario that each repeats, and the offset at which its replicas diverge.
REAL_CASES = {"running": (TRUNCATION, 3), "restarted": (RESTART, 2)}
CELLS = {
    r"correct \(the reset policy (\w+) offsets? (.*)\)": r"reset \1 \2",
    r"correct": "correct",
    r"truncation reported .*": "reported",
    r"records skipped silently \(offsets? (.*)\); known bug (\w+)": r"**skips \1** (\2)",
    r"records skipped silently \(offsets? (.*)\)": r"**skips \1**",
    r"(?:truncation )?(.*?)(?: \(.*)?": r"**\1**",
}

# Outcomes by client and scenario.
Outcomes = dict[str, dict[str, str]]


def executable(client: str) -> str:
    return str(HERE / "target/bin" / client)


def run_scripted(client: str) -> dict[str, str]:
    options = ["--compatible-with=latest", "--format=json"]
    command = [str(DRIVERS / "fencepost-conformance"), "serve", *options]
    run = subprocess.run([*command, "--", executable(client)], stdout=subprocess.PIPE, text=True, check=False)
    if run.returncode not in (0, 1):
        sys.exit(f"{run.stdout}\nserve could not test {client}")
    report = json.loads(run.stdout)
    print(f"{client}: {report['totals']['passed']} of {len(report['traces'])} passed in {report['seconds']:.0f} s")
    return dict(note.removeprefix("consumer/").split(": ", 1) for note in report["notes"])


def run_real(clients: list[str]) -> Outcomes:
    module = DRIVERS / "kafka-broker"
    subprocess.run(["mvn", "-q", "-B", "-f", module, "package", "-Dmaven.test.skip"], check=True)
    java = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{module}/target/kafka-broker-driver.jar"]
    command = [*java, "dev.fencepost.broker.demo.DemoTruncation", *map(executable, clients)]
    output = json.loads(subprocess.check_output(command))
    return {
        client: {trace: real_outcome(output[topic][client], offset) for topic, (trace, offset) in REAL_CASES.items()}
        for client in clients
    }


def real_outcome(lines: list[str], divergence: int) -> str:
    """Name the output of a program on the real cluster as `serve` would."""
    # Stopping the old leader breaks its connections. That says nothing about the log.
    lines = [line for line in lines if not re.match(r"error .*(EOF|connection (refused|reset)|broken pipe)", line)]
    replaced = f"(offsets {divergence}, {divergence + 1})"
    written = [f"read {offset} c{offset}" for offset in range(divergence, divergence + 3)]
    received = [line for line in lines if re.fullmatch(r"read \d+ c\d+", line)]
    if any(re.match(r"error .*(truncat|lost records)", line, re.IGNORECASE) for line in lines):
        return f"truncation reported {replaced}"
    if received == written:
        return "correct"
    if received == written[-1:] and not any(line.startswith("error") for line in lines):
        return f"records skipped silently {replaced}"
    return f"unexpected output: {lines}"


def pinned(package: str, file: str) -> str:
    version = re.findall(rf"{package}\D+([\d.]+)", (HERE / file).read_text())[0]
    return f"{package} {version}"


def cell(outcome: str, real: str | None) -> str:
    text = next(found.expand(short) for pattern, short in CELLS.items() if (found := re.fullmatch(pattern, outcome)))
    if real is None:
        return text
    return f"{text} ✓" if real == outcome else f"{text} (real cluster: {real})"


def row_cell(row: str, scripted: dict[str, str], real: dict[str, str]) -> str:
    others = [trace for trace in scripted if trace.startswith(row) and trace not in SCENARIOS]
    cells = {cell(scripted[trace], real.get(trace)) for trace in (others if row.endswith("/") else [row])}
    return ", ".join(sorted(cells - {"correct"} or cells))


def source(row: str) -> Path:
    name = row.removeprefix("batch-by-batch/").removesuffix("/") if row.endswith("/") else f"{row}.yaml"
    return next(HERE.parents[1].glob(f"fixtures/written/consumer/{name}")).relative_to(HERE.parents[1])


def version_table() -> str:
    versions = observations.read("clients")
    lines = ["| Client | With scripted brokers | On a real cluster |", "| --- | --- | --- |"]
    for client in CLIENTS:
        entries = [versions[f"{client} {kind}"] for kind in ("scripted", "real")]
        cells = [f"{entry['subject']}, with fencepost {entry['fencepost']}" for entry in entries]
        lines.append(f"| {client} | {' | '.join(cells)} |")
    return "\n".join(lines)


def render(scripted: Outcomes, real: Outcomes) -> str:
    rows = [["Scenario and reset policy", *CLIENTS], ["---"] * (len(CLIENTS) + 1)]
    correct = []
    for trace, title in SCENARIOS.items():
        cells = [row_cell(trace, scripted[client], real.get(client, {})) for client in CLIENTS]
        link = f"[{title}](../../{source(trace)})"
        if set(cells) == {"correct"}:
            correct.append(link)
        else:
            rows.append([link, *cells])
    return Template((HERE / "page.template").read_text(encoding="utf-8")).substitute(
        table="\n".join(f"| {' | '.join(row)} |" for row in rows),
        correct="; ".join(correct),
        versions=version_table(),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clients", nargs="*", default=list(CLIENTS), help="default: all eight")
    parser.add_argument("--real-cluster", action="store_true", help="also run two scenarios on a local Kafka cluster")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if the results or page differ")
    arguments = parser.parse_args()
    if subprocess.call([HERE / "install", *arguments.clients]) != 0:
        sys.exit("cannot install the clients")

    results: dict[str, Outcomes] = json.loads(RESULTS.read_text())
    results["scripted"].update({client: run_scripted(client) for client in arguments.clients})
    if arguments.real_cluster:
        results["real"].update(run_real(arguments.clients))
    if not arguments.check:
        for client in arguments.clients:
            observations.record("clients", f"{client} scripted", pinned(*CLIENTS[client]))
            if arguments.real_cluster:
                observations.record("clients", f"{client} real", pinned(*CLIENTS[client]))
    for path, text in [(RESULTS, json.dumps(results, indent=2) + "\n"), (PAGE, render(**results))]:
        if not arguments.check:
            path.write_text(text, encoding="utf-8")
        elif (stored := path.read_text(encoding="utf-8")) != text:
            sys.exit("".join(difflib.unified_diff(stored.splitlines(True), text.splitlines(True), str(path), "now")))


if __name__ == "__main__":
    main()
