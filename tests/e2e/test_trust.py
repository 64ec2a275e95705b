"""Follows the steps for TLS in docs/operate/rotate.md on a real cluster."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import trustme

from tests.e2e.helm_installation import create_project_tree, install_with_helm, read_hook_token
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.pages import follow_page

pytestmark = pytest.mark.real_time

TASK = "Encrypt the calls to the webhooks"
SERVICE = "aruba-cloud-operator-hooks.aruba-system.svc"


async def test_the_webhooks_require_a_client_certificate_and_a_token(tmp_path: Path) -> None:
    """Objects become Ready with mutual TLS, and the webhooks reject a call without a certificate or a token."""
    async with install_environment(tmp_path) as env:
        write_certificates(env.folder)
        await install_with_helm(env, skip=["aruba-hooks doctor"])
        await follow_page(env, "docs/operate/rotate.md", [f"{TASK}/1.", f"{TASK}/2."])
        await create_project_tree(env)  # a Project with a VPC and an ElasticIP, all Ready
        report = await env.sh("aruba-hooks doctor")
        assert "fail" not in report
        await _check_unauthenticated_calls(env)


def write_certificates(folder: Path) -> None:
    """Creates certificates for both sides, with the file names of the page."""
    server_ca, client_ca = trustme.CA(), trustme.CA()
    for name, issued in (("tls", server_ca.issue_cert(SERVICE)), ("client", client_ca.issue_cert("metacontroller"))):
        issued.private_key_pem.write_to_path(folder / f"{name}.key")
        issued.cert_chain_pems[0].write_to_path(folder / f"{name}.crt")
    client_ca.cert_pem.write_to_path(folder / "client-ca.crt")
    server_ca.cert_pem.write_to_path(folder / "ca.crt")


async def _check_unauthenticated_calls(env: InstallEnvironment) -> None:  # `env.node.proxy` reaches Services by name
    call = f"curl -sS -o /dev/null -w '%{{http_code}}' -x {env.node.proxy} --cacert ca.crt -X POST"
    url = f"https://{SERVICE}:8443/v2/vpcs/sync"
    connection_error = await env.sh(f"{call} -d '{{}}' {url}", fails=True)
    assert re.search("Empty reply|SSL|reset by peer|Broken pipe", connection_error)  # the text depends on timing
    with_certificate = f"{call} --cert client.crt --key client.key -d '{{}}' {url}"
    assert await env.sh(with_certificate) == "401", "the token is still required"
    token = await read_hook_token(env)
    assert await env.sh(f'{with_certificate} -H "Authorization: Bearer {token}"') == "400"  # only the body is wrong
