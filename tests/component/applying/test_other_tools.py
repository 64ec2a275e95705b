"""Tests that the annotations of Flux, Helm and Argo CD still count, and that other controllers keep their fields."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.model.names import OWNER_ID
from tests.support.component.app import confirm_as_advised, deployment, job
from tests.support.component.helm_releases import HELM_CHART, INSTALLED_CONFIG_MAP, apply_as_helm, release_secret
from tests.support.component.plans import plan
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.runs import with_ttl
from tests.support.component.scenarios_protection import change_manifests, delete_with_blueprint, deploy, live_uid
from tests.support.component.scenarios_transitions import PVC, apply_as_flux, reapply, with_metadata
from tests.support.component.user import User, blueprint, component, config_map, secret
from tests.support.rendering import chart

FLUX, ARGO = "kustomize.toolkit.fluxcd.io", "argocd.argoproj.io"


def with_directive(text: str, directive: str, metadata_field: str = "annotations") -> str:
    """Adds `NAME: VALUE` to the annotations or the labels of a manifest."""
    name, _, value = directive.partition(": ")
    return with_metadata(text, metadata_field, **{name: value})


@pytest.mark.quick
@pytest.mark.prune_automatic
async def test_objects_outlast_the_pruning_and_the_deletion_as_the_annotations_of_other_tools_say(user) -> None:
    cases = {  # the directive, where it is, and whether it keeps the object in a pruning and in a deletion
        "flux": (f"{FLUX}/prune: disabled", "annotations", True, True),
        "flux-label": (f"{FLUX}/prune: Disabled", "labels", True, True),
        "flux-enabled": (f"{FLUX}/prune: enabled", "annotations", False, False),
        "argo-prune": (f"{ARGO}/sync-options: Validate=false, Prune=false", "annotations", True, False),
        "argo-delete": (f"{ARGO}/sync-options: Delete=false", "annotations", False, True),
    }
    pruned, deleted = (
        [with_directive(claim(f"{name}-{end}"), directive, part) for name, (directive, part, *_) in cases.items()]
        for end in "ab"  # the PVCs that end in `a` are pruned, and those in `b` are deleted with the Component
    )
    await apply_as_flux(user, *pruned, *deleted)  # with Flux's labels and field manager
    await deploy(user, "app", *pruned, *deleted)
    await change_manifests(user, "app", *deleted)
    await delete_with_blueprint(user, "app")
    for name, (_, _, *kept) in cases.items():
        assert [bool(await live_uid(user, PVC, f"{name}-{end}")) for end in "ab"] == kept, name  # no UID: deleted


@pytest.mark.parametrize("policy", ["SsaOverride", "Replace"])
async def test_a_label_against_pruning_that_kubectl_has_added_outlasts_updates(user, policy) -> None:
    await deploy(user, "app", config_map("a"), updatePolicy=policy)
    await user.patch("ConfigMap", "a", {"metadata": {"labels": {f"{FLUX}/prune": "disabled"}}})
    await change_manifests(user, "app", config_map("a", text="new"))
    await delete_with_blueprint(user, "app")
    assert await config_map_text(user, "a") == "new"


async def test_a_key_that_kubectl_has_added_to_a_secret_outlasts_updates(user) -> None:
    await deploy(user, "app", yaml.safe_dump(secret("keys", old="1", edited="1")))
    await user.patch("Secret", "keys", {"data": secret("keys", added="only copy", edited="2")["data"]})
    for value in ("3", "4"):
        await change_manifests(user, "app", yaml.safe_dump(secret("keys", edited=value)))
        assert (await user.live("Secret", "keys"))["data"] == secret("keys", added="only copy", edited=value)["data"]
    await change_manifests(user, "app", yaml.safe_dump(secret("keys")))
    assert list((await user.live("Secret", "keys"))["data"]) == ["added"]


async def test_objects_that_argo_deletes_only_after_a_confirmation_need_a_confirmation_here_too(user) -> None:
    first, second = (
        with_directive(config_map(name), f"{ARGO}/sync-options: Prune=confirm,Delete=confirm") for name in "ab"
    )
    await deploy(user, "app", first, second)
    # `confirm_as_advised` sets the annotation that the message prints. It names an object as KIND/NAMESPACE/NAME@UID.
    await confirm_as_advised(user, await change_manifests(user, "app", second, text="ConfigMap/default/a@"))
    await user.until_gone("ConfigMap", "a")
    await user.delete("Component", "app")
    await confirm_as_advised(user, await user.until_status("Deleting/DeletionBlocked", "ConfigMap/default/b@"))
    await user.until_gone("Component", "app")
    assert not await live_uid(user, "ConfigMap", "b")


async def test_objects_are_skipped_created_once_or_left_to_drift_as_their_annotations_say(user) -> None:
    cases = {  # the directive; then the text after a reapply of an edited object, and after a change of the manifest
        "once": (f"{FLUX}/ssa: IfNotPresent", "edited", "edited"),
        "drifts": ("helm.toolkit.fluxcd.io/driftDetection: disabled", "edited", "two"),
        "plain": (f"{FLUX}/ssa: Override", "one", "two"),
    }
    skipped = (f"{FLUX}/ssa: Ignore", f"{FLUX}/reconcile: disabled", f"{ARGO}/hook: Skip")

    def version(text: str) -> list[str]:
        others = (
            with_directive(config_map(f"skipped-{number}"), directive) for number, directive in enumerate(skipped)
        )
        return [
            *(with_directive(config_map(name, text=text), directive) for name, (directive, *_) in cases.items()),
            *others,
        ]

    await deploy(user, "app", *version("one"))
    for name in cases:
        await user.patch("ConfigMap", name, {"data": {"text": "edited"}})
    await reapply(user, "app")  # sets the annotation reconcile-at, and waits until the Component is Ready again
    reapplied = {name: await config_map_text(user, name) for name in cases}
    await change_manifests(user, "app", *version("two"))
    for name, (_, *texts) in cases.items():
        assert [reapplied[name], await config_map_text(user, name)] == texts, name
    assert not any([await live_uid(user, "ConfigMap", f"skipped-{number}") for number in range(len(skipped))])


async def test_an_object_that_flux_only_creates_is_adopted_with_its_live_content(user) -> None:
    manifest = with_directive(config_map("a", text="initial"), f"{FLUX}/ssa: IfNotPresent")
    await apply_as_flux(user, manifest)
    await user.patch("ConfigMap", "a", {"data": {"text": "filled in"}})
    await deploy(user, "app", manifest)
    assert await config_map_text(user, "a") == "filled in"
    assert OWNER_ID in (await user.live("ConfigMap", "a"))["metadata"]["labels"]


async def test_flux_reconcile_disabled_pauses_a_live_object_and_ssa_merge_keeps_fields_of_kubectl(user) -> None:
    def version(text: str) -> list[str]:
        return [config_map("paused", text=text), with_directive(config_map("merged", text=text), f"{FLUX}/ssa: Merge")]

    await deploy(user, "app", *version("one"))
    await user.patch("ConfigMap", "paused", {"metadata": {"annotations": {f"{FLUX}/reconcile": "disabled"}}})
    await user.patch("ConfigMap", "merged", {"data": {"added": "by hand"}})
    await change_manifests(user, "app", *version("two"))
    assert await config_map_text(user, "paused") == "one"
    assert (await user.live("ConfigMap", "merged"))["data"] == {"text": "two", "added": "by hand"}
    await user.patch("ConfigMap", "paused", {"metadata": {"annotations": {f"{FLUX}/reconcile": None}}})
    await reapply(user, "app")
    assert await config_map_text(user, "paused") == "two"


@pytest.mark.parametrize(("event", "equivalent"), [("PreSync", "spec.argoOrder"), ("PostDelete", "helm.sh/hook")])
async def test_a_hook_of_argo_is_not_run_as_an_ordinary_object(user, event, equivalent) -> None:
    await user.deploy(with_directive(job("clean-up"), f"{ARGO}/hook: {event}"))
    await user.until_status("Error", equivalent)  # the message names the annotation to use instead
    assert not await live_uid(user, "Job", "clean-up")


@pytest.mark.parametrize("policy", ["SsaOverride", "Replace"])
async def test_a_reapply_resets_no_field_that_a_controller_has_filled_in(user, policy) -> None:
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "all"}}
    rules = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]
    await deploy(user, "app", yaml.safe_dump(role | {"rules": []}), updatePolicy=policy)
    await User(user.client, user.clock, manager="clusterrole-aggregation-controller").apply(role | {"rules": rules})
    await reapply(user, "app")
    assert (await user.live("ClusterRole", "all"))["rules"] == rules


async def test_a_takeover_keeps_the_replicas_of_an_autoscaler_and_runs_no_finished_job_again(user, runs) -> None:
    web, finished = deployment("web", ready_after="0s"), with_ttl(job("migrate"), seconds=10)
    files = HELM_CHART | chart(web=web, migrate=finished)  # HELM_CHART has hook Jobs and INSTALLED_CONFIG_MAP
    await apply_as_helm(user, web, INSTALLED_CONFIG_MAP, release_secret(1, "deployed", files))
    autoscaler = User(user.client, user.clock, manager="kube-controller-manager")
    await autoscaler.patch("Deployment", "web", {"spec": {"replicas": 3}})
    await user.install_files(files, values={"n": 1})
    await reapply(user, "app")
    assert (await user.live("Deployment", "web"))["spec"]["replicas"] == 3
    assert runs.take_started() == []  # `runs` records the Jobs and Pods that start


async def test_a_large_number_that_helm_got_as_an_integer_stops_the_takeover_and_the_plan_shows_it(user) -> None:
    files = chart(a=config_map("a", text="{{ .Values.n }}"))
    objects = blueprint("app") | {"spec": {"files": files}}, component("app", values={"n": 21600000})
    await apply_as_helm(
        user, config_map("a", text="21600000"), release_secret(1, "deployed", files, values={"n": 21600000})
    )
    output = await plan(user, *objects)  # the output of the command `plan`
    assert output.says('data.text: "21600000" → 2.16e+07')
    await user.apply(*objects)
    message = await user.until_status("Error/TakeoverBlocked")
    assert output.says(message.split()[-1].rstrip("`"))  # the same confirmation as in the status
    assert await config_map_text(user, "a") == "21600000"


async def test_a_removed_field_and_a_new_object_block_a_takeover_until_the_manifests_match_the_cluster(user) -> None:
    live = with_metadata(config_map("a"), "labels", team="shop")  # as Flux's `commonMetadata` adds it
    await apply_as_flux(user, live)
    await user.deploy(config_map("a"), job("new"))
    message = await user.until_status("Error/TakeoverBlocked", "in metadata.labels.team; create Job default/new")
    await user.patch("ConfigMap", "a", {"data": {"text": "edited meanwhile"}})
    await confirm_as_advised(user, message)  # this confirmation does not cover the later edit
    await user.until_status("Error/TakeoverBlocked", "data.text")
    await user.set_manifests(with_metadata(config_map("a", text="edited meanwhile"), "labels", team="shop"))
    await user.until_status("Ready")


async def test_a_takeover_is_also_blocked_when_a_later_version_adds_a_differing_object_of_flux(user) -> None:
    await apply_as_flux(user, config_map("b", text="of Flux"))
    await user.apply(config_map("c", text="of nobody"))
    await deploy(user, "app", config_map("a"))
    await change_manifests(user, "app", config_map("a"), config_map("c"))
    await change_manifests(
        user, "app", config_map("a"), config_map("b"), config_map("c"), state="Error/TakeoverBlocked"
    )
    assert [await config_map_text(user, name) for name in "bc"] == ["of Flux", "hello"]
