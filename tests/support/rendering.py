"""Rendering without a process and without a cluster."""

from __future__ import annotations

import json
import marshal
from collections.abc import Mapping
from functools import cache
from typing import Any

from hooks.component.controllers.desired import build_job
from hooks.component.controllers.lookups import api_resources
from hooks.component.render import pipeline
from hooks.component.render.files import selected
from hooks.component.render.helm.engine import Engine
from hooks.component.render.helm.gateway import Gateway
from hooks.component.render.job import Job
from hooks.component.render.process import Rendered, read_reply
from hooks.component.sources.secrets import SECRET, Secrets
from hooks.meta.resources import Resource
from tests.support.time import EPOCH

Files = Mapping[str, str | bytes]
ANSWERS = {
    ("version",): ({"gitVersion": "v1.36.3", "major": "1", "minor": "36"}, ""),
    ("resources",): (api_resources([SECRET, Resource("apps", "v1", "Deployment", "deployments", namespaced=True)]), ""),
    ("seed",): (b"seed", ""),
}


@cache
def engine() -> Engine:
    gateway = Gateway()
    gateway.start()
    return Engine(gateway)


class InProcess:
    """Answers as the worker process does, also in virtual time. Use it as `Pool([InProcess()])`."""

    running = True

    async def ask(self, request: bytes, seconds: float) -> Rendered:
        return read_reply(pipeline.answer(request, engine()))

    async def start(self) -> None:
        pass

    async def aclose(self) -> None:
        pass


def job_of(files: Files, **spec: Any) -> Job:
    """Returns the job of the Component default/app, with the usual answers."""
    component = {
        "metadata": {"name": "app", "namespace": "default"},
        "spec": {"sourceRef": {}, **spec},
        "status": {"processingDigest": "digest"},
    }
    job = build_job(component, files, Secrets((), {}, {}, {}), EPOCH)
    return job._replace(answers={**ANSWERS, ("component",): (component, "")})


def run(job: Job, files: Files | None = None) -> Rendered:
    """Renders a job. A lookup that it has no answer for finds nothing."""
    while True:
        result = read_reply(pipeline.answer(marshal.dumps(tuple(job)), engine()))
        missing = [question for question in result.questions if question not in job.answers]
        if not missing:
            return result
        for one in missing:
            job.answers[one] = (selected(files or {}, one[1]) if one[0] == "files" else [], "")


def objects_of(files: Files, **spec: Any) -> list[dict[str, Any]]:
    result = run(job_of(files, **spec), files)
    assert not result.fault, result.fault
    return result.objects


def fault_of(files: Files, **spec: Any) -> str:
    return run(job_of(files, **spec), files).fault


def chart(name: str = "shop", meta: Mapping[str, Any] | None = None, **templates: str) -> dict[str, str]:
    """Returns the files of a chart. `a="..."` becomes templates/a.yaml."""
    files = {"Chart.yaml": json.dumps({"apiVersion": "v2", "name": name, "version": "1.0.0", **(meta or {})})}
    return files | {f"templates/{file}.yaml": text for file, text in templates.items()}


def inside(folder: str, files: Files) -> dict[str, Any]:
    return {f"{folder}/{name}": content for name, content in files.items()}


def showing(pipeline: str, name: str = "shown") -> str:
    """Returns the template of a ConfigMap whose `text`, in line 5, is the result of a pipeline."""
    head = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n"
    return f"{head}  text: {{{{ {pipeline} | toString | toJson }}}}\n"
