"""Tests the users' recipes in the justfile. Needs `just` and both programs on the PATH.

A script takes the place of Cargo and starts the programs that are already built, so nothing is compiled.
"""

import os
import re
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

CARGO = """#!/bin/sh
[ "$1 $2 $3 $5" = "run --release -p --" ] || exec echo cargo "$@"
program=$4
shift 5
[ "$1" != explore ] || set -- "$@" --address 127.0.0.1:0
exec "$program" "$@"
"""


class Recipes(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        cargo = Path(folder.name, "cargo")
        cargo.write_text(CARGO)
        cargo.chmod(0o755)
        self.environment = os.environ | {"PATH": f"{folder.name}:{os.environ['PATH']}"}

    def just(self, *arguments: str, code: int = 0) -> str:
        done = subprocess.run(["just", *arguments], env=self.environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def explored(self, *arguments: str) -> str:
        """Returns the route of the first URL that `just explore` prints, after requesting that URL."""
        command = ["timeout", "120", "just", "explore", *arguments]
        with subprocess.Popen(
            command, env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        ) as server:
            assert server.stdout
            output = ""
            try:
                for line in server.stdout:
                    output += line
                    if line.startswith("http://127.0.0.1:"):
                        build_opener(ProxyHandler({})).open(line.strip(), timeout=120).close()
                        return line.strip().split("/", 3)[3]
            finally:
                # `timeout` passes the signal on to everything that it has started.
                server.send_signal(signal.SIGTERM)
        self.fail(f"nothing was served:\n{output}")

    def test_the_list_starts_with_the_users_recipes_and_groups_the_others(self) -> None:
        ungrouped = self.just().partition("\n\n")[0]
        self.assertEqual(re.findall(r"(?m)^ +([\w-]+)", ungrouped), ["check", "explore", "replay", "review", "test"])

    def test_check_passes_on_its_arguments_and_its_exit_code(self) -> None:
        self.just("check", "replication/4.4/fast-fail-over", "--rule", "KIP-279=undone", code=1)
        # A shell would replace this pattern with the names of files.
        self.assertIn("classic/kafka-4.4/eager", self.just("check", "--list", "c*"))

    def test_explore_opens_the_index_or_a_bug(self) -> None:
        self.assertEqual(self.explored(), "")
        self.assertEqual(self.explored("KIP-279"), "kafka-6361.html")

    def test_explore_takes_a_property_with_or_without_its_flag(self) -> None:
        name = "consumer/kip-320/lost-suffix"
        steps = self.explored(name, "P5-told")
        self.assertIn("#/steps/0/", steps)
        self.assertEqual(self.explored(name, "--violates", "P5-told"), steps)
        self.assertEqual(self.explored("--violates", "P5-told", name), steps)

    def test_replay_keeps_a_drivers_command_in_one_argument(self) -> None:
        driver = "python3 conformance/drivers/python/fencing_functions.py"
        self.assertIn("PASS  1 passed", self.just("replay", "fencing/epoch-check/newer-epoch", "--target", driver))

    def test_the_tests_run_as_in_the_readme(self) -> None:
        self.assertEqual(self.just("test"), "cargo test --release --workspace\n")


if __name__ == "__main__":
    unittest.main()
