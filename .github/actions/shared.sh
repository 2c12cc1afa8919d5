# shellcheck shell=bash
# Functions for both actions. FOLDER is `model` or `conformance`.
# They must run in the Bash 3.2 of macOS, which takes an empty array for an unset variable.

repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

# revision FOLDER: prints the cache key of that program. The runner's copy of an action has no git history.
revision() (
  cd "$repository" || exit
  hash=$(find Cargo.* rust-toolchain.toml fixtures docs/findings "$1" -type f -not -path 'conformance/drivers/*' |
    sort | git hash-object --stdin-paths | git hash-object --stdin)
  echo "${ImageOS:-$RUNNER_OS}-$RUNNER_ARCH-$hash"
)

# install_program FOLDER: builds the program unless the cache had it, and prints its path.
install_program() (
  root=$RUNNER_TEMP/fencepost-${INPUT_REVISION:-build}
  if [ ! -x "$root/bin/fencepost-$1" ]; then
    # rustup chooses the toolchain by the working directory. The caller's may be too old for fencepost.
    cd "$repository" || exit
    unset RUSTUP_TOOLCHAIN
    ! command -v rustup >/dev/null || rustup show active-toolchain >/dev/null 2>&1 || rustup toolchain install >&2
    cargo install --locked --quiet --root "$root" --path "$1" >&2 || exit
  fi
  echo "$root/bin/fencepost-$1"
)

# split_words INPUT TEXT: sets `words`. xargs removes quotes as a shell does, but expands and runs nothing.
split_words() {
  local word
  words=()
  xargs true <<<"$2" || { echo "::error::The input $1 has an unmatched quote."; exit 2; }
  while IFS= read -r -d '' word; do [ -z "$word" ] || words+=("$word"); done < <(xargs printf '%s\0' <<<"$2")
}

# quoted COMMAND...: a report quotes its inputs, whose lines the runner must not take for workflow commands.
quoted() {
  local token status=0
  token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
  echo "::stop-commands::$token"
  "$@" 2>&1 </dev/null || status=$?
  echo "::$token::"
  return "$status"
}
