"""The process that changes a Helm release. It reads a connection and a `HelmAction`, and prints any error.

Helm's library names its field manager after the program. Under any name but `helm`, its server-side applies would
conflict with those of the real Helm, so `helm.py` starts this process through a link with that name.
"""

import json
import sys
from typing import Any, NamedTuple

from helm_python import Config, HelmError, _native


class HelmAction(NamedTuple):
    """An install, upgrade or uninstall. `options` are those of the C library, which has more than its wrapper."""

    verb: str
    release: str
    namespace: str
    options: dict[str, Any]
    chart: str = ""
    values: dict[str, Any] | None = None


def main() -> None:
    connection, fields = json.load(sys.stdin)
    action = HelmAction(*fields)
    options = json.dumps({"wait": "hookOnly", **action.options})
    try:
        with Config(**connection, namespace=action.namespace) as config:
            if action.verb == "uninstall":
                arguments: tuple[object, ...] = (action.release, options)
            else:
                no_handle = _native.HANDLE(0)  # for the context and for a loaded chart
                arguments = (no_handle, no_handle, action.chart, action.release, json.dumps(action.values), options)
            _native.call_string(f"helm_{action.verb}", config._raw(), *arguments)  # noqa: SLF001 - see `options`
    except HelmError as error:
        print(error)
        sys.exit(1)
