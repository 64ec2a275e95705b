"""Reading CompositeControllers, and rejecting unsupported ones (metacontroller.md §1)."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from hooks.fakes.metacontroller import UnsupportedError
from hooks.fakes.metacontroller.composite import Composite
from tests.fakes.metacontroller.harness import composite_manifest


def parse_webhook(**webhook):
    raw = composite_manifest(hooks=("sync",))  # the manifest of a CompositeController
    raw["spec"]["hooks"]["sync"]["webhook"] = webhook
    return Composite.parse(raw).webhooks["sync"]


@pytest.mark.parametrize(
    ("timeout", "seconds"),
    [("30s", 30), ("1m30s", 90), ("500ms", 0.5), ("0s", 10), (None, 10)],
)
def test_time_outs_are_go_durations(timeout, seconds):
    """metacontroller.md §1.3: the default, also for zero, is 10 s."""
    more = {} if timeout is None else {"timeout": timeout}
    assert parse_webhook(url="http://x", **more).timeout == seconds


def test_a_service_becomes_a_url():
    """The host has no `.svc`, the default port is always 80, and `url` takes precedence (metacontroller.md §1.3)."""
    service = {"name": "op", "namespace": "sys"}
    assert parse_webhook(service=service, path="/sync").url == "http://op.sys:80/sync"
    https_service = service | {"port": 8443, "protocol": "https"}
    assert parse_webhook(service=https_service, path="/s").url == "https://op.sys:8443/s"
    assert parse_webhook(service=service, path="/sync", url="http://x/").url == "http://x/"


def test_all_generated_controllers_are_supported():
    """Local mode runs the same CompositeControllers as a cluster."""
    text = Path("metacontroller/compositecontrollers.yaml").read_text(encoding="utf-8")
    parsed = [Composite.parse(raw) for raw in yaml.safe_load_all(text)]
    assert len(parsed) >= 9  # at least the kinds of the Go operator
    assert all(sorted(item.webhooks) == ["customize", "finalize", "sync"] for item in parsed)


def test_the_resync_period_is_at_least_a_second():
    assert Composite.parse(composite_manifest(resyncPeriodSeconds=0)).resync == 1


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (lambda spec: spec.update(childResources=[{"apiVersion": "v1", "resource": "secrets"}]), "childResources"),
        (lambda spec: spec.pop("generateSelector"), "generateSelector must be true"),
        (lambda spec: spec.update(endpointConfigs=[]), "spec.endpointConfigs"),
        (lambda spec: spec["parentResource"].update(revisionHistory={}), "parentResource.revisionHistory"),
        (lambda spec: spec["hooks"].pop("sync"), "hooks.sync is missing"),
        (lambda spec: spec["hooks"].update(postUpdateChild={}), "hooks.postUpdateChild"),
        (
            lambda spec: spec["hooks"]["sync"].update(version="v1"),
            "hooks.sync: .* supports only version v2",
        ),
        (lambda spec: spec["hooks"]["sync"].pop("version"), "version v2"),
        (lambda spec: spec["hooks"]["sync"]["webhook"].update(responseUnMarshallMode="loose"), "strict decoding"),
        (lambda spec: spec["hooks"]["sync"]["webhook"].update(etag={"enabled": True}), "webhook.etag"),
        (lambda spec: spec["hooks"]["sync"]["webhook"].update(timeout="soon"), "timeout: 'soon'"),
        (lambda spec: spec["hooks"]["sync"].update(webhook={}), "set url, or both service and path"),
    ],
)
def test_unsupported_settings_are_refused(change, message):
    raw = composite_manifest()
    change(raw["spec"])
    with pytest.raises(UnsupportedError, match=r"vpcs.net.example.com: .*" + message):
        Composite.parse(raw)
