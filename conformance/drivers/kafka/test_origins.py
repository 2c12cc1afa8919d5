"""Run with `python3 -B conformance/drivers/kafka/test_origins.py`."""

import tempfile
import unittest
import zipfile
from pathlib import Path

from origins import UnclearBuild, report

PARTITION = "kafka/cluster/Partition.class"


class OriginsTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.release = [
            self.jar("release/kafka_2.13-4.3.1.jar", {PARTITION: "released", "kafka/Kafka.class": "released"}),
            self.jar("release/kafka-clients-4.3.1.jar", {"org/apache/kafka/common/Uuid.class": "released"}),
        ]

    def jar(self, name: str, files: dict[str, str]) -> Path:
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        with zipfile.ZipFile(path, "w") as jar:
            for member, content in files.items():
                jar.writestr(member, content)
        return path

    def test_the_report_names_the_first_entry_that_has_a_class(self) -> None:
        classes = self.folder / "classes"
        (classes / PARTITION).parent.mkdir(parents=True)
        (classes / PARTITION).write_text("fixed")
        build = self.jar("libs/core.jar", {PARTITION: "older", "kafka/Kafka.class": "released"})
        expected = [
            f"kafka_2.13-4.3.1: 1 of 2 classes from {classes}; 1 of them are changed",
            f"kafka_2.13-4.3.1: 1 of 2 classes from {build}; 0 of them are changed",
            "from the release: kafka-clients-4.3.1",
        ]
        self.assertEqual(report([classes, build], self.release), expected)

    def test_jars_that_replace_no_class_are_refused(self) -> None:
        for member in ("kafka/cluster/Partition.scala", "kafka/cluster/PartitionTest.class", f"main/{PARTITION}"):
            with self.subTest(member), self.assertRaisesRegex(UnclearBuild, "would test the release"):
                report([self.jar("libs/other.jar", {member: "fixed"})], self.release)

    def test_two_builds_in_one_folder_are_refused(self) -> None:
        builds = [self.jar(f"libs/kafka_2.13-{version}.jar", {PARTITION: version}) for version in ("4.3.1", "4.5.0")]
        with self.assertRaisesRegex(UnclearBuild, "remove the outdated jar"):
            report(builds, self.release)

    def test_a_truncated_jar_is_refused(self) -> None:
        jar = self.jar("libs/core.jar", {PARTITION: "fixed"})
        jar.write_bytes(jar.read_bytes()[:40])
        with self.assertRaisesRegex(UnclearBuild, "not a valid jar"):
            report([jar], self.release)


if __name__ == "__main__":
    unittest.main()
