"""Follows the URL in a controller to the Service and the workload of the webhooks."""

import re
from typing import Any, NamedTuple

from hooks.cli.installation.workloads import Workload
from hooks.common.http import URL, InvalidURL
from hooks.common.kube_types.objects import Raw, dict_at, dig

_SERVICE_HOST = re.compile(r"([a-z0-9][-a-z0-9]*)\.([a-z0-9][-a-z0-9]*)\.svc(\.[-a-z0-9.]+)?")


class ServiceAddress(NamedTuple):
    """The Service in a webhook's URL."""

    namespace: str
    name: str
    port: int
    scheme: str

    @property
    def path(self) -> str:
        return f"{self.namespace}/{self.name}"

    @property
    def api_path(self) -> str:
        return f"/api/v1/namespaces/{self.namespace}/services/{self.name}"

    @property
    def proxy_path(self) -> str:
        """Path of the Service in the API server's proxy."""
        scheme = "https:" if self.scheme == "https" else ""
        return f"/api/v1/namespaces/{self.namespace}/services/{scheme}{self.name}:{self.port}/proxy"


def webhook_url(hook: Any) -> str:
    """Returns the URL of a webhook, given as `url` or as `service` and `path`, without its query."""
    webhook = dig(hook, "webhook")
    service = dig(webhook, "service")
    if not isinstance(service, dict):
        return str(dig(webhook, "url") or "").partition("?")[0]
    scheme, port = service.get("protocol") or "http", service.get("port") or 80
    path = str(dig(webhook, "path") or "")
    return f"{scheme}://{service.get('name')}.{service.get('namespace')}.svc:{port}/{path.removeprefix('/')}"


def parse_service_url(base_url: str) -> ServiceAddress | None:
    """Returns the Service that a base URL names, or None for any other host."""
    try:
        url = URL(base_url)
    except InvalidURL:
        return None
    match = _SERVICE_HOST.fullmatch(url.host)
    if match is None:
        return None
    return ServiceAddress(match[2], match[1], url.port or (443 if url.scheme == "https" else 80), url.scheme)


def called_service(controller: Raw) -> ServiceAddress | None:
    """Returns the Service that a controller calls, or None if it calls another host."""
    return parse_service_url(webhook_url(dig(controller, "spec", "hooks", "sync")))


def find_selected_workload(service: Raw, address: ServiceAddress, workloads: list[Workload]) -> Workload | None:
    """Returns the workload whose Pods a Service selects."""
    selector = dict_at(service, "spec", "selector")
    if not selector:
        return None
    candidates = (workload for workload in workloads if workload.namespace == address.namespace)
    return next((workload for workload in candidates if selector.items() <= workload.labels.items()), None)


def belongs_to_webhooks(item: Raw) -> bool:
    """Whether an object of a chart has the label of the webhooks."""
    return bool(dig(item, "metadata", "labels", "app.kubernetes.io/component") == "hooks")
