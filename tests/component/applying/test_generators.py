"""Kustomize's generators break the lines of base64, which the API server removes."""

import json
from base64 import b64encode

import pytest

from tests.support.component.user import blueprint, component


@pytest.mark.quick
async def test_long_generated_values_are_stored_without_line_breaks(user) -> None:
    content = bytes(range(256))
    generator = [{"name": "keys", "files": ["key.bin"], "options": {"disableNameSuffixHash": True}}]
    kustomization = json.dumps({"secretGenerator": generator, "configMapGenerator": generator})
    expected = {"key.bin": b64encode(content).decode()}
    files = {"files": {"kustomization.yaml": kustomization}, "binaryFiles": expected}
    await user.apply(blueprint("app") | {"spec": files}, component("app"))
    await user.until_ready(revision=1)
    assert (await user.live("Secret", "keys"))["data"] == expected
    assert (await user.live("ConfigMap", "keys"))["binaryData"] == expected
