"""Finds the values in a manifest that are allowed, but probably not meant."""

from collections.abc import Iterator

from hooks.aruba.model.catalog import Catalog
from hooks.common.kube_types.objects import Raw, dict_at


def find_likely_mistakes(catalog: Catalog, manifest: Raw) -> Iterator[tuple[str, str]]:
    """Yields the path of each such field of a cloud object, with a sentence about it."""
    kind = catalog.get(manifest["kind"])
    for name, describe in kind.likely_mistakes.items() if kind else ():
        if text := describe(dict_at(manifest, "spec")):
            yield f"spec.{name}", f"spec.{name} {text}"
