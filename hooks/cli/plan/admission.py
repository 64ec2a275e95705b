"""Asks the API server with dry runs whether it would accept the manifests, or their deletion."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Collection, Sequence

from hooks.aruba.planning.objects import Objects, applied_before
from hooks.cli.plan.manifests import CannotPlan
from hooks.cli.shared.cluster import OURS, Cluster, at, path_name
from hooks.http import Response
from hooks.kube.answers import body
from hooks.kube.wire import JSON, MERGE_PATCH, path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

AT_ONCE = 8
"""Dry runs at the same time."""
_QUOTED = r'"((?:[^"\\]|\\.)*)"'


async def admit(
    cluster: Cluster, objects: Objects, manifests: Sequence[Raw], namespaces: Collection[str], *, delete: bool
) -> list[str]:
    """Returns notes. Raises `CannotPlan` with all refusals. `namespaces` are those that the same files create."""
    notes, refusals = [], []
    unchecked: dict[str, list[str]] = {}
    async for item, answer in _answers(cluster, objects, manifests, namespaces, delete):
        name = f"{item['kind']} {path_name(item)}"
        if answer is None:
            notes.append(f"{name} does not exist")
            continue
        for warning in re.findall(_QUOTED, answer.headers.get("Warning", "")):
            notes.append(f"{name}: " + re.sub(r"\\(.)", r"\1", warning))
        if reason := _why_unchecked(answer):
            unchecked.setdefault(reason, []).append(name)
        elif not answer.is_success and body(answer).get("reason") != "AlreadyExists":
            refusals.append(f"the API server refuses {name}: {_message(answer)}")
    if refusals:
        raise CannotPlan(*refusals)
    return notes + [f"the API server has not checked {some_of(names)}: {why}" for why, names in unchecked.items()]


async def _answers(
    cluster: Cluster, objects: Objects, manifests: Sequence[Raw], namespaces: Collection[str], delete: bool
) -> AsyncIterator[tuple[Raw, Response | None]]:
    """Yields each manifest with the response, or with None if there is nothing to delete."""

    async def ask(item: Raw) -> Response | KubeFailure | None:
        key = objects.key(item)
        live = objects.get(key)
        if delete and live is None:
            return None
        answer = await _dry_run(cluster, key[0], item, live, delete)
        refusal = body(answer) if isinstance(answer, Response) and not answer.is_success else {}
        if at(refusal, "details", "kind") == "namespaces" and key[1] in namespaces:
            # The rules of a schema are the same in all Namespaces, and a name clash is found after them.
            moved = {**item, "metadata": {**item["metadata"], "namespace": "default"}}
            return await _dry_run(cluster, key[0], moved, None, delete)
        return answer

    for first in range(0, len(manifests), AT_ONCE):
        some = manifests[first : first + AT_ONCE]
        for item, answer in zip(some, await asyncio.gather(*map(ask, some)), strict=True):
            if isinstance(answer, KubeFailure):
                raise CannotPlan(answer.text)
            cluster.progress.count("Manifests checked by the API server", of=len(manifests))
            yield item, answer


async def _dry_run(cluster: Cluster, plural: str, item: Raw, live: Raw | None, delete: bool) -> Response | KubeFailure:
    path = path_of(OURS, plural, item["metadata"]["namespace"], item["metadata"]["name"] if live else None)
    query = {"dryRun": "All", "fieldValidation": "Strict"}
    if delete:
        answer = await cluster.ask("DELETE", path, query={"dryRun": "All"}, content={"dryRun": ["All"]}, media=JSON)
    elif live:
        patch = _with_removals(item, {"spec": applied_before(live).get("spec")})
        answer = await cluster.ask("PATCH", path, query=query, content=patch, media=MERGE_PATCH)
    else:
        new = {**item, "metadata": {**item["metadata"], "resourceVersion": ""}}  # as kubectl does for a backup
        answer = await cluster.ask("POST", path, query=query, content=new, media=JSON)
    return answer


def _with_removals(new: Raw, before: Raw) -> Raw:
    """Returns a merge patch that also removes what only the last applied manifest had, as `kubectl apply` does."""
    patch = dict(new)
    for name, old in before.items():
        if isinstance(old, dict) and isinstance(new.get(name), dict):
            patch[name] = _with_removals(new[name], old)
        elif old is not None:
            patch.setdefault(name, None)
    return patch


def _why_unchecked(answer: Response) -> str:
    if answer.status_code == 403 and re.search(r"cannot \w+ resource", _message(answer)):
        return "a dry run needs the right to write"
    return "the CRD is not installed" if answer.status_code == 404 and not at(body(answer), "details", "name") else ""


def _message(answer: Response) -> str:
    """Leaves out the quoted patch, which has the whole object with its userData."""
    text = str(body(answer).get("message") or f"status {answer.status_code}")
    return re.sub(rf"^.*?patch: Invalid value: {_QUOTED}: ", "", text)
