"""The page about backups of Components, from one local cluster to another."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.component.user import blueprint, component, config_map
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

PAGE = "docs/operate/restore-components.md"
PASSWORD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: a{{ randAlphaNum 20 }}\n"
WORD = "kubectl -n shop get secret db -o jsonpath='{.data.word}'"
IDS = "kubectl -n shop get namespace/kube-system component/db -o jsonpath='{.items[*].metadata.uid}'"
READY = "kubectl -n shop wait --for=condition=Ready components --all --timeout=60s"
STOPPED = "kubectl -n shop wait --for=jsonpath='{.status.state}'=Error component/db --timeout=60s"


def test_generated_passwords_survive_a_restore(
    newcomer: Newcomer, checkout: Path, request: pytest.FixtureRequest
) -> None:
    objects = [blueprint("db", PASSWORD), component("db"), blueprint("web", config_map("web")), component("web")]
    (checkout / "shop.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    newcomer.start_local_mode()
    newcomer.run(f"kubectl create namespace shop; kubectl -n shop create -f shop.json; {READY}")
    word, ids = newcomer.run(WORD), newcomer.run(IDS).split()
    newcomer.walk(PAGE, "1.")
    newcomer.interrupt()

    new = Newcomer(checkout)
    request.addfinalizer(new.end)
    new.start_local_mode()
    new.run("kubectl create namespace component-system")  # as the installation does
    new.walk(PAGE, "2.")
    (step,) = (step for step in steps(PAGE) if step.section.startswith("3."))
    create, fingerprints = step.text.split("\n", 1)
    new.run(f"{create}; {STOPPED}")
    assert new.run(WORD) == word
    new.run(fingerprints)
    new.walk(PAGE, "4.")
    assert not set(new.run(IDS).split()) & set(ids)
    assert new.run(WORD) == word

    new.walk(PAGE, "If only the key")
    new.run(
        "kubectl -n shop delete secret db; kubectl -n shop annotate component db component-operator.cs.sap.com/confirm-"
    )
    new.run("kubectl -n shop wait --for=create secret/db --timeout=60s")
    assert new.run(WORD) == word
