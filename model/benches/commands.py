"""The rows of `just bench commands`: every command of both programs, on a small input and on one ten times as large.

Each row also names the least work that its command needs, such as reading the input or running the driver alone.
Where that is unknown, it is the program's start. The rows with `--bootstrap` build kfake, which needs Go.
Times include the child processes. A peak below about 20 MB is that of the benchmark's own process.
"""

import re
import shlex
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import NamedTuple

import small_batches

ROOT = Path(__file__).resolve().parents[2]
MODEL, REPLAYER, PYTHON = "fencepost-model", "fencepost-conformance", f"{shlex.quote(sys.executable)} -B"
QUESTION = "fencing/fixed/two-members-two-targets"
REVIEW = "replication/4.4 --rule watermark_check=at-once"
FIX = "current_epoch=checked-while-behind"
DRIVERS = ["drivers/python/fencing_functions", "drivers/python/coordinator", "drivers/python/two_replicas"]
LONG_LOG = """schema: 0
id: compaction/long
title: Many appends
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: a benchmark}}
rests_on: [KIP-534]
decisive: 1
configure: {now_ms: 50, delete_retention_ms: 10, map_entries: 100, index_interval_bytes: 4096, transaction_protocol: 1}
setup: []
start: {}
steps:
"""
APPEND = "- do: {append: {records: [{key: k%d, value: v}]}}\n  answer: {first: %d, last: %d}\n"
# Requests the first URL on its input, and then stops the server that has printed it.
VISIT = """import os, sys, urllib.request as web
url = next(line for line in sys.stdin if line.startswith("http://127.0.0.1:"))
web.build_opener(web.ProxyHandler({})).open(url.strip()).read()
os.kill(int(open("pid").read()), 15)"""


class Row(NamedTuple):
    """Shell commands. They run in the row's own folder, with one build's programs first on the PATH."""

    command: str
    # The default is the start of the command's program.
    least: str = ""
    exit_code: int = 0
    # Runs once, and is not timed.
    preparation: str = ":"


def source(path: str) -> str:
    return shlex.quote(str(ROOT / path))


def checksum(paths: str) -> str:
    return f"find {paths} -type f -exec cksum {{}} +"


def traces(command: str, folder: Path, scale: int) -> Row:
    """Copies of all built-in traces, each with an id of its own."""
    for number, file in enumerate(ROOT.glob("fixtures/[gw]*/**/*.yaml")):
        text = file.read_text()
        for copy in range(scale):
            (folder / f"{copy}-{number}.yaml").write_text(re.sub(r"(?m)^id: \w+/", rf"\g<0>copy-{copy}/", text))
    return Row(f"{REPLAYER} {command}", checksum("."))


def long_log(command: str, folder: Path, scale: int) -> Row:
    steps = (APPEND % (offset % 50, offset, offset) for offset in range(300 * scale))
    (folder / "long.yaml").write_text(LONG_LOG + "".join(steps))
    return Row(f"{REPLAYER} {command} long.yaml", checksum("long.yaml"))


def log(folder: Path, scale: int, is_zstd: bool) -> Row:
    small_batches.write(folder / "t-0", (1 if is_zstd else 10) * scale, is_zstd)
    return Row(f"{REPLAYER} verify-log t-0", checksum("t-0"))


def driver(name: str, _folder: Path, scale: int) -> Row:
    """The least work is the driver's own, on the recorded requests of each of its processes."""
    test, program = f"{REPLAYER} test --count {20 * scale} --target", f"{PYTHON} {source(f'conformance/{name}.py')}"
    recording = shlex.join(["sh", "-c", f"sed -u -e \"w requests.$$\" | {program}"])
    alone = f"for file in requests.*; do {program} <$file >/dev/null; done"
    return Row(f"{test} {shlex.quote(program)}", alone, preparation=f"{test} {shlex.quote(recording)} || :")


def bootstrap(_folder: Path, scale: int) -> Row:
    """The times include the broker's, so the least work is to start it."""
    cluster = source("conformance/drivers/kfake/with-cluster")
    test = f"{REPLAYER} test --bootstrap $BOOTSTRAP --count {4 * scale}"
    return Row(f"{cluster} sh -c '{test}'", f"{cluster} true", exit_code=1, preparation=f"{cluster} true")


def serve(arguments: str, client: str, plays: int) -> Row:
    """The least work is to start the client for each play."""
    start = f"env PYTHONPATH={source('conformance/clients/wrong')} {PYTHON} -c"
    run = f"from {client.lower()} import {client}; {client}('consumer').run()"
    alone = f"for _ in $(seq {plays}); do {start} 'import {client.lower()}'; done"
    return Row(f"{REPLAYER} serve {arguments} -- {start} {shlex.quote(run)}", alone)


def writing(arguments: str) -> Row:
    """The least work is to copy the folder that the command has written."""
    return Row(f"{MODEL} {arguments} out.$$", "cp -r written copy.$$", preparation=f"{MODEL} {arguments} written")


def explore(name: str) -> Row:
    server = f"sh -c 'echo $$ >pid; exec {MODEL} explore {name} --address 127.0.0.1:0' 2>&1"
    starts = f"{MODEL} --version; {PYTHON} -c 'import urllib.request'"
    return Row(f"{server} | {PYTHON} -c {shlex.quote(VISIT)}", starts)


def by_scale(small: Row, large: Row | None = None) -> Callable[[Path, int], Row | None]:
    return lambda _, scale: small if scale == 1 else large


def sized(command: str, small: object, large: object, exit_code: int = 0) -> Callable[[Path, int], Row | None]:
    return by_scale(*(Row(command.format(size), exit_code=exit_code) for size in (small, large)))


# Each function writes the input of a scale, 1 or 10, into a folder. A command with a fixed input has only the first.
ROWS: dict[str, Callable[[Path, int], Row | None]] = {
    "list folders": partial(traces, "list ."),
    "list built-in": by_scale(Row(f"{REPLAYER} list")),
    "show long-log": partial(long_log, "show"),
    "replay folders": partial(traces, "replay . --json ../report.json --junit ../report.xml"),
    "replay built-in": sized(f"{REPLAYER} replay {{}}", "KIP-279", ""),
    "replay long-log": partial(long_log, "replay"),
    "verify-log plain": partial(log, is_zstd=False),
    "verify-log zstd": partial(log, is_zstd=True),
    "fuzz": sized(f"{REPLAYER} fuzz --count {{}}", 10, 100),
    **{f"test {Path(name).name}": partial(driver, name) for name in [*DRIVERS, "tests/data/own_log"]},
    "test --bootstrap": bootstrap,
    "serve": by_scale(serve("'consumer/compacted/*'", "Reader", 5), serve("--compatible-with kafka-4.4", "Reader", 52)),
    "serve --group": by_scale(*(serve(f"--group group/handover --repeat {n}", "Member", n) for n in (1, 10))),
    "completions": by_scale(Row(f"{REPLAYER} completions bash")),
    "model check": sized(f"{MODEL} check --threads 1 {QUESTION}:targets=2:commits={{}}", 1, 2),
    "model stories": sized(f"{MODEL} check --threads 1 {source('model/stories')}{{}}", "/kip-101*", ""),
    "model hunt": sized(f"{MODEL} hunt compaction/4.4 --threads 1 --effort {{}}", 1, 10, exit_code=1),
    "model hunt --rule": sized(f"{MODEL} hunt {REVIEW} --threads 1 --effort {{}}", 1, 10, exit_code=1),
    "model hunt --against": sized(f"{MODEL} hunt fencing/4.4 --against {MODEL} --threads 1 --effort {{}}", 1, 10),
    "model check --rule": sized(f"{MODEL} check KIP-1251 --threads 1 --rule {FIX} --set commits={{}}", 1, 2),
    "model check --alternatives": by_scale(Row(f"{MODEL} check KIP-279 --threads 1 --alternatives")),
    "model gallery of a review": by_scale(
        Row(f"{MODEL} gallery r.json --out out.$$", preparation=f"{MODEL} hunt {REVIEW} --effort 1 --json r.json || :")
    ),
    "model simulate": sized(f"{MODEL} simulate {QUESTION} --count {{}}", 20, 200),
    "model audit": sized(f"{MODEL} audit {QUESTION} --states {{}}", 1000, 10000),
    "model export": by_scale(*(writing(f"export {ids} --directory") for ids in ("'consumer/lost-*'", "'consumer/*'"))),
    "model gallery": by_scale(writing("gallery 'consumer/kip-320/*' --out"), writing("gallery --out")),
    "model explore": by_scale(explore("lost-ack"), explore("")),
    "model show": sized(f"{MODEL} show {{}} --format html", "lost-ack", "KIP-279"),
    **{f"model {it}": by_scale(Row(f"{MODEL} {it}")) for it in ("findings", "properties", "variants")},
    "model completions": by_scale(Row(f"{MODEL} completions bash")),
}
