"""Lists the steps that make imported manifests Ready: the commands to run, and what to know about Secrets."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS, ALLOWED_TENANTS
from hooks.aruba.importing import ImportResult
from hooks.aruba.model.annotations import REFERENCE_GRANTS
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.marks import PASSWORD, SECRETS_ROLE
from hooks.aruba.settings import Settings
from hooks.common.advice import Subject
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first

Namespaces = Mapping[str, Raw | None]
"""Namespaces of the cluster by name; None for one that does not exist. One that could not be read is left out."""
STRICT_SETTINGS: Raw = {"adoption-scope": "namespace", "reference-policy": "granted", "tenant-policy": "namespace"}
"""The settings of the operator with which every kind needs grants."""


class Grant(NamedTuple):
    """An entry that the list in an annotation of a Namespace must have."""

    namespace: str
    annotation: str
    entry: str


def needed_grants(result: ImportResult, project: str, settings: Settings, installed: Raw) -> list[Grant]:
    """Returns what the Namespaces must allow, so that the objects may use their tenant, adopt, and refer to others.

    `settings` are those of this command, and `installed` are the known settings of the operator.
    """
    limits_adoption = "namespace" in (settings.adoption_scope, installed.get("adoption-scope"))
    limits_references = "granted" in (settings.reference_policy, installed.get("reference-policy"))
    limits_tenants = "namespace" in (settings.tenant_policy, installed.get("tenant-policy"))
    grants = []
    for resource in result.imported:
        kind, namespace = resource.found.kind, resource.manifest["metadata"]["namespace"]
        if limits_tenants and (tenant := resource.manifest["spec"].get("tenant")):
            grants.append(Grant(namespace, ALLOWED_TENANTS, tenant))
        if kind.privileged or limits_adoption:
            grants.append(Grant(namespace, ADOPTION_GRANTS, project.lower()))
        if kind.privileged or limits_references:
            targets = (ref.namespace for _, ref in named_references(kind, resource.manifest["spec"], namespace))
            grants += [Grant(other, REFERENCE_GRANTS, namespace) for other in targets if other != namespace]
    return list(dict.fromkeys(grants))


def format_commands(
    result: ImportResult, namespace: str, grants: list[Grant], namespaces: Namespaces, files: Sequence[str]
) -> Iterator[str]:
    """Yields the lines of a shell script that ends when the objects are Ready. Comments begin with `#`.

    `files` are the options of kubectl that name the manifests.
    """
    groups = sorted({resource.found.kind.group for resource in result.imported} - {""})
    if groups and namespace not in namespaces:
        switches = ",".join(f"enableGroups.{group}=true" for group in groups)
        yield f"# These kinds are optional. If they are disabled, upgrade the operator's chart with --set {switches}"
    if namespace not in namespaces and namespace != "default":
        yield "# Skip the next command if the Namespace exists."
    if namespaces.get(namespace) is None and namespace != "default":
        yield f"kubectl create namespace {namespace}"
    for grant in grants:
        yield from _annotate_commands(grant, namespaces)
    yield "# If a Component or Flux delivers this Namespace, commit the file instead of applying it."
    yield f"kubectl apply {shlex.join(files)}"
    yield f"kubectl wait --for=condition=Ready --timeout=5m {shlex.join(files)}"


def _annotate_commands(grant: Grant, namespaces: Namespaces) -> Iterator[str]:
    """Yields the commands that add a grant to the existing entries. kubectl refuses to replace unknown entries."""
    old_value = str(dig(namespaces.get(grant.namespace), "metadata", "annotations", grant.annotation) or "")
    entries = [entry for part in old_value.split(",") if (entry := part.strip())]
    if "*" in entries or grant.entry.lower() in map(str.lower, entries):
        return
    if grant.namespace not in namespaces:
        yield f"# If the Namespace has this annotation already, add ,{grant.entry} to its value instead."
    value = shlex.quote(f"{grant.annotation}={','.join([*entries, grant.entry])}")
    applier = Subject.of("", "Namespace", dig(namespaces.get(grant.namespace), "metadata") or {}).applier
    flags = (*["--overwrite"] * bool(old_value), *applier.kubectl_flags)
    yield " ".join(("kubectl annotate namespace", grant.namespace, value, *flags))


def secret_notes(result: ImportResult) -> Iterator[str]:
    """Yields what the manifests lack because the cloud does not return it, and how to add it later."""
    names: dict[str, list[str]] = {}
    kinds: dict[str, Kind] = {}
    for resource in result.imported:
        kind = resource.found.kind
        if kind.rotation or kind.output:
            kinds[str(kind)] = kind
            names.setdefault(str(kind), []).append(resource.manifest["metadata"]["name"])
    if kinds:
        yield "The objects need no Secrets to become Ready. To use Secrets later:"
    for name, kind in kinds.items():
        yield f"- {name} {list_first(names[name])}: {_secret_note(kind)}"
    if kinds:
        yield f"- The Namespace needs a RoleBinding to {SECRETS_ROLE}: see docs/operate/install.md#enable-more-kinds"


def _secret_note(kind: Kind) -> str:
    if kind.rotation is None:
        return "set spec.connectionSecret to have the operator write a connection Secret."
    field = kind.rotation.field.removesuffix(".secretKeyRef")
    if kind.rotation.name:
        return (
            f"the password is unchanged, and is missing from connection Secrets. Create a Secret of type {PASSWORD} "
            f"and refer to it in spec.{field}. The operator then sets that password in the cloud, so use the current "
            "password if applications still log in with it."
        )
    return (
        "the key is unchanged, but every update must send it again. Before an edit, put the current key in a "
        f"Secret of type {PASSWORD} and refer to it in spec.{field}: see docs/cloud/vpn.md"
    )
