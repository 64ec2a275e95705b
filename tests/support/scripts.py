"""Writes the programs that tests put in place of real ones."""

import shlex
import sys
from pathlib import Path

PYTHON = shlex.quote(sys.executable)
"""The Python of the tests, as a word of a shell command."""


def write_python_program(path: Path, code: str) -> Path:
    """Writes an executable that runs the code. It starts a shell, because a `#!` line cannot quote a space."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f'#!/bin/sh\nexec {PYTHON} -P -c {shlex.quote(code)} "$@"\n')
    path.chmod(0o755)
    return path
