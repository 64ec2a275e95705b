"""Finds the address from which Flux would download the chart of a HelmChart or an OCIRepository."""

from collections.abc import Awaitable, Callable
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.component.archive import Files
from hooks.component.sources.flux import CHART_LAYER


class ChartAddress(NamedTuple):
    chart: str
    """A name in the `repository`, or a reference that begins with oci://."""
    repository: str | None
    version: str | None
    """A version or a range."""
    is_insecure: bool = False
    is_certain: bool = True
    """An OCIRepository that selects no layer may have other files than a chart."""


class ChartDownloadError(Exception):
    """The chart cannot be downloaded on this machine. The text says why."""


DownloadChart = Callable[[ChartAddress], Awaitable[Files]]
"""Raises `ChartDownloadError`."""


def repository_of(source: Raw) -> Key | None:
    """Returns the HelmRepository of a HelmChart."""
    reference = dict_at(source, "spec", "sourceRef")
    if source["kind"] != "HelmChart" or reference.get("kind") != "HelmRepository":
        return None
    return Key.of(source)._replace(kind="HelmRepository", name=str(reference.get("name")))


def find_chart_address(source: Raw, repository: Raw | None, revision: str = "") -> ChartAddress | None:
    """Returns None for a source that downloads no chart. A `revision` of its artifact replaces the wanted version."""
    if source["kind"] == "OCIRepository":
        return _address_in_registry(dict_at(source, "spec"), revision)
    url = str(dig(repository, "spec", "url") or "")
    # With valuesFiles, Flux builds another chart from the downloaded one.
    if not url.startswith(("http://", "https://", "oci://")) or dig(source, "spec", "valuesFiles"):
        return None
    name = str(dig(source, "spec", "chart"))
    version = revision or str(dig(source, "spec", "version") or "*")
    if url.startswith("oci://"):
        return ChartAddress(f"{url.rstrip('/')}/{name}", None, version, bool(dig(repository, "spec", "insecure")))
    return ChartAddress(name, url, version)


def _address_in_registry(spec: Raw, revision: str) -> ChartAddress | None:
    """Flux prefers a digest to a range, and a range to a tag. A revision has the form TAG@DIGEST or DIGEST."""
    url, ref, layer = str(spec.get("url")), dict_at(spec, "ref"), dig(spec, "layerSelector", "mediaType")
    if not url.startswith("oci://") or layer not in (None, CHART_LAYER):
        return None
    address = ChartAddress(url, None, None, bool(spec.get("insecure")), is_certain=layer is not None)
    if digest := revision.rpartition("@")[2] or ref.get("digest"):
        return address._replace(chart=f"{url}@{digest}")
    if ref.get("semver"):
        return None if ref.get("semverFilter") else address._replace(version=str(ref["semver"]))
    return address._replace(chart=f"{url}:{ref.get('tag') or 'latest'}")
