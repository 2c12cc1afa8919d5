"""The law `views`: the terminal, the pages and the explorer say the same.

paths    A path has one verdict, one caveat and one faulty step in `show`, on its page and in the explorer.
reviews  A review's index has the terminal's rows and counts, and each page has the verdict of its `show` command.
"""

import html
import json
import re
import shlex
import subprocess
import tempfile
import urllib.parse
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml
from law import Case, Judged, play
from models import CHECKER, model_names
from questions import Protocol

# The most questions that a case draws to get a violation.
DRAWS = 20
BUGS = yaml.safe_load(Path("fixtures/bugs/history.yaml").read_text())["bugs"]
# Few drawn bounds leave a property's condition, so these take turns with them.
BEYOND_CONDITIONS = [
    "replication/4.4/general:writes=1,1:fences=1:fenced=A:unclean=1:shrinks=1",
    "controller/4.4/general:brokers=2:replicas=2:min_isr=1:crashes=2:lossy=true",
]
CAVEAT = r"Not checked .*? unless you add --unconditional: [^.]*\."
FAULTY_STEP = r"Step \d+ is the bug\.|[A-Z][a-z ]+ (?:acts|differ|fails|shows|ends) at step \d+\."


def run(folder: Path, *arguments: str) -> str:
    done = subprocess.run([CHECKER, *arguments], cwd=folder, capture_output=True, text=True, check=False)
    if "panicked" in done.stderr:
        raise RuntimeError(f"{' '.join(arguments)}\n{done.stderr}")
    return done.stdout


def one_line(text: str) -> str:
    return " ".join(text.split())


def without_markup(markup: str) -> str:
    return one_line(html.unescape(re.sub(r"<[^>]*>", "", markup)))


def paragraph(page: str, attribute: str) -> str:
    found = re.search(rf"<p {attribute}>(.*?)</p>", page, re.DOTALL)
    return without_markup(found[1]) if found else ""


@contextmanager
def explorer() -> Iterator[str]:
    command = [CHECKER, "explore", "--address", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        assert server.stdout
        try:
            yield server.stdout.readline().strip()
        finally:
            server.kill()


def panel(configuration: str, path: str) -> Any:
    with explorer() as root:
        url = f"{root}explore/{urllib.parse.quote(configuration)}/.verdict/{path.count('/')}/{path}"
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as response:
            return json.load(response)


def statement(text: str, has_faulty_step: bool) -> dict[str, object]:
    """What a text says about a path. `show` has the explained property in its first line, and not in a sentence."""
    violated = re.findall(r"(?:Step \d+|The last state)(?: also)? violates ([^.]*)\.|^(\S+(?: \(\S+\))?) \"", text)
    return {
        "violated": sorted({title for pair in violated for title in "".join(pair).split(", ")}),
        "is harmless": "This path violates no property." in text,
        "caveats": re.findall(CAVEAT, text),
        "faulty step": re.findall(FAULTY_STEP, text)[:1] if has_faulty_step else [],
    }


def differences(subject: str, texts: dict[str, str], has_faulty_step: bool = True) -> str:
    said = {view: statement(text, has_faulty_step) for view, text in texts.items()}
    first, *others = said.values()
    return "" if all(other == first for other in others) else f"{subject}\n{json.dumps(said, indent=1)}"


def paths(case: Case, folder: Path) -> Iterator[Judged]:
    source, case = case.turn(["drawn", "beyond a condition"])
    protocol = Protocol.read(CHECKER, case.among(model_names()))
    for _ in range(DRAWS):
        name = protocol.draw(CHECKER, case.dice, mutant=True) if source == "drawn" else case.among(BEYOND_CONDITIONS)
        run(folder, "check", f"{name}:walks=300,{case.tool_seed()},40", "--unconditional", "--json=r.json")
        verdicts = [one for one in json.loads((folder / "r.json").read_text())["verdicts"] if "path" in one]
        if verdicts:
            break
    else:
        return
    indices = max((one["path"] for one in verdicts), key=len).split("/")
    for path in "/".join(indices), "/".join(indices[: case.dice.randrange(1, len(indices) + 1)]):
        command = ["show", name, f"--path={path}"]
        page = run(folder, *command, "--format=html")
        texts = {
            "terminal": one_line(run(folder, *command)),
            "page": paragraph(page, 'id="why"') + " " + paragraph(page, 'id="results"'),
            "explorer": " ".join(panel(name, path)[key] or "" for key in ("faulty_step", "verdict", "caveats")),
        }
        yield Judged("paths", differences(shlex.join(command), texts))
        if "Not checked" in texts["terminal"]:
            last_state = without_markup(page.split('<div class="run fixed"')[0].split('<p class="verdict')[-1])
            is_silent = "violates no property" in last_state and "Not checked" not in last_state
            yield Judged("caveats", f"{shlex.join(command)}: the last state has no caveat" if is_silent else "")


def comparable(text: str) -> str:
    """The terminal puts a colon between two cells, and a page has no backticks."""
    return one_line(re.sub("[:`]", "", text))


def reviews(case: Case, folder: Path) -> Iterator[Judged]:
    bug = case.among(bug for bug in BUGS if "rules" in bug and "shown_by" in bug)
    arguments = ["hunt", f"{bug['protocol']}/latest", f"--rule={bug['id']}=undone", "--effort=1", "--json=r.json"]
    terminal = run(folder, *arguments, f"--seed={case.tool_seed()}")
    run(folder, "gallery", "--out=pages", "r.json")
    index = (folder / "pages/index.html").read_text()
    report = json.loads((folder / "r.json").read_text())
    rows = [f"{word} {name} {result}" for word, name, result in report["table"][1:]]
    lacking = []
    for view in [terminal, without_markup(index.split("<main>")[1].replace("</td>", " "))]:
        words = comparable(view)
        lacking += [part for part in [report["summary"], *rows, report["totals"]] if comparable(part) not in words]
    yield Judged("reviews", f"{shlex.join(arguments)}: the terminal or the index lacks {lacking}" if lacking else "")
    for file in sorted(set(re.findall(r'href="([^"]+\.html)"', index)))[:3]:
        page = (folder / "pages" / file).read_text()
        if command := re.search(r'<pre id="replay">\S+ (.*?)</pre>', page):
            shown = one_line(run(folder, *shlex.split(html.unescape(command[1]))))
            texts = {"terminal": shown, "page": paragraph(page, 'class="results"')}
            # A review compares with its baseline, and `show` with a fix.
            yield Judged("reviews", differences(file, texts, has_faulty_step=False))


def views(case: Case) -> Iterator[Judged]:
    # A path costs a small part of a review, so it gets more turns.
    rule, case = case.turn([paths, paths, paths, paths, reviews])
    with tempfile.TemporaryDirectory() as folder:
        yield from rule(case, Path(folder))


if __name__ == "__main__":
    play("views", views, "paths", "caveats", "reviews")
