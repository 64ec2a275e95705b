"""Checks that a patch applies only to an unchanged object, on the simulated API server and on the real one."""

from __future__ import annotations

from hooks.aruba.model.phases import API_VERSION, GROUP, VERSION
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.fencing import patch_if_fresh
from hooks.common.webhook_api.requests import Parent
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds
from tests.support.manifests import vpc

FORGED_METADATA = (
    {"uid": "00000000-0000-4000-8000-000000000000"},
    {"resourceVersion": ""},
    {"resourceVersion": "1"},
    {"generation": 7},
    {"annotations": {}},
    {"annotations": {"example.com/stays": "yes"}},
    {"labels": {"example.com/invented": "true"}},
    {"finalizers": ["example.com/invented"]},
    {"deletionTimestamp": "2026-07-01T08:00:00Z"},
)


async def check_conditional_patch(client: AsyncClient, clock: Clock) -> None:
    """Checks that a patch based on a forged object fails, and that one based on the live object takes one request."""
    verbs: list[str] = []
    kube = OwnKinds(KubeClient(client, clock, "test", lambda verb, *_: verbs.append(verb)), GROUP, VERSION)
    item, path = vpc(), f"/apis/{API_VERSION}/namespaces/default/vpcs"
    item["metadata"] = {"name": "compared", "annotations": {"example.com/stays": "yes", "example.com/goes": "yes"}}
    raw = (await client.post(path, json=item)).raise_for_status().json()

    async def patch(parent: dict, **annotations: str | None) -> object:
        named = {f"example.com/{key}": value for key, value in annotations.items()}
        return await patch_if_fresh(kube, "vpcs", Parent.model_validate(parent), named, {"linked": "true"})

    try:
        forgeries = [{**raw, "metadata": raw["metadata"] | part} for part in FORGED_METADATA]
        forgeries += [{**raw, "spec": raw["spec"] | {"tenant": "t-200"}}]
        for forged in forgeries:
            assert isinstance(await patch(forged, new="x"), Stale), forged
        for forged in ({**raw, "spec": {}}, {**raw, "status": {"phase": "Active"}}):
            assert not isinstance(await patch(forged, new="x"), dict), forged
        assert (await client.get(f"{path}/compared")).json() == raw

        verbs.clear()
        patched = await patch(raw, goes=None, new="<città>")
        assert isinstance(patched, dict)
        assert verbs == ["PATCH"]
        assert patched["metadata"]["annotations"] == {"example.com/stays": "yes", "example.com/new": "<città>"}
        assert patched["metadata"]["labels"] == {"linked": "true"}
        # The real API server compares texts with their escapes, so this one needs the read.
        assert isinstance(await patch(patched, new=None), dict)
    finally:
        await client.delete(f"{path}/compared")
