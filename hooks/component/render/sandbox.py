"""Limits what a render worker can use: memory, CPU time and, with Linux's Landlock, files and ports.

Threads and child processes inherit the limits, but only those that start later. No privilege is needed.
"""

import ctypes
import os
import resource
import struct
import sys
import sysconfig
from contextlib import suppress
from pathlib import Path

from hooks.common.kustomize_program import kustomize_command, site_folders

MAX_MEMORY_BYTES = 2 * 2**30
"""Address space. Helm's library does not start with less."""
CPU_SECONDS = 60
"""The limit for one job. The server ends a worker earlier; this limit ends a worker whose server has died."""
LANDLOCK_WITH_PORTS = 4
"""The first version of Landlock that limits TCP ports."""

_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446
_NO_NEW_PRIVILEGES = 38
_PATH_RULE, _PORT_RULE = 1, 2
_EXECUTE, _READ_FILE, _READ_FOLDER = 1, 4, 8
_BIND, _CONNECT = 1, 2
_LIBRARIES = ("/lib", "/lib64", "/usr/lib", "/usr/lib64", "/etc/ld.so.cache", "/usr/share/zoneinfo")


def landlock_version() -> int:
    """Returns 0 if the kernel has no Landlock."""
    with suppress(OSError):
        return _syscall(_CREATE_RULESET, 0, 0, 1) if sys.platform == "linux" else 0
    return 0


def limit_memory() -> None:
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    if sys.platform == "linux":  # macOS refuses this limit
        limit = _cap_at_hard_limit(resource.RLIMIT_AS, MAX_MEMORY_BYTES)
        resource.setrlimit(resource.RLIMIT_AS, (limit, limit))
        with suppress(OSError):  # if the container runs out of memory, the kernel should not choose the server
            Path("/proc/self/oom_score_adj").write_text("1000")


def renew_cpu_limit() -> None:
    """Raises the CPU limit for the next job, because the limit counts from the start of the process."""
    used = resource.getrusage(resource.RUSAGE_SELF)
    _, hard = resource.getrlimit(resource.RLIMIT_CPU)
    soft = _cap_at_hard_limit(resource.RLIMIT_CPU, int(used.ru_utime + used.ru_stime) + CPU_SECONDS)
    resource.setrlimit(resource.RLIMIT_CPU, (soft, hard))


def _cap_at_hard_limit(kind: int, wanted: int) -> int:
    """A process cannot exceed the hard limit that it has inherited, for example from `ulimit`."""
    _, hard = resource.getrlimit(kind)
    return wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)


def confine(scratch: Path, port: int) -> None:
    """Allows only to read program code, to use the scratch folder, and to connect to one port."""
    version = landlock_version()
    if not version:
        return
    all_rights = 2 ** (12 + min(version, 3)) - 1  # versions 2 and 3 each added a right
    handled = struct.pack("QQ", all_rights, _BIND | _CONNECT if version >= LANDLOCK_WITH_PORTS else 0)
    ruleset = _syscall(_CREATE_RULESET, handled, len(handled), 0)
    python = (*map(sysconfig.get_path, ("stdlib", "purelib", "platlib")), f"{sys.base_prefix}/lib")
    kustomize = kustomize_command()[0]
    for code in (*map(Path, (*python, *_LIBRARIES, kustomize)), *site_folders(), Path(__file__).parents[2]):
        if code.exists():
            _allow_path(ruleset, code, _EXECUTE | _READ_FILE | (_READ_FOLDER if code.is_dir() else 0))
    _allow_path(ruleset, scratch, all_rights & ~_EXECUTE)
    if version >= LANDLOCK_WITH_PORTS:
        _syscall(_ADD_RULE, ruleset, _PORT_RULE, struct.pack("QQ", _CONNECT, port), 0)
    ctypes.CDLL(None).prctl(*map(ctypes.c_long, (_NO_NEW_PRIVILEGES, 1, 0, 0, 0)))
    _syscall(_RESTRICT_SELF, ruleset, 0)
    os.close(ruleset)


def _allow_path(ruleset: int, path: Path, access: int) -> None:
    if sys.platform == "linux":  # for the type check: other systems have neither Landlock nor O_PATH
        fd = os.open(path, os.O_PATH)
        _syscall(_ADD_RULE, ruleset, _PATH_RULE, struct.pack("=Qi", access, fd), 0)
        os.close(fd)


def _syscall(*arguments: int | bytes) -> int:
    typed = (ctypes.c_long(arg) if isinstance(arg, int) else arg for arg in arguments)
    result: int = ctypes.CDLL(None, use_errno=True).syscall(*typed)
    if result < 0:
        raise OSError(ctypes.get_errno(), "Landlock refused a system call")
    return result
