"""Compares the approvals that `history` prints with those that were given."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime

from hooks.common.kube_types.objects import dig
from hooks.component.model.names import APPROVE
from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.gates.printed import Approval, PrintedText, Release
from tests.properties.preview_campaign.gates.windows import has_window
from tests.support.time import EPOCH
from tests.support.types import Object

OUTSIDE_WINDOW, BEFORE_OTHER = "ReleasedOutsideWindow", "ReleasedBeforeOther"
_RELEASED = ("Released", OUTSIDE_WINDOW, BEFORE_OTHER)


class Auditor:
    def __init__(self, env: Environment, printed: PrintedText, result: Result) -> None:
        self._env = env
        self._printed = printed
        self._result = result
        self._commits: dict[str, str] = {}
        """The text of all files, by the source revision."""

    def committed(self, revision: str, files: Mapping[str, str]) -> None:
        self._commits[revision] = "".join(files.values())

    async def read_records(self, name: str) -> list[Object]:
        """Returns the records of the approvals that have led to a release."""
        output = await self._env.commands.run(f"component history {name} -o json")
        if output.code:
            raise ViolationError(f"history {name} has failed: {output.stderr}")
        records = json.loads(output.stdout).get("approvals", ())
        return [record for record in records if record["result"] in _RELEASED]

    async def check(self, name: str, rules: Object) -> None:
        """Each record needs an approval, and each approved release needs a record of its own."""
        records = await self.read_records(name)
        approvals = [approval for approval in self._printed.approvals if approval.component == name]
        for record in records:
            if not any(_is_record_of(record, approval) for approval in approvals):
                raise ViolationError(f"the history of {name} has {record}, but nobody has approved in that way")
        remaining = iter(records)
        for release in (release for release in self._printed.releases if release.component == name):
            showing = [approval for approval in approvals if release.main_mark in approval.facts]
            if not any(self._describes(record, release, showing, rules) for record in remaining):
                names = [approval.by for approval in showing]
                raise ViolationError(f"the history of {name} lacks {release}, approved by one of {names}: {records}")
            self._result.counts["releases in the history"] += 1

    async def check_annotation_is_removed(self, name: str) -> None:
        """Call this when the last approval of the Component has been used."""
        if value := dig(await self._env.admin.live("Component", name), "metadata", "annotations", APPROVE):
            raise ViolationError(f"{name} still has the used approval {value}")

    def _describes(self, record: Object, release: Release, showing: list[Approval], rules: Object) -> bool:
        has_source = release.main_mark in self._commits.get(record.get("sourceRevision"), "")
        if not (has_source and record.get("revision")) or _time_of(record) > release.time:
            return False
        for approval in (approval for approval in showing if _is_record_of(record, approval)):
            if record["result"] == OUTSIDE_WINDOW or has_window(rules, approval.time, release.time):
                return True
        return False


def _is_record_of(record: Object, approval: Approval) -> bool:
    """The time of a record has whole seconds."""
    is_possible = approval.is_urgent or record["result"] not in (OUTSIDE_WINDOW, BEFORE_OTHER)
    return is_possible and record.get("by") == approval.by and int(approval.time) <= _time_of(record)


def _time_of(record: Object) -> float:
    return (datetime.fromisoformat(record["at"]) - EPOCH).total_seconds()
