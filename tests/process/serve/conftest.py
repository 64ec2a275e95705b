"""Starts `serve` processes for a test, and stops them afterwards."""

import pytest

from tests.process.serve.process import ServeProcess


@pytest.fixture
def start_serve(tmp_path):
    """A function that starts a `ServeProcess` in the test's folder. Each process must end with exit code 0."""
    processes = []

    def start(*arguments, **options) -> ServeProcess:
        processes.append(ServeProcess(tmp_path, *arguments, **options))
        return processes[-1]

    yield start
    for process in processes:
        assert process.stop() == 0, process.lines
