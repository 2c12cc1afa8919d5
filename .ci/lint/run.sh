#!/usr/bin/env bash
# Lints the files of the languages given as arguments. Files that predate these checks are exempt.
set -euo pipefail
added=$(git diff --name-only --diff-filter=A 48a14de && git ls-files --others --exclude-standard)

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
  mapfile -t files < <(git grep --untracked -lE '^#(!.*[/ ](ba)?sh$| shellcheck shell=)' -- ':!*.md' | grep -Fx "$added")
  shellcheck --external-sources .ci/run "${files[@]}"
}

lint_javascript() {
  select_files '\.[cm]?js$' || return 0
  local home=target/javascript
  npm install --silent --prefix "$home" eslint@9 @eslint/js@9 globals@17 typescript@5 @types/node@20
  cat >"$home/eslint.config.cjs" <<'CONFIG'
const { browser, node } = require("globals");
module.exports = [require("@eslint/js").configs.recommended, { languageOptions: { globals: { ...browser, ...node } } }];
CONFIG
  "$home/node_modules/.bin/eslint" --config "$home/eslint.config.cjs" --max-warnings 0 "${files[@]}"
  [ "${#sources[@]}" = 0 ] || "$home/node_modules/.bin/tsc" --noEmit --allowJs --checkJs --strict --target es2022 \
    --module nodenext --typeRoots "$home/node_modules/@types" "${sources[@]}"
}

# The kafka-broker module's own build already has -Xlint and -Werror. The other driver must have been built.
lint_java() {
  local driver=conformance/drivers/kafka
  added=$(grep -v "^$driver-broker/" <<<"$added")
  select_files '\.java$' || return 0
  mvn -q -B -f "$driver" dependency:build-classpath -Dmdep.outputFile="$PWD/target/java/classpath"
  javac -Xlint:all,-classfile,-path -Werror -proc:none -d target/java \
    -cp "$driver/target-4.4.0/classes:$driver/target-4.4.0/test-classes:$(<target/java/classpath)" "${files[@]}"
}

for language in "$@"; do "lint_$language"; done
