"""Vault login and reads with every mount, path and login method. t-100 and t-200 are tenants with a secret."""

from __future__ import annotations

import base64
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import trustme

from hooks.aruba.credential_selection import vault_config
from hooks.aruba.credentials.vault_reader import LookupOutcome
from hooks.aruba.credentials.vault_types import VaultConfig
from hooks.aruba.settings import Settings
from tests.process.vault.bao import OpenBao
from tests.process.vault.mounts import CREDENTIAL, VaultMounts, reader_for  # CREDENTIAL is the API key of t-100
from tests.process.vault.proxy import Proxy
from tests.process.vault.token_review import token_review_server


@pytest.mark.parametrize("mount", ["kv", "team/kv"])
@pytest.mark.parametrize("path", ["approle", "auth/custom"])
@pytest.mark.parametrize("namespace", ["", "ns"])
@pytest.mark.parametrize("prefix", ["", "aruba/prod"])
@pytest.mark.field_case(71)
def test_login_and_read_work_with_every_mount_path_and_namespace(
    bao: OpenBao, mount_numbers: Iterator[int], mount: str, path: str, namespace: str, prefix: str
) -> None:
    number = next(mount_numbers)  # makes the names unique on the shared server
    mounts = VaultMounts(  # the settings kv-mount, role-path, kv-prefix and role-namespace
        bao, f"{mount}{number}", f"{path}{number}", prefix, namespace and f"{namespace}{number}"
    ).create()
    with Proxy(bao.url).running() as proxy:  # records the requests to the OpenBao server `bao`
        lookup = mounts.reader(proxy.url).look_up("t-100")
        assert lookup == (LookupOutcome.OK, CREDENTIAL, "")  # outcome, credential and message
        folder = f"{prefix}/" if prefix else ""
        assert proxy.paths() == [
            f"/v1/auth/{path}{number}/login",
            f"/v1/{mount}{number}/data/{folder}t-100",
        ]
        assert {seen.namespace for seen in proxy.answered} == {mounts.namespace}  # in each request that got a response
        missing = mounts.reader(proxy.url).look_up("t-300")  # only t-100 and t-200 have a secret
        assert missing.outcome is LookupOutcome.MISSING
        assert f"there is no secret {mount}{number}/{folder}t-300" in missing.text
        assert f"in namespace {mounts.namespace}" in missing.text or not namespace
        assert "secret-100" not in missing.text


@pytest.mark.field_case(71)
def test_a_wrong_role_path_is_reported(mounts: VaultMounts) -> None:
    lookup = mounts.reader(auth_path="elsewhere").look_up("t-100")
    assert lookup.outcome is LookupOutcome.REFUSED  # REFUSED is about the login, DENIED about one secret
    assert "the login at auth/elsewhere is refused" in lookup.text


@pytest.mark.parametrize("key", ["role-secret", "secret-id"])
def test_the_secret_id_is_read_from_the_setting_role_secret_or_secret_id(mounts: VaultMounts, key: str) -> None:
    environ = mounts.environ()
    secret = {"role-id": mounts.role_id, key: environ.pop("ARUBA_ROLE_SECRET")}
    loaded = Settings.load({}, secret, environ)
    assert loaded.settings is not None, loaded.faults
    assert reader_for(vault_config(loaded.settings)).look_up("t-100").credential == CREDENTIAL


def test_environment_variables_do_not_set_the_token(
    mounts: VaultMounts, proxy: Proxy, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / ".vault-token").write_text("token-of-somebody")
    for name, value in {"HOME": str(tmp_path), "VAULT_TOKEN": "another", "VAULT_NAMESPACE": "elsewhere"}.items():
        monkeypatch.setenv(name, value)
    assert mounts.reader(proxy.url).look_up("t-100").credential == CREDENTIAL
    assert proxy.answered[0].token == ""  # the login has carried no token
    assert {seen.namespace for seen in proxy.answered} == {""}


def test_the_operator_logs_in_with_its_service_account(bao: OpenBao, mounts: VaultMounts, tmp_path: Path) -> None:
    jwt, other = (_jwt(uid) for uid in ("4711", "4712"))
    file = tmp_path / "token"
    with token_review_server({jwt: ("aruba-system", "hooks")}) as api:
        path = f"kubernetes-{mounts.mount}"
        mounts.call("POST", f"sys/auth/{path}", {"type": "kubernetes"})
        login = {"kubernetes_host": api.url, "token_reviewer_jwt": jwt, "disable_local_ca_jwt": True}
        mounts.call(
            "POST", f"auth/{path}/config", login | {"kubernetes_ca_cert": trustme.CA().cert_pem.bytes().decode()}
        )
        account = {"bound_service_account_names": "hooks", "bound_service_account_namespaces": "aruba-system"}
        mounts.call("POST", f"auth/{path}/role/operator", account | {"token_policies": [mounts.policy]})
        file.write_text(jwt + "\n")
        kubernetes_auth = {"auth": "kubernetes", "auth_path": path, "role": "operator", "jwt_file": str(file)}
        config = VaultConfig(bao.url, kv_mount=mounts.mount, **kubernetes_auth)
        assert reader_for(config).look_up("t-100").credential == CREDENTIAL
        file.write_text(other)
        refused = reader_for(config).look_up("t-100")
        assert refused.outcome is LookupOutcome.REFUSED
        assert f"the login at auth/{path} is refused" in refused.text
        file.unlink()
        assert "vault-jwt-file" in reader_for(config).look_up("t-100").text


def _jwt(uid: str) -> str:
    """Returns a service account token with the claims that Vault reads before it asks Kubernetes."""
    account = {"name": "hooks", "uid": uid}
    claims = {
        "iss": "https://kubernetes.default.svc.cluster.local",
        "sub": "system:serviceaccount:aruba-system:hooks",
        "iat": 1767225600,  # the start of 2026
        "nbf": 1767225600,
        "exp": 4102444800,  # the start of 2100
        "kubernetes.io": {"namespace": "aruba-system", "serviceaccount": account},
    }
    return ".".join([_jwt_part({"alg": "RS256", "typ": "JWT"}), _jwt_part(claims), "c2lnbmVk"])  # a made-up signature


def _jwt_part(value: dict[str, Any]) -> str:
    return base64.urlsafe_b64encode(json.dumps(value).encode()).rstrip(b"=").decode()


def test_a_replaced_token_file_is_read_again(bao: OpenBao, mounts: VaultMounts, tmp_path: Path) -> None:
    file = tmp_path / "token"
    first_token, other = (_create_token(mounts) for _ in range(2))
    file.write_text(first_token + "\n")
    reader = reader_for(VaultConfig(bao.url, kv_mount=mounts.mount, auth="token", token_file=str(file)))
    assert reader.look_up("t-100").credential == CREDENTIAL
    bao.call("POST", "auth/token/revoke", {"token": first_token})
    revoked = reader.look_up("t-100")
    assert revoked.outcome is LookupOutcome.REFUSED
    assert "the token in vault-token-file is no longer valid" in revoked.text
    file.write_text(other)
    assert reader.look_up("t-100").credential == CREDENTIAL
    mounts.allow("t-200")  # and no longer t-100
    denied = reader.look_up("t-100")
    assert denied.outcome is LookupOutcome.DENIED
    assert "no permission to read" in denied.text


def _create_token(mounts: VaultMounts) -> str:
    created = mounts.call("POST", "auth/token/create", {"policies": [mounts.policy], "ttl": "1h"})
    return str(created["auth"]["client_token"])


@pytest.mark.parametrize(("content", "message"), [(None, "cannot read {}"), ("", "{} is empty")])
def test_an_unusable_token_file_is_reported(
    mounts: VaultMounts, tmp_path: Path, content: str | None, message: str
) -> None:
    file = tmp_path / "token"
    if content is not None:
        file.write_text(content)
    lookup = reader_for(VaultConfig(mounts.bao.url, auth="token", token_file=str(file))).look_up("t-100")
    assert lookup.outcome is LookupOutcome.REFUSED
    assert f"vault-token-file: {message.format(file)}" in lookup.text
