#!/usr/bin/env python3
"""Run each finding's demo on the newest patch of each Kafka line, and record what it shows.

The results are in model/data/results/demos.json. The script runs only what that file lacks, or has from an earlier
source of the demo, so it can resume.
A release that lacks a finding's feature is skipped.
Exit codes: 0 done, 1 a repeated run differs from the file or a result is not explained, 2 usage.
"""

import argparse
import functools
import json
import os
import random
import re
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import yaml

sys.path.append(str(Path(__file__).resolve().parents[2] / "evidence"))
import observations

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
RESULTS = ROOT / "model/data/results/demos.json"
RELEASES = yaml.safe_load((ROOT / "fixtures/bugs/history.yaml").read_text(encoding="utf-8"))["surveyed"]
# A run without the bug may have missed a race or a time limit, so it is repeated.
ATTEMPTS = 2
# Up to this many runs on a release, each compiles its own scenario.
FEW_RUNS = 3
# No model covers this release, and ELR is off there by default. So the demo runs again without it.
WITHOUT_ELR = ("4.0.2", "eligible.leader.replicas.version is 0", "eligible.leader.replicas.version=0")
Keys = dict[str, Any]


def numbers(release: str) -> list[int]:
    return [int(part) for part in release.split(".")]


@functools.cache
def read_yaml(path: Path) -> Any:
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def subjects() -> dict[str, Keys]:
    """Return the findings that have a demo, and by their demo's name the bugs that Kafka has fixed."""
    files = sorted((ROOT / "fixtures/bugs/findings").glob("*.json"))
    findings = {path.stem: json.loads(path.read_text(encoding="utf-8")) for path in files}
    fixed = {bug["demo"]: bug for bug in read_yaml(ROOT / "fixtures/bugs/history.yaml")["bugs"] if "demo" in bug}
    return {name: finding for name, finding in findings.items() if "demo" in finding} | fixed


def oddity(bug: Keys, release: str, result: Keys) -> str | None:
    """Return what needs an explanation. A model has its bug from the release `since` on, until Kafka's fix."""
    if result["bug"] == "unknown":
        return str(result["why"])
    own, fixes = numbers(release), [numbers(fix) for fix in bug.get("fixed") or bug.get("fixed_in") or []]
    is_fixed = any(fix <= own and (fix == fixes[-1] or fix[:2] == own[:2]) for fix in fixes)
    is_expected = numbers(bug.get("since", "0")) <= own and not is_fixed
    return None if is_expected == (result["bug"] == "present") else f"the bug is {result['bug']}"


def unexplained(results: dict[str, Keys]) -> list[str]:
    """Compare the odd results with explained.yaml. An explanation covers one result, and must not outlive it."""
    bugs = subjects()
    runs = [(name, release, result) for name, own in results.items() for release, result in own.items()]
    odd = {(name, release, what) for name, release, result in runs if (what := oddity(bugs[name], release, result))}
    entries = [entry for entry in read_yaml(HERE / "explained.yaml") if entry["because"]]
    explained = {(entry["finding"], release, entry["result"]) for entry in entries for release in entry["releases"]}
    stale = {entry for entry in explained - odd if entry[1] in results.get(entry[0], {})}
    return [
        *(f"{name} on {release}: {what}; explain that in explained.yaml" for name, release, what in odd - explained),
        *(f"{name} on {release}: explained.yaml still says that {what}" for name, release, what in stale),
    ]


def has_features(finding: Keys, release: str) -> bool:
    if "fixed" in finding:
        return numbers(finding["since"]) <= numbers(release)
    since = {feature["id"]: feature["since"] for feature in read_yaml(ROOT / "fixtures/bugs/history.yaml")["features"]}
    return all(numbers(since[feature]) <= numbers(release) for feature in finding.get("features", []))


def own_lines(output: str, name: str) -> list[str]:
    """A demo of several findings starts the part of each with `finding: NAME`."""
    parts = re.split(r"^finding: (\S+)$", output, flags=re.MULTILINE)
    return (dict(zip(parts[1::2], parts[2::2], strict=True)).get(name, "") if parts[1:] else output).splitlines()


def judge(lines: list[str]) -> Keys:
    """Read the lines of harness/Scenario.java."""

    def after(start: str) -> list[str]:
        return [line.removeprefix(start) for line in lines if line.startswith(start)]

    if after("control FAILED: "):
        return {"bug": "unknown", "why": "the control failed"}
    if not after("control: ") or not (after("bug: ") or after("no bug: ")):
        return {"bug": "unknown", "why": "the demo did not reach its result"}
    if not after("bug: "):
        # A later form of the bug may not have run.
        is_complete = not any("Exception" in line or "not finished" in line for line in after("No result: "))
        return {"bug": "absent"} if is_complete else {"bug": "unknown", "why": "the demo did not finish"}
    result: Keys = {"bug": "present"}
    if after("workaround: ") or after("workaround FAILED: "):
        result["workaround"] = not after("workaround FAILED: ")
    result["ruled_out_by"] = {line.split(": ")[0]: True for line in after("ruled out if ")}
    result["ruled_out_by"] |= {line.split(": ")[0]: False for line in after("NOT ruled out if ")}
    result["despite"] = list(dict.fromkeys(after("despite: ")))
    return result


def shows(text: str, symptom: str) -> bool:
    """In a symptom, `...` stands for any part of a line."""
    return re.search(".*".join(re.escape(part.strip()) for part in symptom.split("...")), text) is not None


class Demos:
    """Runs demos, and keeps their output and Kafka's log in a folder. A run whose output is there is not repeated."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.locks: dict[Path, threading.Lock] = {}

    def prepare(self, release: str, runs: int) -> None:
        """Download the release, and compile all scenarios at once. `demo` reports those that do not compile."""
        script = 'source "$0"; version=$1; use_broker_driver; use_release_jars; echo "$release_jars"'
        command = ["bash", "-ec", script, str(HERE.parent / "kafka/common.sh"), release]
        jars = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
        classes = self.folder / release / "classes"
        classes.mkdir(parents=True, exist_ok=True)
        sources = set(map(str, ROOT.glob("conformance/evidence/demos/**/*.java")))
        javac = ["javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-nowarn", "-cp", jars, "-d", str(classes)]
        while runs > FEW_RUNS:
            errors = subprocess.run([*javac, *sources], check=False, capture_output=True, text=True).stderr
            failed = set(re.findall(r"^(.*\.java):\d+: error", errors, re.MULTILINE)) & sources
            if not failed:
                return
            sources -= failed

    def run(self, demo: str, release: str, attempt: int, setting: str = "") -> tuple[str, str]:
        """Return the demo's output, and Kafka's log."""
        name = "_".join(filter(None, [demo, setting.partition("=")[2], str(attempt)]))
        output, log = (self.folder / release / f"{name}.{kind}" for kind in ("out", "log"))
        with self.locks.setdefault(output, threading.Lock()):
            if not output.exists():
                log.write_text("", encoding="utf-8")
                own = {
                    "FENCEPOST_KAFKA_LOG": str(log),
                    "FENCEPOST_KAFKA_SETTINGS": setting,
                    "FENCEPOST_SCENARIO_CLASSES": str(output.parent / "classes"),
                    "KAFKA_CLASSPATH": "",
                }
                command = [str(HERE / "demo"), demo, release]
                done = subprocess.run(
                    command, check=False, env=os.environ | own, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
                )
                if done.returncode < 0 or done.returncode > 128:
                    raise InterruptedError(f"{demo} was interrupted")
                output.write_bytes(done.stdout)
        return output.read_text("utf-8", "replace"), log.read_text("utf-8", "replace")

    def result(self, name: str, finding: Keys, release: str) -> Keys:
        results = []
        for attempt in range(1, ATTEMPTS + 1):
            output, log = self.run(finding["demo"], release, attempt)
            results.append(judge(own_lines(output, name)))
            if results[-1]["bug"] == "present":
                break
        else:
            return next((result for result in results if result["bug"] == "unknown"), results[0])
        result = results[-1]
        line, condition, setting = WITHOUT_ELR
        if release == line and condition in finding.get("ruled_out_by", []) and condition not in result["ruled_out_by"]:
            without = judge(self.run(finding["demo"], release, 1, setting)[0].splitlines())["bug"]
            if without != "unknown":
                result["ruled_out_by"][condition] = without == "absent"
        result["symptoms"] = [symptom for symptom in finding.get("symptoms", []) if shows(output + log, symptom)]
        return {key: value for key, value in result.items() if value not in ([], {})}


def is_current(name: str, demo: str, release: str) -> bool:
    entry = observations.read("demos").get(f"{name} {release}", {})
    return entry.get("source") == observations.source_hash(demo)


def other_scenarios() -> list[Path]:
    """Return the scenarios that are no demo of a bug, and so have no recorded result."""
    demos = {observations.demo_file(keys["demo"]) for keys in subjects().values()}
    return sorted(set(ROOT.glob("conformance/evidence/demos/*.java")) - demos)


def save(results: dict[str, Keys]) -> None:
    """Write one line per finding and release."""
    blocks = []
    for name, runs in sorted(results.items()):
        lines = (f'    "{release}": {json.dumps(runs[release])}' for release in sorted(runs, key=numbers))
        blocks.append(f'  "{name}": {{\n' + ",\n".join(lines) + "\n  }")
    draft = RESULTS.with_suffix(".tmp")
    draft.write_text("{\n" + ",\n".join(blocks) + "\n}\n", encoding="utf-8")
    draft.replace(RESULTS)


def differs(result: Keys, recorded: Keys) -> bool:
    """Which symptoms a run logs depends on its timing."""
    return result | {"symptoms": []} != recorded | {"symptoms": []}


def main() -> int:
    findings = subjects()
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="FINDING", help="default: all that have a demo")
    parser.add_argument("--release", action="append", help=f"repeatable; default: {', '.join(RELEASES)}")
    parser.add_argument("--again", action="store_true", help="replace recorded results")
    parser.add_argument("--check", action="store_true", help="repeat the runs, and compare their results")
    parser.add_argument("--sample", type=int, metavar="N", help="repeat N recorded runs, and compare their results")
    parser.add_argument("--jobs", type=int, default=3, help="demos that run at once; default: 3")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep each run's output and log, and reuse them")
    parser.add_argument("--others", action="store_true", help="only print the scenarios that the survey leaves out")
    options = parser.parse_args()
    if options.others:
        print(*other_scenarios(), sep="\n")
        return 0
    if unknown := [name for name in options.names if name not in findings]:
        parser.error(f"no finding with a demo is called {', '.join(unknown)}")
    if malformed := [one for one in options.release or [] if not re.fullmatch(r"\d+\.\d+\.\d+", one)]:
        parser.error(f"--release needs a version such as {RELEASES[-1]}, but got {', '.join(malformed)}")
    if options.jobs < 1 or (options.sample is not None and options.sample < 1):
        parser.error("--jobs and --sample must be at least 1")

    results: dict[str, Keys] = json.loads(RESULTS.read_text(encoding="utf-8"))
    runs = [(name, release) for release in options.release or RELEASES[::-1] for name in options.names or findings]
    runs = [(name, release) for name, release in runs if has_features(findings[name], release)]
    if options.sample:
        runs = [run for run in runs if results.get(run[0], {}).get(run[1], {}).get("bug") in ("present", "absent")]
        runs = random.sample(runs, min(options.sample, len(runs)))
        if not runs:
            parser.error("no such run has a recorded result")
    elif options.check and not runs:
        parser.error("these releases lack the features of these findings")
    elif not options.again and not options.check:
        runs = [(name, release) for name, release in runs if not is_current(name, findings[name]["demo"], release)]

    differences, lock = [], threading.Lock()
    with tempfile.TemporaryDirectory(prefix="fencepost-survey-") as temporary:
        demos = Demos((options.keep or Path(temporary)).resolve())
        for release in dict.fromkeys(release for _, release in runs):
            demos.prepare(release, sum(own == release for _, own in runs))

        def record(name: str, release: str) -> None:
            result = demos.result(name, findings[name], release)
            with lock:
                print(f"{name} on {release}: {json.dumps(result)}", flush=True)
                recorded = results.setdefault(name, {}).get(release, {})
                results[name][release] = result
                if not options.sample and not options.check:
                    save(results)
                    source = observations.source_hash(findings[name]["demo"])
                    observations.record("demos", f"{name} {release}", f"Kafka {release}", source=source)
                elif differs(result, recorded):
                    differences.append(f"{name} on {release} differs from {json.dumps(recorded)}")
                    print(demos.run(findings[name]["demo"], release, 1)[0], flush=True)

        pool = ThreadPoolExecutor(options.jobs)
        try:
            list(pool.map(lambda run: record(*run), runs))
        finally:
            pool.shutdown(cancel_futures=True)
    odd = sorted(unexplained({name: results.get(name, {}) for name in options.names or findings}))
    print("\n".join([*differences, *odd, f"{len(runs)} runs, {len(differences)} differences, {len(odd)} unexplained"]))
    return 1 if differences or odd else 0


if __name__ == "__main__":
    sys.exit(main())
