"""Finds out who can make a change that the user has no permission for.

The member of a team may lack a permission that the default ServiceAccount of the Namespace has, such as that for cloud
objects. The role `edit` lets the member act as that account, so `--as` is then enough. Any other change needs an
administrator.
"""

from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.published_settings import read_published_settings
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, if_readable
from hooks.kube.responses import json_body
from hooks.kube.transport import JSON

_RULES_REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews"
_KUBECTL_VERBS = {"annotate": "patch", "label": "patch", "patch": "patch", "delete": "delete"}
_PATCHING_COMMANDS = ("confirm", "reconcile", "resume", "suspend", "undelete")


class Write(NamedTuple):
    """A request that changes an object. `resource` is the kind in lower case, with its group as kubectl takes it."""

    verb: str
    resource: str
    namespace: str


def write_of(command: Sequence[str]) -> Write | None:
    """Returns the change that an advised command makes, or None if it only reads or is not known."""
    namespace = next((value for flag, value in pairwise(command) if flag == "-n"), "")
    match command:
        case ("kubectl", "aruba", name, target, *_) if name in _PATCHING_COMMANDS:
            kind = target.partition("/")[0].removesuffix(f".{GROUP}")
            return Write("patch", f"{kind}.{GROUP}", namespace)
        case ("kubectl", "create", "namespace", *_):
            return Write("create", "namespace", "")
        case ("kubectl", name, target, *_) if name in _KUBECTL_VERBS:
            return Write(_KUBECTL_VERBS[name], target.partition("/")[0], namespace)
    return None


class TeamPermissions(NamedTuple):
    """What the user and the default ServiceAccount may do in one Namespace."""

    namespace: str
    resources: ApiResources
    user_rules: Sequence[Raw]
    account: str
    """The name of the ServiceAccount for `--as`."""
    account_rules: Sequence[Raw]
    """Empty if the user may not act as that account."""

    def forbids(self, write: Write) -> bool:
        """Whether the user certainly lacks the permission. The rules of other Namespaces are not known."""
        resource = self._find(write)
        if resource is None or (resource.namespaced and write.namespace != self.namespace):
            return False
        return not _allows(self.user_rules, write, resource)

    def account_allows(self, write: Write) -> bool:
        resource = self._find(write)
        if resource is None or write.namespace != self.namespace:
            return False
        return _allows(self.account_rules, write, resource)

    def _find(self, write: Write) -> ApiResource | None:
        kind, _, group = write.resource.partition(".")
        return next((item for item in self.resources if (item.kind.lower(), item.group) == (kind, group)), None)


async def read_team_permissions(cluster: CommandClient, namespace: str) -> TeamPermissions | None:
    """Returns None if the installation has no teams, or if the API server cannot list the user's permissions."""
    published = await read_published_settings(cluster) if namespace else None
    name = dig(published, "COMPONENT_DEFAULT_SERVICE_ACCOUNT")
    user_rules = await _read_rules(cluster, namespace) if name else None
    if user_rules is None:
        return None
    resources = await if_readable(cluster.resources(fresh=True))
    if resources is None:
        return None
    account = f"system:serviceaccount:{namespace}:{name}"
    account_rules = await _read_rules(cluster, namespace, account)
    return TeamPermissions(namespace, resources, user_rules, account, account_rules or ())


async def explain_refusal(cluster: CommandClient, write: Write, failure: KubeFailure) -> str:
    """Returns the text of a failed write. If a permission is missing, it also says who can run the command."""
    if failure.code != 403:
        return failure.text
    permissions = await read_team_permissions(cluster, write.namespace)
    if permissions is None or not permissions.forbids(write):
        return failure.text
    if permissions.account_allows(write):
        step = f"To use the permission of the team's ServiceAccount, add --as={permissions.account}"
    else:
        step = "Ask a cluster administrator to run this command"
    return f"you have no permission to {write.verb} it. {step}"


async def _read_rules(cluster: CommandClient, namespace: str, account: str = "") -> list[Raw] | None:
    """Returns the rules of the user or of an account, or None if they are not known completely."""
    review = {
        "apiVersion": "authorization.k8s.io/v1",
        "kind": "SelfSubjectRulesReview",
        "spec": {"namespace": namespace},
    }
    headers = {"Impersonate-User": account} if account else None
    response = await if_readable(cluster.send("POST", _RULES_REVIEWS, content=review, media=JSON, headers=headers))
    status = None if response is None else json_body(response).get("status")
    if not isinstance(status, dict) or status.get("incomplete"):
        return None
    return list(status.get("resourceRules") or ())


def _allows(rules: Sequence[Raw], write: Write, resource: ApiResource) -> bool:
    """A rule for single objects counts too, so that no command is called forbidden that may work."""
    wanted = {"verbs": write.verb, "apiGroups": resource.group, "resources": resource.plural}
    return any(all({value, "*"} & set(rule.get(field) or ()) for field, value in wanted.items()) for rule in rules)
