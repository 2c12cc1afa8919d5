# shellcheck shell=bash
# The environment of every check. For each NAME in its `needs`, the function need_NAME runs first.

tools=${XDG_CACHE_HOME:-$HOME/.cache}/fencepost-ci
export PATH=$PATH:$tools/bin
export CARGO_TERM_COLOR=never INSTA_UPDATE=no NO_COLOR=1 PYTHONDONTWRITEBYTECODE=1
drivers=conformance/drivers
# shellcheck disable=SC2034 # The checks read it.
evidence=conformance/evidence

have() { command -v "$1" >/dev/null 2>&1; }

# lacks WHAT: tells the runner that this machine cannot run the check.
lacks() {
  echo "needs $1"
  exit 77
}

# The scripts read YAML with PyYAML.
use_yaml() {
  python3 -c 'import yaml' 2>/dev/null && return
  "$tools/python/bin/python3" -c 'import yaml' 2>/dev/null || need_linters
  PATH=$tools/python/bin:$PATH
}

# lint LANGUAGE...: the linters record their files for the gate `linted`.
lint() { LINTED=${RUN_FOLDER:?}/linted PATH=$tools/python/bin:$PATH bash .ci/lint/run.sh "$@"; }

# Selecting an example gives the dependencies the same features as in the README's test command, so both share one build.
# Set FENCEPOST_BIN to test programs that are already built.
need_programs() { [ -n "${FENCEPOST_BIN:-}" ] || cargo build --release --workspace --locked --quiet --bins --examples; }

need_tests() { cargo test --release --workspace --locked --quiet --no-run; }

need_java() {
  javac -version 2>&1 | grep -E 'javac (2[5-9]|[3-9][0-9])' || lacks "a JDK 25"
  mvn -B --version 2>&1 | grep -E 'Apache Maven (3\.[1-9][0-9]|[4-9])' || lacks "Maven 3.10"
}

# need_kafka [RELEASE], need_classes [RELEASE]: prepare what several checks would otherwise build at once.
need_kafka() { prepare_kafka "${1:-}" 'use_broker_driver; use_release_jars'; }
need_classes() { prepare_kafka "${1:-}" use_class_driver; }
prepare_kafka() { need_java && version=${1:-$($drivers/newest-kafka)} bash -ec "source $drivers/kafka/common.sh; $2"; }

need_patches() {
  need_java
  "$drivers/kafka/fix" all >/dev/null
  "$drivers/kafka/fix" --compile all
  prepare_kafka "$("$drivers/kafka/fix" --kafka-version)" 'use_class_driver; use_broker_driver; use_release_jars'
}

need_go() { go version | grep -E 'go(1\.(2[7-9]|[3-9][0-9])|[2-9])' || lacks "Go 1.27"; }

need_chromium() {
  have chromium || { apt-get update -qq && apt-get install -y -qq --no-install-recommends chromium; } || lacks Chromium
}

# Debian calls it firefox-esr.
need_firefox() {
  have firefox-esr || have firefox || { apt-get update -qq && apt-get install -y -qq --no-install-recommends firefox-esr; } ||
    lacks Firefox
}

need_node() { node --version | grep -E '^v(2[6-9]|[3-9][0-9])' || lacks "Node.js 26"; }

# pinned NAME: prints the version of a program.
pinned() { sed -n "s/^$1 //p" .ci/tools.txt; }

# from_conda NAME: installs a built program, which saves compiling it. Fails on a machine without micromamba.
from_conda() {
  have micromamba && micromamba create -q -y -p "$tools/$1" -c conda-forge "$1==$(pinned "$1")" &&
    mkdir -p "$tools/bin" && ln -sf "$tools/$1/bin/$1" "$tools/bin"
}

# rust_tool NAME: these tools do little work, so optimising them would cost more than it saves.
rust_tool() {
  have "$1" || from_conda "$1" ||
    CARGO_PROFILE_DEV_DEBUG=false cargo install --debug --locked --quiet --root "$tools" "$1@$(pinned "$1")"
}

need_deny() { rust_tool cargo-deny; }

need_just() { rust_tool just; }

need_actionlint() {
  have actionlint || from_conda actionlint ||
    { need_go && GOBIN=$tools/bin go install "github.com/rhysd/actionlint/cmd/actionlint@v$(pinned actionlint)"; }
}

# The database is a public git repository, which not every network reaches.
need_advisories() { cargo deny fetch db || lacks "the advisory database"; }

need_linters() {
  [ -x "$tools/python/bin/pip" ] || python3 -m venv "$tools/python"
  "$tools/python/bin/pip" install --quiet --disable-pip-version-check -r .ci/lint/requirements.txt
}

need_fuzzer() { have cargo-fuzz || cargo install --locked --quiet --root "$tools" "cargo-fuzz@$(pinned cargo-fuzz)"; }
