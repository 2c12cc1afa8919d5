#!/usr/bin/env python3
"""Plant each mistake of a round in its implementation, and count those that the default `test` catches.

The script fails if a right implementation does not pass, or if the mistakes that pass are not those under `harmless`
and `not_judged` in the round's file. The latter can harm a client, so they count as missed.
"""

import argparse
import os
import shlex
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "evidence"))
import observations

HERE = Path(__file__).resolve().parent
REPLAYER = HERE.parent / "drivers/fencepost-conformance"


def test(code: str, *options: str) -> subprocess.CompletedProcess[str]:
    with tempfile.TemporaryDirectory() as folder:
        driver = Path(folder, "driver.py")
        driver.write_text(code, encoding="utf-8")
        command = [str(REPLAYER), "test", "--target", shlex.join([sys.executable, "-B", str(driver)]), "--out", folder]
        environment = os.environ | {"PYTHONPATH": str(HERE)}
        return subprocess.run([*command, *options], env=environment, capture_output=True, text=True, check=False)


def first_failure(code: str) -> str | None:
    """Returns the first line of the report, or None if the default run passes."""
    result = test(code, "--fail-fast")
    if result.returncode == 1:
        return result.stdout.splitlines()[0]
    if result.returncode != 0:
        sys.exit(result.stdout + result.stderr)
    return None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("round", type=Path, help="a file such as round-1.toml")
    parser.add_argument("implementations", nargs="*", help="tables of that file (default: all)")
    parser.add_argument("--only", metavar="TEXT", default="", help="only the mistakes whose name has this text")
    parser.add_argument("--bless", action="store_true", help="record our version if the whole round is as listed")
    arguments = parser.parse_args()
    if arguments.bless and (arguments.implementations or arguments.only):
        parser.error("--bless needs the whole round")
    lists = tomllib.loads(arguments.round.read_text(encoding="utf-8"))
    lists.pop("first_attempt", None)
    harmless, not_judged = lists.pop("harmless", {}), lists.pop("not_judged", {})
    caught, harmful, surprises = 0, 0, []
    for name in arguments.implementations or lists:
        code = (HERE / f"{name}.py").read_text(encoding="utf-8")
        if not arguments.only and (right := test(code)).returncode != 0:
            sys.exit(right.stdout + right.stderr)
        for mistake, (old, new) in lists[name].items():
            if arguments.only not in mistake:
                continue
            if code.count(old) != 1:
                sys.exit(f"{name}.py has the text of `{mistake}` {code.count(old)} times")
            failure = first_failure(code.replace(old, new))
            print(f"{'caught' if failure else 'PASSED'}  {name}: {mistake}. {failure or ''}", flush=True)
            caught += failure is not None
            harmful += mistake not in harmless
            if (failure is None) != (mistake in harmless | not_judged):
                surprises.append(mistake)
    print(f"Caught {caught} of {harmful} mistakes that can harm a client.")
    if surprises:
        sys.exit(f"These results differ from {arguments.round}: {'; '.join(surprises)}")
    if arguments.bless:
        observations.record("mistakes", arguments.round.stem, "our implementations")


if __name__ == "__main__":
    main()
