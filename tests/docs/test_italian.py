"""The Italian pages have the commands, names and reasons of the English ones. Generated files are up to date."""

from __future__ import annotations

import re

import pytest

from tests.docs.markdown import BLOCK, prose  # a code block, and a page without its code blocks
from tools.docs.derived import DOCS, generate_files

ENGLISH_ORIGINALS = {  # for each page in docs/it, the path of its original relative to docs
    "README.md": "../README.md",
    "get-started.md": "start/get-started.md",
}


def language_independent_parts(page):
    text = re.sub("<!--.*?-->", "", prose(page))
    return {
        "code blocks": [block[0] for block in BLOCK.finditer(page.read_text())],
        "names, reasons and messages": sorted(re.findall("`[^`]+`", " ".join(text.split()))),
        "headings, items and rows": re.findall(r"^(#+|-|\d\.|\|) ", text, re.MULTILINE),
    }


@pytest.mark.parametrize("name", sorted({*ENGLISH_ORIGINALS, *(page.name for page in DOCS.glob("it/*.md"))}))
def test_a_translation_follows_its_original(name):
    assert language_independent_parts(DOCS / "it" / name) == language_independent_parts(DOCS / ENGLISH_ORIGINALS[name])


def test_pictures_and_derived_pages_are_up_to_date():
    assert [name for name, text in generate_files().items() if (DOCS / name).read_text() != text] == [], (
        "run `make generate`"
    )
