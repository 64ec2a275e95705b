"""Runs the checks on a new node. To work on them, start a node with --keep, and run them with --use."""

import argparse
import os
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path

from tests.e2e import programs
from tests.e2e.node import disks, images
from tests.e2e.node.checks import CHECKS
from tests.e2e.node.shell import NodeShell
from tests.e2e.node.testbed import running_testbed

TOOLS = {
    "buildah": "buildah",
    "mke2fs": "e2fsprogs",
    "mmdebstrap": "mmdebstrap",
    "qemu-system-x86_64": "qemu-system-x86",
    "ssh": "openssh-client",
}
"""The Debian package of each program."""
DIAGNOSTICS = """
kubectl get pods,components -A -o wide
kubectl get events -A --field-selector type=Warning --sort-by=.lastTimestamp | tail -n 30
"""


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.e2e.node", description=__doc__)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--keep", type=Path, metavar="FOLDER", help="only start a node in this new folder, until Ctrl-C")
    mode.add_argument("--use", type=Path, metavar="FOLDER", help="run the checks on the node that --keep has started")
    parser.add_argument("--only", nargs="+", choices=CHECKS, default=list(CHECKS), help="checks to run (default: all)")
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    if args.use:
        run_checks(NodeShell(args.use.absolute()), args.only)
        return
    metacontroller = check_prerequisites()
    programs.install(["etcd", "kube-apiserver", "kube-controller-manager", "helm", *programs.NODE_PACKAGES])
    with ExitStack() as stack:
        if args.keep:
            (folder := args.keep.absolute()).mkdir(mode=0o700)
        else:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        built: list[Path] = []

        def build() -> None:
            system = disks.system()
            built.extend([system, images.image_disk(system, metacontroller)])

        def boot() -> str:
            stack.enter_context(running_testbed(folder, *built))
            info = NodeShell(folder).items("nodes")[0]["status"]["nodeInfo"]
            return "kubelet {kubeletVersion}, {containerRuntimeVersion}, Linux {kernelVersion}".format(**info)

        if not (run_step("The images and disks are built", build) and run_step("The node is Ready", boot)):
            sys.exit(1)
        if args.keep:
            signal.pause()
        run_checks(NodeShell(folder), args.only)


def check_prerequisites() -> Path:
    """Returns the Metacontroller program, or exits with what is missing."""
    metacontroller = Path(os.environ.get("METACONTROLLER", ""))
    if not metacontroller.is_file():
        sys.exit("Name the program of a real Metacontroller: make e2e-node METACONTROLLER=FILE")
    if missing := [package for tool, package in TOOLS.items() if not shutil.which(tool)]:
        sys.exit(f"Programs are missing. On Debian, run: apt-get install {' '.join(missing)}")
    if os.geteuid() != 0:
        sys.exit("Run this as root: the files on the machine's disks must belong to root.")
    return metacontroller.absolute()


def run_checks(shell: NodeShell, names: Sequence[str]) -> None:
    """Exits at the first failure, because each check builds on the earlier ones."""
    for name in names:
        title, check = CHECKS[name]
        if not run_step(title, lambda check=check: check(shell)):
            sys.exit(shell.run(DIAGNOSTICS, check=False))


def run_step(title: str, step: Callable[[], str | None]) -> bool:
    """Prints one line with the result, the time and what the step returns."""
    began = time.monotonic()
    try:
        result, detail = "ok", step()
    except AssertionError as error:
        result, detail = "FAILED", str(error)
    print(f"{result:6} {time.monotonic() - began:4.0f} s  {title}{f': {detail}' if detail else ''}", flush=True)
    return result == "ok"


if __name__ == "__main__":
    try:
        main()
    except programs.Unavailable as fault:
        sys.exit(str(fault))
    except KeyboardInterrupt:
        sys.exit(130)  # as a shell reports Ctrl-C
