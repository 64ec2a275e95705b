"""Tests that a team that controls a kubeconfig and its server cannot harm the operator or other Namespaces."""

from __future__ import annotations

import asyncio
import json
from contextlib import aclosing

import pytest
import trustme
from cryptography.hazmat.primitives import serialization as keys
from starlette.responses import JSONResponse

from hooks.common.clock import SystemClock
from hooks.common.http.session import MAX_HEADERS
from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.remotes import MAX_KUBECONFIGS, RemoteCluster, RemoteClusterCache
from hooks.component.model.resources import NAMESPACES
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.kube.config import untrusted_client
from hooks.kube.events import EventContent, build_event
from hooks.kube.kubeconfig import KubeconfigError, RestConfig, parse_untrusted
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.faults import inject, matching, respond_with
from tests.support.rendering import config_map_template
from tests.support.time import LoopClock
from tests.unit.scripted_server import OK, answering  # a status line, and a local server that sends given bytes

LOOKUP = config_map_template('lookupWithKubeConfig "v1" "ConfigMap" "default" "a" .far')  # `.far`: a kubeconfig
REFUSED_KUBECONFIGS = {
    "long list": ("[" + "a," * 60_000 + "]", "few entries"),
    "deeply nested list": ("[" * 3000, "few entries|not a valid"),
    "huge number": ("1" + ":1" * 60_000, "a single value"),  # a YAML number in base 60
    "invalid YAML tag": ("!!bool x", "not a valid"),
    "invalid host name": (kubeconfig("a..b"), "not a valid"),
    "query in the URL": (kubeconfig("metadata.test/credentials?"), "query"),
    "fragment in the URL": (kubeconfig("metadata.test/credentials#"), "fragment"),
}
"""Kubeconfigs that are costly to parse or would redirect a request, with a pattern of each error message."""


@pytest.mark.parametrize("case", REFUSED_KUBECONFIGS)
def test_a_kubeconfig_cannot_block_the_process_or_choose_the_request_path(case: str) -> None:
    text, message = REFUSED_KUBECONFIGS[case]
    with pytest.raises(KubeconfigError, match=message):
        parse_untrusted(text)  # the parser for kubeconfigs that users supply


def test_an_encrypted_client_key_is_refused() -> None:
    issued = trustme.CA().issue_cert("tenant.test")
    key = keys.load_pem_private_key(issued.private_key_pem.bytes(), None)
    locked = key.private_bytes(keys.Encoding.PEM, keys.PrivateFormat.PKCS8, keys.BestAvailableEncryption(b"a"))
    with pytest.raises(KubeconfigError, match="key is encrypted"):
        untrusted_client(
            RestConfig("https://far.test", certificate=issued.cert_chain_pems[0].bytes(), key=locked), "test"
        )


@pytest.mark.real_time
async def test_an_endless_list_cannot_fill_the_memory() -> None:
    page = json.dumps({"items": [{}] * 1000, "metadata": {"continue": "more"}}).encode()
    head = OK + b"Set-Cookie: a=b\r\nContent-Length: %d\r\n" % len(page) + b"A: b\r\n" * (MAX_HEADERS // 2)
    clock = SystemClock()
    async with (
        answering(*[head + b"\r\n" + page] * 10) as (client, _),
        aclosing(RemoteCluster(client, clock, namespace="red", on_request=lambda _: None)) as remote,
    ):
        # `memory` is the number of bytes that all responses to this client may take.
        with pytest.raises(RequestFailed, match="too large"):
            await remote.new_client(memory=500_000).list(NAMESPACES)
        assert isinstance(await remote.new_client(memory=500_000).list(NAMESPACES, limit=1), list)
        assert (len((await client.get("/")).headers), len(client.cookies)) == (0, 0)  # neither is stored


async def test_an_event_is_small_even_if_its_object_has_a_huge_uid() -> None:
    involved = {"kind": "ConfigMap", "metadata": {"name": "a", "uid": "u" * 100_000}}
    content = EventContent(warning=False, reason="Created", message="")
    assert len(str(build_event(involved, content, "test", LoopClock().now()))) < 2000


@pytest.mark.parametrize(
    ("suffix", "status", "remote"), [("/kube-system", 404, True), ("/configmaps/a", 200, True), ("/apis", 200, False)]
)
async def test_a_malformed_response_is_shown_and_is_no_internal_error(cluster, user, suffix, status, remote) -> None:
    add_cluster(cluster)  # starts the remote cluster far.test
    malformed = JSONResponse({"kind": "Status", "details": 1, "items": [1]}, status)
    inject(cluster.net, "far.test", respond_with(malformed), matching(path=f"{suffix}$"))
    await user.apply(secret("far", value=kubeconfig()))
    # With `remote`, the Component's objects are in that cluster. Otherwise, only a lookup reads it.
    spec = {"kubeConfig": KUBECONFIG_REF} if remote else {"values": {"far": kubeconfig()}}
    await user.deploy(config_map("a") if remote else LOOKUP, **spec)
    await user.until_status("Error", "does not answer like a Kubernetes API")
    assert '"ERROR"' not in cluster.log.getvalue()  # the level of a log line


async def test_lookups_in_a_cluster_that_hangs_delay_no_other_component(cluster, user) -> None:
    spec = {"values": {"far": kubeconfig()}, "sourceRef": {"blueprint": {"name": "slow"}}}
    add_cluster(cluster)
    inject(cluster.net, "far.test", lambda *_: asyncio.sleep(25), matching(path="/api$"))
    # More Components than Metacontroller has workers.
    await user.apply(blueprint("slow", LOOKUP), *(component(f"c{number}", **spec) for number in range(22)))
    await asyncio.sleep(3)
    await user.deploy(config_map("a"))
    await user.until_ready(within=1)


async def test_a_namespace_with_many_kubeconfigs_closes_only_its_own_connections() -> None:
    remotes = RemoteClusterCache(lambda access: LeanClient(transport=Loopback({}), base_url=access.server), LoopClock())
    other_tenants_cluster = await remotes.get(kubeconfig(), "blue")  # "blue" and "red" are Namespaces
    for number in range(MAX_KUBECONFIGS):  # enough to overflow the cache
        await remotes.get(kubeconfig(token=str(number)), "red")
    assert await remotes.get(kubeconfig(), "blue") is other_tenants_cluster
