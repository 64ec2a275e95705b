from __future__ import annotations

import io
from collections.abc import Awaitable
from contextlib import redirect_stderr, redirect_stdout


async def output_of(command: Awaitable[object]) -> str:
    with redirect_stdout(io.StringIO()) as printed, redirect_stderr(printed):
        await command
    return printed.getvalue()
