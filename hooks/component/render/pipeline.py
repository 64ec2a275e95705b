"""One render, from the job to the reply: decrypt, render the chart or the templates, substitute, patch."""

from __future__ import annotations

import json
import marshal
import posixpath
from collections.abc import Mapping
from typing import Any

from hooks.component.render import kustomize, sops
from hooks.component.render.fault import BadInput
from hooks.component.render.frames import REPLY_BYTES
from hooks.component.render.helm.charts import CHART, render_chart
from hooks.component.render.helm.engine import Engine
from hooks.component.render.job import Job, Reads
from hooks.component.render.sops.leftovers import check_objects, check_values
from hooks.component.render.substitution import substitute
from hooks.component.render.templates import Templates
from hooks.component.render.values import given_values

LONGEST = 2000
"""Characters of a fault."""


def answer(request: bytes, engine: Engine) -> bytes:
    """Returns the objects or the fault as JSON, with the questions that the result depends on."""
    job = Job(*marshal.loads(request))  # noqa: S302 - the hooks wrote it
    reads = Reads(job.answers)

    def reply(**result: Any) -> bytes:
        read = {"questions": list(reads.questions), "expires": reads.expires, "secrets": reads.secrets}
        return json.dumps(result | read).encode()

    try:
        whole = reply(objects=_objects(job, reads, engine), blank=reads.blank, unavailable=reads.unavailable)
    except BadInput as fault:
        return reply(fault=text if len(text := str(fault)) <= LONGEST else f"{text[:LONGEST]}…")
    if len(whole) > REPLY_BYTES:
        size = f"the objects have {len(whole) / 2**20:.0f} MiB as JSON, and a Component can have {REPLY_BYTES >> 20}"
        return reply(fault=f"{size}; divide them among several Components")
    return whole


def _objects(job: Job, reads: Reads, engine: Engine) -> list[dict[str, Any]]:
    def decrypted(files: Mapping[str, bytes]) -> dict[str, bytes]:
        return dict(files) if job.keys is None else sops.decrypt(files, job.keys, reads.secrets)

    job, values = job._replace(files=decrypted(job.files)), given_values(job)
    if posixpath.join(job.folder, CHART) in job.files:
        objects = render_chart(job, values, reads, engine)
    else:
        templates = Templates(job, reads, engine, lambda path: decrypted(reads.ask("files", path)), {})
        objects = kustomize.build(templates.render(job.folder, job.files, values), job.folder)
        reads.blank = not objects and not templates.switched_off()
    try:
        objects = kustomize.patched(substitute(objects, job.variables), job.changes)
    except BadInput:  # kustomize can quote a whole object, with its generated passwords
        fields = (one.get(field) for one in objects if one.get("kind") == "Secret" for field in ("data", "stringData"))
        reads.secrets += [str(value) for data in fields if isinstance(data, dict) for value in data.values()]
        raise
    check_objects(objects, decrypts=job.keys is not None)
    check_values(values, objects)
    return objects
