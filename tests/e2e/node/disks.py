"""Builds the disks of the machine, and keeps them in the cache. Unpacking Debian's packages needs root."""

import hashlib
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterable
from pathlib import Path

from tests.e2e.debian import SUITE
from tests.e2e.programs import binary, cache_home

PACKAGES = (
    "busybox-static,containerd,containernetworking-plugins,dnsmasq-base,dropbear-bin,iptables,kmod,"
    "linux-image-cloud-amd64,mount,runc"
)
PROGRAMS = ("kubelet", "kube-proxy")


def cached(name: str, inputs: Iterable[bytes], make: Callable[[Path], None]) -> Path:
    """Returns a folder that `make` fills once for these inputs. Older folders are deleted, because they are large."""
    digest = hashlib.sha256()
    for content in inputs:
        digest.update(hashlib.sha256(content).digest())
    folder = cache_home() / name / digest.hexdigest()[:16]
    if not folder.exists():
        shutil.rmtree(folder.parent, ignore_errors=True)
        folder.parent.mkdir(parents=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as temporary:
            (draft := Path(temporary) / "draft").mkdir()
            make(draft)
            draft.rename(folder)
    return folder


def write_disk(content: Path, disk: Path, size: str) -> None:
    """Writes a sparse file with an ext4 file system that holds the content of a folder."""
    arguments = ["mke2fs", "-q", "-t", "ext4", "-O", "^has_journal", "-E", "lazy_itable_init=0"]
    arguments += ["-d", content, disk, size]
    subprocess.run(arguments, check=True, stdout=subprocess.DEVNULL)


def system() -> Path:
    """Returns a folder with the machine's root file system, both as the folder `root` and as `disk.img`."""
    versions = [str(binary(name)).encode() for name in PROGRAMS]
    return cached("node-system", [Path(__file__).read_bytes(), *versions], _build_system)


def _build_system(folder: Path) -> None:
    root = folder / "root"
    arguments = ["mmdebstrap", "--quiet", "--mode=root", "--variant=extract", f"--include={PACKAGES}"]
    subprocess.run([*arguments, "--skip=setup/mknod", SUITE, root], check=True, stdin=subprocess.DEVNULL)
    # The packages are only unpacked, so the work of their installation scripts is done here.
    (modules,) = root.glob("lib/modules/*")
    subprocess.run(["chroot", root, "/sbin/depmod", modules.name], check=True)
    for name in ("proc", "sys", "run", "root", "busybox", "var/log", "var/lib/containerd", "usr/local/bin"):
        (root / name).mkdir(parents=True, exist_ok=True)
    subprocess.run(["chroot", root, "/bin/busybox", "ln", "-s", "/bin/busybox", "/bin/sh"], check=True)
    for name in ("iptables", "iptables-save", "iptables-restore"):
        (root / "usr/sbin" / name).symlink_to("xtables-legacy-multi")
    for name in PROGRAMS:
        shutil.copy(binary(name), root / "usr/local/bin")
    write_disk(root, folder / "disk.img", "16G")
