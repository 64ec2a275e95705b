"""Tests the value types of advice (`Message`, `Remedy`, `Applier`), and how a status stores a message."""

import shlex

import pytest

from hooks.common.advice import Advice, Applier, Message, Remedy, Subject, Tool
from hooks.common.advice.details import details_of, read_message
from hooks.common.advice.subject import summarize_managers
from hooks.common.kube_types.keys import Key

KEEP = Remedy("keep", "", "To keep {target}", annotations={"a.b/policy": "orphan"})  # name, when, action
FLUX = {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux"}
HELM = {"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "team"}
SAFE, UNSAFE = (
    Advice("safe", "To keep it, run", ("keep", "a b")),  # name, action, words of the command
    Advice("unsafe", "To delete data, run", ("rm",), destroys_data=True),
)


@pytest.mark.parametrize(
    ("labels", "annotations", "applier"),
    [
        ({"app.kubernetes.io/managed-by": "Helm"}, {}, Applier()),  # the label alone means applied by hand
        ({}, HELM, Applier(Tool.HELM, "team/shop")),
        (FLUX, {}, Applier(Tool.FLUX, "flux/apps")),
        (FLUX, {"component-operator.cs.sap.com/owner-id": "1234/team/shop"}, Applier(Tool.COMPONENT, "team/shop")),
        ({}, {"argocd.argoproj.io/tracking-id": "shop:apps/Deployment:team/web"}, Applier(Tool.ARGO_CD, "shop")),
        ({"applyset.kubernetes.io/part-of": "applyset-x-v1"}, {}, Applier(Tool.OTHER, "its ApplySet")),
    ],
)
def test_the_tool_that_applied_an_object_is_recognized_by_labels_and_annotations(labels, annotations, applier):
    assert Applier.of({"labels": labels, "annotations": annotations}) == applier


def entry(manager: str, part: str = "spec", operation: str = "Apply", **more: str) -> dict:
    return {"manager": manager, "operation": operation, "fieldsV1": {f"f:{part}": {}}, **more}


@pytest.mark.parametrize(
    ("entries", "tool"),
    [
        ([entry("Terraform")], Tool.OTHER),
        ([entry("kubectl"), entry("Terraform")], Tool.OTHER),
        ([entry("kubectl-pruner")], Tool.OTHER),
        ([entry("Terraform", "metadata")], Tool.OTHER),  # as on a Namespace
        ([entry("argocd-controller", operation="Update")], Tool.ARGO_CD),
        ([entry("kubectl"), entry("kubectl-last-applied", "metadata")], Tool.HAND),
        ([entry("component-operator.cs.sap.com")], Tool.HAND),  # a Component has released it
        ([entry("component-operator.cs.sap.com/cascade", "metadata")], Tool.HAND),
        ([entry("aruba-hooks-deploy", operation="Update"), entry("labeller", "metadata")], Tool.HAND),
        ([entry("reporter", "status", subresource="status")], Tool.HAND),
    ],
)
def test_an_unknown_field_manager_is_a_tool_if_it_has_applied_the_object(entries, tool):
    metadata = {"labels": {"app.kubernetes.io/instance": "shop"}, "managedFields": entries}
    applier = Applier.of(metadata)
    assert (applier.tool, applier.prunes_without_asking) == (tool, tool is not Tool.HAND)
    assert Applier.of(metadata | {"managedFields": summarize_managers(metadata)}) == applier


def test_advice_to_annotate_an_object_that_flux_applies_changes_only_its_source():
    subject = Subject.of("x.io", "Disk", {"namespace": "team", "name": "data", "labels": FLUX})  # the advised object
    assert str(KEEP.advise(subject)) == (
        "To keep Disk team/data, give Disk team/data the annotation a.b/policy=orphan in the source of the Flux "
        "Kustomization flux/apps"
    )
    switch = Remedy("switch", "", "To switch", annotations={"a.b/new": "1", "a.b/old": None})
    assert switch.advise(subject._replace(annotations={"a.b/old": "1"})).command[-2:] == ("team", "a.b/old-")
    assert KEEP.advise(subject._replace(deleting=True)).action == "To keep Disk team/data, run"  # without the source


def test_a_change_of_the_spec_goes_only_into_the_source_if_a_tool_applies_the_object():
    remedy = Remedy("grow", "", "To grow it", "kubectl patch {object} -p {patch}", edits_spec=True)
    by_hand = Subject.of("x.io", "Disk", {"namespace": "team", "name": "data"})
    by_flux = by_hand._replace(applier=Applier(Tool.FLUX, "flux/apps"))
    assert str(remedy.advise(by_flux, patch='{"spec":{}}')) == (
        'To grow it, put the following change into the source of the Flux Kustomization flux/apps: {"spec":{}}'
    )
    for subject in (by_hand, by_flux._replace(deleting=True)):
        assert remedy.advise(subject, patch="{}").command[:2] == ("kubectl", "patch")


def test_a_value_in_a_command_is_quoted_for_the_shell_and_is_not_expanded():
    advice = Remedy("show", "", "To see it", "cat {file} | head").advise(file="a b; {rm} $(x)")
    assert shlex.split(advice.command_line) == ["cat", "a b; {rm} $(x)", "|", "head"]


def test_advice_that_destroys_data_is_last_and_no_advice_is_repeated():
    joined = Message.join([Message("a", (UNSAFE,)), Message("b", (SAFE, UNSAFE))])
    assert str(joined) == "a; b. To keep it, run `keep 'a b'`. To delete data, run `rm`"


def test_shortening_a_message_cuts_its_cause_or_drops_advice_but_never_cuts_a_command():
    assert str(Message("x" * 9000, (SAFE,)).fitted()).endswith("…. To keep it, run `keep 'a b'`")  # `fitted` shortens
    fitted = Message("cause", (SAFE, UNSAFE._replace(command=("y" * 9000,)))).fitted()
    assert fitted == Message("cause", (SAFE,))


def test_destructive_advice_is_omitted_if_the_safe_advice_before_it_does_not_fit():
    assert Message("cause", (SAFE._replace(command=("y" * 9000,)), UNSAFE)).fitted().advice == ()


def test_stored_advice_is_ignored_if_an_older_release_has_replaced_the_text_of_the_message():
    message = Message("cause", (SAFE, UNSAFE), (Key("", "Disk", "team", "data"),))
    status = {"details": details_of(message)}  # the cause, advice and objects as JSON
    assert read_message(status, str(message)) == message
    assert read_message(status, "other").advice == ()
    assert read_message({"details": {"advice": 1}}, "text") == Message("text")  # malformed details
