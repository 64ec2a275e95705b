"""Ciphertext replaces plain text in a running object only after a confirmation."""

from __future__ import annotations

import json
from base64 import b64decode, b64encode
from functools import cache

import pytest

from hooks.component.model.names import ROLLBACK
from tests.support.component.app import AppUser, confirm_as_advised
from tests.support.component.user import secret
from tests.support.rendering import chart
from tests.support.sops import age_key, encrypted

KEY = age_key()
KEYS = secret("keys", **{"a.agekey": KEY.private.decode()})
PLAIN = "password: example\n"
DECRYPTION = {"decryption": {"secretRef": {"name": "keys"}}}
QUESTION = "would replace plain text in Secret default/login"


def holder(text: str) -> str:
    return json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}, "data": {"a.yaml": text}})


@cache
def source(way: str) -> tuple[dict[str, str], dict[str, str]]:
    """Returns the files and the spec with which the Secret gets a whole encrypted file."""
    file = encrypted("a.yaml", PLAIN, KEY).decode()
    return {
        "chart": (chart(a=holder("{{ .Files.Get `a.yaml` | b64enc }}")) | {"a.yaml": file}, {}),
        "data": ({"a.yaml": holder(b64encode(file.encode()).decode())}, {"profile": "recommended-v1"}),
        "generator": ({"kustomization.yaml": "secretGenerator: [{name: login, files: [a.yaml]}]", "a.yaml": file}, {}),
    }[way]


async def contents(user: AppUser) -> list[str]:
    found = (item for item in await user.list_secrets() if item["metadata"]["name"].startswith("login"))
    return [b64decode(item["data"]["a.yaml"]).decode() for item in found]


@pytest.mark.parametrize("way", [pytest.param("generator", marks=pytest.mark.core), "chart", "data"])
async def test_removing_the_decryption_asks(user, way) -> None:
    files, spec = source(way)
    await user.apply(KEYS)
    await user.install_files(files, **spec, **DECRYPTION)
    await user.deploy_files(files, **spec)
    message = await user.until_status("Error", QUESTION)
    assert await contents(user) == [PLAIN]
    await confirm_as_advised(user, message)
    await user.until_status("Ready")
    assert any("ENC[" in text for text in await contents(user))


@pytest.mark.core
async def test_new_ciphertext_needs_no_confirmation_but_a_rollback_to_it_does(user) -> None:
    files, _ = source("chart")
    await user.apply(KEYS)
    history = {"rollback": {"history": 5}}
    await user.install_files(files, **history)
    await user.install_files(files | {"a.yaml": files["a.yaml"] + "# edited\n"}, as_revision=2, **history)
    await user.patch("Component", "app", {"spec": DECRYPTION})
    await user.until_live("Secret", "login", lambda live: b"ENC[" not in b64decode(live["data"]["a.yaml"]))
    await user.until_status("Ready")
    await user.annotate("Component", "app", {ROLLBACK: "1"})
    message = await user.until_status("Error", QUESTION)
    assert "ENC[" not in (await contents(user))[0]
    await confirm_as_advised(user, message)
    await user.until_status("Pending/RolledBack")
    assert await contents(user) == [files["a.yaml"]]
