#!/usr/bin/env bash
# Tests .ci/run itself: a gate without its tools fails, an optional one is named on the last line, and a failure hides no
# later gate.
set -euo pipefail
stubs=$(mktemp -d)
trap 'rm -rf "$stubs"' EXIT
for tool in go javac cargo cargo-deny; do
  printf '#!/bin/sh\nexit 1\n' >"$stubs/$tool"
  chmod +x "$stubs/$tool"
done
export PATH=$stubs:$PATH CI=true

for gate in franz-go kafka broker fuzz; do
  if output=$(bash .ci/run "$gate" 2>&1) || [[ $output != *"the gate $gate needs"* ]]; then
    echo "the gate $gate did not report its missing tools as a failure: $output" >&2
    exit 1
  fi
done
last=$(bash .ci/run advisories | tail -n 1)
[[ $last == *"SKIPPED advisories"* ]] || { echo "the last line does not name the skipped gate: $last" >&2; exit 1; }
if output=$(bash .ci/run format advisories lint 2>&1) || [[ $output != *"== FAILED: format lint; SKIPPED advisories"* ]]; then
  echo "the run did not continue after a failure and report every result: $output" >&2
  exit 1
fi

# A gate that is missing from the table would never run.
diff <(sed -n 's/^gate_\([a-z-]*\)().*/\1/p' .ci/gates.sh | sort) <(bash .ci/run --list | cut -d ' ' -f 1 | sort) ||
  { echo "gates.sh (<) and gates.txt (>) have different gates" >&2; exit 1; }

# The nightly run gives each part its own verdict, and a failure in the first does not prevent the second.
mkdir "$stubs/copy"
cp --parents .ci/{run,tools.sh,gates.txt,released/corrected.txt} "$stubs/copy"
for broken in strength hunts; do
  sed -n "s/^\(gate_[a-z-]*\)().*/\1() { [ \1 != gate_$broken ]; }/p" .ci/gates.sh >"$stubs/copy/.ci/gates.sh"
  if output=$(bash "$stubs/copy/.ci/run" nightly); then echo "the nightly run passed although $broken failed" >&2 && exit 1; fi
  verdicts=$(grep -E '^== (results|FAILED)' <<<"$output" | xargs)
  expected="== results of the regression gates == FAILED: strength == results of the searches"
  [ "$broken" = strength ] || expected="== results of the regression gates == results of the searches == FAILED: hunts"
  [ "$verdicts" = "$expected" ] || { echo "the nightly run reported: $verdicts" >&2; exit 1; }
done
