"""Runs a program as an ordinary user, also if the tests run as root. Root hides errors about permissions."""

from __future__ import annotations

import os
import stat
import sys
from collections.abc import Iterable
from pathlib import Path
from shlex import join

USER_ID = 54321
"""The user and the group. Like the user of many containers, it has no entry in /etc/passwd."""
CHECKOUT = Path(__file__).parents[2]


def as_ordinary_user(command: Iterable[object], *, owns: Iterable[Path] = (), reads: Iterable[Path] = ()) -> list[str]:
    """Returns a command line that runs `command` without privileges. The caller sets HOME and the other variables.

    The user becomes the owner of the folders in `owns`, with all that they contain now. It can read the folders in
    `reads`, the checkout and the Python of the tests. If the tests do not run as root, the command is unchanged.
    """
    words = list(map(str, command))
    if os.geteuid() != 0:
        return words
    owned = list(owns)
    for folder in owned:
        for path in (folder, *folder.rglob("*")):
            os.lchown(path, USER_ID, USER_ID)
    unprivileged = ["setpriv", f"--reuid={USER_ID}", f"--regid={USER_ID}", "--clear-groups", "--", *words]
    needed = {path.resolve() for path in (*owned, *reads, CHECKOUT, Path(sys.prefix), Path(sys.base_prefix))}
    if not (mounts := _mount_commands(needed)):
        return unprivileged
    return ["unshare", "--mount", "bash", "-ec", "\n".join([*mounts, 'exec "$@"']), "bash", *unprivileged]


def _mount_commands(folders: set[Path]) -> list[str]:
    """Returns shell commands that make folders below a private one, such as /root, reachable at their usual paths.

    In the command's own mount namespace, an empty folder covers the private one. Nothing else in it becomes visible.
    """
    hidden = {folder: parent for folder in sorted(folders) if (parent := _private_parent(folder))}
    numbered = list(enumerate(hidden, start=10))  # a file descriptor keeps each folder reachable meanwhile
    commands = [f"exec {number}<{join([str(folder)])}" for number, folder in numbered]
    commands += [join(["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", str(path)]) for path in {*hidden.values()}]
    for number, folder in numbered:
        commands += [
            f"(umask 022; {join(['mkdir', '-p', str(folder)])})",
            join(["mount", "--no-canonicalize", "--bind", f"/proc/self/fd/{number}", str(folder)]),
            f"exec {number}<&-",
        ]
    return commands


def _private_parent(folder: Path) -> Path | None:
    return next((parent for parent in reversed(folder.parents) if not parent.stat().st_mode & stat.S_IXOTH), None)
