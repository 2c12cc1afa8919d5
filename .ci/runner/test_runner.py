"""Tests .ci/run on small suites in a scratch repository, and the names and lists of the real ones."""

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
GATES = """
- one:
    first: {guards: x, run: 'test ! -e broken; echo'}
    extra: {guards: x, run: 'true', needs: [nothing], optional: true}
- two:
    last: {guards: x, run: 'true'}
"""
# An item also runs its script in the ignored folder `steer`, so that a test can steer it without editing the code.
SUITES = """
small:
  file:
    guards: x
    inputs: [OWN_TEXT]
    each: [a, b, c]
    run: 'source {}.txt; [ ! -e steer/{} ] || source steer/{}'
    bless: 'echo {} >>steer/blessed'
  guide: {guards: x, inputs: [], pages: [guide*.md], run: 'true'}
seeds:
  dice: {guards: x, inputs: [dice], run: 'echo $SEED "$@" >>steer/dice'}
other:
  rare: {guards: x, inputs: [], run: 'true scripts/rare.sh'}
  tool: {guards: x, inputs: [], needs: [nothing], run: 'true'}
"""
INPUTS = "{OWN_TEXT: ['{}.txt', SHARED], SHARED: ['**/shared.*']}"
RECORDED = "{one: 'test ! -e broken; echo one $FENCEPOST_BLESS >>steer/blessed', two: 'echo two >>steer/blessed'}"
RELEASE = """
small/guide:
small/file/b:
small/file/a:
seeds/dice: --count 3
small/file/c:
"""
PASS = ["dice", "guide", "b", "a", "c"]
TAG = "--tag --jobs 1"


def run(root, *arguments, **variables):
    own = "SEED|FENCEPOST|KAFKA|CARGO|PROPTEST"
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
        tools = (ROOT / ".ci/tools.sh").read_text() + "need_nothing() { test -e steer/tool || lacks 'a tool'; }\n"
        tools += "need_programs() { echo build >>steer/blessed; }\n"
        self.write({".ci/inputs.yaml": INPUTS, ".ci/recorded.yaml": RECORDED, "scripts/rare.sh": ""})
        self.write({".ci/gates.yaml": GATES, ".ci/suites.yaml": SUITES, ".ci/release.yaml": RELEASE})
        self.write({".ci/tools.sh": tools, ".ci/released/corrected.txt": "", "guide.md": "", "page.md": ""})
        self.write({f"{name}.txt": "true" for name in "abc"})
        self.commit({"Cargo.toml": 'version = "1.0.0"', ".gitignore": "target\nsteer"})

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

    def expect(self, arguments, code, last="", **variables):
        """Returns the checks that ended."""
        done = run(self.root, *arguments.split(), **variables)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertIn(last, (done.stdout + done.stderr).splitlines()[-1])
        return re.findall(r"^== (?:\w+/)*(\w+).*: \w+ in", done.stdout, re.MULTILINE)

    def dice(self):
        """The seed and the arguments of each run of the random item."""
        return [line.split() for line in (self.root / "steer/dice").read_text().splitlines()]


class GatesAndNamesTest(Scratch):
    def test_a_commit_stops_at_its_first_failure_and_ignores_the_items(self):
        self.write({"a.txt": "false"})
        self.assertEqual(self.expect("file", 1, "FAILED: small/file/a"), list("abc"))
        self.assertEqual(self.expect("", 0, "SKIPPED extra (needs a tool)"), ["first", "extra", "last"])
        self.write({"broken": ""})
        self.assertEqual(self.expect("", 1, "FAILED: first"), ["first"])

    def test_a_filter_that_matches_no_test_is_no_pass(self):
        none = "echo 'test result: ok. 0 passed; 0 failed'\n"
        self.write({"a.txt": none * 2, "b.txt": none + none.replace("0 passed", "10 passed")})
        self.expect("small/file/a", 1, "FAILED")
        self.expect("small/file/b", 0)

    def test_a_named_run_neither_uses_nor_leaves_marks(self):
        self.expect("file/a", 0)
        self.assertEqual(self.expect(TAG, 0), PASS)
        self.assertEqual(self.expect("file/a", 0), ["a"])

    def test_regression_and_searches_divide_the_items_of_nightly(self):
        self.write({"steer/tool": ""})
        self.assertEqual(self.expect("searches", 0), ["dice"])
        self.assertEqual(self.expect("regression", 0), [*"abc", "guide", "rare", "tool"])
        self.assertEqual(len(self.expect("nightly", 0)), 7)

    def test_bad_input_is_named(self):
        self.expect("smal", 2, "unknown name smal")
        self.expect("--tag rare", 2, "no item of rare")
        self.expect("--jobs 0", 2, "must be positive")
        self.commit({".ci/release.yaml": "small/fil:"})
        self.expect(TAG, 1, "small/fil is not in")
        self.commit({".ci/release.yaml": "small/file: --count 3"})
        self.expect(TAG, 1, 'has no "$@"')


class EditTest(Scratch):
    def named(self, *arguments):
        done = run(self.root, "--changed", "--list", *arguments)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.split()

    def blessed(self):
        return (self.root / "steer/blessed").read_text().splitlines()

    def test_an_edit_selects_the_items_that_read_the_file(self):
        for file, names in [
            ("b.txt", ["small/file/b"]),
            ("deep/new folder/shared.né", ["small/file"]),
            ("dice/deep/six", ["seeds/dice"]),
            ("dice/notes.md", []),
            ("dice-and-more", []),
            ("guide.md", ["small/guide"]),
            ("scripts/rare.sh", ["other/rare"]),
        ]:
            self.write({file: ":"})
            self.assertEqual(self.named(), names, file)
            self.commit({})

    def test_an_edit_has_the_commits_of_its_branch_and_both_names_of_a_moved_file(self):
        self.git("switch", "-qc", "work")
        self.commit({"a.txt": ":"})
        self.git("mv", "b.txt", "d.txt")
        self.assertEqual(self.named(), ["small/file/a", "small/file/b"])
        self.assertEqual(self.named("--since", "HEAD"), ["small/file/b"])
        self.assertEqual(self.expect("--changed", 1, "FAILED: small/file/b"), ["a", "b"])

    def test_blessing_builds_before_each_quick_result_and_only_names_the_slow_ones(self):
        self.write({"c.txt": ":"})
        self.expect("--bless", 0, "small/file/c")
        self.assertEqual(self.blessed(), ["build", "one 1", "build", "two"])

    def test_a_slow_result_is_blessed_by_its_name_or_by_the_edit(self):
        self.write({"c.txt": ":"})
        self.expect("--bless file/a", 0)
        self.assertEqual(self.blessed(), ["a"])
        self.expect("--bless --changed", 0)
        self.assertEqual(self.blessed()[-2:], ["two", "c"])

    def test_blessing_stops_at_its_first_failure(self):
        self.write({"broken": ""})
        self.assertEqual(self.expect("--bless", 1, "FAILED: recorded/one"), ["one"])

    def test_bad_input_is_named(self):
        self.expect("--bless rare", 2, "rare has no recorded results")
        self.expect("--changed file", 2, "takes no names")
        self.expect("--changed --since nowhere", 1, "nowhere")
        self.expect("--bless", 1, "FENCEPOST_BIN", FENCEPOST_BIN="other")


class PassTest(Scratch):
    def test_the_random_items_run_first_and_the_others_in_the_order_of_the_list(self):
        self.assertEqual(self.expect(TAG, 0, "5 passed, 0 failed, 0 not run"), PASS)
        self.assertEqual(self.expect(TAG, 0, "5 passed"), [])

    def test_two_items_run_at_once(self):
        os.mkfifo(self.root / "steer/pipe")
        self.write({"steer/b": "timeout 60 cat steer/pipe", "steer/a": "timeout 60 tee steer/pipe"})
        self.expect("--tag", 0, "5 passed")

    def test_only_the_pass_gives_an_entry_its_arguments(self):
        self.expect("--tag dice", 0, "1 passed")
        self.expect("--status", 0, "1 passed, 0 failed, 4 not run")
        self.expect("dice", 0)
        self.assertEqual([arguments for _, *arguments in self.dice()], [["--count", "3"], []])

    def test_the_seed_changes_with_the_version_and_not_with_a_fix(self):
        for files in [{}, {"a.txt": ":"}, {"Cargo.toml": 'version = "1.0.1"'}]:
            self.commit(files)
            self.expect("--tag dice", 0)
        self.expect("dice", 0)
        self.expect("dice", 0, SEED="7")
        first, fixed, raised, named, given = (seed for seed, *_ in self.dice())
        self.assertEqual((fixed, named, given), (first, raised, "7"))
        self.assertNotEqual(first, raised)

    def test_a_failed_item_stops_no_other_and_runs_again(self):
        self.write({"steer/b": "false"})
        self.assertEqual(self.expect(TAG, 1, "4 passed, 1 failed"), PASS)
        self.assertEqual(self.expect(TAG, 1, "4 passed, 1 failed"), ["b"])
        self.write({"steer/b": "true"})
        self.assertEqual(self.expect(TAG, 0, "5 passed"), ["b"])

    def test_a_missing_tool_fails_the_pass(self):
        self.commit({".ci/release.yaml": "other/tool:"})
        self.expect(TAG, 1, "0 passed, 1 failed")
        self.write({"steer/tool": ""})
        self.expect(TAG, 0, "1 passed")

    def test_an_interrupted_pass_resumes_with_the_item_that_was_running(self):
        # A background job ignores SIGINT, and the runner would inherit that.
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        for name, code in [("INT", 130), ("TERM", 130), ("HUP", 130), ("KILL", -9)]:
            with self.subTest(name):
                self.commit({"signal.txt": name})
                # The item exits with 0 when it is stopped, and holds a lock until then.
                stoppable = "trap 'touch steer/stopped; exit 0' TERM; exec 9>steer/lock; flock 9"
                self.write({"steer/a": f"{stoppable}; sleep 20 & kill -{name} $PPID; wait"})
                self.assertEqual(self.expect(TAG, code), ["dice", "guide", "b"])
                with (self.root / "steer/lock").open() as lock:
                    fcntl.flock(lock, fcntl.LOCK_EX)
                (self.root / "steer/stopped").unlink()
                (self.root / "steer/a").unlink()
                self.assertEqual(self.expect(TAG, 0, "5 passed"), ["a", "c"])

    def test_a_signal_that_does_not_wake_the_main_thread_still_stops_the_item(self):
        # Linux offers a signal first to the thread whose ID it was sent to.
        worker = "$(ls /proc/$PPID/task | grep -vx $PPID)"
        self.write({"steer/a": f"sleep 1; kill -TERM {worker}; sleep 20"})
        self.assertEqual(self.expect(TAG, 130), ["dice", "guide", "b"])

    def test_a_truncated_mark_counts_as_none(self):
        self.expect(TAG, 0)
        mark = self.root / "target/ci/small/file/a.mark"
        mark.write_text(mark.read_text()[:-5])
        self.assertEqual(self.expect(TAG, 0), ["a"])

    def test_an_edit_of_prose_keeps_the_results(self):
        self.write({"steer/b": "echo meanwhile >page.md"})
        self.expect(TAG, 0)
        self.write({"new folder/né.md": ""})
        self.assertEqual(self.expect(TAG, 0), [])
        self.commit({})
        self.assertEqual(self.expect(TAG, 0), [])

    def test_an_edit_of_a_page_repeats_the_items_that_read_it(self):
        self.write({"steer/c": "echo meanwhile >guide.md"})
        self.expect(TAG, 1, "4 passed, 0 failed, 1 not run")
        self.assertEqual(self.expect(TAG, 0), ["guide"])
        self.commit({"guide-2.md": ""})
        self.assertEqual(self.expect(TAG, 0), ["guide"])

    def test_any_other_edit_is_refused_until_it_is_committed_and_then_starts_the_pass_again(self):
        self.git("config", "status.showUntrackedFiles", "no")
        self.expect(TAG, 0)
        edits = [
            ("a.txt", lambda: self.write({"a.txt": "true # A comment."})),
            ("notes.md/table.yaml", lambda: self.write({"notes.md/table.yaml": ""})),
            ("b.txt", lambda: (self.root / "b.txt").chmod(0o755)),
            ("notes.md/table.yaml", lambda: self.git("mv", "notes.md/table.yaml", "table.md")),
        ]
        for name, edit in edits:
            edit()
            self.assertEqual(self.expect(TAG, 1, f"but {name} is not committed"), [])
            self.expect("--status", 0, "0 passed")
            self.commit({})
            self.assertEqual(self.expect(TAG, 0), PASS)

    def test_an_edit_during_the_pass_ends_it_and_the_item_does_not_count(self):
        self.write({"steer/b": "echo : >c.txt"})
        self.expect(TAG, 1, "must start again")
        self.git("checkout", "-q", "c.txt")
        self.write({"steer/b": ""})
        self.assertEqual(self.expect(TAG, 0), ["b", "a", "c"])

    def test_the_pass_refuses_other_programs_and_other_seeds(self):
        for name in ["FENCEPOST_BIN", "CARGO_TARGET_DIR", "SEED", "PROPTEST_CASES"]:
            self.assertEqual(self.expect(TAG, 1, f"{name} is set", **{name: "1"}), [])


class RealTest(unittest.TestCase):
    suites = yaml.safe_load((ROOT / ".ci/suites.yaml").read_text())
    entries = {name: entry for own in suites.values() for name, entry in own.items()}

    def test_the_pass_has_only_known_entries_whose_estimates_fit_its_budget(self):
        done = run(ROOT, "--status")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        text = (ROOT / ".ci/release.yaml").read_text()
        seconds = re.findall(r"(?m)^\w.* # (\d+)$", text)
        self.assertEqual(len(seconds), len(yaml.safe_load(text)))
        self.assertLess(sum(map(int, seconds)), 13_000)

    def test_the_pages_of_every_entry_exist(self):
        patterns = [pattern for entry in self.entries.values() for pattern in entry.get("pages", [])]
        self.assertEqual([pattern for pattern in patterns if not any(ROOT.glob(pattern))], [])

    def test_every_declared_input_matches_a_file(self):
        named = yaml.safe_load((ROOT / ".ci/inputs.yaml").read_text())
        lists = [*named.values(), *(entry["inputs"] for entry in self.entries.values())]
        patterns = {pattern.replace("{}", "*") for inputs in lists for pattern in inputs} - named.keys()
        self.assertEqual([pattern for pattern in patterns if not any(ROOT.glob(pattern))], [])

    def test_the_inputs_name_every_model(self):
        models = {path.parts[-4] for path in ROOT.glob("model/*/src/harness/mod.rs")} - {"engine"}
        listed = yaml.safe_load((ROOT / ".ci/inputs.yaml").read_text())["MODELS"]
        self.assertEqual({model for model in models if f"model/{model}" not in listed}, set())

    def test_no_entry_has_a_fixed_seed(self):
        fixed = [name for name, entry in self.entries.items() if re.search(r"(?i)seed[ =]\d", entry["run"])]
        self.assertEqual(fixed, [])

    def test_the_weekly_workflow_has_a_job_for_each_suite(self):
        jobs = yaml.safe_load((ROOT / ".github/workflows/weekly.yml").read_text())["jobs"]
        self.assertEqual(jobs["suite"]["strategy"]["matrix"]["suite"], list(self.suites))


if __name__ == "__main__":
    unittest.main()
