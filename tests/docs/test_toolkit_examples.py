"""The examples of the page about the test toolkit pass."""

import re
from pathlib import Path

import pytest

PAGE = Path(__file__).parents[2] / "docs/contributing/toolkit.md"


@pytest.mark.sweep
async def test_the_examples_pass():
    [code] = re.findall(r"```python\n(.*?)```", PAGE.read_text(), re.DOTALL)
    page_globals = {}
    exec(code, page_globals)  # noqa: S102 - our own page
    examples = [function for name, function in page_globals.items() if name.startswith("test_")]
    assert len(examples) == 3
    for example in examples:
        await example()
