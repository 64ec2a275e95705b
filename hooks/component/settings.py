"""The settings of the Component operator. Its environment variables begin with `COMPONENT_`."""

from dataclasses import dataclass, field
from typing import ClassVar

from hooks.common.settings import CommonSettings
from hooks.common.settings.base import parsed_by
from hooks.common.settings.parsers import count, flag, one_of, url
from hooks.component.model.names import OBJECT_NAME
from hooks.component.names import NAMESPACE
from hooks.component.sources.untrusted_http import ANY_URL, AllowedUrls, is_url

MAX_RENDER_TIMEOUT = 18
"""Seconds. A render and its second attempt must fit into one pass, which has 22 seconds."""


def _parse_name(raw: str) -> str:
    if not OBJECT_NAME.fullmatch(raw):
        raise ValueError("expected a name such as deployer")
    return raw


def _parse_resources(raw: str) -> tuple[str, ...]:
    found = tuple(raw.replace(",", " ").split())
    if not all(map(OBJECT_NAME.fullmatch, found)):
        raise ValueError("expected resources such as configmaps,ingresses.networking.k8s.io")
    return found


def _parse_http_sources(raw: str) -> AllowedUrls:
    entries = tuple(raw.replace(",", " ").split())
    if entries in (ANY_URL, ("none",)):
        return ANY_URL if entries == ANY_URL else ()
    if not entries or not all(map(is_url, entries)):
        raise ValueError("expected any, none, or URLs such as https://host.example/path")
    return tuple(map(url, entries))


def _parse_exact_url(raw: str) -> str:
    url(raw)
    return raw


@dataclass(frozen=True, kw_only=True)
class Settings(CommonSettings):
    """The settings that all operators have, and those of this one."""

    PREFIX: ClassVar[str] = "COMPONENT_"

    mode: str = field(default="manage", metadata=parsed_by(one_of("manage", "observe"), protects=True))
    """With `observe`, the operator writes no dependents. It only reports what it would do."""
    default_service_account: str = field(default="", metadata=parsed_by(_parse_name))
    """The ServiceAccount for Components without `spec.serviceAccountName`. If empty, they get the operator's rights."""
    remote_clusters: bool = field(default=True, metadata=parsed_by(flag, protects=True))
    """Whether Components and their templates may use kubeconfigs."""
    prune: str = field(
        default="", metadata=parsed_by(one_of("automatic", "confirm-data", "confirm-deletion"), protects=True)
    )
    """The default of a Component's annotation `prune`. If empty, data whose manifest is removed waits for a
    confirmation, unless it has a consent in advance."""
    watched: tuple[str, ...] = field(default=(), metadata=parsed_by(_parse_resources))
    """Resources whose changes start a pass of their Component, in addition to workloads."""
    events: str = field(default="changes", metadata=parsed_by(one_of("all", "changes")))
    """With `all`, each step of a Component gets an Event and a notification, and each write to an object an Event."""
    events_address: str = field(default="", metadata=parsed_by(_parse_exact_url))
    """URL of the Flux notification controller. If empty, the operator sends no notifications."""
    cross_namespace_dependencies: bool = field(default=True, metadata=parsed_by(flag, protects=True))
    """Whether a Component may depend on one in another Namespace, and so delay its deletion."""
    http_sources: AllowedUrls = field(default=ANY_URL, metadata=parsed_by(_parse_http_sources, protects=True))
    """Where an `httpRepository` and its redirects may lead: `any`, `none`, or URLs with all that is below them."""
    artifact_servers: AllowedUrls = field(default=ANY_URL, metadata=parsed_by(_parse_http_sources, protects=True))
    """Where the artifacts of Flux may be: `any`, `none`, or the URLs of the source controller."""
    render_workers: int = field(default=2, metadata=parsed_by(count(64)))
    """How many processes may render at the same time. A change needs a restart."""
    render_timeout: int = field(default=10, metadata=parsed_by(count(MAX_RENDER_TIMEOUT)))
    """Seconds for one render. A change needs a restart."""
    namespace: str = field(default=NAMESPACE, metadata=parsed_by(str))
    """Where the hooks keep the key for random functions. A change needs a restart."""
