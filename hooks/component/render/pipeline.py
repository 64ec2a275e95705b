"""One render, from the job to the reply: decrypt, render the chart or the templates, substitute, patch."""

from __future__ import annotations

import json
import marshal
import posixpath
import re
from collections.abc import Callable, Mapping
from hashlib import sha256
from typing import Any

from hooks.component.render import kustomize, sops
from hooks.component.render.fault import BadInput
from hooks.component.render.files import below, not_ignored
from hooks.component.render.flux_substitution import substitute_as_flux
from hooks.component.render.frames import REPLY_BYTES
from hooks.component.render.helm.charts import CHART, chart_files, render_chart
from hooks.component.render.helm.engine import Engine
from hooks.component.render.job import Checks, Hooks, Job, Reads, values_digest
from hooks.component.render.selection import wrong_folder
from hooks.component.render.sops.leftovers import check_objects, check_values
from hooks.component.render.substitution import substitute
from hooks.component.render.templates import IGNORE, Templates
from hooks.component.render.values import given_values
from hooks.reading.fault import REQUIRED

LONGEST = 2000
"""Characters of a fault."""
_TIME = re.compile(rb"\b(now|tpl)\b")


def answer(request: bytes, engine: Engine, hooks: Hooks | None = None) -> bytes:
    """Returns the objects or the fault as JSON, with the questions that the result depends on."""
    job = Job(*marshal.loads(request))  # noqa: S302 - the hooks wrote it
    reads = Reads(job.answers, hooks)

    def reply(**result: Any) -> bytes:
        read = {"questions": list(reads.questions), "expires": reads.expires, "secrets": reads.secrets}
        return json.dumps(result | read).encode()

    try:
        objects = _objects(job, reads, engine) if job.checks is None else _readiness(job.checks)
        about = {"blank": reads.blank, "unavailable": reads.unavailable, "inputs": reads.inputs, "crds": reads.crds}
        whole = reply(objects=objects, values=reads.values, **about)
    except BadInput as fault:
        return reply(fault=text if len(text := str(fault)) <= LONGEST else f"{text[:LONGEST]}…")
    if len(whole) > REPLY_BYTES:
        size = f"the objects have {len(whole) / 2**20:.0f} MiB as JSON, and a Component can have {REPLY_BYTES >> 20}"
        return reply(fault=f"{size}; divide them among several Components")
    return whole


def _readiness(checks: Checks) -> list[dict[str, Any]]:
    from hooks.component.render.expressions import evaluate  # noqa: PLC0415 - few Components need this library

    return evaluate(checks)


def _objects(job: Job, reads: Reads, engine: Engine) -> list[dict[str, Any]]:
    def decrypted(files: Mapping[str, bytes]) -> dict[str, bytes]:
        return dict(files) if job.keys is None else sops.decrypt(files, job.keys, reads.secrets)

    def load(*question: str) -> dict[str, bytes]:
        used.update(found := decrypted(reads.ask(*question)))
        return found

    plain = decrypted(dict(job.values_files))
    values = given_values(job, [(path, plain[path]) for path, _ in job.values_files])
    job = job._replace(files=decrypted(job.files))
    is_chart = posixpath.join(job.folder, CHART) in job.files
    if is_chart:
        used, reads.values = chart_files(job), values_digest(values)
        reads.inputs = _digest(job, values, used)
        objects = render_chart(_continued(job, reads.inputs), used, values, reads, engine)
    else:
        job = job._replace(files={path: one for path, one in job.files.items() if path not in plain})
        # Only the render shows which other folders are used, so the time of the last operation is tried first.
        used, tried = dict(job.files), _continued(job, None)
        objects = _render_folder(tried, values, reads, engine, load)
        reads.inputs = _digest(job, values, used)
        final = _continued(job, reads.inputs)
        if final.revised != tried.revised and any(map(_TIME.search, used.values())):
            objects = _render_folder(final, values, reads, engine, load)
    try:
        if job.flux_syntax:  # the build of a folder has applied the changes already
            changed = kustomize.patched(objects, job.changes, job.trace) if is_chart else objects
            objects = substitute_as_flux(changed, job.variables, reads.secrets)
        else:
            objects = kustomize.patched(substitute(objects, job.variables), job.changes, job.trace)
    except BadInput:  # kustomize can quote a whole object, with its generated passwords
        fields = (one.get(field) for one in objects if one.get("kind") == "Secret" for field in ("data", "stringData"))
        reads.secrets += [str(value) for data in fields if isinstance(data, dict) for value in data.values()]
        raise
    check_objects(objects, decrypts=job.keys is not None)
    check_values(values, objects)
    return objects


def _render_folder(
    job: Job, values: dict[str, Any], reads: Reads, engine: Engine, load: Callable[..., Mapping[str, bytes]]
) -> list[dict[str, Any]]:
    templates = Templates(job, reads, engine, load, {}, [])
    try:
        tree = templates.render(job.folder, job.files, values)
        if job.flux_syntax:
            objects = kustomize.build_as_flux(tree, job.folder, templates.as_they_are, job.changes, job.trace)
        else:
            objects = kustomize.build(tree, job.folder, templates.as_they_are, job.trace)
    except BadInput as fault:
        if advice := wrong_folder(not_ignored(below(job.files, job.folder), IGNORE), job.folder):
            raise BadInput(f"{advice}. As a folder of manifests, it fails: {fault}") from None
        if f"apiVersion and kind {REQUIRED}" in str(fault):
            ignore = posixpath.join(job.folder, IGNORE)
            raise BadInput(f"{fault}. List the files of other tools in {ignore}, or set spec.path") from None
        raise
    reads.blank = not objects and not templates.switched_off()
    return objects


def _continued(job: Job, inputs: str | None) -> Job:
    """Returns the job as a part of the last operation, unless that had other inputs."""
    if job.present is None:
        return job
    digest, release, revised = job.present
    return job._replace(release=release, revised=revised) if not digest or inputs in (None, digest) else job


def _digest(job: Job, values: dict[str, Any], files: Mapping[str, bytes]) -> str:
    """A new result starts an upgrade, with its hooks. So do not change how it is made."""
    contents = {path: sha256(content).hexdigest() for path, content in files.items()}
    parts = [job.name, job.namespace, values, job.variables, job.changes, contents] + ["Flux"] * job.flux_syntax
    return sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()
