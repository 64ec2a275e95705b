"""Lets a process use the CEL library without that library's own command."""

import sys
from types import ModuleType


def skip_cel_command() -> None:
    """Must be called before `cel` is imported, which would import its command with three terminal libraries.

    They take a tenth of a second to load, and the image leaves them out.
    """
    sys.modules["cel.cli"] = ModuleType("cel.cli")
