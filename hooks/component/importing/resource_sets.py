"""Finds the Kustomizations and HelmReleases in the templates of Flux Operator's ResourceSets.

Only Flux Operator can render these templates, so an import from files names the objects, and leaves them out.
"""

import re
from collections.abc import Iterator

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, list_at
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.result import ImportedComponent, ImportNote
from hooks.component.model.flux import APPLIED_KINDS

_GROUP = "fluxcd.controlplane.io"
_RESOURCE_SET = _GROUP, "ResourceSet"
_OWNER_LABEL = f"resourceset.{_GROUP}/"
_METADATA = re.compile(r"(?ms)^metadata:(.*?)(?=^\w|\Z)")


def list_left_out(setup: FluxSetup, namespace: str) -> Iterator[ImportedComponent]:
    """Yields a result for each such object in the ResourceSets of this Namespace, or of all Namespaces."""
    for owner, raw in sorted(setup.objects.items()):
        if owner[:2] != _RESOURCE_SET or namespace not in ("", owner.namespace):
            continue
        note = ImportNote(f"it is a template in {owner}: import it from the cluster, without -f", blocks=True)
        for template in _list_templates(raw):
            key = _key_of(template)
            if key[:2] in APPLIED_KINDS:
                yield ImportedComponent(key, None, (note,))


def note_resource_set(live: Raw) -> Iterator[ImportNote]:
    """Yields a note for an object that a ResourceSet has generated."""
    labels = dig(live, "metadata", "labels")
    if name := dig(labels, f"{_OWNER_LABEL}name"):
        owner = f"ResourceSet {dig(labels, f'{_OWNER_LABEL}namespace')}/{name}"
        yield ImportNote(f"{owner} generates it, and would create it again: replace its template with the Component")


def _list_templates(resource_set: Raw) -> Iterator[object]:
    spec = resource_set.get("spec")
    for part in (spec, *list_at(spec, "steps")):
        yield from list_at(part, "resources")
        yield from map(_read_head, re.split(r"(?m)^---", str(dig(part, "resourcesTemplate") or "")))


def _read_head(document: str) -> Raw:
    """Returns the fields that identify the object in a template, which need not be valid YAML."""
    found = _METADATA.search(document)
    metadata = {name: _find_value(found[1] if found else "", f" +{name}") for name in ("name", "namespace")}
    return {name: _find_value(document, name) for name in ("apiVersion", "kind")} | {"metadata": metadata}


def _find_value(text: str, key_pattern: str) -> str:
    found = re.search(rf"(?m)^{key_pattern}: +(.*)", text)
    return found[1].strip().strip("\"'") if found else ""


def _key_of(template: object) -> Key:
    group = str(dig(template, "apiVersion")).partition("/")[0]
    namespace = str(dig(template, "metadata", "namespace") or "")
    name = str(dig(template, "metadata", "name") or "(with a computed name)")
    return Key(group, str(dig(template, "kind")), namespace, name)
