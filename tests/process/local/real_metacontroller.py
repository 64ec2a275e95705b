"""Runs a real Metacontroller with `hooks local`, and reads the state of both."""

from __future__ import annotations

import asyncio
import json
import re
import subprocess
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest

from hooks.common.clock import SystemClock
from tests.e2e.metacontroller import FLAGS, METACONTROLLER_BINARY, METACONTROLLER_CRDS
from tests.process.local.process import LocalModeProcess, running_local_mode
from tests.support import skips
from tests.support.waiting import REAL_TIMEOUT, until_blocking

NEEDS_METACONTROLLER = pytest.mark.skipif(
    not (METACONTROLLER_BINARY and METACONTROLLER_CRDS), reason=skips.NEEDS_METACONTROLLER
)
LISTING_AGE = 4
"""Seconds between two reads of an idle object, so that a test sees many of them."""
HOOK_CALLS = re.compile(r"^aruba_hook_duration_seconds_count\{(.*)\} (\S+)$", re.MULTILINE)
LABEL = re.compile(r'(\w+)="([^"]*)"')
HARMLESS_ERRORS = re.compile(r"can't remove finalizer for .* not found|context canceled")
"""Messages that no webhook can prevent:

- a second finalize for an object that was just released,
- a call that Metacontroller's own end interrupted.
"""


def pause(seconds: float) -> None:
    asyncio.run(SystemClock().sleep(seconds))


class RealMetacontroller:
    """A real Metacontroller, which runs after `start`, and the local mode whose webhooks it calls."""

    def __init__(self, local: LocalModeProcess, log: Path) -> None:
        self.local, self._log = local, log
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        command = [
            METACONTROLLER_BINARY,
            f"--kubeconfig={self.local.endpoints['kubeconfig']}",
            *FLAGS,
            "--discovery-interval=1s",
        ]
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(command, stdout=log, stderr=log)

    def stop(self) -> int | None:
        """Returns the exit code, or None if Metacontroller was never started."""
        return self._process and (self._process.terminate() or self._process.wait(REAL_TIMEOUT))

    def logged_errors(self) -> list[str]:
        """Returns warnings and errors in Metacontroller's log, and the failed calls that it reported as Events."""
        logged = [line for line in self._log.read_text().splitlines() if json.loads(line)["level"] != "info"]
        events = json.loads(self.local.kubectl("get", "events", "-A", "-o", "json"))["items"]
        reported = [event["message"] for event in events if event["reason"] == "SyncError"]
        return [message for message in logged + reported if not HARMLESS_ERRORS.search(message)]

    def objects(self) -> dict[str, dict[str, Any]]:
        items = json.loads(self.local.kubectl("get", "aruba", "-o", "json"))["items"]
        return {f"{item['kind']}/{item['metadata']['name']}": item for item in items}

    def versions(self) -> dict[str, str]:
        return {name: item["metadata"]["resourceVersion"] for name, item in self.objects().items()}

    def wait_until_idle(self) -> dict[str, str]:
        """Waits until all objects were read again without a change. Returns their versions."""
        samples = [{}]  # the versions at each check
        until_blocking(lambda: samples.append(self.versions()) or samples[-1] == samples[-2], every=2 * LISTING_AGE)
        return samples[-1]

    def hook_calls(self) -> Counter[tuple[str, str]]:
        """Returns the number of answered calls by hook and outcome."""
        calls: Counter[tuple[str, str]] = Counter()
        for labels, count in HOOK_CALLS.findall(self.local.get("metrics").text):
            named = dict(LABEL.findall(labels))
            calls[named["hook"], named["outcome"]] += int(float(count))
        return calls

    def cloud_resources(self) -> list[dict[str, Any]]:
        """Returns all resources, also the deleted ones."""
        return self.local.get("admin", "/state", all="1").json()["resources"]

    def cloud_writes(self) -> list[tuple[str, str]]:
        calls = self.local.get("admin", "/calls").json()
        written = [(call["method"], call["path"]) for call in calls if call["method"] != "GET"]
        # Without requests for tokens.
        return [(method, path) for method, path in written if "openid-connect" not in path]


@contextmanager
def real_metacontroller(folder: Path) -> Iterator[RealMetacontroller]:
    """Runs local mode without its simulated Metacontroller, and installs the CRDs of the real one."""
    settings = {"ARUBA_LISTING_AGE": f"{LISTING_AGE}s"}
    with running_local_mode(folder, "--metacontroller", "external", **settings) as local, ExitStack() as stack:
        local.kubectl("apply", "-f", METACONTROLLER_CRDS)
        local.kubectl("wait", "--for=create", "compositecontroller/vpcs.arubacloud.com", "--timeout=90s")
        metacontroller = RealMetacontroller(local, folder / "metacontroller.log")
        stack.callback(metacontroller.stop)
        yield metacontroller
