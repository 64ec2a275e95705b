"""The reference of a Component's spec. Each section begins with what the CRD says, and the rest is edited in place."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from hooks.component.manifests.pages import describe_component_spec
from tools.docs.commands import END

PATH = "reference/component-operator/spec.md"
_HEADING = "\n## "


def spec_page(docs: Path) -> str:
    return refresh_sections((docs / PATH).read_text("utf-8"), describe_component_spec())


def refresh_sections(page: str, generated: Mapping[str, str]) -> str:
    """Returns the page with one section for each title of `generated`, and keeps the text that follows `END` in each.

    A section whose field no longer exists is an error, because its text would otherwise be lost.
    """
    introduction, *sections = page.split(_HEADING)
    written = {}
    for section in sections:
        title = section.partition("\n")[0]
        if title not in generated or title in written:
            raise ValueError(f"{PATH}: the heading {title!r} is not a field of the spec, or is repeated")
        if END not in section:
            raise ValueError(f"{PATH}: the section {title!r} lacks the line that ends its generated part: {END}")
        written[title] = section.partition(END)[2]
    refreshed = [f"{title}\n\n{text}\n\n{END}{written.get(title, '')}" for title, text in generated.items()]
    return _HEADING.join([introduction, *refreshed])
