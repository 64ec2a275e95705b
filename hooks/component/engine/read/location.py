"""Detects that a Component's target cluster has changed, so that a new kubeconfig does not silently orphan objects.

The status records the cluster, and a person must confirm a move. Otherwise a wrong Secret would install everything
again in another cluster, and a deletion would find nothing there and succeed.
"""

from typing import NamedTuple

from hooks.common.advice import Message
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.messages import explain
from hooks.component.model.names import CLUSTER, LOCAL


class ClusterLocation(NamedTuple):
    server: str
    """The URL of the API server, or `LOCAL`."""
    cluster_id: str
    """The UID of the Namespace kube-system; empty if it may not be read."""
    secret: str = ""
    """NAME/UID of the Secret with the kubeconfig, if `clusterGoesWithSecret` is set."""


def has_moved(component: Component, location: ClusterLocation) -> bool:
    """Says whether the objects are in another cluster. A new address alone is no move, nor is a rebuilt cluster."""
    status = component.status
    has_objects = bool(status.inventory or component.hooks)
    return has_objects and status.cluster not in (None, location.server) and status.clusterID != location.cluster_id


def is_cluster_secret(component: Component, name: str) -> bool:
    """Says whether the objects were applied with this Secret. A missing Secret after a typo proves nothing."""
    status = component.status
    return status.cluster != LOCAL and (status.clusterSecret or name).partition("/")[0] == name


def check_move(component: Component, location: ClusterLocation) -> Message | None:
    """Says what the user must do, unless an annotation confirms the new cluster, or the old one is gone."""
    old_secret = component.status.clusterSecret
    if old_secret and old_secret != location.secret and is_cluster_secret(component, location.secret.partition("/")[0]):
        return None
    if component.annotations.get(CLUSTER) == location.server:
        return None
    return explain(
        f"the objects are in cluster {component.status.cluster}, but the spec now points to cluster "
        f"{location.server}: restore spec.kubeConfig and its Secret",
        component.advisor.for_component(remedies.CONFIRM_MOVE, server=location.server),
    )
