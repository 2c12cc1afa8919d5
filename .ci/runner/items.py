"""Reads the gates of gates.yaml, the items of suites.yaml and the quick results of recorded.yaml."""

import fnmatch
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from values import LISTS, Value, read


@dataclass(frozen=True)
class Check:
    """A gate, or an item of a suite."""

    name: str
    guards: str
    run: str
    needs: list[str] = field(default_factory=list)
    optional: bool = False
    pages: list[str] = field(default_factory=list)
    inputs: list[str] = field(default_factory=list)
    # The first word of the item's value, such as its model. It replaces `{}` in the inputs.
    subject: str = ""
    bless: str = ""

    @property
    def is_item(self) -> bool:
        return "/" in self.name

    @property
    def entry(self) -> str:
        """The name without the item's value."""
        return "/".join(self.name.split("/")[:2])

    @property
    def is_random(self) -> bool:
        return bool(re.search(r"\$\{?SEED\b", self.run))

    def is_named(self, name: str) -> bool:
        """A name selects all that is below it, and may leave out the suite."""
        if not self.is_item:
            return name == self.name
        is_search = self.name.startswith("seeds/") or "/hunts/" in self.name
        if name in ["nightly", "searches" if is_search else "regression"]:
            return True
        names = (self.name, self.name.partition("/")[2])
        return any(fnmatch.fnmatchcase(f"{own}/", f"{name.rstrip('/')}/*") for own in names)


def values_of(each: int | str | list[object] | None) -> list[Value]:
    if isinstance(each, int):
        return [Value(f"{part + 1}/{each}") for part in range(each)]
    if isinstance(each, str):
        return list(LISTS[each]())
    return [Value(str(value)) for value in each or [""]]


def items_of(name: str, entry: dict[str, Any]) -> Iterator[Check]:
    shared = {key: value for key, value in entry.items() if key not in ("each", "run", "needs", "inputs", "bless")}
    for value in values_of(entry.get("each")):
        texts = [entry["run"], entry.get("bless", ""), *entry.get("needs", []), *value.needs]
        run, bless, *needs = (text.replace("{}", value.argument or value.name) for text in texts)
        yield Check(
            f"{name}/{value.name.replace(' ', '-')}".rstrip("/"),
            run=run,
            needs=needs,
            inputs=[*entry["inputs"], *value.inputs],
            subject=re.split("[ /]", value.name)[0],
            bless=bless,
            **shared,
        )


def read_items() -> list[Check]:
    suites = read(".ci/suites.yaml")
    entries = {f"{suite}/{name}": entry for suite, entries in suites.items() for name, entry in entries.items()}
    return [item for name, entry in entries.items() for item in items_of(name, entry)]


def read_recorded() -> list[Check]:
    """Returns the quick results, which have no check of their own."""
    scripts = read(".ci/recorded.yaml")
    return [Check(f"recorded/{name}", "", "", ["programs"], bless=script) for name, script in scripts.items()]


def read_stages() -> list[dict[str, list[Check]]]:
    """Returns the gates of each lane of each stage."""
    return [
        {lane: [Check(name, **keys) for name, keys in gates.items()] for lane, gates in stage.items()}
        for stage in read(".ci/gates.yaml")
    ]
