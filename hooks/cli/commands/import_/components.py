"""Writes imported Components, and prints their notes and the steps of the switch."""

from __future__ import annotations

import shlex
import sys
from argparse import Namespace
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from hooks.cli.commands.import_.marked_yaml import as_marked_yaml
from hooks.cli.commands.import_.writing import (
    LEFT_OUT_FILE,
    SUGGESTED_FILE,
    select_manifests,
    write_folder,
    write_stdout,
)
from hooks.cli.connection.cluster_flags import cluster_flags, for_cluster
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_line, print_stderr
from hooks.cli.usage.import_ import STDOUT
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first, one_line
from hooks.component.importing.result import ImportedComponent, ImportNote

Command = tuple[str, ...]


class SwitchStep(NamedTuple):
    text: str
    commands: Sequence[Command] = ()


def select(keys: Iterable[Key], selectors: Sequence[str]) -> list[Key]:
    """Returns the objects that `--resource` names, or all without it. Raises `CommandError` if one matches nothing."""
    names = {key: {key.name, f"{key.kind}/{key.name}".lower(), f"{key.kind}s/{key.name}".lower()} for key in keys}
    wanted = {selector.lower() for selector in selectors}
    if unknown := sorted(wanted.difference(*names.values())):
        raise CommandError(f"--resource {unknown[0]} matches nothing: pass NAME or KIND/NAME, and check --namespace")
    return [key for key in names if not wanted or wanted & names[key]]


def apply_step(results: Sequence[ImportedComponent], args: Namespace) -> SwitchStep:
    """Returns the step that creates the Components and waits for those that take over."""
    written = {_file_name(Key.of(result.component)) for result in results if result.component}
    # The server keeps null values, which `kubectl apply` would otherwise remove.
    apply = "kubectl", "apply", "--server-side", "--force-conflicts", *select_manifests(args.output, written)
    keys = (Key.of(result.component) for result in results if result.component and result.takes_over)
    waits = commands_for(keys, "wait", "--for=condition=Ready", "--timeout=15m")
    return SwitchStep("Create the Components, and wait until they are Ready", [apply, *waits])


def _file_name(key: Key) -> str:
    return f"{key.namespace}_{key.name}.yaml"


def commands_for(keys: Iterable[Key], verb: str, *options: str) -> Iterator[Command]:
    """Yields one command of kubectl for each kind and Namespace."""
    names = defaultdict(list)
    for key in keys:
        names[key.namespace, f"{key.kind.lower()}s.{key.group}"].append(key.name)
    for (namespace, kind), group in names.items():
        yield "kubectl", "-n", namespace, verb, *options, kind, *group


def write_components(
    results: Sequence[ImportedComponent], steps: Sequence[SwitchStep], args: Namespace, warnings: Sequence[Message] = ()
) -> int:
    """Writes the manifests, and prints the rest to stderr. Returns 1 if one cannot take over. Raises `CommandError`.

    `warnings` concern the switch, so they are printed directly above its steps.
    """
    written = {Key.of(result.component): _format(result) for result in results if result.component}
    left_out = "".join(_format(result) for result in results if not result.component)
    if args.output == STDOUT:
        write_stdout(left_out + "".join(written.values()))
    else:
        texts = {_file_name(key): text for key, text in written.items()}
        texts |= {LEFT_OUT_FILE: left_out} if left_out else {}
        has_secret = any(item["kind"] == "Secret" for result in results for item in result.inputs)
        write_folder(Path(args.output), texts, force=args.force, private=has_secret)
    _print_notes(results)
    ready = sum(result.takes_over for result in results)
    counts = f"{ready} of {len(results)} can be switched"
    if ready < len(results):
        counts += f"; {len(written) - ready} Components are suspended, and {len(results) - len(written)} are left out"
    print_stderr("import", counts)
    if ready:
        for warning in warnings:
            print_stderr("import", for_cluster(warning.with_cause(f"warning: {warning.cause}"), args))
        _print_steps(steps, args)
    return int(any(result.is_blocked for result in results))


def _format(result: ImportedComponent) -> str:
    """Returns the manifests below their notes, or only the notes."""
    title = f"Replaces {result.origin}" if result.component else f"{result.origin} is left out"
    lines = (title, *(f"{_severity(note)}: {note.text}" for note in result.notes))
    comments = "".join(f"# {one_line(line, sys.maxsize)}\n" for line in lines)
    if result.component is None:
        return comments
    return f"---\n{comments}" + as_marked_yaml(result.marked or result.manifests).removeprefix("---\n")


def _severity(note: ImportNote) -> str:
    return "error" if note.blocks else "note"


def _print_notes(results: Sequence[ImportedComponent]) -> None:
    """Prints each note once, with the objects that have it. Errors come last, where they are seen."""
    origins: dict[ImportNote, list[str]] = defaultdict(list)
    for result in results:
        for note in result.notes:
            origins[note].append(str(result.origin))
    for note in sorted(origins, key=lambda note: note.blocks):
        print_stderr("import", f"{_severity(note)}: {list_first(origins[note])}: {note.text}")


def _print_steps(steps: Sequence[SwitchStep], args: Namespace) -> None:
    place = (
        f"Save the manifests as {SUGGESTED_FILE}" if args.output == STDOUT else f"The manifests are in {args.output}"
    )
    print(f"\n{place}. To switch:", file=sys.stderr)
    for number, step in enumerate(steps, 1):
        print(file=sys.stderr)
        print_line(f"{number}. {step.text}{':' if step.commands else '.'}", sys.stderr)
        for command in step.commands:
            print(f"  {shlex.join((*command, *cluster_flags(command, args)))}", file=sys.stderr)
