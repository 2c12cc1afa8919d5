"""Asks the checker for the names of its models."""

import subprocess
from functools import cache

# The runner puts both programs on the PATH.
CHECKER = "fencepost-model"
REPLAYER = "fencepost-conformance"


@cache
def model_names(program: str = CHECKER) -> list[str]:
    """Returns the models of Kafka, in the order of the program's help."""
    text = subprocess.run([program, "--help"], capture_output=True, text=True, check=True).stdout
    section = text.split("\nProtocols:\n")[1].split("\n\n")[0]
    return [line.split()[0] for line in section.splitlines()]
