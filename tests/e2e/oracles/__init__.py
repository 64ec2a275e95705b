"""Small Go programs that wrap the libraries with which the tests compare our own implementations."""

import json
import subprocess
from collections.abc import Iterable

from tests.e2e.programs import binary


def ask_oracle(name: str, inputs: Iterable[object]) -> list[bytes]:
    """Sends each input as one line of JSON, and returns one line of output for each."""
    lines = "".join(json.dumps(item, ensure_ascii=False) + "\n" for item in inputs)
    return subprocess.run([binary(name)], input=lines.encode(), capture_output=True, check=True).stdout.splitlines()
