"""Runs the everyday commands as `kubectl component` or `kubectl aruba`, on any API server."""

from __future__ import annotations

import io
import json
from argparse import ArgumentParser
from contextlib import redirect_stderr, redirect_stdout
from typing import Any

from hooks.aruba.kinds import discover
from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.object_client import ObjectClient
from hooks.cli.usage import usage_of
from hooks.common.http import Response
from tests.support.cloud_commands import BeforeWrite, entry_point
from tests.support.component.user import User


class Commands:
    """Runs command lines as a user. A request gets a 403 if its path contains one of the texts in `forbidden`."""

    def __init__(self, user: User) -> None:
        self._user = user
        self.forbidden: tuple[str, ...] = ()
        self.requests: list[str] = []
        """The paths that the last command has asked for."""
        self.before_write: BeforeWrite | None = None
        """Sees the method and the arguments of each write."""

    async def __call__(self, line: str, code: int = 0) -> str:
        """Runs a line such as `component why app`, checks its exit code, and returns all that it prints."""
        outer = self

        class InterceptingClient(ApiClient):
            async def request(self, method: str, path: str, **options: Any) -> Any:
                outer.requests.append(path)
                if any(text in path for text in outer.forbidden):
                    return Response(403, json={"message": "not you"})
                if outer.before_write and method != "GET":
                    await outer.before_write(method, options)
                return await super().request(method, path, **options)

        plugin, name, *words = line.split()
        parser = ArgumentParser()
        usage_of(name).add_arguments(parser)
        parser.set_defaults(program=f"kubectl {plugin}")
        args, self.requests = parser.parse_args(words), []
        await self._user.clock.sleep(0.01)
        objects = ObjectClient(
            InterceptingClient(self._user.client, self._user.clock), discover(), getattr(args, "timeout", None) or 0.0
        )
        with redirect_stdout(io.StringIO()) as output, redirect_stderr(output):
            exit_code = await entry_point(name)(
                objects, "" if args.all_namespaces else args.namespace or "default", args
            )
        assert exit_code == code, output.getvalue()
        return output.getvalue()

    async def root_causes(self, line: str) -> dict[str, Any]:
        """Returns what `why -o json` says about each root cause, by `Kind/name`."""
        explanation = json.loads(await self(f"{line} -o json"))
        roots = [
            obj
            for obj in explanation["objects"]
            if any(key.items() <= obj.items() for key in explanation["rootCauses"])
        ]
        return {f"{root['kind']}/{root['name']}": root for root in roots}
