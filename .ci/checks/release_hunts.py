"""Hunts each release at which a model changes. A new cause there means that `fixtures/bugs/history.yaml` lacks a bug.

A hunt must also name no bug outside its releases.
"""

import argparse
import sys

import designs
from designs import read, report


def numbers(release: str) -> list[int]:
    return [int(part) for part in release.split(".")]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0)
    args = designs.arguments(parser)
    flags = [f"--seed={args.seed}", "--effort=1", "--fail-on=new", "--until=new"]
    history, has_failed = read("fixtures/bugs/history.yaml"), False
    for model in args.models:
        rows = [row for row in history["bugs"] + history["changes"] if row["protocol"] == model]
        rows += [row for row in history["features"] if model in row.get("without", {})]
        releases = {release for row in rows for release in [row["since"], *row.get("fixed", [])]}
        for release in sorted(releases | {*history["replayed"]}):
            result = report(args.program, ["hunt", f"{model}/{release}", *flags])
            if "does not cover" in result.get("error", ""):
                continue
            new = [f"{one['name']} in {one['configuration']}" for one in result["verdicts"] if one["new"]]
            later = {row["id"] for row in rows if numbers(row["since"]) > numbers(release)}
            new += [f"{one['name']} came later" for one in result["verdicts"] if one["kafka_bug"] in later]
            print(f"{model}/{release}: exit code {result['exit_code']}", *new, flush=True)
            has_failed |= result["exit_code"] != 0 or bool(new)
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
