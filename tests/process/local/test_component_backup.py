"""The page about backups of Components, from one local cluster to another."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.process.local.conftest import Newcomer
from tests.support.component.user import blueprint, component, config_map
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

PAGE = "docs/how-to/component-protection.md"
PASSWORD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: a{{ randAlphaNum 20 }}\n"
WORD = "kubectl -n shop get secret db -o jsonpath='{.data.word}'"
IDS = "kubectl -n shop get namespace/kube-system component/db -o jsonpath='{.items[*].metadata.uid}'"
READY = "kubectl -n shop wait --for=condition=Ready components --all --timeout=60s"
STOPPED = "kubectl -n shop wait --for=jsonpath='{.status.state}'=Error component/db --timeout=60s"


def _start(user: Newcomer) -> None:
    user.start("make local OPERATOR=component")
    user.export('export PATH="$PWD/.venv/bin:$PATH" KUBECONFIG=<the path that make local printed>')


def _section(title: str) -> list[str]:
    return [step.text for step in steps(PAGE) if step.section == title]


def test_generated_passwords_survive_a_restore(
    newcomer: Newcomer, checkout: Path, request: pytest.FixtureRequest
) -> None:
    objects = [blueprint("db", PASSWORD), component("db"), blueprint("web", config_map("web")), component("web")]
    (checkout / "shop.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    _start(newcomer)
    newcomer.run(f"kubectl create namespace shop; kubectl -n shop create -f shop.json; {READY}")
    word, ids = newcomer.run(WORD), newcomer.run(IDS).split()
    newcomer.run("\n".join(_section("Back up")))
    newcomer.interrupt()

    new = Newcomer(checkout)
    request.addfinalizer(new.end)
    _start(new)
    new.run("kubectl create namespace component-system")  # as the installation does
    create, *rest = _section("Restore")
    new.run(f"{create}\n{STOPPED}")
    assert new.run(WORD) == word
    new.run("\n".join(rest))
    assert not set(new.run(IDS).split()) & set(ids)
    assert new.run(WORD) == word

    new.run("\n".join(_section("If the key is lost")))
    new.run(
        "kubectl -n shop delete secret db; kubectl -n shop annotate component db component-operator.cs.sap.com/confirm-"
    )
    new.run("kubectl -n shop wait --for=create secret/db --timeout=60s")
    assert new.run(WORD) == word
