"""Follows the page about backups of Components, and restores them from one local cluster into another."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.process.local.reader import GuideReader
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time

PAGE = "docs/operate/restore.md"
SECRET_TEMPLATE = (
    "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  password: a{{ randAlphaNum 20 }}\n"
)
GET_PASSWORD = "kubectl get secret db -o jsonpath='{.data.password}'"
GET_UIDS = "kubectl get namespace/kube-system component/db -o jsonpath='{.items[*].metadata.uid}'"
WAIT_UNTIL_READY = "kubectl wait --for=condition=Ready components --all --timeout=60s"


def test_generated_passwords_survive_a_restore(
    new_reader: GuideReader, checkout: Path, request: pytest.FixtureRequest
) -> None:
    """`checkout` is a temporary folder with links to this repository."""
    objects = [blueprint("db", SECRET_TEMPLATE), component("db"), blueprint("web", config_map("web")), component("web")]
    (checkout / "shop.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    new_reader.start_local_mode()  # a GuideReader runs the commands of pages, as a user would
    new_reader.run(f"kubectl create -f shop.json; {WAIT_UNTIL_READY}")
    password, uids = new_reader.run(GET_PASSWORD), new_reader.run(GET_UIDS).split()
    new_reader.follow_page(PAGE, "Back up/Back up the Components")
    new_reader.interrupt()  # stops the first cluster with Ctrl-C

    second_cluster = GuideReader(checkout)
    request.addfinalizer(second_cluster.close)
    second_cluster.start_local_mode()
    second_cluster.run("kubectl create namespace component-system")  # as the installation does
    second_cluster.follow_page(PAGE, "Restore from a backup/2.")
    second_cluster.follow_page(PAGE, "Restore from a backup/6.")
    second_cluster.follow_page(PAGE, "Restore from a backup/7.")
    second_cluster.follow_page(PAGE, "Restore from a backup/Check the result")
    assert "was edited" not in second_cluster.run("kubectl component why db; kubectl component why web")
    assert not set(second_cluster.run(GET_UIDS).split()) & set(uids)  # it really is another cluster
    assert second_cluster.run(GET_PASSWORD) == password

    second_cluster.follow_page(PAGE, "If only the key")  # the section "If only the key is lost"
    second_cluster.run("kubectl delete secret db; kubectl component reconcile db")
    second_cluster.run("kubectl wait --for=create secret/db --timeout=60s")
    assert second_cluster.run(GET_PASSWORD) == password
