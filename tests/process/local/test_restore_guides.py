"""Follows the guides about restoring and moving cloud objects, in local mode."""

from __future__ import annotations

import pytest

from tests.process.local.reader import GuideReader
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

RESTORE_PAGE = "docs/operate/restore.md"
BACK_UP = "Back up/Back up the cloud objects"
RESTORE = [f"Restore from a backup/{number}." for number in (3, 4, 5)]  # restore, wait, and forbid adoption again
WAIT_UNTIL_READY = "kubectl wait --for=condition=Ready aruba --all --timeout=2m"
DELETE_PROJECT = "kubectl delete projects.arubacloud.com shop"
GET_RESOURCE_IDS = "kubectl get aruba -A -o jsonpath='{.items[*].status.resourceID}'"
LOSE_THE_OBJECTS = """
kubectl annotate aruba --all arubacloud.com/delete-policy=orphan
kubectl delete aruba --all
"""
"""Deletes the objects as the loss of a cluster would: the cloud keeps all resources."""
TWO_CONTEXTS = """
for name in old new; do
  kubectl config set-context $name $(kubectl config view --minify \
    -o jsonpath='--cluster={.contexts[0].context.cluster} --user={.contexts[0].context.user}')
done
"""
"""Both contexts lead to the same cluster. As in a second cluster, the moved objects get new UIDs."""


def test_a_server_survives_a_restore_and_a_move(reader: GuideReader) -> None:
    reader.run(f"kubectl apply -f hooks/cli/demo/shop.yaml\n{WAIT_UNTIL_READY}")
    before = reader.run(GET_RESOURCE_IDS).split()
    openshift = [step for step in steps("docs/operate/install.md") if step.section == "OpenShift"]
    assert "Active" in reader.follow(openshift[-1])  # its commands with the full and short names

    reader.follow_page(RESTORE_PAGE, BACK_UP)
    reader.run(LOSE_THE_OBJECTS)
    reader.follow_page(RESTORE_PAGE, *RESTORE)
    reader.run(TWO_CONTEXTS)
    reader.follow_page(RESTORE_PAGE, "Move a project")
    reader.follow_page(RESTORE_PAGE, "Restore a snapshot of etcd/Run a clone")
    assert reader.run(GET_RESOURCE_IDS).split() == before

    assert set(before) <= reader.resource_ids()  # the IDs of all resources in the simulated cloud
    reader.run(DELETE_PROJECT)
    assert reader.resource_ids().isdisjoint(before)


def test_a_project_is_restored_from_git(reader: GuideReader) -> None:
    project = "{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: shop}, spec: {tenant: mine}}"
    reader.follow_page(RESTORE_PAGE, BACK_UP)
    reader.run(f"printf -- '---\\n{project}' > backup.yaml\nkubectl create -f backup.yaml\n{WAIT_UNTIL_READY}")
    created = reader.run(GET_RESOURCE_IDS)
    reader.run(LOSE_THE_OBJECTS)
    reader.follow_page(RESTORE_PAGE, *RESTORE)
    assert reader.run(GET_RESOURCE_IDS) == created
    reader.run(DELETE_PROJECT)
    assert created not in reader.resource_ids()
