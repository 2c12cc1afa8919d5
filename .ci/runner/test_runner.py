"""Tests .ci/run and the loop of the laws on small checks in a scratch repository, and the real list of checks."""

import fcntl
import os
import re
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
# A check also runs its script in the ignored folder `steer`, so that a test can steer it without editing the code.
CHECKS = """
tests:
  first: &steered {guards: x, budget: 1, lane: one, run: '[ ! -e steer/first ] || source steer/first'}
gates:
  extra: {guards: x, budget: 1, run: 'true', needs: [nothing], optional: true}
  last: {<<: *steered, lane: two, run: '[ ! -e steer/last ] || source steer/last'}
laws:
  dice: {guards: x, budget: 1, cases: 3, share: 1, run: 'PYTHONPATH=.ci/checks python3 dice.py'}
release:
  rare: {guards: x, budget: 1, run: 'true', needs: [something]}
"""
LAW = """
import os
import law

def dice(case):
    with open("steer/cases", "a") as log:
        print(case.seed, case.number, case.turn(["a", "b"])[0], case.among(range(3)), case.dice.random(), file=log)
    if not os.path.exists("steer/idle"):
        yield law.Judged("rule", "wrong" if os.path.exists(f"steer/breaks-{case.number}") else "")

law.play("dice", dice, "rule")
"""
GATES = ["first", "extra", "last", "dice"]
PASS = [*GATES, "rare", "dice/new"]


def run(root, *arguments, **variables):
    own = "LAW_|FENCEPOST|KAFKA|CARGO|PROPTEST"
    environment = {key: value for key, value in os.environ.items() if not re.search(own, key)}
    environment |= {"CI": "true", **variables}
    command = ["bash", root / ".ci/run", *arguments]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


class Scratch(unittest.TestCase):
    def setUp(self):
        self.root = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        shutil.copytree(ROOT / ".ci/runner", self.root / ".ci/runner")
        shutil.copy(ROOT / ".ci/run", self.root / ".ci")
        (self.root / "steer").mkdir()
        self.git("init", "-q", "--initial-branch=main")
        tools = (ROOT / ".ci/tools.sh").read_text() + "need_nothing() { lacks 'a tool'; }\n"
        tools += "need_something() { test ! -e steer/no-tool || lacks 'another tool'; }\n"
        self.write({".ci/checks.yaml": CHECKS, ".ci/tools.sh": tools})
        self.write({".ci/checks/law.py": (ROOT / ".ci/checks/law.py").read_text(), "dice.py": LAW})
        self.commit({"Cargo.toml": 'workspace.package.version = "1.0.0"', ".gitignore": "target\nsteer"})

    def git(self, *arguments):
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.invalid"]
        subprocess.run(["git", *identity, *arguments], cwd=self.root, check=True)

    def write(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def commit(self, files):
        self.write(files)
        self.git("add", ".")
        self.git("commit", "--allow-empty", "-qm", "Edit")

    def expect(self, arguments, code, pattern="", **variables):
        """Returns the checks that ended."""
        done = run(self.root, "--jobs=1", *arguments.split(), **variables)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertRegex(done.stdout + done.stderr, pattern or ".")
        return re.findall(r"^== (\S+): \w+ in", done.stdout, re.MULTILINE)

    def cases(self, arguments, **variables):
        """The lines that the law wrote in one run."""
        self.write({"steer/cases": ""})
        self.expect(arguments, 0, **variables)
        return [line.split() for line in (self.root / "steer/cases").read_text().splitlines()]


class TiersTest(Scratch):
    def test_the_gates_include_the_tests_and_stop_at_the_first_failure(self):
        self.assertEqual(self.expect("", 0, "SKIPPED: extra\nchecks: 3 passed, 0 failed, 1 skipped"), GATES)
        self.write({"steer/first": "false"})
        self.assertEqual(self.expect("", 1, "FAILED: first"), ["first"])

    def test_the_release_includes_the_gates_and_goes_on_after_a_failure(self):
        self.assertEqual(self.expect("release", 0, r"The commit \w+ passes"), PASS)
        self.write({"steer/first": "false", "steer/no-tool": ""})
        self.assertEqual(self.expect("release", 1, r"FAILED: first rare\n.*\nThe commit \w+ FAILS", CI=""), PASS)

    def test_a_check_over_its_budget_passes_and_shows_the_time_of_its_children(self):
        self.write({"steer/first": "python3 -c 'import time\nwhile time.process_time() < 1.6: pass' | cat"})
        self.expect("first", 0, r"first +passed +[2-9] +1  over its budget")

    def test_a_filter_that_matches_no_test_is_no_pass(self):
        none = "echo 'test result: ok. 0 passed; 0 failed'\n"
        self.write({"steer/first": none * 2, "steer/last": none + none.replace("0 passed", "10 passed")})
        self.expect("first last", 1, "FAILED: first\n")

    def test_lanes_run_side_by_side(self):
        os.mkfifo(self.root / "steer/pipe")
        self.write({"steer/first": "timeout 60 cat steer/pipe", "steer/last": "timeout 60 tee steer/pipe"})
        self.expect("first last --jobs=2", 0)

    def test_bad_input_is_named(self):
        self.expect("firs", 2, "unknown name firs")
        self.expect("release first", 2, "no other name")
        self.expect("--jobs=0", 2, "must be positive")
        self.expect("--seed=7", 2, "none is chosen")

    def test_the_release_pass_holds_only_for_one_commit_and_its_own_programs(self):
        for name in ["FENCEPOST_BIN", "CARGO_TARGET_DIR", "LAW_CASE", "PROPTEST_CASES"]:
            self.assertEqual(self.expect("release", 1, f"{name} is set", **{name: "1"}), [])
        self.write({"steer/last": "touch new.txt"})
        self.expect("release", 1, "changed during the release pass")
        self.assertEqual(self.expect("release", 1, "new.txt is not committed"), [])


class SignalsTest(Scratch):
    def test_a_signal_ends_the_run_and_its_scripts(self):
        # A background job ignores SIGINT, and the runner would inherit that.
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        for name, code in [("INT", 130), ("TERM", 130), ("HUP", 130), ("KILL", -9)]:
            with self.subTest(name):
                # The check exits with 0 when it is stopped, and holds a lock until then.
                stoppable = "trap 'touch steer/stopped; exit 0' TERM; exec 9>steer/lock; flock 9"
                self.write({"steer/last": f"{stoppable}; sleep 1; sleep 20 & kill -{name} $PPID; wait"})
                self.assertEqual(self.expect("", code), ["first", "extra"])
                with (self.root / "steer/lock").open() as lock:
                    fcntl.flock(lock, fcntl.LOCK_EX)
                (self.root / "steer/stopped").unlink()

    def test_a_signal_that_does_not_wake_the_main_thread_still_stops_the_check(self):
        # Linux offers a signal first to the thread whose ID it was sent to.
        worker = "$(ls /proc/$PPID/task | grep -vx $PPID | head -1)"
        self.write({"steer/last": f"sleep 1; kill -TERM {worker}; sleep 20"})
        self.assertEqual(self.expect("", 130), ["first", "extra"])


class LawsTest(Scratch):
    def test_a_gate_plays_fixed_cases_whatever_the_environment_says(self):
        cases = self.cases("")
        self.assertEqual([case[:3] for case in cases], [["1", "0", "a"], ["1", "1", "b"], ["1", "2", "a"]])
        self.assertCountEqual([case[3] for case in cases], "012")
        self.assertEqual(self.cases("", LAW_SEED="5", LAW_CASE="1"), cases)

    def test_a_release_plays_new_cases_until_its_share_is_used_and_at_least_as_many_as_the_gate(self):
        self.assertGreater(len(self.cases("dice/new")), 3)
        self.assertEqual(len(self.cases("dice/new", LAW_SECONDS="0")), 3)

    def test_the_seed_changes_with_the_version_and_not_with_a_fix(self):
        seeds = []
        for files in [{}, {"fix.txt": ""}, {"Cargo.toml": 'workspace.package.version = "1.0.1"'}]:
            self.commit(files)
            seeds.append(self.cases("dice/new", LAW_SECONDS="0")[0][0])
        self.assertEqual(seeds[0], seeds[1])
        self.assertEqual(len({"1", seeds[1], seeds[2]}), 3)
        self.assertEqual(self.cases("dice/new --seed=7", LAW_SECONDS="0")[0][0], "7")

    def test_a_failure_names_the_command_that_repeats_its_case(self):
        case = self.cases("dice", LAW_SEED="9")[2]
        self.assertEqual(self.cases("dice", LAW_SEED="9", LAW_CASE="2"), [case])
        self.write({"steer/breaks-2": ""})
        self.expect("dice", 1, "LAW_SEED=9 LAW_CASE=2 bash .ci/run dice", LAW_SEED="9")

    def test_a_law_that_judges_nothing_fails(self):
        self.write({"steer/idle": ""})
        self.expect("dice", 1, "No case has judged")


class RealTest(unittest.TestCase):
    def test_every_check_has_a_name_of_its_own_and_needs_only_what_can_be_prepared(self):
        done = run(ROOT, "--list")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        names = [line.split()[0] for line in done.stdout.splitlines()]
        self.assertCountEqual(names, set(names) - {"release"})
        sections = yaml.safe_load((ROOT / ".ci/checks.yaml").read_text()).values()
        needs = {need.split()[0] for own in sections for keys in own.values() for need in keys.get("needs", [])}
        self.assertLessEqual(needs, set(re.findall(r"(?m)^need_(\w+)\(", (ROOT / ".ci/tools.sh").read_text())))


if __name__ == "__main__":
    unittest.main()
