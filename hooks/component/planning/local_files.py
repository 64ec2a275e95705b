"""The files on the user's machine that a preview renders in place of those of a source."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from hooks.component.sources.interface import Source

Files = Mapping[str, str | bytes]


class LocalFiles(NamedTuple):
    """A folder on the user's machine, and the sources whose next version it is."""

    files: Files
    sources: Collection[Source] = ()
    """If there are none, it replaces the one source that all given Components have."""
    is_whole_checkout: bool = False
    """The plan is for a commit, which reaches every Component with such a source."""
