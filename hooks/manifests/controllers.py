"""Builds the controllers that make Metacontroller call the webhooks.

Called for the generated manifests, and by local mode with its own base URL. Never change the names of the controllers:
finalizers contain them.
"""

from typing import Any, NamedTuple

from hooks.common.webhook_api.controller import DECORATED
from hooks.manifests.names import Decorator, OperatorNames

WEBHOOK_TIMEOUT = 30
"""Seconds that Metacontroller waits for sync and finalize. A pass must end earlier."""
CUSTOMIZE_TIMEOUT = 5
"""Seconds that Metacontroller waits for customize, which reads at most the list of kinds."""
DAY = 86_400
RESYNC_PERIOD = 300
"""Seconds between two syncs of an object if neither a watch event nor `resyncAfterSeconds` triggers one earlier."""


class SecretLocation(NamedTuple):
    """Refers to a key in a Secret."""

    namespace: str
    name: str
    key: str = ""


class WebhookAuth(NamedTuple):
    """Configures how Metacontroller and the webhooks authenticate each other.

    `ca` is PEM text in the CompositeController: a reference to a Secret would make Metacontroller watch all Secrets.
    Metacontroller reads tokens and certificates only once. `edition` is any text; a change makes it read them again.
    """

    ca: str = ""
    bearer: SecretLocation | None = None
    client: SecretLocation | None = None
    """Secret with Metacontroller's client certificate, `tls.crt` and `tls.key`."""
    edition: str = ""

    @property
    def query(self) -> str:
        return f"?edition={self.edition}" if self.edition else ""


NO_AUTH = WebhookAuth()


def all_controllers(
    names: OperatorNames, resync_period: int = RESYNC_PERIOD, auth: WebhookAuth = NO_AUTH
) -> list[dict[str, Any]]:
    """Returns the CompositeControllers and the DecoratorControllers. The former tell the webhooks about the latter."""
    composites = composite_controllers(names, resync_period=resync_period, auth=auth)
    for controller in composites if names.decorated else ():
        controller["metadata"]["annotations"] = {DECORATED: ",".join(names.decorated)}
        # This is the default. But only a change of the spec makes a running Metacontroller send the annotation, and
        # drop the watches of the earlier rules.
        webhook = controller["spec"]["hooks"]["customize"]["webhook"]
        webhook["responseUnMarshallMode"] = "strict"
        if names.detected:  # so the spec also changes when these kinds are installed or removed
            query = f"?detected={','.join(sorted(names.detected))}{auth.query.replace('?', '&')}"
            webhook["url"] = webhook["url"].removesuffix(auth.query) + query
    return [*composites, *(decorator_controller(names, decorator, auth) for decorator in names.decorators)]


def decorator_controller(names: OperatorNames, decorator: Decorator, auth: WebhookAuth = NO_AUTH) -> dict[str, Any]:
    """Returns a DecoratorController without the hook `finalize`, so that the objects get no finalizer."""
    resources: list[dict[str, Any]] = []
    for kind in decorator.kinds:
        selector = {"labelSelector": {"matchExpressions": [{"key": kind.label, "operator": "Exists"}]}}
        resources.append({"apiVersion": kind.api_version, "resource": kind.plural} | (selector if kind.label else {}))
    url = f"{names.base_url}/v2/{decorator.plural}/wake{auth.query}"
    return {
        "apiVersion": "metacontroller.k8s.io/v1alpha1",
        "kind": "DecoratorController",
        "metadata": {"name": f"{decorator.name}.{names.group}"},
        "spec": {"resources": resources, "hooks": {"sync": _webhook(url, WEBHOOK_TIMEOUT, auth)}},
    }


def composite_controllers(
    names: OperatorNames, resync_period: int = RESYNC_PERIOD, auth: WebhookAuth = NO_AUTH
) -> list[dict[str, Any]]:
    """Returns one CompositeController for each kind. `resync_period` is in seconds."""
    return [_controller(names, plural, resync_period, auth) for plural in names.plurals]


def _controller(names: OperatorNames, plural: str, resync_period: int, auth: WebhookAuth) -> dict[str, Any]:
    timeouts = {"sync": WEBHOOK_TIMEOUT, "finalize": WEBHOOK_TIMEOUT, "customize": CUSTOMIZE_TIMEOUT}
    group, version, base_url = names.group, names.version, names.base_url
    parent: dict[str, Any] = {"apiVersion": f"{group}/{version}", "resource": plural}
    if names.ignore_status_changes:
        parent["ignoreStatusChanges"] = True
    return {
        "apiVersion": "metacontroller.k8s.io/v1alpha1",
        "kind": "CompositeController",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {
            "generateSelector": True,
            "resyncPeriodSeconds": DAY if plural in names.own_interval else resync_period,
            "parentResource": parent,
            "hooks": {
                name: _webhook(f"{base_url}/v2/{plural}/{name}{auth.query}", timeout, auth)
                for name, timeout in timeouts.items()
                if name != "finalize" or plural not in names.without_finalizer
            },
        },
    }


def _webhook(url: str, timeout: int, auth: WebhookAuth) -> dict[str, Any]:
    """Returns one webhook. It needs an explicit version, because Metacontroller's default is v1."""
    settings: dict[str, Any] = {"url": url, "timeout": f"{timeout}s"}
    if auth.ca:
        settings["caBundle"] = {"inline": auth.ca}
    if auth.bearer is not None:
        settings["authorization"] = {"type": "Bearer", "secretRef": auth.bearer._asdict()}
    if auth.client is not None:
        settings["clientTLS"] = {"secretRef": {"name": auth.client.name, "namespace": auth.client.namespace}}
    return {"version": "v2", "webhook": settings}
