# shellcheck shell=bash
# Functions for the scripts of both Kafka drivers. docs/guide/test-a-kafka-build.md describes KAFKA_CLASSPATH.

drivers=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
evidence=${drivers%/*}/evidence
default_version=$("$drivers/newest-kafka")
# The entries that go before the release's own jars, each followed by a colon.
own_classes=

fail() {
  echo "$(basename "$0"): $1" >&2
  exit 2
}

# Runs the replayer in the repository's root, where Cargo finds the workspace. Relative paths in its options start there.
conformance() { (cd "$drivers/../.." && exec "$drivers/fencepost-conformance" "$@"); }

# Reads the findings' data files. See patches/catalogue.py for the queries.
catalogue() { python3 -B "$evidence/patches/catalogue.py" "$@"; }

# Java ignores an entry that does not exist. A typing error would then test the release instead of the user's build.
add_entry() {
  local entry=${1%/\*} jar before=$own_classes
  [[ $entry = /* ]] || entry=$PWD/$entry
  [ -e "$entry" ] || fail "KAFKA_CLASSPATH names $entry, which does not exist"
  if [ -f "$entry" ] || [ -d "$entry/org" ] || [ -d "$entry/kafka" ]; then
    [ -n "$(find -H "$entry" \( -name '*.class' -o -path "$entry" -name '*.jar' \) -print -quit)" ] && own_classes+=$entry:
  fi
  for jar in "$entry"/*.jar; do
    # The lost-ack demo reads the brokers' logs, so a distribution's logging libraries must not replace ours.
    [[ ! -f $jar || ${jar##*/} =~ ^(slf4j|log4j) ]] || own_classes+=$jar:
  done
  [ "$own_classes" != "$before" ] || fail "KAFKA_CLASSPATH names $entry, which is not a jar, or a folder of jars or classes"
}

read_kafka_classpath() {
  local entry
  while IFS= read -r -d : entry; do
    [ -z "$entry" ] || add_entry "$entry"
  done <<<"${KAFKA_CLASSPATH:-}:"
}

# report_origins FOLDER: says once which classes of the release's jars in FOLDER are replaced, and stops if none is.
report_origins() {
  [[ -n $own_classes && -z ${has_reported_origins:-} ]] || return 0
  python3 -B "$drivers/kafka/origins.py" "$own_classes" "$(printf '%s:' "$1"/*.jar)" || exit 2
  has_reported_origins=true
}

# build MODULE VERSION JAR [MAVEN_OPTION...]
build() {
  mvn -q -B -f "$drivers/$1" package -Dkafka.version="$2" "${@:4}" >&2 && touch "$3"
}

# is_current MODULE VERSION FILE: true if neither the module nor that Kafka version can have changed since FILE was built.
is_current() {
  [[ -f $3 && $2 =~ ^[0-9.]+$ ]] || return 1
  # A local build of Kafka can also be published under a release's number.
  [ -z "$(find "$drivers/$1/"{src,pom.xml} "$evidence"/{histories,cluster-demos} \
    ~/.m2/repository/org/apache/kafka/*/"$2"/*"$2".jar -path "$drivers/$1/src/test" -prune -o -newer "$3" -print -quit 2>/dev/null)" ]
}

class_driver_jar() { echo "$drivers/kafka/target-${version:?}/fencepost-kafka-driver.jar"; }

# Builds the driver for Kafka's classes if necessary, and sets `target` to its command line.
use_class_driver() {
  local jar
  jar=$(class_driver_jar)
  is_current kafka "$version" "$jar" || build kafka "$version" "$jar" -Dmaven.test.skip || return
  if [[ $own_classes =~ /kafka-clients-([0-9]+\.[0-9]+)\. && $version != "${BASH_REMATCH[1]}".* ]]; then
    echo "warning: KAFKA_CLASSPATH holds Kafka ${BASH_REMATCH[1]}, but the driver is built for $version" >&2
  fi
  report_origins "${jar%/*}/lib"
  export CLASSPATH=$own_classes$jar
  # shellcheck disable=SC2034 # The calling script reads it.
  target="java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 fencepost.kafka.Main"
}

# Builds the module that starts brokers if necessary. It compiles only against the default version.
broker_jar=$drivers/kafka-broker/target/kafka-broker-driver.jar
use_broker_driver() {
  is_current kafka-broker "$default_version" "$broker_jar" || build kafka-broker "$default_version" "$broker_jar" -Dmaven.test.skip
}

# Downloads a broker's jars for $version if necessary, and sets `release_jars` to their class path.
use_release_jars() {
  local folder=$drivers/kafka-broker/target-$version
  if [[ ! -f $folder/complete || ! $version =~ ^[0-9.]+$ ]] || [ -n "$(find "$drivers/kafka-broker/pom.xml" \
    ~/.m2/repository/org/apache/kafka/*/"$version"/*"$version".jar -newer "$folder/complete" -print -quit 2>/dev/null)" ]; then
    rm -rf "$folder"
    mvn -q -B -f "$drivers/kafka-broker" dependency:copy-dependencies -Dkafka.version="$version" \
      -DincludeScope=runtime -DoutputDirectory="$folder" >&2 || fail "could not download Kafka $version"
    touch "$folder/complete"
  fi
  report_origins "$folder"
  release_jars=$(printf '%s:' "$folder"/*.jar)
  release_jars=${release_jars%:}
}

# expectation_list [SUFFIX]: prints the path of the list for $version, or for the nearest release that has one.
# That is the last one up to $version, or else the first one after it. Releases of the same minor version come first.
expectation_list() {
  local folder=$drivers/kafka/expect number=${version%%-*} listed nearest
  listed=$(basename -a "$folder"/* | sed -n "s/^kafka-\([0-9.]*\)${1:-}\.yaml\$/\1/p" | sort -V)
  listed=$(grep "^${number%.*}\." <<<"$listed" || echo "$listed")
  nearest=$(printf '%s\n' "$listed" "$number+" | sort -V | sed '/+$/,$d' | tail -n 1)
  nearest=${nearest:-$(head -n 1 <<<"$listed")}
  [ "$nearest" = "$version" ] || echo "Kafka $version has no expectation list; using the list of $nearest" >&2
  echo "$folder/kafka-$nearest${1:-}.yaml"
}

# read_arguments ARGUMENT...: reads `[NAME [VERSION]] [--with-fix] [--expect-fixed]`, with the options in any position.
# shellcheck disable=SC2034 # The calling script reads the variables.
read_arguments() {
  local argument count=0
  name='' version='' with_fix=false expect_fixed=false
  for argument; do
    case $argument in
      --with-fix) with_fix=true ;;
      --expect-fixed) expect_fixed=true ;;
      -*) usage ;;
      *) case $((++count)) in 1) name=$argument ;; 2) version=$argument ;; *) usage ;; esac ;;
    esac
  done
  if $with_fix; then
    local fixed_version
    fixed_version=$("$drivers/kafka/fix" --kafka-version)
    [ -z "$own_classes" ] || fail "--with-fix changes a release, so it cannot be combined with KAFKA_CLASSPATH"
    [ "${version:=$fixed_version}" = "$fixed_version" ] || fail "the fixes are for Kafka $fixed_version, not $version"
  fi
  version=${version:-$default_version}
  [[ $version =~ ^[0-9]+\.[0-9]+\.[0-9][-.[:alnum:]]*$ ]] || fail "$version is not a Kafka version, such as $default_version"
}

# as_each_broker BROKERS OPTION...: calls the script's `replay_as BROKER OPTION...` for the broker of --at, or else for each one.
as_each_broker() {
  local broker status worst=0
  if [[ " ${*:2}" =~ \ --at[\ =]([^ ]*) ]]; then
    replay_as "${BASH_REMATCH[1]}" "${@:2}"
    return
  fi
  if [[ " ${*:2}" =~ \ (--expect|--json|--junit|--markdown)[\ =] ]]; then
    fail "${BASH_REMATCH[1]} names a file for one broker's run, so it needs --at"
  fi
  for broker in $1; do
    echo "== as broker $broker"
    replay_as "$broker" --at "$broker" "${@:2}" || { status=$? && worst=$((status > worst ? status : worst)); }
  done
  return "$worst"
}

# use_fix NAME: compiles the fix, and puts its classes first.
use_fix() { own_classes=$("$drivers/kafka/fix" --compile "$1") && own_classes+=:; }

read_kafka_classpath
