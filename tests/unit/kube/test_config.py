"""How the webhooks connect to Kubernetes: with a kubeconfig, or with the ServiceAccount of their Pod."""

from __future__ import annotations

import base64
import os

import pytest
import trustme
import yaml

from hooks.kube import KubeconfigError, connect
from hooks.kube.connection import BearerToken
from hooks.kube.kubeconfig import read_kubeconfig


def write_kubeconfig(folder, cluster=None, user=None, **fields):
    cluster = {"server": "http://127.0.0.1:6443/", **(cluster or {})}
    content = {
        "current-context": "here",
        "contexts": [{"name": "other", "context": {}}, {"name": "here", "context": {"cluster": "c", "user": "u"}}],
        "clusters": [{"name": "c", "cluster": cluster}],
        "users": [{"name": "u", "user": user or {"token": "t-1"}}],
        **fields,
    }
    file = folder / "config"
    file.write_text(yaml.safe_dump(content))
    return file


async def authorization(client, httpx2_mock):
    """Returns the Authorization header that the client sends."""
    httpx2_mock.add_response()
    return (await client.get("/x")).request.headers.get("authorization")


async def test_server_and_token_come_from_the_kubeconfig(tmp_path, httpx2_mock):
    client = connect(write_kubeconfig(tmp_path), user_agent="test")
    assert str(client.base_url) == "http://127.0.0.1:6443"
    assert await authorization(client, httpx2_mock) == "Bearer t-1"


async def test_without_a_user_there_is_no_authorization_header(tmp_path, httpx2_mock):
    contexts = [{"name": "here", "context": {"cluster": "c"}}]
    assert await authorization(connect(write_kubeconfig(tmp_path, contexts=contexts), "test"), httpx2_mock) is None


def test_paths_are_relative_to_the_file_and_inline_data_has_priority(tmp_path):
    (tmp_path / "ca.pem").write_text("from the file")
    (tmp_path / "me.pem").write_text("cert")
    user = {"client-certificate": "me.pem", "client-key-data": base64.b64encode(b"key").decode(), "tokenFile": "tok"}
    access = read_kubeconfig(write_kubeconfig(tmp_path, {"certificate-authority": "ca.pem"}, user))
    assert (access.authority, access.certificate, access.key) == ("from the file", b"cert", b"key")
    assert access.token == tmp_path / "tok"
    both = {"certificate-authority": "ca.pem", "certificate-authority-data": base64.b64encode(b"inline").decode()}
    assert read_kubeconfig(write_kubeconfig(tmp_path, both)).authority == "inline"


def test_a_token_file_is_read_again_after_a_change_and_kept_if_it_vanishes(tmp_path):
    file, bearer = tmp_path / "token", BearerToken(tmp_path / "token")
    file.write_text("one\n")
    assert bearer.current() == "one"
    file.write_text("two\n")
    os.utime(file, ns=(1, 1))  # another modification time, however fast the test runs
    assert bearer.current() == "two"
    file.unlink()
    assert bearer.current() == "two"


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"user": {"exec": {"command": "aws"}}}, "'exec' is not supported"),
        ({"user": {"auth-provider": {"name": "gcp"}}}, "'auth-provider' is not supported"),
        ({"user": {"username": "a", "password": "b"}}, "'username' is not supported"),
        ({"cluster": {"proxy-url": "http://p"}}, "'proxy-url' is not supported"),
        ({"cluster": {"server": "ftp://x"}}, "no server URL"),
        ({"cluster": {"certificate-authority": "none.pem"}}, "certificate-authority cannot be read"),
        ({"cluster": {"certificate-authority-data": "%%"}}, "certificate-authority cannot be read"),
        ({"current-context": ""}, "no context is selected"),
        ({"current-context": "gone"}, "contexts has no entry named 'gone'"),
        ({"clusters": []}, "clusters has no entry named 'c'"),
    ],
)
def test_an_unsupported_kubeconfig_is_rejected_with_its_path(tmp_path, change, message):
    file = write_kubeconfig(tmp_path, **change)
    with pytest.raises(KubeconfigError, match=message) as refused:
        connect(file, "test")
    assert str(file) in str(refused.value)


@pytest.mark.parametrize("text", ["", "[1]", "{a: b: c}", "\x00"])
def test_a_file_that_is_not_a_kubeconfig_is_rejected(tmp_path, text):
    (tmp_path / "config").write_text(text)
    with pytest.raises(KubeconfigError):
        connect(tmp_path / "config", "test")


def test_invalid_certificates_are_rejected(tmp_path):
    bad = {"server": "https://127.0.0.1", "certificate-authority-data": base64.b64encode(b"hello").decode()}
    with pytest.raises(KubeconfigError, match="the certificates for https"):
        connect(write_kubeconfig(tmp_path, bad), "test")


def test_outside_a_cluster_a_kubeconfig_is_required(tmp_path, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", str(write_kubeconfig(tmp_path)))
    with pytest.raises(KubeconfigError, match="pass --kubeconfig"):
        connect(None, "test", {})
    with pytest.raises(KubeconfigError, match="no service account at"):
        connect(None, "test", {"KUBERNETES_SERVICE_HOST": "10.0.0.1"}, tmp_path / "nowhere")


async def test_inside_a_cluster_the_service_account_is_used(tmp_path, httpx2_mock):
    (tmp_path / "token").write_text("sa-token")
    (tmp_path / "ca.crt").write_bytes(trustme.CA().cert_pem.bytes())
    environ = {"KUBERNETES_SERVICE_HOST": "fd00::1", "KUBERNETES_SERVICE_PORT": "6443"}
    client = connect(None, "test", environ, account=tmp_path)  # the folder of the ServiceAccount's files
    assert str(client.base_url) == "https://[fd00::1]:6443"
    assert await authorization(client, httpx2_mock) == "Bearer sa-token"
