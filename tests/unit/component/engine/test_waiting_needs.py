"""Which dropped objects are kept for a Component whose release is held back."""

from __future__ import annotations

from base64 import b64encode
from datetime import UTC, datetime, timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.pruning.waiting_needs import DroppedGroup, HeldComponent, find_needed, find_words
from hooks.component.model.keys import component_key

NOW = datetime(2026, 7, 1, tzinfo=UTC)
SETTINGS, OTHER = (Key("", "ConfigMap", "shop", name) for name in ("shared.v1", "other"))
SERVICE, WORKLOAD = Key("", "Service", "shop", "cache"), Key("apps", "Deployment", "shop", "shared")
BINDING = Key("rbac.authorization.k8s.io", "RoleBinding", "shop", "readers")
HELD = HeldComponent(component_key("shop", "shop"), {"shop"}, {"shared", "v1"}, added=(), changed_at=NOW)
EARLIER = HELD._replace(changed_at=NOW - timedelta(minutes=5))
NEW = HELD._replace(namespaces=set(), words=set(), added={"Rollout/0123"})


def needed(held, *dropped, live=None):
    return find_needed(DroppedGroup(NOW, {key: [key] for key in dropped}), held, live or {})


@pytest.mark.parametrize(
    ("held", "dropped", "expected"),
    [
        pytest.param(EARLIER, (SETTINGS, OTHER, WORKLOAD), {SETTINGS}, id="named"),
        pytest.param(EARLIER._replace(words=None), (OTHER,), {OTHER}, id="unreadable"),
        pytest.param(HELD, (SERVICE, WORKLOAD, OTHER), {SERVICE, WORKLOAD, OTHER}, id="used without its name"),
        pytest.param(HELD, (SERVICE, OTHER), {SERVICE}, id="a Service needs no ConfigMap"),
        pytest.param(HELD._replace(is_leaving=True), (SERVICE, SETTINGS, OTHER), {SETTINGS}, id="a pending rename"),
        pytest.param(EARLIER, (SERVICE,), set(), id="a later commit"),
        pytest.param(HELD, (SERVICE._replace(namespace="other"),), set(), id="another Namespace"),
        pytest.param(HELD, (Key("", "ResourceQuota", "shop", "limits"),), set(), id="an admission rule"),
        pytest.param(NEW, (WORKLOAD, OTHER), {WORKLOAD, OTHER}, id="a possible predecessor"),
        pytest.param(NEW._replace(added=None), (WORKLOAD,), {WORKLOAD}, id="unknown manifests"),
        pytest.param(NEW._replace(added={"Secret/0123"}), (WORKLOAD, SERVICE), set(), id="no successor"),
        pytest.param(NEW, (OTHER,), set(), id="nothing runs yet"),
    ],
)
def test_what_is_kept(held, dropped, expected):
    assert needed(held, *dropped) == expected


@pytest.mark.parametrize(("kind", "expected"), [("ServiceAccount", {BINDING}), ("User", set())])
def test_only_the_permissions_of_programs_are_kept(kind, expected):
    assert needed(HELD, BINDING, live={BINDING: {"subjects": [{"kind": kind, "name": "alice"}]}}) == expected


def test_a_removed_child_is_kept_for_an_object_below_it():
    child = component_key("shop", "old")
    assert find_needed(DroppedGroup(NOW, {child: [child, SETTINGS]}), EARLIER, {}) == {child}


def test_a_host_name_in_a_secret_counts():
    url = b64encode(b"redis://cache.shop.svc:6379").decode()
    assert "cache" in find_words([{"apiVersion": "v1", "kind": "Secret", "metadata": {}, "data": {"url": url}}])
