"""Runs the everyday commands as `kubectl component` or `kubectl aruba`, on any API server."""

from __future__ import annotations

import io
import json
from argparse import ArgumentParser
from collections.abc import Mapping
from contextlib import nullcontext, redirect_stderr, redirect_stdout
from typing import Any, NamedTuple

from hooks.aruba.kinds import discover
from hooks.cli.commands.plan import print_plan
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.machine.host import Host, this_host
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.output.formatting import report_failure
from hooks.cli.usage import usage_of
from hooks.common.http import AsyncClient, Response
from hooks.fakes.loopback import Loopback
from tests.support.cloud_commands import BeforeWrite, entry_point
from tests.support.component.user import User
from tests.support.rendering import InProcessWorker


class Output(NamedTuple):
    code: int
    stdout: str
    stderr: str


def fake_host(net: Any = None, environ: Mapping[str, str] | None = None) -> Host:
    """Returns a host that reaches only the fake network, and renders in this process."""
    return Host(environ or {}, lambda: AsyncClient(transport=net or Loopback({})), InProcessWorker)


class Commands:
    """Runs command lines as a user. A request gets a 403 if its path contains one of the texts in `forbidden`."""

    def __init__(self, user: User, host: Host | None = None) -> None:
        self._user = user
        self._host = host or this_host()
        self.forbidden: tuple[str, ...] = ()
        self.read_only: tuple[str, ...] = ()
        """Like `forbidden`, but only for writes."""
        self.requests: list[str] = []
        """The paths that the last command has asked for."""
        self.before_write: BeforeWrite | None = None
        """Sees the method and the arguments of each write."""

    async def __call__(self, line: str, code: int = 0, output: io.StringIO | None = None) -> str:
        """Runs a line such as `component why app`, checks its exit code, and returns all that it prints."""
        output = output or io.StringIO()
        with redirect_stdout(output), redirect_stderr(output):
            exit_code = await self._execute(line)
        assert exit_code == code, output.getvalue()
        return output.getvalue()

    async def run(self, line: str) -> Output:
        """Runs a line whose exit code is not known in advance. A `CommandError` is printed, as in a terminal."""
        with redirect_stdout(io.StringIO()) as stdout, redirect_stderr(io.StringIO()) as stderr:
            try:
                exit_code = await self._execute(line)
            except CommandError as error:
                exit_code = report_failure(line.split()[1], error.message, code=1)
        return Output(exit_code, stdout.getvalue(), stderr.getvalue())

    async def _execute(self, line: str) -> int:
        outer = self

        class InterceptingClient(CommandClient):
            async def request(self, method: str, path: str, **options: Any) -> Any:
                outer.requests.append(path)
                forbidden = outer.forbidden if method == "GET" else (*outer.forbidden, *outer.read_only)
                if any(text in path for text in forbidden):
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
        cluster = InterceptingClient(self._user.client, self._user.clock, host=self._host)
        if name == "plan":
            cluster.namespace = args.namespace or cluster.namespace
            return await print_plan(args, lambda _user_agent: nullcontext(cluster), self._host)
        objects = ObjectClient(cluster, discover(), getattr(args, "timeout", None) or 0.0)
        return await entry_point(name)(objects, "" if args.all_namespaces else args.namespace or "default", args)

    async def root_causes(self, line: str) -> dict[str, Any]:
        """Returns what `why -o json` says about each root cause, by `Kind/name`."""
        explanation = json.loads(await self(f"{line} -o json"))
        roots = [
            obj
            for obj in explanation["objects"]
            if any(key.items() <= obj.items() for key in explanation["rootCauses"])
        ]
        return {f"{root['kind']}/{root['name']}": root for root in roots}
