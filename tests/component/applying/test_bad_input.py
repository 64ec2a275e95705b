"""Tests invalid manifests: the status names the object, existing objects are kept, and a correction is enough."""

from __future__ import annotations

import pytest

from tests.support.component.user import blueprint, config_map, crd_manifest, custom_object

_BAD_DEPLOYMENT = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: bad}\nspec: {replicas: many}\n"
BAD_MANIFESTS = {  # each case has a manifest and a part of its message
    "broken YAML": (
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: bad\ndata: {a: b}\n",
        "0.yaml, document 1, near line 3",
    ),
    "unknown kind": (
        "apiVersion: v1\nkind: Configmap\nmetadata: {name: bad}\n",
        "Configmap bad: the cluster has no Configmap in apiVersion v1. Correct apiVersion and kind",
    ),
    "wrong value of an annotation": (
        config_map("bad", adoption_policy="sometimes"),
        'adoption-policy is "sometimes": expected one of never, if-unowned, always',
    ),
    "two objects of one name": (
        config_map("bad") + "---\n" + config_map("bad"),
        "ConfigMap default/bad is a duplicate object, 2 times in the manifests: remove or rename all but one",
    ),
    "an instance before its CRD": (
        crd_manifest("x.io", apply_order=5) + "---\n" + custom_object("x.io", "bad"),
        "Widget default/bad cannot exist without CustomResourceDefinition widgets.x.io, but would be applied before it",
    ),
    "refused by the API server": (
        _BAD_DEPLOYMENT,
        "Cannot create Deployment default/bad: the Kubernetes API answered 500: failed to create typed patch object",
    ),
    "invalid for the API server": (
        config_map("Bad_Name"),
        "Cannot create ConfigMap default/Bad_Name: the Kubernetes API answered 422",
    ),
    "missing Namespace": (
        config_map("bad", namespace="nowhere"),
        "Cannot create ConfigMap nowhere/bad: Namespace nowhere does not exist, and spec.missingNamespacesPolicy",
    ),
}


@pytest.mark.parametrize("name", BAD_MANIFESTS)
async def test_a_bad_manifest_is_reported_and_changes_nothing_until_it_is_corrected(user, name) -> None:
    bad, message = BAD_MANIFESTS[name]
    await user.install(config_map("existing"), config_map("dropped"), missingNamespacesPolicy="DoNotCreate")
    before = await user.live("ConfigMap", "existing")
    changed = config_map("existing", text="new", apply_order=10)  # in a later wave than the bad manifest
    await user.apply(blueprint("app", bad, changed))
    await user.until_state("Error/Error", "app", message)  # state/reason
    await user.clock.sleep(10)
    assert await user.live("ConfigMap", "existing") == before
    assert await user.get("ConfigMap", "dropped")
    assert await user.get("ConfigMap", "bad") is None

    await user.apply(blueprint("app", config_map("good"), changed))
    await user.until_state("Ready", "app", within=5)
    assert (await user.live("ConfigMap", "existing"))["data"] == {"text": "new"}
    assert await user.get("ConfigMap", "dropped") is None
