"""Usage: merge_core.py FOLDER. Moves the rustdoc JSON of fencepost-core into that of fencepost-model.

The API checks do not follow a re-export into another crate. After the merge they see one crate, as its users do.
"""

import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = Any
NOT_IDS = ("span", "attrs", "crate_id")


def renumbered(value: Json, new: Callable[[int], int]) -> Json:
    """In an item, every integer outside the keys in NOT_IDS is the id of an item."""
    if isinstance(value, list):
        return [renumbered(part, new) for part in value]
    if isinstance(value, dict):
        return {key: part if key in NOT_IDS else renumbered(part, new) for key, part in value.items()}
    return new(value) if type(value) is int else value


def merge(model: Json, core: Json) -> None:
    # Each file numbers its items and crates from 0, which is the documented crate.
    shift = max(map(int, [*model["index"], *model["paths"]])) + 1
    crate_shift = max(map(int, model["external_crates"]))
    # An item that both files know, such as a trait of the standard library, must have one id.
    in_core = {(entry["kind"], *entry["path"]): int(number) + shift for number, entry in core["paths"].items()}
    moved = {
        int(number): in_core[key]
        for number, entry in model["paths"].items()
        if (key := (entry["kind"], *entry["path"])) in in_core
    }
    model["paths"] = {number: entry for number, entry in model["paths"].items() if int(number) not in moved}
    model["index"] = renumbered(model["index"], lambda number: moved.get(number, number))
    core["index"] = renumbered(core["index"], lambda number: number + shift)
    for table in ("index", "paths"):
        for number, entry in core[table].items():
            crate = entry["crate_id"] and entry["crate_id"] + crate_shift
            model[table][str(int(number) + shift)] = entry | {"crate_id": crate}
    for number, crate in core["external_crates"].items():
        model["external_crates"][str(int(number) + crate_shift)] = crate


def main(folder: str) -> None:
    model_file, core_file = (Path(folder, f"fencepost_{name}.json") for name in ("model", "core"))
    model = json.loads(model_file.read_text())
    merge(model, json.loads(core_file.read_text()))
    model_file.write_text(json.dumps(model))
    core_file.unlink()


if __name__ == "__main__":
    main(*sys.argv[1:])
