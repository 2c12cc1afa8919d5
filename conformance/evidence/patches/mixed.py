"""Run a fix on a cluster of patched and stock nodes. mixed/RollingUpgrade.java has the steps."""

import os
import subprocess
import tempfile
from pathlib import Path

from apply import HERE, JVM, compile_language, libraries

# Node 0 is the controller. Brokers 1 and 2 each lead partitions that the other one follows.
LAYOUTS = {
    "the controller and brokers 2 and 4 are patched": ["0", "2", "4"],
    "brokers 1 and 3 are patched, and later the controller": ["1", "3"],
}
TIME_LIMIT_SECONDS = 900


def beside_stock_nodes(classes: str) -> list[tuple[str, bool, str]]:
    """Return a title, whether it passed, and the details, for each layout."""
    sources = {file.name: file.read_text(encoding="utf-8") for file in (HERE / "mixed").glob("*.java")}
    classpath = os.pathsep.join([str(compile_language("java", sources, [])), *libraries()])
    results = []
    for layout, patched in LAYOUTS.items():
        with tempfile.TemporaryDirectory() as folder:
            logging = Path(folder, "log4j2.properties")
            logging.write_text("rootLogger.level = off\n", encoding="utf-8")
            command = ["java", *JVM, f"-Dlog4j2.configurationFile={logging}", "-cp", classpath]
            command += ["RollingUpgrade", folder, classes, *patched]
            try:
                result = subprocess.run(
                    command, capture_output=True, text=True, timeout=TIME_LIMIT_SECONDS, check=False
                )
                passed, details = result.returncode == 0, result.stdout + result.stderr
            except subprocess.TimeoutExpired:
                passed, details = False, f"not finished within {TIME_LIMIT_SECONDS} s"
        results.append((f"a mixed cluster works if {layout}", passed, details))
    return results
