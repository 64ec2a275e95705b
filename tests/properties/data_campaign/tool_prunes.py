"""A last episode in which a tool deletes the objects. No data may be destroyed before the answer."""

from __future__ import annotations

import os
from contextlib import redirect_stderr, redirect_stdout, suppress
from io import StringIO
from tempfile import TemporaryDirectory
from unittest.mock import patch

from hooks.cli.objects.object_client import CommandError
from tests.properties.data_campaign import situations
from tests.properties.data_campaign.expectations import Removal
from tests.properties.data_campaign.harness import BEYOND_DELETION_DELAY, DataHarness
from tests.properties.data_campaign.removals import find_leftover, set_expectations
from tests.properties.data_campaign.repository import DATA_KINDS, Change
from tests.support.checks import condition
from tests.support.cloud_commands import run_command
from tests.support.component.user import User

TOOL_MARKS = (
    {"labels": {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"}},
    {"annotations": {"argocd.argoproj.io/tracking-id": "shop:"}},
    {"annotations": {"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "shop"}},
    {"labels": {"applyset.kubernetes.io/part-of": "applyset-shop-v1"}},
    None,  # only the field manager shows the tool
)


async def prune_by_tool(harness: DataHarness) -> None:
    git, cluster, prune = harness.git, harness.cluster, await situations.prepare(harness)
    mark = harness.rng.choice(TOOL_MARKS)
    harness.log(f"a tool has applied all objects: {mark}")
    for entry in git.managed():
        if mark:
            await cluster.patch(cluster.url(git.manifest(entry)), {"metadata": mark})
        else:
            await User(cluster.system.kube, cluster.system.clock, manager="Terraform").apply(git.manifest(entry))
    removal = Removal(git, prune.objects, at_once=not prune.seconds)
    _expect_only_consented_losses(harness, removal)
    async with cluster.with_faults(harness.rng.choice((10.0, 40.0))):
        if prune.with_namespace:
            await cluster.delete_namespace(git.namespace)
        else:
            await harness.send([Change(git.manifest(entry), after=None) for entry in prune.objects], prune.seconds)
    await harness.wait_and_check()
    set_expectations(harness, removal)

    async def answer_and_find_problem() -> str | None:
        await _answer(harness)
        return await find_leftover(harness, removal)

    await harness.until(answer_and_find_problem)
    await harness.wait_and_check(BEYOND_DELETION_DELAY)


def _expect_only_consented_losses(harness: DataHarness, removal: Removal) -> None:
    for entry in harness.git:
        has_consent = any(map(removal.is_confirmed, (entry, *harness.git.owners(entry))))
        is_unconfirmed = entry.kind in DATA_KINDS and not has_consent
        if reason := removal.reason_to_stay(entry) or (is_unconfirmed and "nobody has answered"):
            harness.observer.record_reason_to_stay(entry, reason)
        else:
            harness.observer.allow_deletion(entry)


async def _answer(harness: DataHarness) -> None:
    objects = (await harness.cluster.objects()).values()
    if not any(condition(live, "Ready").get("reason") == "ConfirmationRequired" for live in objects):
        return
    output = StringIO()
    with TemporaryDirectory() as journals, patch.dict(os.environ, XDG_STATE_HOME=journals):
        with redirect_stdout(output), redirect_stderr(output), suppress(CommandError):  # an obstacle comes first
            await run_command(harness.cluster.system, f"confirm --all --yes -n {harness.git.namespace}")
    harness.log(f"the user confirms: {output.getvalue()}")
    await harness.wait_and_check(BEYOND_DELETION_DELAY)
