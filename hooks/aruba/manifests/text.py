"""Banner and writer for the files that are generated from the kinds."""

from __future__ import annotations

from functools import partial

from hooks.manifests import text

BANNER = text.banner("hooks/aruba/kinds")
manifest = partial(text.render_manifest, BANNER)
