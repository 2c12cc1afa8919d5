# shellcheck shell=bash
# Finds, installs and builds what the gates need. Sourced by .ci/run.

tools=${XDG_CACHE_HOME:-$HOME/.cache}/fencepost-ci
export PATH=$PATH:$tools/bin:$tools/conda/bin

have() { command -v "$1" >/dev/null 2>&1; }

# needs WHAT COMMAND...: if COMMAND fails, records that the current gate is skipped.
needs() {
  "${@:2}" >/dev/null 2>&1 && return
  # shellcheck disable=SC2034 # .ci/run reads it.
  missing=$1
  return 1
}

have_java() { have mvn && javac -version 2>&1 | grep -E 'javac (1[7-9]|[2-9][0-9])'; }
needs_java() { needs "a JDK 17 and Maven" have_java; }
have_go() { go version | grep -E 'go(1\.(2[6-9]|[3-9][0-9])|[2-9])'; }

install_chromium() {
  have chromium || { apt-get update -qq && apt-get install -y -qq --no-install-recommends chromium >/dev/null; }
}

# @platformatic/kafka needs a newer Node.js than the other gates.
install_node_22() {
  node --version | grep -E '^v(2[2-9]|[3-9][0-9])' || [ -x "$tools/node/bin/node" ] ||
    micromamba create -q -y -p "$tools/node" -c conda-forge 'nodejs>=22'
}

install_deny() {
  have cargo-deny || { have micromamba && micromamba create -q -y -p "$tools/conda" -c conda-forge cargo-deny; } ||
    cargo install --locked --quiet --root "$tools" cargo-deny
}

# The version must understand the rustdoc output of the compiler in rust-toolchain.toml.
install_semver_checks() {
  # Optimising only the query engine keeps both the installation and the check short.
  have cargo-semver-checks || cargo install --locked --quiet --root "$tools" cargo-semver-checks@0.47.0 \
    --config profile.release.opt-level=0 --config profile.release.package.trustfall_rustdoc.opt-level=1
}

install_linters() {
  [ -x "$tools/python/bin/pip" ] || python3 -m venv "$tools/python"
  "$tools/python/bin/pip" install --quiet --disable-pip-version-check -r .ci/lint/requirements.txt
}

# The folder of both programs. Set FENCEPOST_BIN to test programs that are already built.
bin=${FENCEPOST_BIN:-}

# Builds both programs together, so that they share their dependencies. The scripts use the variables.
# The gates of every commit share the tests' build. The longer ones gain more from a release build than it costs.
use_programs() {
  if [ -n "$bin" ]; then
    :
  elif gates_of commit/ | grep -Fx -- "${gate:?}" >/dev/null; then
    cargo test --workspace --locked --no-run --quiet
    bin=$PWD/target/debug
  else
    cargo build --release --workspace --locked
    bin=$PWD/target/release
  fi
  export FENCEPOST_CONFORMANCE=$bin/fencepost-conformance FENCEPOST_MODEL=$bin/fencepost-model
}
