#!/usr/bin/env python3
"""Write target/tables/matrix.md: the result of every trace on every target.

The targets are the reference under each main variant, and every driver that
has been built (`just kafka-all franz-go` builds them all).
"""

import argparse
import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
VARIANTS = {
    "fencing": ["kafka-4.0", "kafka-4.2", "kafka-4.3", "kafka-4.4", "assignment-epoch-owned"],
    "compaction": ["kafka-4.1", "kafka-4.4", "delete-horizon-repaired"],
    "replication": ["kafka-4.0", "kafka-4.4", "proposal-kept"],
    "consumer": ["no-epoch", "kip-320", "franz-go", "strict"],
}
MARKS = {"passed": "+", "failed": "-", "inconclusive": "?", "broken": "!"}
HEADING = """# Traces and targets

`+` matches the trace, `-` differs, `?` inconclusive, `!` the driver failed.
The first columns are the reference, set to a variant.
"""

Column = dict[str, str]


def replay(binary: Path, *arguments: str) -> Column:
    """Return each trace's mark. Exit code 1 is normal: no target matches every trace."""
    command = [str(binary), "replay", "--format", "json", *arguments]
    run = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, check=False)
    if run.returncode not in (0, 1):
        sys.exit(f"{' '.join(command)} exited with {run.returncode}")
    report = json.loads(run.stdout)
    traces = report["traces"] + (report["faults"] or [])
    return {trace["id"]: MARKS.get(trace["verdict"], " ") for trace in traces}


def built_drivers() -> dict[str, str]:
    """Return the name and command line of each driver that has been built."""
    drivers = {}
    for jar in sorted(ROOT.glob("conformance/drivers/kafka/target-*/fencepost-kafka-driver.jar")):
        name = jar.parent.name.replace("target-", "Kafka ")
        drivers[name] = f"java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar {jar.relative_to(ROOT)}"
    franz_go = "conformance/drivers/franz-go/target/driver"
    if (ROOT / franz_go).exists():
        drivers["franz-go client"] = franz_go
    return drivers


def table(protocol: str, columns: dict[str, Column]) -> str:
    """Return one protocol's section, with the totals first."""
    ids = sorted({name for column in columns.values() for name in column if name.startswith(f"{protocol}/")})
    marks = [[column.get(name, " ") for name in ids] for column in columns.values()]
    rows = [["trace", *columns], ["---"] * (len(columns) + 1)]
    rows += [[f"**{verdict}**", *(str(cells.count(mark)) for cells in marks)] for verdict, mark in MARKS.items()]
    rows += [list(row) for row in zip(ids, *marks, strict=True)]
    return f"\n## {protocol}\n\n" + "".join(f"| {' | '.join(row)} |\n" for row in rows)


def main() -> None:
    """Replay the traces and write the table."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin-dir", type=Path, default=ROOT / "target/release", help="default: target/release")
    parser.add_argument("--reference-only", action="store_true", help="run no drivers")
    options = parser.parse_args()
    binary = options.bin_dir.resolve() / "fencepost-conformance"
    if not binary.exists():
        parser.error(f"{binary} does not exist; build it first")
    drivers = {} if options.reference_only else built_drivers()
    targets = {name: replay(binary, "--target", command) for name, command in drivers.items()}
    text = HEADING
    for protocol, variants in VARIANTS.items():
        columns = {variant: replay(binary, "--variant", variant, f"{protocol}/**") for variant in variants}
        text += table(protocol, columns | targets)
    output = ROOT / "target/tables/matrix.md"
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text(text, encoding="utf-8")
    print(f"wrote {output} for {', '.join(['the reference', *drivers])}")


if __name__ == "__main__":
    main()
