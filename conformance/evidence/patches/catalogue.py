"""Answer the shell scripts' queries about the data files in fixtures/bugs/findings.

  names             every finding
  name NAME         the finding with this name or short id
  reproduce NAME    its experiments, one per line
  on_classes        the findings whose first experiment runs on Kafka's classes
  demos             every demo
  demo DEMO         the most harmful finding that this demo shows
  demo_of NAME      the demo of the finding with this name or short id
  history ID        the demo of the bug with this id that Kafka has fixed, or an empty line

The exit code is 1 if there is no answer.
"""

import functools
import json
import sys
from pathlib import Path
from typing import Any

FOLDER = Path(__file__).resolve().parents[3] / "fixtures/bugs/findings"


@functools.cache
def findings() -> dict[str, dict[str, Any]]:
    """Return each finding's keys by its name, most harmful first."""
    files = {path.stem: json.loads(path.read_text(encoding="utf-8")) for path in FOLDER.glob("*.json")}
    return dict(sorted(files.items(), key=lambda item: (item[1]["rank"], item[0])))


def tickets(keys: dict[str, Any]) -> list[str]:
    return [ticket for change in keys.get("changes", []) for ticket in change["tickets"]]


def answer(query: str, wanted: str = "") -> list[str]:
    known = findings()
    if query == "names":
        return list(known)
    if query == "name":
        ids = {name: (name, keys.get("alias", name), *tickets(keys)) for name, keys in known.items()}
        named = [name for name in known if wanted.lower() in map(str.lower, ids[name])]
        return named or answer("demo", wanted)
    if query == "reproduce":
        return [" ".join(words) for words in known[wanted].get("reproduce", [])]
    if query == "on_classes":
        first = {name: keys["reproduce"][0][0] for name, keys in known.items() if keys.get("reproduce")}
        return [name for name, kind in first.items() if kind in ("trace", "java_test")]
    if query == "demos":
        return list(dict.fromkeys(keys["demo"] for keys in known.values() if "demo" in keys))
    if query == "demo":
        return [name for name, keys in known.items() if keys.get("demo") == wanted][:1]
    if query == "demo_of":
        return [known[name]["demo"] for name in answer("name", wanted) if "demo" in known[name]]
    if query == "history":
        # Only this query needs the library, and a demo runs without it.
        import yaml

        history = yaml.safe_load((FOLDER.parents[2] / "fixtures/bugs/history.yaml").read_text(encoding="utf-8"))
        return [bug.get("demo", "") for bug in history["bugs"] if bug["id"].replace(" ", "-") == wanted.upper()]
    sys.exit(__doc__)


if __name__ == "__main__":
    lines = answer(*sys.argv[1:])
    sys.stdout.writelines(f"{line}\n" for line in lines)
    sys.exit(0 if lines else 1)
