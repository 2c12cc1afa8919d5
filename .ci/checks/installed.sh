#!/usr/bin/env bash
# Installs both programs from HEAD, removes the sources, and runs them in an empty folder.
# The argument is `git` (install from a git URL) or `package` (install from the output of `cargo package`).
set -euo pipefail
work=$(mktemp -d)
name=fencepost-install-$$
remove_sources() { rm -rf "${work:?}/$name" "$work/packages" "${CARGO_HOME:-$HOME/.cargo}"/git/{db,checkouts}/"$name"-*; }
trap '[ -z "${server:-}" ] || kill "$server"; remove_sources; rm -rf "$work"' EXIT

git clone --quiet . "$work/$name"
root=$work/installed
install=(cargo install --quiet --force --root "$root" --target-dir "$root")
if [ "$1" = git ]; then
  "${install[@]}" --locked --git "file://$work/$name" fencepost-model fencepost-conformance
else
  # The packages that only run unit tests cannot be packaged.
  cargo package --quiet --no-verify --workspace --exclude 'fencepost-*-tests' \
    --manifest-path "$work/$name/Cargo.toml" --target-dir "$work/$name/target"
  patches=()
  for archive in "$work/$name"/target/package/*.crate; do
    crate=$(basename "${archive%-*}")
    mkdir -p "$work/packages/$crate"
    tar -xmzf "$archive" --strip-components 1 -C "$work/packages/$crate"
    patches+=(--config "patch.crates-io.$crate.path='$work/packages/$crate'")
  done
  for crate in fencepost-model fencepost-conformance; do
    # A package lacks the workspace's profiles, so a release build would optimise every dependency.
    CARGO_PROFILE_DEV_DEBUG=false "${install[@]}" --debug --path "$work/packages/$crate" "${patches[@]}"
  done
fi
remove_sources

mkdir "$work/empty"
cd "$work/empty"
export PATH=$root/bin:$PATH
late_commit=fencing/kafka-4.3/two-members-two-targets
# Any check fails if the matrix of any protocol is missing.
fencepost-model check "$late_commit" consumer/kip-320/lost-suffix
fencepost-model show "$late_commit" --violates S3 --format yaml >late-commit.yaml
fencepost-conformance replay late-commit.yaml
fencepost-conformance replay
fencepost-model simulate consumer/kip-320/lost-suffix --seed 7 | fencepost-conformance replay -

mkfifo "$work/explorer"
fencepost-model explore --trace late-commit.yaml --address 127.0.0.1:0 >"$work/explorer" &
server=$!
url=$(grep -m 1 '^http://' "$work/explorer")
# The successors of the last state but one include the violation.
path=${url#*#/steps/}
curl --silent --show-error --fail --noproxy '*' --retry 5 --retry-connrefused --output states.json "${url%%#*}.states/${path%/*}"
grep -q 'VIOLATES no-zombie-commit' states.json
echo "the installed programs work without their sources"
