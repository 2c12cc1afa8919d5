"""The law of `fencepost-model export BUG`, which `route.py` checks.

The regression test passes on the reference with the fix and fails with the bug, by the two commands that the export
prints. Its third command must play the test, and is `serve` whenever that can. The counterexample passes, and `--check`
accepts both files. Otherwise the export says why it wrote nothing.
"""

import json
import re
import shlex
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import yaml


def limits() -> Iterator[tuple[str, str, str]]:
    """The name, the model and the fix of each known limit that no finding stands for. The fix may be empty."""
    for path in sorted(Path("fixtures/bugs/limits").glob("*.yaml")):
        for limit in yaml.safe_load(path.read_text())["limits"]:
            if "finding" not in limit:
                words = re.findall(r"[^\W_]+", limit["cause"].lower())[:6]
                name = limit.get("report", limit).get("name", "-".join(["limit", *words]))
                yield name, path.stem, limit.get("fix", "")


def problems(bin_dir: Path, name: str, *, needs_test: bool) -> Iterator[str]:
    with tempfile.TemporaryDirectory() as folder:

        def run(program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
            command = [str(bin_dir.resolve() / program), *arguments]
            return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)

        export = ["fencepost-model", "export", name, "--directory", "traces"]
        done = run(*export)
        if done.returncode != 0:
            says_why = done.returncode == 2 and re.search(r"has no regression test:\n  \S", done.stdout)
            if needs_test or not says_why or any(Path(folder).rglob("*.yaml")):
                yield f"export exits with {done.returncode}\n{done.stdout}{done.stderr}"
            return
        expected = [(["fencepost-conformance", "replay", "traces"], 0), ([*export, "--check"], 0)]
        for words, code in ("passes with the fix", 0), ("fails with the bug", 1):
            printed = re.findall(rf"It {words}:\n +(.*)", done.stdout)
            expected += [(shlex.split(command), code) for command in printed]
            if not printed:
                yield f"export prints no command that {words}"
        for printed_command in re.findall(r"It tests your own .*:\n +(.*)", done.stdout):
            program, verb, twin, *flags = shlex.split(printed_command)
            if verb == "test":
                expected.append(([program, verb, twin, *flags[:-1], "reference"], 0))
            if twin.startswith("traces/consumer/"):
                # `false` fails every play that `serve` starts.
                totals = json.loads(run(program, "serve", twin, "--format=json", "--", "false").stdout)["totals"]
                if (totals["failed"] > 0) != (verb == "serve"):
                    yield f"export suggests `{verb}`; correct `served` in model/data/twins.yaml"
        if "It tests your own" not in done.stdout:
            yield "export prints no command that tests the user's code"
        for command, code in expected:
            if (result := run(*command)).returncode != code:
                yield f"`{shlex.join(command)}` exits with {result.returncode}\n{result.stdout}{result.stderr}"
