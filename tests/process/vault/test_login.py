"""Login and reads with every mount, path and login method."""

from __future__ import annotations

import base64
import json
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import trustme

from hooks.aruba.credential_selection import vault_config
from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultReader
from hooks.aruba.credentials.vault_types import VaultConfig
from hooks.aruba.settings import Settings
from tests.process.vault.bao import Bao
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy, running_proxy
from tests.process.vault.token_review import reviewer

PAIR = Credential("id-100", "secret-100")


def vaulted(access: VaultConfig, clock: AdjustableClock | None = None) -> VaultReader:
    return VaultReader(vault, lambda: access, clock or AdjustableClock())


@pytest.mark.parametrize("mount", ["kv", "team/kv"])
@pytest.mark.parametrize("path", ["approle", "auth/custom"])
@pytest.mark.parametrize("namespace", ["", "ns"])
@pytest.mark.parametrize("prefix", ["", "aruba/prod"])
@pytest.mark.field_case(71)
def test_every_mount_path_and_namespace(
    bao: Bao, numbers: Iterator[int], mount: str, path: str, namespace: str, prefix: str
) -> None:
    number = next(numbers)
    place = Place(bao, f"{mount}{number}", f"{path}{number}", prefix, namespace and f"{namespace}{number}").furnish()
    place.put("t-100", "id-100", "secret-100")
    with running_proxy(bao.url) as proxy:
        look = vaulted(place.access(proxy.url)).look_up("t-100")
        assert look == (LookupOutcome.OK, PAIR, "")
        inside = f"{prefix}/" if prefix else ""
        assert proxy.paths() == [
            f"/v1/auth/{path}{number}/login",
            f"/v1/{mount}{number}/data/{inside}t-100",
        ]
        assert {seen.namespace for seen in proxy.seen} == {place.namespace}
        missing = vaulted(place.access(proxy.url)).look_up("t-300")
        assert missing.outcome is LookupOutcome.MISSING
        assert f"there is no secret {mount}{number}/{inside}t-300" in missing.text
        assert f"in namespace {place.namespace}" in missing.text or not namespace
        assert "secret-100" not in missing.text


@pytest.mark.field_case(71)
def test_a_wrong_role_path_is_reported(place: Place) -> None:
    look = vaulted(replace(place.access(), auth_path="elsewhere")).look_up("t-100")
    assert look.outcome is LookupOutcome.REFUSED
    assert "the login at auth/elsewhere is refused" in look.text


@pytest.mark.parametrize("key", ["role-secret", "secret-id"])
def test_the_secret_id_can_have_two_names(place: Place, key: str) -> None:
    environ = place.environ()
    secret = {"role-id": place.role_id, key: environ.pop("ARUBA_ROLE_SECRET")}
    loaded = Settings.load({}, secret, environ)
    assert loaded.settings is not None, loaded.faults
    assert vaulted(vault_config(loaded.settings)).look_up("t-100").credential == PAIR


def test_environment_variables_do_not_set_the_token(
    place: Place, proxy: Proxy, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / ".vault-token").write_text("token-of-somebody")
    for name, value in {"HOME": str(tmp_path), "VAULT_TOKEN": "another", "VAULT_NAMESPACE": "elsewhere"}.items():
        monkeypatch.setenv(name, value)
    assert vaulted(place.access(proxy.url)).look_up("t-100").credential == PAIR
    assert proxy.seen[0].token == ""
    assert {seen.namespace for seen in proxy.seen} == {""}


def test_login_with_a_service_account(bao: Bao, place: Place, tmp_path: Path) -> None:
    jwt, other = (_jwt(uid) for uid in ("4711", "4712"))
    file = tmp_path / "token"
    with reviewer({jwt: ("aruba-system", "hooks")}) as url:
        path = f"kubernetes-{place.mount}"
        place.call("POST", f"sys/auth/{path}", {"type": "kubernetes"})
        config = {"kubernetes_host": url, "token_reviewer_jwt": jwt, "disable_local_ca_jwt": True}
        place.call(
            "POST", f"auth/{path}/config", config | {"kubernetes_ca_cert": trustme.CA().cert_pem.bytes().decode()}
        )
        place.call(
            "POST",
            f"auth/{path}/role/operator",
            {
                "bound_service_account_names": "hooks",
                "bound_service_account_namespaces": "aruba-system",
                "token_policies": [place.policy],
            },
        )
        file.write_text(jwt + "\n")
        by_account = {"auth": "kubernetes", "auth_path": path, "role": "operator", "jwt_file": str(file)}
        way = VaultConfig(bao.url, kv_mount=place.mount, **by_account)
        assert vaulted(way).look_up("t-100").credential == PAIR
        file.write_text(other)
        refused = vaulted(way).look_up("t-100")
        assert refused.outcome is LookupOutcome.REFUSED
        assert f"the login at auth/{path} is refused" in refused.text
        file.unlink()
        assert "vault-jwt-file" in vaulted(way).look_up("t-100").text


def _jwt(uid: str) -> str:
    """Returns a service account token with the claims that Vault reads before it asks Kubernetes."""
    account = {"name": "hooks", "uid": uid}
    claims = {
        "iss": "https://kubernetes.default.svc.cluster.local",
        "sub": "system:serviceaccount:aruba-system:hooks",
        "iat": 1767225600,
        "nbf": 1767225600,
        "exp": 4102444800,
        "kubernetes.io": {"namespace": "aruba-system", "serviceaccount": account},
    }
    return ".".join([_part({"alg": "RS256", "typ": "JWT"}), _part(claims), "c2lnbmVk"])


def _part(value: dict[str, Any]) -> str:
    return base64.urlsafe_b64encode(json.dumps(value).encode()).rstrip(b"=").decode()


def test_a_replaced_token_file_is_read_again(bao: Bao, place: Place, tmp_path: Path) -> None:
    file = tmp_path / "token"
    one, other = (_token(place) for _ in range(2))
    file.write_text(one + "\n")
    held = vaulted(VaultConfig(bao.url, kv_mount=place.mount, auth="token", token_file=str(file)))
    assert held.look_up("t-100").credential == PAIR
    bao.call("POST", "auth/token/revoke", {"token": one})
    ended = held.look_up("t-100")
    assert ended.outcome is LookupOutcome.REFUSED
    assert "the token in vault-token-file is no longer valid" in ended.text
    file.write_text(other)
    assert held.look_up("t-100").credential == PAIR
    place.allow("t-200")
    denied = held.look_up("t-100")
    assert denied.outcome is LookupOutcome.DENIED
    assert "no permission to read" in denied.text


def _token(place: Place) -> str:
    made = place.call("POST", "auth/token/create", {"policies": [place.policy], "ttl": "1h"})
    return str(made["auth"]["client_token"])


@pytest.mark.parametrize(("content", "words"), [(None, "cannot read {}"), ("", "{} is empty")])
def test_an_unusable_token_file_is_reported(place: Place, tmp_path: Path, content: str | None, words: str) -> None:
    file = tmp_path / "token"
    if content is not None:
        file.write_text(content)
    look = vaulted(VaultConfig(place.bao.url, auth="token", token_file=str(file))).look_up("t-100")
    assert look.outcome is LookupOutcome.REFUSED
    assert f"vault-token-file: {words.format(file)}" in look.text
