"""The kinds that an API server serves, as its discovery documents list them."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple


class ApiResource(NamedTuple):
    """A kind in one version."""

    group: str
    version: str
    kind: str
    plural: str
    namespaced: bool
    verbs: frozenset[str] = frozenset()

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version


class ApiResources:
    """All kinds that the API server serves; the preferred version of a group comes first."""

    def __init__(self, resources: Iterable[ApiResource], unavailable: frozenset[str] = frozenset()) -> None:
        self._by_kind: dict[tuple[str, str], list[ApiResource]] = {}
        for resource in resources:
            self._by_kind.setdefault((resource.group, resource.kind), []).append(resource)
        self.unavailable = unavailable
        """Groups of which the API server cannot say now what they serve."""

    def __iter__(self) -> Iterator[ApiResource]:
        """Yields each kind once, in its preferred version."""
        return (versions[0] for versions in self._by_kind.values())

    def all_versions(self) -> Iterator[ApiResource]:
        return (resource for versions in self._by_kind.values() for resource in versions)

    def find(self, group: str, kind: str, version: str = "") -> ApiResource | None:
        """Returns the kind in this version; without a version, in the preferred one."""
        versions = self._by_kind.get((group, kind), [])
        return next((resource for resource in versions if version in ("", resource.version)), None)

    def find_any_version(self, group: str, kind: str, preferred: str) -> ApiResource | None:
        """Returns the kind for a request that sends no manifest, such as a read or a deletion.

        Group and kind identify an object, and each served version shows it. Only a manifest needs its own version.
        """
        return self.find(group, kind, preferred) or self.find(group, kind)

    def find_successor(self, group: str, kind: str, version: str) -> ApiResource | None:
        """Returns the kind in its preferred version, if it is certain that this version is not served."""
        return None if group in self.unavailable or self.find(group, kind, version) else self.find(group, kind)
