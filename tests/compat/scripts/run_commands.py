"""Runs many command lines in one process, because starting a process takes most of a command's time."""

import io
import json
import os
import shlex
import sys
from contextlib import redirect_stderr, redirect_stdout

from hooks.__main__ import main


def run(line: str) -> dict[str, object]:
    stdout = io.TextIOWrapper(io.BytesIO(), "utf-8", write_through=True)  # some commands write bytes
    with redirect_stdout(stdout), redirect_stderr(io.StringIO()) as stderr:
        try:
            code = main(shlex.split(line))
        except SystemExit as end:
            code = end.code or 0
    return {"code": code, "stdout": stdout.buffer.getvalue().decode(), "stderr": stderr.getvalue()}


if __name__ == "__main__":
    request = json.load(sys.stdin)
    os.environ.update(request["environ"])
    os.chdir(request["folder"])
    json.dump({line: run(line) for line in request["lines"]}, sys.stdout)
