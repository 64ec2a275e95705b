"""Runs the health check of docs/operate/gitops.md as Argo CD does: Lua 5.1 with the object as `obj`."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

import yaml
from lupa.lua51 import LuaRuntime

from tests.support.types import Object

PAGE = Path(__file__).parents[2] / "docs" / "operate" / "gitops.md"


class Health(NamedTuple):
    status: str
    message: str


def script(kind: str = "") -> str:
    """Returns the Lua script for a kind from the page's ConfigMap."""
    (block,) = (item for item in re.findall(r"```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL) if "health.lua" in item)
    customizations = yaml.safe_load(yaml.safe_load(block)["data"]["resource.customizations"])
    return str(customizations["core.cs.sap.com/Component" if kind == "Component" else "arubacloud.com/*"]["health.lua"])


def health(item: Object) -> Health:
    """Returns the health that Argo CD shows for an object."""
    lua = LuaRuntime(unpack_returned_tuples=True)
    lua.globals().obj = lua.table_from(item, recursive=True)
    found = lua.execute(script(item.get("kind", "")))
    return Health(found["status"], found["message"])
