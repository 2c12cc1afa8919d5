#!/usr/bin/env python3
"""Check the lines that each finding's page takes from the catalogue in model/core/findings.

They follow the page's title, and give the impact, the releases that showed the
bug, and the commands that reproduce it. The rest of a page is written by hand.
"""

import argparse
import json
import re
import sys
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
GENERATED = re.compile(r"\A(# .+\n\n)(?:- \*\*(?:Impact|Seen in|Reproduce):\*\* .+\n)*")
Finding = dict[str, Any]


def releases(finding: Finding) -> str:
    """Return the releases whose classes or running brokers showed the bug."""
    seen = {release for key in ("classes", "cluster", "scripted") for release in finding.get(key, [])}
    if not seen:
        return "the model only"
    ordered = sorted(seen, key=lambda release: [int(part) for part in release.split(".")])
    return f"{'the Java client' if finding.get('client') else 'Kafka'} {', '.join(ordered)}"


def commands(name: str, finding: Finding) -> list[str]:
    """Return the commands that show the bug in the model, on a cluster and on Kafka's classes."""
    found = [f"fencepost-model show {name}"] if "path" in finding else []
    if "demo" in finding:
        found.append(f"conformance/drivers/kafka-broker/demo {finding['demo']}")
    # For these two kinds of experiment, the script `finding` only starts the demo.
    if any(kind not in ("scenario", "consumer_demo") for kind, *_ in finding.get("reproduce", [])):
        found.append(f"conformance/drivers/kafka/finding {name}")
    return found


def summary(name: str, finding: Finding) -> str:
    """Return a page's generated lines."""
    lines = f"- **Impact:** {finding['impact']}\n- **Seen in:** {releases(finding)}\n"
    if found := ", ".join(f"`{command}`" for command in commands(name, finding)):
        lines += f"- **Reproduce:** {found} ([requirements](README.md#running-a-finding))\n"
    return lines


def main() -> int:
    """Check or update the pages, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bless", action="store_true", help="write the lines into the pages")
    bless = parser.parse_args().bless
    checked = errors = 0
    for file in sorted((ROOT / "model/core/findings").glob("*.json")):
        finding = json.loads(file.read_text(encoding="utf-8"))
        # A finding on a shared page has only a section there.
        if "page" in finding:
            continue
        checked += 1
        page = ROOT / f"docs/findings/{file.stem}.md"
        text = page.read_text(encoding="utf-8") if page.is_file() else ""
        if not (head := GENERATED.match(text)):
            print(f"{page.relative_to(ROOT)}: the page must start with a title and an empty line")
            errors += 1
        elif (expected := head[1] + summary(file.stem, finding)) != head[0]:
            if bless:
                page.write_text(expected + text[head.end() :], encoding="utf-8")
            else:
                print(f"{page.relative_to(ROOT)}: differs from the catalogue; run this script with --bless")
                errors += 1
    print(f"{checked} pages checked, {errors} errors")
    return 1 if errors or not checked else 0


if __name__ == "__main__":
    sys.exit(main())
