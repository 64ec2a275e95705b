"""The people who approve releases, and the pipeline of the guide."""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Callable

from hooks.cli.objects.object_client import CommandError
from hooks.common.clock import Random
from hooks.component.model.names import API_VERSION, APPROVE
from hooks.fakes.lean_client import LeanClient
from tests.properties.driver.result import Result
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.gates.printed import Approval
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.user import User
from tests.support.rbac import binding, role, rule
from tests.support.types import MERGE_PATCH_HEADERS, Object

ADMINISTRATOR = "alice"
REVIEWER = "oidc:Bob Smith, jr."
"""Has only the Role of the guide."""
PIPELINE = None
"""Approves with `kubectl annotate`, and so without a name."""
_TOKEN = re.compile(r"release:\w+")


class Approvers:
    """`note` gets each approval before it is written."""

    def __init__(self, env: Environment, rng: Random, result: Result, note: Callable[[Approval], None]) -> None:
        self._env = env
        self._rng = rng
        self._result = result
        self._note = note
        self._granted: set[str] = set()

    async def approve(self, name: str, *, is_urgent: bool = False) -> bool:
        """Lets a random approver approve the waiting release of a Component. Returns False if there is none."""
        by = self._rng.choice((ADMINISTRATOR, REVIEWER, REVIEWER, ADMINISTRATOR if is_urgent else PIPELINE))
        await self._grant(name)
        is_approved = await (self._confirm(name, by, is_urgent) if by else self._run_pipeline(name))
        if is_approved:
            self._result.log(f"{by or 'the pipeline'} has approved {name}, {is_urgent=}")
            self._result.counts["approvals with --now" if is_urgent else "approvals"] += 1
        return is_approved

    async def annotate(self, name: str, annotations: Object) -> None:
        path = f"/apis/{API_VERSION}/namespaces/default/components/{name}?fieldManager=kept-by-hand"
        patch = {"metadata": {"annotations": annotations}}
        response = await self._env.admin.client.patch(path, json=patch, headers=MERGE_PATCH_HEADERS)
        assert response.is_success, response.text

    async def _confirm(self, name: str, by: str, is_urgent: bool) -> bool:
        async def note_answer(method: str, options: Object) -> None:
            if method != "PATCH" or "dryRun" in str(options):
                return
            if APPROVE not in str(options):
                raise CommandError("the approver stops, because the question is about no release")
            printed = sys.stdout.getvalue()  # `Commands.run` collects it
            self._note_approval(name, by, is_urgent, printed, str(options))

        commands = self._log_in(by)
        commands.before_write = note_answer
        answer = "--now --yes" if is_urgent else "--yes"
        return await self._run(commands, f"{name} {answer}") is not None

    async def _run_pipeline(self, name: str) -> bool:
        commands = self._log_in(REVIEWER)
        review = await self._run(commands, f"{name} --dry-run -o json")
        release = review and json.loads(review)["waiting"][0]["release"]
        printed = release and await self._run(commands, f"{name} --dry-run")
        if not printed:
            return False
        self._note_approval(name, PIPELINE, False, printed, release["approval"])
        await self.annotate(name, {APPROVE: release["approval"]})
        return True

    def _note_approval(self, name: str, by: str | None, is_urgent: bool, printed: str, written: str) -> None:
        token = "".join(_TOKEN.findall(written)[:1])
        self._note(Approval(name, by, self._env.admin.clock.monotonic(), is_urgent, printed, token))

    async def _run(self, commands: Commands, arguments: str) -> str | None:
        output = await commands.run(f"component confirm {arguments}")
        if output.code:
            self._result.log(f"confirm {arguments}: {' '.join(output.stderr.split())}")
            return None
        return output.stdout

    def _log_in(self, user_name: str) -> Commands:
        net = self._env.cluster.net
        client = LeanClient(transport=net, base_url=f"http://{KUBE}")
        client.headers["Impersonate-User"] = user_name
        return Commands(User(client, self._env.admin.clock), fake_host(net))

    async def _grant(self, name: str) -> None:
        if name in self._granted:
            return
        self._granted.add(name)
        secrets = [f"component-gate-{granted}-{slot}" for granted in sorted(self._granted) for slot in (1, 2)]
        components = rule("components", "get list patch approve", "core.cs.sap.com")
        reviewing = role("reviewer", "default", components, rule("secrets", "get") | {"resourceNames": secrets})
        reviewer = binding("reviewer", "default", kind="User") | {"subjects": [{"kind": "User", "name": REVIEWER}]}
        everything = role("everything", "", rule("*", "*", "*"))
        await self._env.admin.apply(reviewing, reviewer, everything, binding(ADMINISTRATOR, "", "everything", "User"))
