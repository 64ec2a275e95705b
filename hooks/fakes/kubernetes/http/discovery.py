"""Discovery: the groups, versions and resources of the API, in the legacy and the aggregated format."""

from hooks.fakes.kubernetes.http.scale import SCALE_TYPE, is_scalable
from hooks.fakes.kubernetes.kinds.resources import Resource, ResourceCatalog
from hooks.fakes.kubernetes.objects import Object

VERSION: Object = {
    "major": "1",
    "minor": "36",
    "gitVersion": "v1.36.3",
    "gitCommit": "",
    "gitTreeState": "clean",
    "buildDate": "1970-01-01T00:00:00Z",
    "goVersion": "go1.26",
    "compiler": "gc",
    "platform": "linux/amd64",
}
CORE_VERSIONS: Object = {"kind": "APIVersions", "versions": ["v1"], "serverAddressByClientCIDRs": []}
_STATUS_VERBS = ["get", "patch", "update"]
_SAME_IN_BOTH_FORMATS = ("verbs", "shortNames", "categories")
_REVIEWS = {
    "authorization.k8s.io": ("selfsubjectaccessreviews", "SelfSubjectAccessReview"),
    "authentication.k8s.io": ("selfsubjectreviews", "SelfSubjectReview"),
}
"""Review resources by group, all in version v1. The API evaluates them and stores nothing."""


def group_versions(catalog: ResourceCatalog) -> dict[str, list[str]]:
    """Returns the versions of every named group, the preferred version first."""
    found = {group: versions for group, versions in catalog.versions().items() if group}
    return {**found, **{group: ["v1"] for group in _REVIEWS}}


def group_list(catalog: ResourceCatalog) -> Object:
    groups = [_group_entry(name, versions) for name, versions in group_versions(catalog).items()]
    return {"kind": "APIGroupList", "apiVersion": "v1", "groups": groups}


def api_group(catalog: ResourceCatalog, name: str) -> Object | None:
    versions = group_versions(catalog).get(name)
    return {"kind": "APIGroup", "apiVersion": "v1", **_group_entry(name, versions)} if versions else None


def _group_entry(name: str, versions: list[str]) -> Object:
    entries = [{"groupVersion": f"{name}/{version}", "version": version} for version in versions]
    return {"name": name, "versions": entries, "preferredVersion": entries[0]}


def resource_list(catalog: ResourceCatalog, group_name: str, version: str) -> Object | None:
    items = _entries_of_version(catalog, group_name, version)
    name = f"{group_name}/{version}" if group_name else version
    return {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": name, "resources": items} if items else None


def _entries_of_version(catalog: ResourceCatalog, group_name: str, version: str) -> list[Object]:
    items = [entry for item in catalog.of_group(group_name) if item.version == version for entry in _entries(item)]
    if group_name in _REVIEWS and version == "v1":
        plural, kind = _REVIEWS[group_name]
        review: Object = {"name": plural, "singularName": kind.lower(), "namespaced": False, "kind": kind}
        items.append({**review, "verbs": ["create"]})
    return items


def _entries(resource: Resource) -> list[Object]:
    entry: Object = {"name": resource.plural, "singularName": resource.singular, "namespaced": resource.namespaced}
    entry |= {"kind": resource.kind, "verbs": list(resource.verbs)}
    aliases = {"shortNames": resource.short_names, "categories": resource.categories}
    entry |= {name: list(values) for name, values in aliases.items() if values}
    entries = [entry]
    subresource: Object = {"singularName": "", "namespaced": resource.namespaced, "verbs": _STATUS_VERBS}
    if is_scalable(resource):
        entries.append({"name": f"{resource.plural}/scale", **subresource, **SCALE_TYPE})
    if resource.status:
        entries.append({"name": f"{resource.plural}/status", **subresource, "kind": resource.kind})
    return entries


def aggregated_discovery(catalog: ResourceCatalog, core: bool) -> Object:
    """Returns the aggregated format, for the core group or for all others."""
    by_group = {"": ["v1"]} if core else group_versions(catalog)
    items = [
        {
            "metadata": {"name": name, "creationTimestamp": None} if name else {"creationTimestamp": None},
            "versions": [_aggregated_version(catalog, name, version) for version in versions],
        }
        for name, versions in by_group.items()
    ]
    return {"kind": "APIGroupDiscoveryList", "apiVersion": "apidiscovery.k8s.io/v2", "metadata": {}, "items": items}


def _aggregated_version(catalog: ResourceCatalog, group_name: str, version: str) -> Object:
    """Converts the entries of the legacy format, in which a subresource follows its resource."""
    resources: list[Object] = []
    for entry in _entries_of_version(catalog, group_name, version):
        plural, _, subresource = entry["name"].partition("/")
        response = {
            "group": entry.get("group", group_name),
            "version": entry.get("version", version),
            "kind": entry["kind"],
        }
        shared = {"responseKind": response} | {name: entry[name] for name in _SAME_IN_BOTH_FORMATS if name in entry}
        if subresource:
            resources[-1].setdefault("subresources", []).append({"subresource": subresource, **shared})
        else:
            scope = "Namespaced" if entry["namespaced"] else "Cluster"
            resources.append({"resource": plural, "scope": scope, "singularResource": entry["singularName"], **shared})
    return {"version": version, "resources": resources, "freshness": "Current"}


def is_review(group_name: str, version: str, plural: str) -> bool:
    return version == "v1" and group_name in _REVIEWS and _REVIEWS[group_name][0] == plural
