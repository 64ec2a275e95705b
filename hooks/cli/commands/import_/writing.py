"""Writes the result of an import to stdout or to a folder."""

import os
import sys
from collections.abc import Collection, Mapping
from pathlib import Path

from hooks.cli.checkout.inputs import SUFFIXES
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_stderr
from hooks.cli.usage.import_ import STDOUT
from hooks.common.text import list_first

SUGGESTED_FILE = "imported.yaml"
LEFT_OUT_FILE = "left-out.txt"


def write_stdout(text: str) -> None:
    """Writes to stdout. Raises `CommandError` if the reader, such as `head`, has closed the pipe."""
    try:
        sys.stdout.write(text)
        sys.stdout.flush()
    except BrokenPipeError as error:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # Python would write the rest again at exit
        raise CommandError("the output pipe was closed before everything was written") from error


def write_folder(folder: Path, texts: Mapping[str, str], *, force: bool, private: bool = False) -> None:
    """Writes files by their name. Raises `CommandError`, before the first write if a file already exists."""
    try:
        existing = sorted(name for name in texts if (folder / name).exists())
        if existing and not force:
            more = f" and {len(existing) - 1} more files exist" if existing[1:] else " exists"
            raise CommandError(f"{folder / existing[0]}{more}: nothing was written. Pass --force to overwrite")
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in texts.items():
            (folder / name).touch(0o600 if private else 0o666)
            (folder / name).write_text(text, encoding="utf-8")
        if LEFT_OUT_FILE not in texts:
            (folder / LEFT_OUT_FILE).unlink(missing_ok=True)
    except OSError as error:
        raise CommandError(f"--output {folder}: {error.strerror or error}") from error


def select_manifests(output: str, written: Collection[str]) -> tuple[str, ...]:
    """Returns the options of kubectl for exactly the `written` files. Warns if the folder has other manifests."""
    if output == STDOUT:
        return "-f", SUGGESTED_FILE
    folder = Path(output)
    present = (file.name for file in folder.glob("*") if file.suffix in SUFFIXES)
    if not (others := sorted(name for name in present if name not in written)):
        return "-f", output
    print_stderr(
        "import",
        f"warning: {output} also has other manifests ({list_first(others)}). Applying or deleting the whole folder "
        "would include them, so name only the imported files",
    )
    return tuple(word for name in sorted(written) for word in ("-f", str(folder / name)))
