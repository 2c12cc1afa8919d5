"""Test the fixes on Kafka: each one alone, and then all together.

A fix's JUnit tests must pass with it, and one must fail without it. The release must have each bug, and the fix must
remove it. No other trace may break, `fuzz` must agree with the variant that has the same fix, and the demo must be
clean.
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

from apply import BUILD, HERE, KAFKA_VERSION, FixError, changes, compile_fixes, findings_by_fix, select
from catalogue import findings
from unit_tests import added_tests, kafkas_tests

DRIVER = HERE.parent
ROOT = DRIVER.parents[2]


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
    return next(ROOT.glob(f"fixtures/generated-v1/*/{model}*/")).parent.name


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
    listed = set(re.findall(r"^- trace: (\S+)", expectations, re.MULTILINE))
    failed = {trace["id"] for trace in traces if trace["verdict"] == "failed"} - listed
    changed = {name for name in changed if name.startswith(f"{protocol}/")}
    broken = sorted(failed - changed) + [f"{name} did not change as listed" for name in sorted(changed - failed)]
    repaired = sum(trace["verdict"] == "passed" and trace["id"] in listed for trace in traces)
    title = f"replay of {len(traces)} {protocol} traces: {repaired} listed failures pass, {len(broken)} traces break"
    title += f", {len(changed & failed)} change as listed" if changed else ""
    return report(title, not broken, "\n".join(broken))


def fuzz(protocol: str, variant: str, classes: list[str], seeds: range) -> subprocess.CompletedProcess[str]:
    target = "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 fencepost.kafka.Main"
    command: list[str | Path] = [DRIVER.parent / "fencepost-conformance", "fuzz", "--target", target, "--out", BUILD]
    command += ["--protocol", protocol, "--variant", variant, "--step-timeout", "60"]
    command += ["--seed", str(seeds.start), "--count", str(len(seeds))]
    return run(command, CLASSPATH=os.pathsep.join([*classes, str(BUILD / "fencepost-kafka-driver.jar")]))


def fuzz_agrees(protocol: str, variant: str, classes: str, count: int) -> bool:
    """The variant builds on Kafka 4.4, so skip the sequences on which the plain release differs from 4.4."""
    seeds, skipped = range(count), 0
    while seeds and (result := fuzz(protocol, variant, [classes], seeds)).returncode:
        difference = re.search(r"^Seed (\d+) differs", result.stdout, re.MULTILINE)
        seed = int(difference[1]) if difference else None
        if seed is None or fuzz(protocol, "kafka-4.4", [], range(seed, seed + 1)).returncode != 1:
            return report(f"fuzz against {variant}", False, result.stdout)
        seeds, skipped = range(seed + 1, count), skipped + 1
    title = f"fuzz agrees with {variant} on {count - skipped} sequences; {skipped} differ without the fix too"
    return report(title, skipped < count, "no sequence could be compared")


def check(fixes: list[str], options: argparse.Namespace) -> bool:
    """Apply these fixes together and test them."""
    print(f"{', '.join(fixes)} on Kafka {KAFKA_VERSION}", flush=True)
    classes, alone = compile_fixes(fixes), len(fixes) == 1
    results = [report(*result) for result in added_tests(fixes)]
    if options.kafka_tests:
        results.append(report(*kafkas_tests(fixes)))
    if options.junit_only:
        return all(results)
    if unused := [fix for fix in fixes if not findings_by_fix()[fix]]:
        return report("each fix has a finding", False, f"no data file has the patch {', '.join(unused)}")
    scopes = [scope_of(fix) for fix in fixes]
    for finding in (finding for fix in fixes for finding in findings_by_fix()[fix]):
        command: list[str | Path] = [DRIVER / "finding", finding, KAFKA_VERSION]
        if alone:
            results.append(succeeds(f"the release has {finding}", command))
        results.append(succeeds(f"{finding} is fixed", [*command, "--expect-fixed"], KAFKA_CLASSPATH=classes))
    changed = {trace for edits in changes(fixes).values() for trace in edits.changed_traces}
    protocols = sorted({scope.protocol for scope in scopes})
    results += [no_trace_breaks(protocol, classes, changed) for protocol in protocols]
    for scope in scopes:
        if alone and scope.variant:
            results.append(fuzz_agrees(scope.protocol, scope.variant, classes, options.fuzz))
        if scope.demo and not options.no_demos:
            command = [DRIVER.parent / "kafka-broker/demo", scope.demo, KAFKA_VERSION, "--expect-fixed"]
            results.append(succeeds(f"the demo {scope.demo} is clean", command, KAFKA_CLASSPATH=classes))
    return all(results)


def main() -> int:
    parser = argparse.ArgumentParser(prog="check-fixes", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="a fix to test alone, or `all` for all together")
    parser.add_argument("--fuzz", type=int, default=200, metavar="N", help="sequences per fix (default: 200)")
    parser.add_argument("--no-demos", action="store_true", help="skip the demos, which start brokers")
    parser.add_argument("--junit-only", action="store_true", help="run only the JUnit tests")
    parser.add_argument("--kafka-tests", action="store_true", help="also run Kafka's own tests of the changed classes")
    options = parser.parse_args()
    try:
        groups = [select([name]) for name in options.names or [*findings_by_fix(), "all"]]
        results = [check(fixes, options) for fixes in groups]
    except (FixError, OSError) as error:
        print(f"check-fixes: {error}", file=sys.stderr)
        return 2
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
