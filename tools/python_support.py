"""Tells the user of a make target which Python to use, if theirs is too old or cannot install the dependencies.

A newer Python is not refused beforehand, because it works wherever the pinned packages can be installed. This script
runs before the virtual environment exists, so it must work with an old Python and without any package.
"""

from __future__ import annotations

import platform
import sys

OLDEST = (3, 11)
NEWEST = (3, 14)


def explain_old_python(version: tuple[int, int]) -> str | None:
    """Returns why this Python is refused, or None."""
    if version >= OLDEST:
        return None
    return f"Python {_format(version)} is too old. {_how_to_choose()}"


def explain_failed_installation(version: tuple[int, int], system: str, machine: str, venv: str) -> str:
    """Returns the likely cause of an error of pip, and the next step."""
    if version > NEWEST:
        return (
            f"The dependencies could not be installed for Python {_format(version)}, which is not supported yet. "
            f"Remove the virtual environment {venv}. {_how_to_choose()}"
        )
    if (system, machine) == ("Darwin", "x86_64"):
        return (
            "The dependencies could not be installed. bcrypt and cryptography have no wheels for Intel Macs: "
            "install Rust and OpenSSL, so that pip can build them, and run make again."
        )
    return "The dependencies could not be installed. Correct the error of pip above, and run make again."


def _how_to_choose() -> str:
    newest = _format(NEWEST)
    return f"Install Python {_format(OLDEST)} to {newest}, and name it, as in: make demo PYTHON=python{newest}"


def _format(version: tuple[int, int]) -> str:
    major, minor = version
    return f"{major}.{minor}"


def main() -> str | None:
    version = sys.version_info[:2]
    if "--installation-failed" in sys.argv:
        return explain_failed_installation(version, platform.system(), platform.machine(), sys.prefix)
    return explain_old_python(version)


if __name__ == "__main__":
    sys.exit(main())
