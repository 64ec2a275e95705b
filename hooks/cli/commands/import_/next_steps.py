"""Lists the steps that make imported manifests Ready: the commands to run, and what to know about Secrets."""

import shlex
from collections.abc import Iterator, Sequence

from hooks.aruba.importing import ImportResult
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import PASSWORD, SECRETS_ROLE
from hooks.common.text import list_first


def format_commands(
    result: ImportResult, namespace: str, namespace_exists: bool | None, files: Sequence[str]
) -> Iterator[str]:
    """Yields the lines of a shell script that ends when the objects are Ready. Comments begin with `#`.

    `namespace_exists` is None if that is unknown. `files` are the options of kubectl that name the manifests.
    """
    groups = sorted({resource.found.kind.group for resource in result.imported} - {""})
    if groups and namespace_exists is None:
        switches = ",".join(f"enableGroups.{group}=true" for group in groups)
        yield f"# These kinds are optional. If they are disabled, upgrade the operator's chart with --set {switches}"
    if namespace_exists is None and namespace != "default":
        yield "# Skip the next command if the Namespace exists."
    if not namespace_exists and namespace != "default":
        yield f"kubectl create namespace {namespace}"
    yield "# If a Component or Flux delivers this Namespace, commit the file instead of applying it."
    yield f"kubectl apply {shlex.join(files)}"
    yield f"kubectl wait --for=condition=Ready --timeout=5m {shlex.join(files)}"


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
        f"Secret of type {PASSWORD} and refer to it in spec.{field}: see docs/cloud/networks.md"
    )
