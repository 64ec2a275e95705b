"""The reason that the cloud gives in `status.error` of a resource appears in the message of its object."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.aruba.model.live import MAX_REASON_LENGTH, Live
from tests.support import kinds
from tests.support.system import running_system

HIDDEN = "the explanation is hidden, because it may quote a secret"


@pytest.mark.quick
@pytest.mark.parametrize(
    ("status", "may_quote_secret", "expected"),
    [
        ({"error": {"reason": "NoCapacity", "message": "The zone\nis full"}}, False, "NoCapacity, The zone is full"),
        ({"error": {"reason": "NoCapacity"}, "failureReason": "NoCapacity"}, False, "NoCapacity"),
        ({"error": {"reason": None, "message": {"a": 1}}}, False, ""),
        ({"error": "text"}, True, ""),
        ({"error": {"message": f"Bearer {'eyJ0.' * 20} has expired"}}, False, "Bearer (hidden) has expired"),
        ({"error": {"reason": "NO_CAPACITY"}}, True, "NO_CAPACITY"),
        ({"error": {"reason": "BadKey", "message": "The key open sesame is weak"}}, True, f"BadKey, {HIDDEN}"),
        ({"error": {"reason": "Xk29!pw"}}, True, HIDDEN),
        ({"failureReason": "hunter2 is weak", "disableStatusInfo": {"reasons": ["hunter2"]}}, True, HIDDEN),
        ({"error": {"message": "long " * 1000}}, False, ("long " * 1000)[: MAX_REASON_LENGTH - 1].rstrip() + "…"),
    ],
)
def test_the_reason_is_one_short_line_without_a_secret(status, may_quote_secret, expected):
    assert Live({"status": status}).failure_reason(may_quote_secret=may_quote_secret) == expected


async def fail_in_cloud(system, kind, resource_id, message):
    error = {"reason": "BootFailed", "message": message}
    await system.admin("POST", f"resources/{resource_id}", {"state": "Failed", "error": error})
    await system.annotate(kind, "shop", reconcile_at="now")
    return (await system.until_reason(kind, "shop", "CloudFailed"))["status"]


@pytest.mark.core
@pytest.mark.kinds("VPC")
async def test_the_error_is_in_the_message_and_causes_no_further_status():
    async with running_system() as system:
        status = await fail_in_cloud(system, "VPC", await kinds.create_subject(system, "VPC"), "The zone is full")
        assert status["message"].startswith("The cloud reports Failed: BootFailed, The zone is full. ")
        await asyncio.sleep(90)
        assert await system.status("VPC", "shop") == status


@pytest.mark.quick
@pytest.mark.kinds("CloudServer")
async def test_an_error_cannot_reveal_the_user_data_of_a_server():
    async with running_system() as system:
        server = kinds.subject("CloudServer", userData="#!/bin/sh\nlogin open-sesame\n")
        await system.apply_until_active(*kinds.prerequisites("CloudServer"), server)
        resource_id = (await system.status("CloudServer", "shop"))["resourceID"]
        status = await fail_in_cloud(system, "CloudServer", resource_id, "login open-sesame has failed")
        assert f"BootFailed, {HIDDEN}" in status["message"]
        assert "sesame" not in json.dumps(status) + system.log.getvalue()
