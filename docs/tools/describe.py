#!/usr/bin/env python3
"""Print the operations and functions of a protocol, or the features of a driver, from the JSON Schemas.

Without a name, the script lists the names. With one, it prints the schema's description of that name and of its fields.
"""

import argparse
import json
import sys
import textwrap
from pathlib import Path
from typing import Any

Schema = dict[str, Any]

ROOT = Path(__file__).resolve().parents[2]
# Each subject's schema, and the definitions in it that list the names.
SUBJECTS = {
    "fencing": ("fixtures/schema/fencing.schema.json", {"operations": "Operation", "functions": "Call"}),
    "compaction": (
        "fixtures/schema/compaction.schema.json",
        {"operations": "Operation", "functions": "CompactionCall"},
    ),
    "replication": (
        "fixtures/schema/replication.schema.json",
        {"operations": "ReplicationOperation", "functions": "ReplicationCall"},
    ),
    "consumer": (
        "fixtures/schema/consumer.schema.json",
        {"operations": "ConsumerOperation", "functions": "ConsumerCall"},
    ),
    "features": ("conformance/schema/driver.json", {"features": "Feature", "unseen": "Unseen"}),
}


def alternatives(definition: Schema) -> dict[str, Schema]:
    """Return the cases of an enum by their names. A case is a constant, or a mapping with one key."""
    return {case.get("const") or case["required"][0]: case for case in definition.get("oneOf", [])}


def print_entry(name: str, text: str, indent: str = "") -> None:
    """Print a name and its description as one wrapped paragraph."""
    line = " ".join(f"{name}: {text}".split())
    print(textwrap.fill(line, 120, initial_indent=indent, subsequent_indent=f"{indent}    "))


def describe(name: str, case: Schema, definitions: Schema) -> None:
    """Print a case's description, and those of its fields or its own cases."""
    print_entry(name, case["description"])
    argument = case.get("properties", {}).get(name, {})
    argument = argument.get("items", argument)
    argument = definitions.get(argument.get("$ref", "").removeprefix("#/$defs/"), argument)
    for field, schema in (argument.get("properties", {}) | alternatives(argument)).items():
        print_entry(field, schema.get("description", ""), "  ")


def main() -> int:
    """Print the list or the description, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("subject", choices=SUBJECTS)
    parser.add_argument("name", nargs="?")
    options = parser.parse_args()
    file, lists = SUBJECTS[options.subject]
    definitions = json.loads((ROOT / file).read_text(encoding="utf-8"))["$defs"]
    cases = {title: alternatives(definitions[name]) for title, name in lists.items()}
    if options.name is None:
        for title, names in cases.items():
            print_entry(title, ", ".join(names))
        return 0
    matches = [names[options.name] for names in cases.values() if options.name in names]
    if not matches:
        parser.error(f"{options.subject} has no `{options.name}`; leave the name out to list them")
    for case in matches:
        describe(options.name, case, definitions)
    return 0


if __name__ == "__main__":
    sys.exit(main())
