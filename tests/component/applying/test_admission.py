"""Nothing fails without a change, even if admission has changed an immutable field at the creation of an object."""

from __future__ import annotations

import json

import pytest

from hooks.kube.interface import ABSENT_VERSION
from tests.support.component.scenarios_admission import LABEL, admit, reapply_keeps_admitted_values
from tests.support.faults import KUBE_FOR_HOOKS, inject


async def change_new_objects(app, scope, receive, send) -> None:
    """Does what a mutating webhook for CREATE does. The simulated API server has no admission."""
    body = (await receive())["body"]
    item = json.loads(body)
    meta = item.get("metadata", {}) if isinstance(item, dict) else {}
    creates = scope["method"] == "POST" or meta.get("resourceVersion") == ABSENT_VERSION
    if creates and LABEL in (meta.get("labels") or {}):
        body = json.dumps(admit(item)).encode()

    async def receive_changed():
        return {"type": "http.request", "body": body}

    await app(scope, receive_changed, send)


@pytest.mark.parametrize("policy", [pytest.param("SsaOverride", marks=pytest.mark.quick), "Replace"])
async def test_a_reapply_keeps_what_admission_has_changed_in_immutable_fields(cluster, user, policy) -> None:
    inject(cluster.net, KUBE_FOR_HOOKS, change_new_objects, lambda scope: scope["method"] in ("POST", "PATCH"))
    kinds = ("Job", "StatefulSet", "RoleBinding")  # only a real API server has immutable ConfigMaps
    await reapply_keeps_admitted_values(user, "app", policy, kinds)
    assert "Edited in the cluster" not in await user.message()
