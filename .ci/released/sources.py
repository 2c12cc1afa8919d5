"""Compiles a release's Rust programs against today's crates.

cargo-semver-checks does not notice a changed field or parameter type. The release's own sources and tests use most of
the public API, so type-checking them does. They link the libraries of the test build, so nothing is built twice.
"""

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

PACKAGES = ["fixtures", "conformance/reference", "model", "conformance"]
# Only these use other crates of the workspace.
DEPENDANTS = ["model", "conformance"]
# The first release used this crate, which is no longer a dependency.
CTRLC = "pub fn set_handler(_: impl FnMut() + Send + 'static) -> Result<(), ()> { Ok(()) }"
COMPILE_TIME_VARIABLES = {
    "CARGO_PKG_VERSION": "0.0.0",
    "CARGO_PKG_NAME": "released",
    "CARGO_TARGET_TMPDIR": ".",
    "CARGO_BIN_EXE_fencepost-model": ".",
    "CARGO_BIN_EXE_fencepost-conformance": ".",
}


def run(folder: Path, *command: str | Path, codes: tuple[int, ...] = (0,)) -> str:
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode not in codes:
        shown = " ".join(str(word) for word in command if not str(word).startswith("--extern="))
        sys.exit(f"{shown}: exit {done.returncode}\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done.stdout


def documents(*files: Path) -> Iterator[Any]:
    """Reads YAML files. Every scalar stays text, because YAML 1.1 would read some of our words as flags."""
    loader = yaml.CBaseLoader if yaml.__with_libyaml__ else yaml.BaseLoader
    for file in files:
        yield from filter(None, yaml.load_all(file.read_bytes(), loader))


def compiler(root: Path) -> list[str]:
    """A rustc command for an outside crate, with every library of the test build."""
    metadata = json.loads(run(root, "cargo", "metadata", "--format-version=1", "--locked"))
    members = [node for node in metadata["resolve"]["nodes"] if node["id"] in metadata["workspace_members"]]
    direct = {dependency for node in members for dependency in node["dependencies"]}
    own = [package for package in metadata["packages"] if package["id"] in metadata["workspace_members"]]
    asked = [one for package in own for one in package["dependencies"] if one["kind"] != "build"]
    libraries: dict[str, tuple[tuple[bool, bool, int], str]] = {}
    built = run(root, "cargo", "test", "--release", "--workspace", "--no-run", "--message-format=json")
    for line in built.splitlines():
        message = json.loads(line)
        for file in (file for file in message.get("filenames", []) if file.endswith((".rlib", ".so"))):
            # Of several versions of a crate, the workspace's own sources need the one that they name. A build script's
            # copy of that version has other features.
            name, features = message["target"]["name"], set(message["features"])
            has_features = all(features >= set(one["features"]) for one in asked if one["name"] == name)
            rank = (message["package_id"] in direct, has_features, len(features))
            libraries[name] = max(libraries.get(name, (rank, file)), (rank, file))
    variables = [f"{name}={value}" for name, value in COMPILE_TIME_VARIABLES.items()]
    externs = [f"--extern={name}={file}" for name, (_, file) in libraries.items()]
    flags = ["--edition=2024", "--cap-lints=allow", f"-Ldependency={root}/target/release/deps"]
    return [*variables, "rustc", *flags, *externs]


def type_check(root: Path, old: Path, rustc: list[str], hidden: list[str]) -> int:
    """Returns the number of crates that were checked. The files in `hidden` are left out."""
    for name in hidden:
        (old / name).write_text("")
    check = [*rustc, "--emit=metadata", f"--out-dir={old}/checked"]
    (old / "ctrlc.rs").write_text(CTRLC)
    run(root, "env", *check, "--crate-type=lib", old / "ctrlc.rs")
    check.append(f"--extern=ctrlc={old}/checked/libctrlc.rmeta")
    crates = [(package, old / package / "src/lib.rs") for package in DEPENDANTS]
    for package in PACKAGES:
        for pattern in ("tests/*.rs", "tests/*/main.rs", "examples/*.rs", "benches/*.rs"):
            crates += [(package, file) for file in sorted((old / package).glob(pattern))]
    crates = [(package, file) for package, file in crates if file.read_text()]
    for package, file in crates:
        run(root, "env", f"CARGO_MANIFEST_DIR={old / package}", *check, "--test", file)
    return len(crates)
