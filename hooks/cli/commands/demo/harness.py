"""What all demos need: the local stack as a process, the real kubectl, and statistics of the simulated cloud."""

import asyncio
import json
import os
import re
import shutil
import sys
from collections import Counter
from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import asynccontextmanager
from itertools import combinations
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from hooks.cli.machine.package import PACKAGE
from hooks.common.clock import Clock, Polling
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw

START_TIMEOUT = 300.0
"""A first start compiles all modules, which can take more than a minute on a busy machine."""
STOP_TIMEOUT = 10.0
_BOOTSTRAP = """
import sys
sys.path.insert(0, sys.argv.pop(1))
import hooks
del sys.path[0]
from hooks.__main__ import main
sys.exit(main())
"""
PROGRAM = (sys.executable, "-P", "-c", _BOOTSTRAP, str(PACKAGE.parent))
"""The command that starts this program. `python -m hooks` would import a hooks.py of the current folder."""


class DemoFailed(Exception):
    """An unexpected result, in a sentence. Further lines may show a table or a log."""


class StackEndpoints(NamedTuple):
    """The addresses in `local`'s ready file that the demo uses."""

    kubeconfig: str
    metrics: str
    admin: str
    """Empty if there is no simulated cloud."""

    async def read_admin(self, path: str) -> Any:
        """Returns the JSON at a path of the simulated cloud's admin API."""
        async with AsyncClient(timeout=30, trust_env=False) as http:
            return (await http.get(f"{self.admin}/{path}")).json()

    async def read_api_calls(self) -> list[Raw]:
        """Returns the calls that the simulated cloud has recorded, without the logins."""
        return [call for call in await self.read_admin("calls") if "/openid-connect/" not in call["path"]]


@asynccontextmanager
async def run_stack(
    folder: Path, clock: Clock, *options: str, environ: Mapping[str, str] | None = None
) -> AsyncIterator[StackEndpoints]:
    """Runs `hooks local` with these options while the block runs, and yields its addresses once they respond."""
    ready_file, log = folder / "ready.json", folder / "local.log"
    args = ["local", "--state-dir", str(folder / "state"), "--ready-file", str(ready_file), *options]
    with log.open("wb") as errors:
        process = await asyncio.create_subprocess_exec(
            *PROGRAM, *args, stdout=asyncio.subprocess.DEVNULL, stderr=errors, env={**os.environ, **(environ or {})}
        )
    try:
        yield await _wait_until_ready(process, ready_file, clock)
    except DemoFailed as error:
        tail = "\n".join(log.read_text(errors="replace").splitlines()[-15:])
        raise DemoFailed(f"{error}\nLast lines of the stack's log:\n{tail}") from None
    finally:
        await stop_process(process)


async def _wait_until_ready(process: asyncio.subprocess.Process, ready_file: Path, clock: Clock) -> StackEndpoints:
    polling = Polling(clock, START_TIMEOUT, 0.1)
    while (endpoints := _read_endpoints(ready_file)) is None:
        if process.returncode is not None or not await polling.again():
            raise DemoFailed("the local stack did not start")
    return endpoints


def _read_endpoints(ready_file: Path) -> StackEndpoints | None:
    if not ready_file.exists():
        return None
    addresses = json.loads(ready_file.read_text())
    return StackEndpoints(addresses["kubeconfig"], addresses["metrics"], addresses.get("admin", ""))


async def stop_process(process: asyncio.subprocess.Process) -> None:
    """Terminates the process, and kills it if it does not exit in time."""
    if process.returncode is None:
        process.terminate()
        try:
            async with asyncio.timeout(STOP_TIMEOUT):
                await process.wait()
        except TimeoutError:
            process.kill()
            await process.wait()


def find_program(name: str, failure: str) -> str:
    """Returns the program beside this Python, or else the one on the PATH."""
    bundled = Path(sys.executable).parent / name
    if found := str(bundled) if bundled.exists() else shutil.which(name):
        return found
    raise DemoFailed(failure)


class Kubectl:
    """The real kubectl, restricted to the given kubeconfig. `resources` are those that the demo shows."""

    def __init__(self, kubeconfig: str, resources: str = "aruba") -> None:
        self._path = find_program(
            "kubectl", "kubectl is missing: install it, or install this package with its dependencies"
        )
        self._resources = resources
        self._environ = {**os.environ, "KUBECONFIG": kubeconfig}

    async def __call__(self, *args: str) -> str:
        """Runs a command and returns its output. Raises `DemoFailed` with kubectl's error if it fails."""
        process = await asyncio.create_subprocess_exec(
            self._path, *args, env=self._environ, stdout=asyncio.subprocess.PIPE, stderr=asyncio.subprocess.PIPE
        )
        out, errors = await process.communicate()
        if process.returncode != 0:
            raise DemoFailed(f"kubectl {' '.join(args)}: {errors.decode(errors='replace').strip()}")
        return out.decode()

    async def list_objects(self) -> list[Raw]:
        """Returns the shown objects of all namespaces."""
        items: list[Raw] = json.loads(await self("get", self._resources, "--all-namespaces", "-o", "json"))["items"]
        return items

    async def get_table(self) -> str:
        """Returns the shown objects as a table for people."""
        return await self("get", self._resources, "--all-namespaces")


def write_manifests(file: Path, documents: list[Raw]) -> str:
    """Writes the manifests to one file, and returns its path for kubectl."""
    file.write_text(yaml.safe_dump_all(documents, sort_keys=False))
    return str(file)


def of_kind(kind: str, objects: list[Raw]) -> list[Raw]:
    return [item for item in objects if item["kind"] == kind]


class RunStatistics(NamedTuple):
    """Statistics of the whole run, as the simulated cloud recorded them."""

    methods: Counter[str]
    refused: int
    duplicates: int
    leftovers: int
    created: int
    """The accepted create requests. The cloud may add resources of its own, such as the subnet of a cluster."""
    webhook_calls: int


async def fetch_statistics(endpoints: StackEndpoints) -> RunStatistics:
    """Counts the calls and resources that the cloud recorded, deleted ones included."""
    api_calls = await endpoints.read_api_calls()
    state = (await endpoints.read_admin("state?all=1"))["resources"]
    writes = [call for call in api_calls if call["method"] != "GET"]
    return RunStatistics(
        Counter(call["method"] for call in api_calls),
        sum(1 for call in writes if (call["status"] or 500) >= 400),
        count_duplicates(state),
        sum(1 for resource in state if resource["deletedAt"] is None),
        sum(1 for call in writes if call["method"] == "POST" and call["status"] in (201, 204)),
        await sum_metrics(endpoints, "aruba_hook_duration_seconds_count"),
    )


def count_duplicates(resources: Iterable[Raw]) -> int:
    """Counts pairs of resources with the same owner tag that existed at the same time."""
    by_tag: dict[str, list[Raw]] = {}
    for resource in resources:
        for tag in (*resource["tags"], *resource.get("droppedTags", ())):
            if tag.startswith("k8s-"):
                by_tag.setdefault(tag, []).append(resource)
    return sum(1 for group in by_tag.values() for left, right in combinations(group, 2) if _overlap(left, right))


def _overlap(left: Raw, right: Raw) -> bool:
    first, second = sorted((left, right), key=lambda resource: str(resource["createdAt"]))
    return first["deletedAt"] is None or bool(first["deletedAt"] > second["createdAt"])


async def sum_metrics(endpoints: StackEndpoints, pattern: str) -> int:
    """Adds up the webhooks' metrics whose names and labels match the pattern."""
    async with AsyncClient(timeout=30, trust_env=False) as http:
        metrics = (await http.get(endpoints.metrics)).text
    lines = [line for line in metrics.splitlines() if re.match(pattern, line)]
    return int(sum(float(line.rsplit(" ", 1)[1]) for line in lines))
