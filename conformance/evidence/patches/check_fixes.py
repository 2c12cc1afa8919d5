"""Test the fixes on Kafka: each one with only the fixes that it needs, and then all together.

A fix's JUnit tests must pass with it, and one must fail without it. The release must have each bug, and the fix must
remove it. No other trace may break, the patch must do what its rule does in the model, and it must work beside stock
nodes. Without a patch, the test must fail on the release, and the scenarios must be clean there.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import yaml
from apply import (
    BUILD,
    DRIVER,
    HERE,
    KAFKA_VERSION,
    FixError,
    changes,
    compile_fixes,
    data_of,
    findings_by_fix,
    headers,
    select,
    why_only_a_test,
    with_needs,
)
from catalogue import findings
from mixed import beside_stock_nodes
from unit_tests import added_tests, fails_on_the_release, kafkas_tests

ROOT = DRIVER.parents[2]
TARGET = "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 fencepost.kafka.Main"
MODEL = ["cargo", "run", "--quiet", "--release", "-p", "fencepost-model", "--"]


@dataclass(frozen=True)
class Scope:
    """How to test a fix, besides its findings' traces."""

    protocol: str
    # The variant that differs from Kafka by exactly this fix. `fuzz` has no replication operations. `late-commit` has
    # no such variant, because `assignment-epoch-owned` also has the error codes of 4.4.
    variant: str | None = None
    demo: str | None = None


def traces_of(model: str) -> str:
    """A private model exports its traces to a folder of the protocol that they belong to."""
    if (ROOT / "fixtures/generated" / model).is_dir():
        return model
    return next(ROOT.glob(f"fixtures/generated/*/{model}*/")).parent.name


def scope_of(fix: str) -> Scope:
    """The most harmful finding with this fix says how to test it."""
    finding = findings()[findings_by_fix()[fix][0]]
    # `finding` already runs a demo that is the finding's only reproduction.
    runs_demo = any(kind in ("consumer_demo", "scenario") for kind, *_ in finding.get("reproduce", []))
    protocol = finding.get("patch_protocol", traces_of(finding["protocol"]))
    return Scope(protocol, finding.get("patch_variant"), None if runs_demo else finding.get("demo"))


def run(command: list[str | Path], **variables: str) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"KAFKA_CLASSPATH": ""} | variables
    return subprocess.run(
        command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
    )


def report(title: str, passed: bool, details: str) -> bool:
    print(f"  {'ok' if passed else 'FAILED':6}  {title}", flush=True)
    if not passed:
        print(details, flush=True)
    return passed


def succeeds(title: str, command: list[str | Path], **variables: str) -> bool:
    result = run(command, **variables)
    return report(title, result.returncode == 0, result.stdout)


def no_trace_breaks(protocol: str, classes: str, changed: set[str]) -> bool:
    """Replay against the release's expectation list. A listed failure may pass now, or fail at another step.

    The traces in `changed` expect what a fix changes, so they must fail.
    """
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "report.json")
        command: list[str | Path] = [DRIVER / "replay", KAFKA_VERSION, "--protocol", protocol, "--json", path]
        result = run([*command, "--step-timeout", "60"], KAFKA_CLASSPATH=classes)
        if result.returncode not in (0, 1, 3) or not path.exists():
            return report(f"replay of {protocol}", False, result.stdout)
        results = json.loads(path.read_text(encoding="utf-8"))
    traces = results["traces"]
    expectations = (DRIVER / f"expect/kafka-{KAFKA_VERSION}.yaml").read_text(encoding="utf-8")
    listed = {entry.get("trace") for entry in yaml.safe_load(expectations)}
    failed = {trace["id"] for trace in traces if trace["verdict"] == "failed"} - listed
    changed = {name for name in changed if name.startswith(f"{protocol}/")}
    broken = sorted(failed - changed) + [f"{name} did not change as listed" for name in sorted(changed - failed)]
    repaired = sum(trace["verdict"] == "passed" and trace["id"] in listed for trace in traces)
    title = f"replay of {len(traces)} {protocol} traces: {repaired} listed failures pass, {len(broken)} traces break"
    title += f", {len(changed & failed)} change as listed" if changed else ""
    return report(title, not broken, "\n".join(broken))


def fuzz(protocol: str, variant: str, classes: list[str], seeds: range) -> subprocess.CompletedProcess[str]:
    command: list[str | Path] = [DRIVER.parent / "fencepost-conformance", "fuzz", "--target", TARGET, "--out", BUILD]
    command += ["--protocol", protocol, "--variant", variant, "--step-timeout", "60"]
    command += ["--seed", str(seeds.start), "--count", str(len(seeds))]
    return run(command, CLASSPATH=os.pathsep.join([*classes, str(BUILD / "fencepost-kafka-driver.jar")]))


def fuzz_agrees(protocol: str, variant: str, classes: str, count: int) -> bool:
    """The variant builds on Kafka 4.4, so skip the sequences on which the plain release differs from 4.4."""
    seeds, skipped = range(count), 0
    while seeds and (result := fuzz(protocol, variant, [classes], seeds)).returncode:
        difference = re.search(r"; seed (\d+) differs", result.stdout, re.MULTILINE)
        seed = int(difference[1]) if difference else None
        if seed is None or fuzz(protocol, "kafka-4.4", [], range(seed, seed + 1)).returncode != 1:
            return report(f"fuzz against {variant}", False, result.stdout)
        seeds, skipped = range(seed + 1, count), skipped + 1
    title = f"fuzz agrees with {variant} on {count - skipped} sequences; {skipped} differ without the fix too"
    return report(title, skipped < count, "no sequence could be compared")


def rule_agrees(fix: str, classes: str, count: int) -> bool:
    """Replay random paths of the model with the fix's rule on the patched classes.

    The paths in which the rule changes nothing would pass on the release too, so the title counts the others.
    """
    rules = [keys.get("patch_rule", keys["rule"]) for keys in map(data_of, with_needs([fix]))]
    model, _, bounds = data_of(fix)["configuration"].split("/")
    # These bounds have every event, so they also cover a feature that is switched off.
    all_bounds = [bounds, "everything"] if model == "controller" else [bounds]
    program = [os.environ["FENCEPOST_MODEL"]] if "FENCEPOST_MODEL" in os.environ else MODEL
    with tempfile.TemporaryDirectory() as folder:
        for name in all_bounds:
            command = [*program, "simulate", f"{model}/{KAFKA_VERSION}/{name}", f"--count={count}", "--depth=60"]
            with Path(folder, f"{name}.yaml").open("w", encoding="utf-8") as file:
                options = [f"--rule={key}={value}" for key, value in rules]
                if subprocess.run([*command, *options], cwd=ROOT, stdout=file, check=False).returncode:
                    return report("the model simulates the rule", False, " ".join(command))
        (patched, details), (stock, _) = replay_folder(folder, [classes]), replay_folder(folder, [])
    passed = {name for name, verdict in patched.items() if verdict == "passed"}
    telling = sum(stock.get(name) == "failed" for name in passed)
    title = f"the patch follows its rule on {len(passed)} of {len(patched)} random paths; the release fails {telling}"
    return report(title, bool(passed) and set(patched.values()) <= {"passed", "inconclusive"}, details)


def replay_folder(folder: str, classes: list[str]) -> tuple[dict[str, str], str]:
    """Return each trace's verdict, and the replayer's output."""
    with tempfile.TemporaryDirectory() as other:
        results = Path(other, "report.json")
        command: list[str | Path] = [DRIVER.parent / "fencepost-conformance", "replay", "--target", TARGET, folder]
        command += ["--hold-against", "all", "--step-timeout", "60", "--start-timeout", "300"]
        command += ["--json", results]
        output = run(command, CLASSPATH=os.pathsep.join([*classes, str(BUILD / "fencepost-kafka-driver.jar")])).stdout
        traces = json.loads(results.read_text(encoding="utf-8")).get("traces", []) if results.exists() else []
    return {trace["id"]: trace["verdict"] for trace in traces}, output


def check_on_clusters(fixes: list[str], demos: list[str], classes: str) -> list[bool]:
    """Run the demos of the bugs, the scenarios of known harms, and the mixed cluster."""
    results = []
    for name in [*demos, *(str(HERE / f"scenarios/{name}.java") for name in headers("scenario", fixes))]:
        command: list[str | Path] = [DRIVER.parent / "kafka-broker/demo", name, KAFKA_VERSION, "--expect-fixed"]
        results.append(succeeds(f"the demo {Path(name).name} is clean", command, KAFKA_CLASSPATH=classes))
    if headers("mixed", fixes):
        results += [report(*result) for result in beside_stock_nodes(classes)]
    return results


def check(fixes: list[str], options: argparse.Namespace) -> bool:
    """Apply these fixes together and test them."""
    print(f"{', '.join(fixes)} on Kafka {KAFKA_VERSION}", flush=True)
    alone = len(fixes) == 1
    if alone and why_only_a_test(fixes[0]):
        clean = [] if options.junit_only or options.no_demos else check_on_clusters(fixes, [], "")
        return report(*fails_on_the_release(fixes[0])) and all(clean)
    applied = with_needs(fixes)
    classes = compile_fixes(applied)
    results = [report(*result) for result in added_tests(applied)]
    if options.kafka_tests:
        results.append(report(*kafkas_tests(applied)))
    if options.junit_only:
        return all(results)
    if unused := [fix for fix in fixes if not findings_by_fix()[fix]]:
        return report("each fix has a finding", False, f"no data file has the patch {', '.join(unused)}")
    fixes = fixes if alone else fixes[options.part]
    scopes = [scope_of(fix) for fix in fixes]
    for finding in (finding for fix in fixes for finding in findings_by_fix()[fix]):
        command: list[str | Path] = [DRIVER / "finding", finding, KAFKA_VERSION]
        if alone:
            results.append(succeeds(f"the release has {finding}", command))
        results.append(succeeds(f"{finding} is fixed", [*command, "--expect-fixed"], KAFKA_CLASSPATH=classes))
    changed = {trace for edits in changes(applied).values() for trace in edits.changed_traces}
    protocols = sorted({scope.protocol for scope in scopes})
    results += [no_trace_breaks(protocol, classes, changed) for protocol in protocols]
    for scope in scopes:
        if alone and scope.variant:
            results.append(fuzz_agrees(scope.protocol, scope.variant, classes, options.fuzz))
    if alone and "rule" in data_of(fixes[0]):
        results.append(rule_agrees(fixes[0], classes, options.paths))
    if not options.no_demos:
        results += check_on_clusters(fixes, [scope.demo for scope in scopes if scope.demo], classes)
    return all(results)


def part(text: str) -> slice:
    index, count = map(int, text.split("/"))
    if not 1 <= index <= count <= len(select(["all"])):
        raise ValueError(text)
    return slice(index - 1, None, count)


def main() -> int:
    parser = argparse.ArgumentParser(prog="check-fixes", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="a fix to test alone, or `all` for all together")
    parser.add_argument("--fuzz", type=int, default=200, metavar="N", help="sequences per fix (default: 200)")
    parser.add_argument("--paths", type=int, default=100, metavar="N", help="random paths per rule (default: 100)")
    parser.add_argument("--part", type=part, default="1/1", metavar="K/N", help="with `all`: test every Nth bug")
    parser.add_argument("--no-demos", action="store_true", help="skip the demos, which start brokers")
    parser.add_argument("--junit-only", action="store_true", help="run only the JUnit tests")
    parser.add_argument("--kafka-tests", action="store_true", help="also run Kafka's own tests of the changed classes")
    options = parser.parse_args()
    try:
        names = options.names or [*findings_by_fix(), "all"]
        groups = [select([name.partition(".")[0]]) for name in names]
        results = [check(fixes, options) for fixes in groups]
    except (FixError, OSError) as error:
        print(f"check-fixes: {error}", file=sys.stderr)
        return 2
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
