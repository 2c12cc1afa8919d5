"""Checks that programs and files from a release still work. The argument is the release's commit.

The traces, the matrix, the Python driver and the Rust example are read from that commit. The other samples are in this
folder; the release wrote the data among them. Never edit a sample to make this check pass.
"""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
MODEL = ROOT / "target/debug/fencepost-model"
CONFORMANCE = ROOT / "target/debug/fencepost-conformance"


def run(folder: Path, *command: str | Path, codes: tuple[int, ...] = (0,)) -> str:
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode not in codes:
        sys.exit(f"{' '.join(map(str, command))}: exit {done.returncode}\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done.stdout


def require_in_changelog(names: set[str], what: str) -> None:
    """A corrected result is allowed only if the changelog names it."""
    listed = set(re.findall(r"`([^`\s]+)`", (ROOT / "CHANGELOG.md").read_text()))
    if names - listed:
        sys.exit(f"{what}, but CHANGELOG.md does not list them:\n" + "\n".join(sorted(names - listed)))


def compiler() -> list[str]:
    """A rustc command for an outside crate. It links the libraries of the test build, so nothing is built twice."""
    command = ["rustc", "--edition=2024", "--cap-lints=allow", f"-Ldependency={ROOT}/target/debug/deps"]
    for line in run(ROOT, "cargo", "test", "--workspace", "--no-run", "--message-format=json").splitlines():
        message = json.loads(line)
        name = message.get("target", {}).get("name", "")
        if name.startswith("fencepost_") or name in ("clap", "serde", "stateright"):
            command += [f"--extern={name}={file}" for file in message.get("filenames", []) if file.endswith(".rlib")]
    return ["env", "CARGO_PKG_VERSION=0.0.0", *command]


def traces(old: Path) -> None:
    def ids(root: Path) -> set[str]:
        files = [file for home in ("generated", "written") for file in (root / "fixtures" / home).rglob("*.yaml")]
        return {found for file in files for found in re.findall(r"^id: (\S+)", file.read_text(), re.MULTILINE)}

    released = ids(old)
    if lost := released - ids(ROOT):
        sys.exit(f"trace ids were removed: {sorted(lost)}")
    report = run(old, CONFORMANCE, "replay", "--format=json", "fixtures/generated", "fixtures/written", codes=(0, 1))
    passed = {trace["id"] for trace in json.loads(report)["traces"] if trace["verdict"] == "passed"}
    require_in_changelog(released - passed, "released traces no longer pass")


def matrix(old: Path) -> None:
    def rows(root: Path) -> set[str]:
        text = "".join(file.read_text() for file in (root / "model/matrix").glob("*.yaml"))
        return set(re.findall(r"^- configuration: (.*\n(?:  .*\n)*)", text, re.MULTILINE))

    # This reads the files of all protocols.
    run(old, MODEL, "check", "--matrix=model/matrix", "fencing/kafka-4.4/rebalance-timer")
    require_in_changelog({row.split()[0] for row in rows(old) - rows(ROOT)}, "released matrix rows changed")


def expectation_lists(old: Path) -> None:
    driver = "--target=python3 conformance/drivers/python/fencing_functions.py"
    run(old, CONFORMANCE, "smoke", driver)
    run(old, CONFORMANCE, "replay", driver, "--hold-against=all", f"--expect={HERE}/python.yaml", "fixtures/written")


def programs(old: Path, rustc: list[str]) -> None:
    example = old / "conformance/drivers/rust-example"
    shutil.copy(HERE / "own_protocol.rs", old / "model/tests/engine")
    rustc = [*rustc, f"--out-dir={old}/bin"]
    run(ROOT, *rustc, "--crate-type=lib", "--crate-name=toy_coordinator", example / "src/lib.rs")
    run(ROOT, *rustc, f"--extern=toy_coordinator={old}/bin/libtoy_coordinator.rlib", example / "tests/conformance.rs")
    run(ROOT, *rustc, old / "model/tests/engine/own_protocol.rs")
    run(ROOT, *rustc, HERE / "log_directory.rs")

    if not re.search(r"ok\. [1-9]\d* passed", run(old, old / "bin/conformance")):
        sys.exit("the Rust example passed no trace")
    run(old, old / "bin/own_protocol", "check", "--all", f"--matrix={HERE}")
    shutil.copytree(HERE / "log-directory", old / "log")
    run(old, CONFORMANCE, "verify-log", "log/t-0")
    run(old, old / "bin/log_directory", "read", "log")


def main(release: str) -> None:
    rustc = compiler()
    with tempfile.TemporaryDirectory() as folder:
        old = Path(folder)
        run(ROOT, "git", "archive", f"--output={old}/release.tar", release)
        run(old, "tar", "-xf", "release.tar")
        expectation_lists(old)
        programs(old, rustc)
        traces(old)
        matrix(old)
    print(f"the programs and files of {release} still work")


if __name__ == "__main__":
    main(sys.argv[1])
