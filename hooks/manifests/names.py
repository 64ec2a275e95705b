"""Names of an operator's installation. `controllers` and `rbac` build their manifests with them."""

from typing import NamedTuple


class DecoratedKind(NamedTuple):
    api_version: str
    plural: str
    label: str = ""
    """If set, only objects with this label are reported."""


class Decorator(NamedTuple):
    """A DecoratorController that reports the changes of objects to the webhook `wake` of the kind `plural`."""

    name: str
    plural: str
    kinds: tuple[DecoratedKind, ...]


class OperatorNames(NamedTuple):
    """API group, version and plurals of the kinds, and names of the installed objects."""

    group: str
    version: str
    plurals: tuple[str, ...]
    namespace: str
    service_account: str
    """ServiceAccount of the webhooks, and the name of its ClusterRole."""
    metacontroller_role: str
    """ClusterRole with the permissions that Metacontroller needs for these kinds."""
    base_url: str
    """URL at which Metacontroller calls the webhooks, without a final slash."""
    ignore_status_changes: bool = False
    """Whether a change of only the status triggers no pass. For operators whose passes read the live object.

    The Aruba operator leaves this off. It answers a stale call with a 429, and relies on the event of the newer status
    to start the next pass.
    """
    own_interval: tuple[str, ...] = ()
    """Plurals whose objects choose their own interval, which a periodic resync would shorten.

    Without a short resync, these objects recover more slowly after an outage of the webhooks (mc §3.8).
    """
    without_finalizer: tuple[str, ...] = ()
    """Plurals whose deletion needs no work, so they have no webhook `finalize`."""
    created: tuple[str, ...] = ()
    """Plurals whose objects the webhooks create."""
    decorators: tuple[Decorator, ...] = ()
    decorated: tuple[str, ...] = ()
    """Plurals whose changes start the right passes without related rules, if the decorators are installed."""
    detected: tuple[str, ...] = ()
    """The decorated plurals that only some clusters have."""

    @property
    def aggregate_label(self) -> str:
        """Label of the ClusterRoles that can be aggregated into Metacontroller's ClusterRole."""
        return f"rbac.{self.group}/aggregate-to-metacontroller"
