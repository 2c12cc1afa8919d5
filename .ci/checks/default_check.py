"""Runs the README's check, which must match the matrix, and whose summary must fit one screen."""

import subprocess
import sys

from models import CHECKER

done = subprocess.run([CHECKER, "check", "--format=summary"], stdout=subprocess.PIPE, text=True, check=False)
print(done.stdout, end="")
lines = done.stdout.splitlines()
# `show ...` is the heading of a column. Elsewhere, the dots mark a line that was cut.
is_cut = any(line.removesuffix("  show ...").endswith("...") or "more lines" in line for line in lines)
if done.returncode == 0 and (is_cut or len(lines) > 30 or any(len(line) > 100 for line in lines)):
    sys.exit("the summary does not fit 30 lines of 100 columns")
sys.exit(done.returncode)
