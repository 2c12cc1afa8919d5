"""Test which runs kips.py accepts. No broker starts."""

import json
import unittest

import yaml
from kips import CASES, RESULTS, ROOT, differences, read_model, read_release

SHOWN = """Any heading:
   0  initial state
        A: role leader;
           offset 0 = record A0 (epoch 0)
        B: offset 0 = record A0 (epoch 0)
   1  B receives a response, sent at step 1
        B: offset 0 truncated; role follower
        => any explanation
"""
BEFORE = """Apache Kafka 1.1.1
step: B receives a response
seen: log of A: {0=A0}
seen: log of B: {}
The bug appeared.
"""
AFTER = BEFORE.replace("{}", "{0=A0}").replace("appeared", "is absent")


def compare(shown=SHOWN, before=BEFORE, after=AFTER):
    return "\n".join(differences(read_model(shown), read_release("1.1.1", before), read_release("1.1.1", after)))


class KipsTest(unittest.TestCase):
    def test_only_actions_and_logs_are_compared(self):
        self.assertEqual(compare(), "")

    def test_a_changed_or_added_step_fails(self):
        self.assertIn("step 1 is", compare(SHOWN.replace("a response", "a request")))
        self.assertIn("step 2 is", compare(SHOWN + "   2  A appends a record\n"))

    def test_another_log_fails(self):
        self.assertIn('"log of B" is {0=A0} in the model', compare(SHOWN.replace("offset 0 truncated; ", "")))

    def test_only_the_older_release_may_have_the_bug(self):
        self.assertIn("the bug is absent", compare(before=AFTER))
        self.assertIn("the bug is present", compare(after=BEFORE))

    def test_a_result_needs_the_release_steps_logs_and_a_verdict(self):
        for part in "1.1.1", "step: ", "seen: ", "The bug":
            with self.subTest(part):
                self.assertIsNone(read_release("1.1.1", AFTER.replace(part, "")))

    def test_every_case_is_recorded_with_its_releases(self):
        recorded = json.loads(RESULTS.read_text(encoding="utf-8"))
        self.assertEqual(
            {bug: [(run["release"], run["bug"]) for run in result["runs"]] for bug, result in recorded.items()},
            {case.bug: [(case.before, "present"), (case.after, "absent")] for case in CASES},
        )

    def test_the_newer_release_is_the_first_with_the_fix_in_the_history(self):
        history = yaml.safe_load((ROOT / "fixtures/bugs/history.yaml").read_text(encoding="utf-8"))
        bugs = {bug["id"]: bug for bug in history["bugs"]}
        for case in CASES:
            first = bugs[case.bug]["fixed"][0]
            self.assertIn(case.after, [first, f"{first}.0"])


if __name__ == "__main__":
    unittest.main()
