"""Names who can no longer change the inputs of a Component without a ServiceAccount, and prints their grants."""

import json
import shlex
from collections.abc import Sequence

from hooks.cli.commands.install.stopped_cloud_access import read_planned_rbac
from hooks.cli.connection.cluster import ADMISSION_API, CommandClient, path_name
from hooks.cli.inspection.rbac import RBAC_GROUP, Access, Grant, Rbac, role_binding
from hooks.cli.installation.releases import api
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.manifests.access import CHANGE_INPUT, INPUTS_POLICY
from hooks.component.model.names import API_VERSION
from hooks.component.sources.flux_origins import FLUX_GROUPS
from hooks.component.sources.inputs import INPUT_PLURALS, follow_inputs, privileged_inputs
from hooks.kube.transport import path_of

_INTRODUCTION = (
    "These can no longer change the inputs of Components without a ServiceAccount.",
    "Give those Components a ServiceAccount (docs/operate/teams.md#keep-administrators-components-apart).",
    "Otherwise, run the command below an input, but only for users whom you trust as cluster administrators:",
)


async def describe_input_editors(cluster: CommandClient, planned: Sequence[Raw] = ()) -> list[str]:
    """Returns who loses which input, each with the command that grants it. The installation creates `planned`."""
    readers = await _find_unguarded_inputs(cluster)
    if not readers:
        return []
    rbac = await read_planned_rbac(cluster, planned)
    lines = []
    for key in sorted(readers):
        if editors := _find_editors(key, rbac):
            lines.append(f"  {key}, read by {list_first(readers[key])}: {', '.join(sorted(set(map(str, editors))))}")
            lines.append(f"    {_grant_command(key, editors)}")
    return [*_INTRODUCTION, *lines] if lines else []


async def _find_unguarded_inputs(cluster: CommandClient) -> dict[Key, list[str]]:
    """Returns the inputs that the installation begins to guard, each with the Components that read it."""
    components = await api.read_all(cluster, f"/apis/{API_VERSION}/components")
    if not components or await api.read(cluster, f"{ADMISSION_API}/validatingadmissionpolicies/{INPUTS_POLICY}"):
        return {}
    sources: dict[Key, Raw | None] = {}

    async def read_source(key: Key) -> Raw | None:
        if key.group in FLUX_GROUPS and key not in sources:
            sources[key] = await _read(cluster, key)
        return sources.get(key)

    readers: dict[Key, list[str]] = {}
    for component in components:
        for key in await follow_inputs(privileged_inputs(component), read_source):
            readers.setdefault(key, []).append(path_name(component))
    return readers


async def _read(cluster: CommandClient, key: Key) -> Raw | None:
    version = dig(await api.read(cluster, f"/apis/{key.group}"), "preferredVersion", "groupVersion")
    if not version:
        return None
    return await api.read(cluster, path_of(f"/apis/{version}", INPUT_PLURALS[key[:2]], key.namespace, key.name))


def _find_editors(key: Key, rbac: Rbac) -> list[Grant]:
    """Returns who may make a change in the input's Namespace that they may not make in all Namespaces."""
    editors = []
    for verbs in (("update", "patch"), ("delete", "deletecollection")):
        access = Access(key.group, INPUT_PLURALS[key[:2]], key.name, verbs)
        grants = rbac.find_users(access, key.namespace)
        editors += [grant for grant in grants if not rbac.find_grants(grant.grantee, access, "")]
    return editors


def _grant_command(key: Key, editors: Sequence[Grant]) -> str:
    plural, input_name = INPUT_PLURALS[key[:2]], f"{key.namespace}.{key.name}"
    name = f"{CHANGE_INPUT}-{plural}-{input_name}"
    rule = {"apiGroups": [key.group], "resources": [plural], "resourceNames": [input_name], "verbs": [CHANGE_INPUT]}
    role = {"apiVersion": f"{RBAC_GROUP}/v1", "kind": "ClusterRole", "metadata": {"name": name}, "rules": [rule]}
    binding = role_binding("", name, name, sorted({grant.grantee for grant in editors}))
    binding |= {"kind": "ClusterRoleBinding", "metadata": {"name": name}}
    manifest = json.dumps({"apiVersion": "v1", "kind": "List", "items": [role, binding]}, separators=(",", ":"))
    return f"printf %s {shlex.quote(manifest)} | kubectl apply -f -"
