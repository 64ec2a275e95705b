"""Asks the API server with dry runs whether it would accept the manifests, or their deletion.

Only the API server knows its admission policies. Its audit log shows the dry runs. A missing permission to write causes
only a note, because the pipelines of pull requests often lack that permission.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Collection, Sequence

from hooks.aruba.planning.shadow_cluster import ShadowObjects, last_applied
from hooks.cli.connection.cluster import ARUBA_API, CommandClient, path_name
from hooks.cli.previews.manifests import CannotPlan, RefusedManifest
from hooks.common.http import Response
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first
from hooks.kube.responses import json_body
from hooks.kube.transport import JSON, MERGE_PATCH, path_of

MAX_CONCURRENCY = 8
_QUOTED = r'"((?:[^"\\]|\\.)*)"'


async def check_admission(
    cluster: CommandClient,
    objects: ShadowObjects,
    manifests: Sequence[Raw],
    namespaces: Collection[str],
    *,
    delete: bool,
) -> tuple[list[str], list[RefusedManifest]]:
    """Returns notes and refusals. `namespaces` are created by the same files."""
    notes, refusals = [], []
    unchecked: dict[str, list[str]] = {}
    async for item, response in _run_dry_runs(cluster, objects, manifests, namespaces, delete):
        name = f"{item['kind']} {path_name(item)}"
        if response is None:
            notes.append(f"{name} does not exist")
            continue
        if isinstance(response, str):
            unchecked.setdefault(response, []).append(name)
            continue
        for warning in re.findall(_QUOTED, response.headers.get("Warning", "")):
            notes.append(f"{name}: " + re.sub(r"\\(.)", r"\1", warning))
        if reason := _unchecked_reason(response):
            unchecked.setdefault(reason, []).append(name)
        elif response.status_code in (401, 429) or response.status_code >= 500:
            raise CannotPlan(f"the API server cannot check {name}: {_error_message(response)}")
        elif not response.is_success and json_body(response).get("reason") != "AlreadyExists":
            refusals.append(RefusedManifest(item, _error_message(response)))
    notes += [f"the API server did not check {list_first(names)}: {text}" for text, names in unchecked.items()]
    return notes, refusals


async def _run_dry_runs(
    cluster: CommandClient, objects: ShadowObjects, manifests: Sequence[Raw], namespaces: Collection[str], delete: bool
) -> AsyncIterator[tuple[Raw, Response | str | None]]:
    """Yields each manifest with the response, the reason why it is unchecked, or None if nothing is to be deleted."""

    async def check(item: Raw) -> Response | str | None:
        key = objects.key(item)
        plural = objects.plural_of(key)
        live = objects.get(key)
        if delete and live is None:
            return None
        response = await _dry_run(cluster, plural, item, live, delete)
        refusal = json_body(response) if not response.is_success else {}
        if dig(refusal, "details", "kind") == "namespaces" and key.namespace in namespaces:
            # The rules of a schema are the same in all Namespaces, and a name clash is found after them.
            moved = {**item, "metadata": {**item["metadata"], "namespace": "default"}}
            response = await _dry_run(cluster, plural, moved, None, delete)
            if response.status_code == 403:  # permissions differ by Namespace
                return "the permissions in a new Namespace are not known"
        return response

    for start in range(0, len(manifests), MAX_CONCURRENCY):
        batch = manifests[start : start + MAX_CONCURRENCY]
        responses = await asyncio.gather(*map(check, batch), return_exceptions=True)
        for item, response in zip(batch, responses, strict=True):
            if isinstance(response, RequestFailed):
                raise CannotPlan(response.failure.text)
            if isinstance(response, BaseException):
                raise response
            cluster.progress.count("Manifests checked by the API server", total=len(manifests))
            yield item, response


async def _dry_run(cluster: CommandClient, plural: str, obj: Raw, live: Raw | None, delete: bool) -> Response:
    path = path_of(ARUBA_API, plural, obj["metadata"]["namespace"], obj["metadata"]["name"] if live else None)
    query = {"dryRun": "All", "fieldValidation": "Strict"}
    if delete:
        options = {"dryRun": ["All"]}
        return await cluster.request("DELETE", path, query={"dryRun": "All"}, content=options, media=JSON)
    if live:
        patch = _with_removals(obj, {"spec": last_applied(live).get("spec")})
        return await cluster.request("PATCH", path, query=query, content=patch, media=MERGE_PATCH)
    new = {**obj, "metadata": {**obj["metadata"], "resourceVersion": ""}}  # as kubectl does for a backup
    return await cluster.request("POST", path, query=query, content=new, media=JSON)


def _with_removals(new: Raw, last: Raw) -> Raw:
    """Returns a merge patch that also removes what only the last applied manifest had, as `kubectl apply` does."""
    patch = dict(new)
    for name, old in last.items():
        if isinstance(old, dict) and isinstance(new.get(name), dict):
            patch[name] = _with_removals(new[name], old)
        elif old is not None:
            patch.setdefault(name, None)
    return patch


def _unchecked_reason(response: Response) -> str:
    if response.status_code == 403 and re.search(r"cannot \w+ resource", _error_message(response)):
        return "a dry run needs write permission"
    crd_missing = response.status_code == 404 and not dig(json_body(response), "details", "name")
    return "the CRD is not installed" if crd_missing else ""


def _error_message(response: Response) -> str:
    """Returns the API server's message without the quoted patch, which has the whole object with its userData."""
    text = str(json_body(response).get("message") or f"status {response.status_code}")
    return re.sub(rf"^.*?patch: Invalid value: {_QUOTED}: ", "", text)
