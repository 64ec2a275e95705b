"""Evaluates the ingress rules of NetworkPolicies for one TCP connection between two Pods. No I/O.

A result of None means that it depends on something unknown: a Pod's address, or labels that could not be read.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from hooks.common.kube_types.labels import requirements_of
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.manifests.flux_policy import NAMESPACE_LABEL

Labels = Mapping[str, str]


class Connection(NamedTuple):
    client_namespace: str
    client_namespace_labels: Labels | None
    """None if the Namespace could not be read."""
    client_labels: Labels
    server_namespace: str
    port: int
    port_name: str


def isolates(policy: Raw, labels: Labels) -> bool:
    """Whether a policy restricts the ingress of the Pods with these labels in its Namespace."""
    spec = dict_at(policy, "spec")
    return "Ingress" in (spec.get("policyTypes") or ["Ingress"]) and selects(dict_at(spec, "podSelector"), labels)


def admits(policies: Iterable[Raw], connection: Connection) -> bool | None:
    """Whether one of the policies that isolate the server admits the connection."""
    rules = (rule for policy in policies for rule in dict_at(policy, "spec").get("ingress") or ())
    return _any_of(_rule_admits(rule, connection) for rule in rules)


def selects(selector: Raw, labels: Labels) -> bool:
    return all(requirement.is_met(labels) for requirement in requirements_of(selector))


def _rule_admits(rule: Raw, connection: Connection) -> bool | None:
    """A rule without ports applies to all ports, and a rule without peers admits everybody."""
    if rule.get("ports") and not any(_has_port(entry, connection) for entry in rule["ports"]):
        return False
    if not rule.get("from"):
        return True
    return _any_of(_is_client(peer, connection) for peer in rule["from"])


def _has_port(entry: Raw, connection: Connection) -> bool:
    if entry.get("protocol", "TCP") != "TCP":
        return False
    port = entry.get("port")
    if isinstance(port, int):
        return connection.port in range(port, entry.get("endPort", port) + 1)
    return port in (None, connection.port_name)


def _is_client(peer: Raw, connection: Connection) -> bool | None:
    if "ipBlock" in peer:
        return None
    if not selects(dict_at(peer, "podSelector"), connection.client_labels):
        return False
    selector = peer.get("namespaceSelector")
    if selector is None:
        return connection.client_namespace == connection.server_namespace
    if connection.client_namespace_labels is not None:
        return selects(selector, connection.client_namespace_labels)
    return _selects_by_name(selector, connection.client_namespace)


def _selects_by_name(selector: Raw, namespace: str) -> bool | None:
    """Evaluates a selector with the one label that every Namespace has."""
    requirements = requirements_of(selector)
    decidable = [requirement for requirement in requirements if requirement.key == NAMESPACE_LABEL]
    if not all(requirement.is_met({NAMESPACE_LABEL: namespace}) for requirement in decidable):
        return False
    return True if decidable == requirements else None


def _any_of(results: Iterable[bool | None]) -> bool | None:
    found = set(results)
    if True in found:
        return True
    return None if None in found else False
