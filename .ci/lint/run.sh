#!/usr/bin/env bash
# Lints the files of the languages given as arguments. Files that predate these checks are exempt.
#
# Each linter that passes records its files in the folder $LINTED. The argument `all` runs the linters without a record
# there, and then fails if a new file is neither in a record nor known to be data.
set -euo pipefail
added=$(git diff --name-only --diff-filter=A 48a14de && git ls-files --others --exclude-standard)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
records=${LINTED:-$work/linted}
mkdir -p "$records"

# select_files REGEX: sets `files` to the new files that match, and `sources` to those that are not tests.
select_files() {
  mapfile -t files < <(grep -E "$1" <<<"$added")
  mapfile -t sources < <(grep -E "$1" <<<"$added" | grep -vE '(^|/)(tests?/|test_)|\.test\.')
  echo "$language: ${#files[@]} files"
  [ "${#files[@]}" -gt 0 ]
}

lint_python() {
  select_files '\.py$' || return 0
  ruff check --no-cache --config .ci/lint/ruff.toml "${files[@]}"
  [ "${#sources[@]}" = 0 ] || mypy --strict --cache-dir target/mypy "${sources[@]}"
}

lint_shell() {
  mapfile -t files < <(git grep --untracked -lE '^#(!.*[/ ](ba)?sh$| shellcheck shell=)' -- ':!*.md' | grep -Fxf <(echo "$added"))
  shellcheck --external-sources .ci/run "${files[@]}"
}

lint_javascript() {
  select_files '\.[cm]?js$' || return 0
  local home=target/javascript
  mkdir -p "$home"
  cp .ci/lint/package.json "$home"
  npm install --silent --prefix "$home"
  cat >"$home/eslint.config.cjs" <<'CONFIG'
const { browser, node } = require("globals");
module.exports = [require("@eslint/js").configs.recommended, { languageOptions: { globals: { ...browser, ...node } } }];
CONFIG
  "$home/node_modules/.bin/eslint" --config "$home/eslint.config.cjs" --max-warnings 0 "${files[@]}"
  [ "${#sources[@]}" = 0 ] || "$home/node_modules/.bin/tsc" --noEmit --allowJs --checkJs --strict --target esnext \
    --module nodenext --typeRoots "$home/node_modules/@types" --types node "${sources[@]}"
}

# javac_lint CLASSPATH FILE...: the classes that these files use are not linted with them.
javac_lint() {
  javac -J-XX:TieredStopAtLevel=1 -Xlint:all,-classfile,-path -Werror -proc:none -d target/java -cp "$@"
}

# classpath MODULE: compiles a Maven module with its tests, and prints the class path of both.
classpath() {
  mvn -q -B -f "$1" test-compile dependency:build-classpath -Dmdep.outputFile="$PWD/target/java/classpath" >&2 || return
  printf '%s:' "$1"/target{,-4.4.0}/{,test-}classes
  cat target/java/classpath
}

# The broker's module has a class path of its own, which its scenarios and those of the fixes share.
# The programs for old releases use classes that Kafka no longer has, so each gets the last release that it runs on.
lint_java() {
  local driver=conformance/drivers/kafka path group
  local old=$driver-releases with_brokers="$driver-broker|conformance/evidence/(demos|cluster-demos|patches|pending)"
  select_files '\.java$' || return 0
  mapfile -t group < <(printf '%s\n' "${files[@]}" | grep -E "^($with_brokers)/")
  path=$(classpath "$driver-broker")
  javac_lint "$path" "${group[@]}" "$old"/{OwnerCommit,Report}.java
  path=$("$old/classpath" 3.1.0)
  javac_lint "$path" "$old"/{Compaction,Report}.java
  mapfile -t group < <(printf '%s\n' "${files[@]}" | grep "^$old/" | grep -vE '/(OwnerCommit|Compaction)\.java$')
  path=$("$old/classpath" 2.3.0)
  javac_lint "$path" "${group[@]}"
  mapfile -t group < <(printf '%s\n' "${files[@]}" | grep -vE "^($with_brokers|$old)/")
  path=$(classpath "$driver")
  javac_lint "$path" "${group[@]}"
}

# `go vet` sees only the files that are in a module and meet their build constraints.
lint_go() {
  local module names='{{range .GoFiles}}{{$.Dir}}/{{println .}}{{end}}'
  for module in $(git ls-files --cached --others --exclude-standard '*go.mod'); do
    go vet -C "${module%/*}" ./...
    go list -C "${module%/*}" -f "$names${names/GoFiles/TestGoFiles}${names/GoFiles/XTestGoFiles}" ./... >>"$work/go"
  done
  mapfile -t files < <(xargs realpath --relative-to . <"$work/go")
}

# Clippy sees only the files that a crate of the workspace includes. The compiler lists those beside each output.
lint_rust() {
  cargo clippy --release --workspace --all-targets --all-features --locked --message-format=json-render-diagnostics \
    -- -D warnings >"$work/clippy"
  python3 -B .ci/lint/rust_sources.py <"$work/clippy" >"$work/rust"
  mapfile -t files <"$work/rust"
}

lint() {
  language=$1
  "lint_$language"
  printf '%s\n' "${files[@]}" >"$records/$language"
}

require_all_linted() {
  local escaped
  for language in rust python shell javascript java go; do [ -f "$records/$language" ] || lint "$language"; done
  escaped=$(grep -vEf <(grep '^[^#]' .ci/lint/not-source.txt) <<<"$added" | grep -vFxf <(cat "$records"/*) || true)
  [ -z "$escaped" ] || {
    printf 'No linter saw these files. Lint them, or list their kind in .ci/lint/not-source.txt:\n%s\n' "$escaped" >&2
    exit 1
  }
  echo "every new source file was linted"
}

for argument in "$@"; do
  if [ "$argument" = all ]; then require_all_linted; else lint "$argument"; fi
done
