#!/usr/bin/env python3
"""Print the operations and functions of a protocol, or the features of a driver, from the JSON Schemas.

Without a name, the script lists the names and their fields. With one, it prints the schema's descriptions of both.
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


def argument_of(name: str, case: Schema, definitions: Schema) -> Schema:
    """Return the schema of a case's value, or of its items if that is a list."""
    value = case.get("properties", {}).get(name, {})
    value = value.get("items", value)
    return dict(definitions.get(value.get("$ref", "").removeprefix("#/$defs/"), value))


def setup_operation(name: str, setup: Schema, definitions: Schema) -> list[Schema]:
    """Return the case of an operation that only a setup has, such as `replicate`, if this is its name."""
    if name in ("at", "do") or name not in setup.get("properties", {}):
        return []
    return [setup | {"description": argument_of(name, setup, definitions)["description"]}]


def summary(argument: Schema) -> str:
    """Return a value's fields, with the optional ones last and in brackets, or else its own cases."""
    required = argument.get("required", [])
    optional = [field for field in argument.get("properties", {}) if field not in required]
    if cases := alternatives(argument):
        return f"one of {', '.join(cases)}"
    return ", ".join([*required, f"[{', '.join(optional)}]"] if optional else required)


def print_list(title: str, cases: dict[str, Schema], definitions: Schema) -> None:
    """Print the names without fields together, and then each other name on a line of its own."""
    summaries = {name: summary(argument_of(name, case, definitions)) for name, case in cases.items()}
    print_entry(title, ", ".join(name for name, text in summaries.items() if not text))
    for name, text in summaries.items():
        if text:
            print_entry(name, text, "  ")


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
            print_list(title, names, definitions)
        return 0
    matches = [names[options.name] for names in cases.values() if options.name in names]
    matches += setup_operation(options.name, definitions.get(f"{options.subject.title()}Setup", {}), definitions)
    if not matches:
        parser.error(f"{options.subject} has no `{options.name}`; leave the name out to list them")
    for case in matches:
        print_entry(options.name, case["description"])
        argument = argument_of(options.name, case, definitions)
        for field, schema in (argument.get("properties", {}) | alternatives(argument)).items():
            print_entry(field, schema.get("description", ""), "  ")
    return 0


if __name__ == "__main__":
    sys.exit(main())
