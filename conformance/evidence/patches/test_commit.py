"""Test the commits that `fix` prints with git, on the files of Kafka's sources jars."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from apply import DRIVER, changes, data_of, findings_by_fix, headers, select, with_needs
from catalogue import findings
from commit import commit, gradle_command
from unit_tests import added_methods

ONLY_TESTS = [fix for fix in findings_by_fix() if fix not in select(["all"])]
WITHDRAWN = [fix for fix in ONLY_TESTS if "patch_withdrawn" in data_of(fix)]
# Git reads no identity from this machine.
ANONYMOUS = {key: value for key, value in os.environ.items() if not key.startswith("GIT_") and key != "EMAIL"}
ANONYMOUS |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}


class CommitTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.checkout = Path(folder.name)
        for source in changes(list(findings_by_fix())):
            if lines := source.lines():
                file = cls.checkout / source.repository_path()
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_text("".join(lines), encoding="utf-8")
        for command in (["init"], ["add", "."], ["commit", "-m", "Kafka"], ["tag", "release"]):
            cls.git(*command)

    @classmethod
    def git(cls, *arguments, mail=None):
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.invalid", *arguments]
        result = subprocess.run(
            command, cwd=cls.checkout, env=ANONYMOUS, input=mail, capture_output=True, encoding="utf-8", check=False
        )
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout

    def fix(self, *arguments, **variables):
        command = [DRIVER / "fix", *arguments]
        environment = ANONYMOUS | variables
        return subprocess.run(
            command, cwd=self.checkout, env=environment, capture_output=True, encoding="utf-8", check=False
        )

    def applied(self, mail):
        """Return the files that the mail changes."""
        self.git("reset", "--hard", "release")
        self.git("apply", "--check", "--whitespace=error", mail=mail)
        self.git("am", mail=mail)
        return set(self.git("diff", "--name-only", "release").splitlines())

    def test_git_accepts_each_fix_with_the_fixes_that_it_needs(self):
        for name in [*select(["all"]), "checkpoint-above-a-truncation.policy", "all"]:
            with self.subTest(name):
                files = {source.repository_path() for source in changes(with_needs(select([name])))}
                self.assertEqual(self.applied(commit([name])), files)
                self.assertTrue(headers("subject", select([name])))
                body = " ".join(self.git("log", "-1", "--format=%b").split())
                for fix in select([name]):
                    self.assertIn(f"a proposal for review. {data_of(fix)['patch_review']}", body)

    def test_a_finding_without_a_patch_offers_its_test(self):
        refused, test = self.fix("size-counted-twice"), self.fix("size-counted-twice", "--test-only")
        self.assertEqual((refused.returncode, refused.stdout, test.returncode), (2, "", 0))
        self.assertIn("--test-only", refused.stderr)

    def test_git_accepts_each_test_alone(self):
        for name in findings_by_fix():
            with self.subTest(name):
                files = self.applied(commit([name], test_only=True))
                self.assertTrue(files and all("/src/test/" in file for file in files), files)

    def test_the_message_names_what_a_fix_needs(self):
        with mock.patch.dict(data_of("early-stamp"), patch_needs=["stale-abort-entry"]):
            self.applied(commit(["early-stamp"]))
        self.assertIn("(stale-abort-entry)", self.git("log", "-1", "--format=%b"))
        self.assertIn("A marker below the start", self.git("show", "--format="))
        self.applied(commit(["late-commit"]))
        self.assertIn("needs a KIP", self.git("log", "-1", "--format=%b"))

    def test_the_author_is_the_user_or_else_the_project(self):
        for variables, author in [
            ({"GIT_AUTHOR_NAME": "T\u00e9st, User", "GIT_AUTHOR_EMAIL": "u@example.invalid"}, "T\u00e9st, User <u@"),
            ({}, "fencepost <"),
        ]:
            self.applied(self.fix("stale-abort-entry", **variables).stdout)
            self.assertIn(author, self.git("log", "-1", "--format=%an <%ae>"))

    def test_a_withdrawn_fix_says_why_and_changes_no_class(self):
        for name in ONLY_TESTS:
            self.assertTrue(all(source.is_test for source in changes([name])), name)
        for options in ([], ["--compile"]):
            result = self.fix(WITHDRAWN[0], *options)
            self.assertEqual((result.returncode, result.stdout), (2, ""))
            self.assertIn(data_of(WITHDRAWN[0])["patch_withdrawn"], result.stderr)

    def test_the_gradle_command_runs_exactly_the_added_tests(self):
        for name in findings_by_fix():
            selected = {word for word in gradle_command(name).split() if "Test." in word}
            self.assertEqual(selected, set(map(".".join, added_methods(name))), name)


class DataTest(unittest.TestCase):
    """These tests read only our own files, so they download nothing."""

    def test_every_bug_that_loses_records_has_a_test_and_names_its_method(self):
        for name, keys in findings().items():
            if (keys["kind"], keys["harm"]) == ("bug", "loss"):
                with self.subTest(name):
                    self.assertEqual(keys.get("patch_test"), gradle_command(*select([name])))
                    self.assertRegex(keys["root_cause"], r"^[\w.]+#\w+")

    def test_each_finding_has_the_data_of_its_fix(self):
        for name, keys in findings().items():
            if fix := keys.get("patch"):
                with self.subTest(name):
                    self.assertEqual(keys.get("patch_test"), gradle_command(fix))
                    for key in ("patch_needs", "patch_upstream", "patch_withdrawn", "patch_review"):
                        self.assertEqual(keys.get(key), data_of(fix).get(key))


if __name__ == "__main__":
    unittest.main()
