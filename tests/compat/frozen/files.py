"""The format of a frozen state: the time, the objects of the cluster, and the resources of the cloud."""

from __future__ import annotations

from pathlib import Path

import yaml

from tests.support.types import Object

HEADER = "# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.\n"
BLOCK_LEVELS = 5
"""Deeper values stay on the line of their field, such as `status.inventory`. That keeps the files short."""
UNLIMITED_WIDTH = 2**30


class _Dumper(yaml.CSafeDumper):
    def ignore_aliases(self, data: object) -> bool:
        return True


def write_state(file: Path, content: Object) -> None:
    root = _Dumper(None, sort_keys=False).represent_data(content)
    _set_styles(root, level=0)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(HEADER + yaml.serialize(root, Dumper=_Dumper, width=UNLIMITED_WIDTH), "utf-8")


def read_state(file: Path) -> Object:
    return yaml.load(file.read_text("utf-8"), yaml.CSafeLoader)


def _set_styles(node: yaml.Node, level: int) -> None:
    if isinstance(node, yaml.ScalarNode):
        if "\n" in node.value:
            node.style = '"'
        return
    node.flow_style = level >= BLOCK_LEVELS
    children = node.value if isinstance(node, yaml.SequenceNode) else [value for _, value in node.value]
    for child in children:
        _set_styles(child, level + 1)
