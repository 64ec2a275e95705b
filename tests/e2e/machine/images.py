"""Maps a container's image to a process. An unknown image leads to ImagePullBackOff, as on a real node."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

from hooks.manifests.metacontroller import MIN_VERSION

REAL = os.environ.get("METACONTROLLER", "")
"""The binary of a real Metacontroller. Without it, the simulated one runs."""
REAL_OLDEST = os.environ.get("OLDEST_METACONTROLLER", "")
"""The binary for an image with the oldest supported version, if that is another one."""


class Container(NamedTuple):
    """What a container gets: its arguments with local paths, its address, its kubeconfig and the proxy."""

    args: list[str]
    address: str
    kubeconfig: Path
    proxy: str
    tag: str = ""


class Process(NamedTuple):
    command: list[str]
    environ: Mapping[str, str] = MappingProxyType({})


def hooks(container: Container) -> Process:
    """Returns the process of the webhooks.

    Each Pod listens on its own address, since all share one machine. The path of the token comes from a setting, since
    nothing can be written to the path where a container has it.
    """
    args = [f"--host={container.address}" if word.startswith("--host=") else word for word in container.args]
    account = {"ARUBA_VAULT_JWT_FILE": str(token_of(container.kubeconfig))}
    return Process([sys.executable, "-m", "hooks", *args, f"--kubeconfig={container.kubeconfig}"], account)


def token_of(kubeconfig: Path) -> Path:
    """Returns the file beside a kubeconfig that has only its token."""
    return kubeconfig.with_suffix(".token")


def metacontroller(container: Container) -> Process:
    """Returns the process of Metacontroller, which reaches Services by name through the proxy."""
    proxy_variables = {"HTTP_PROXY": container.proxy, "HTTPS_PROXY": container.proxy, "NO_PROXY": "127.0.0.1"}
    health = f"--health-probe-bind-address={container.address}:8081"
    if program := (container.tag == f"v{MIN_VERSION}" and REAL_OLDEST) or REAL:
        metrics = f"--metrics-address={container.address}:9999"
        return Process(
            [program, *container.args, f"--kubeconfig={container.kubeconfig}", health, metrics], proxy_variables
        )
    simulated = [sys.executable, "-m", "tests.e2e.machine.metacontroller"]
    return Process(
        [*simulated, f"--kubeconfig={container.kubeconfig}", f"--version={container.tag}", health], proxy_variables
    )


def idle(_container: Container) -> Process:
    """Returns a process that does nothing, in place of another operator or an application."""
    return Process([sys.executable, "-c", "import signal; signal.pause()"])


IMAGES: Mapping[str, Callable[[Container], Process]] = MappingProxyType(
    {
        "aruba-cloud-operator": hooks,
        "component-operator": hooks,
        "metacontroller": metacontroller,
        "arubacloud-resource-operator": idle,
        "nginx": idle,
    }
)
"""By the last part of the image's name, without tag and digest."""


def process(image: str, container: Container) -> Process | None:
    """Returns the process for this image, or None if it is unknown."""
    name, _, tag = image.partition("@")[0].rpartition("/")[2].partition(":")
    build = IMAGES.get(name)
    return build(container._replace(tag=tag)) if build else None
