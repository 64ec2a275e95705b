"""Rendering without a process and without a cluster."""

from __future__ import annotations

import json
import marshal
from collections.abc import Mapping
from functools import cache
from typing import Any

from hooks.common.kube_types.api_resources import ApiResource
from hooks.component.controllers.desired.job import build_job
from hooks.component.controllers.desired.lookups import api_resources
from hooks.component.render import pipeline
from hooks.component.render.files import select_files, select_path
from hooks.component.render.helm.engine import HelmEngine
from hooks.component.render.helm.gateway import Gateway
from hooks.component.render.job import Answer, Query, RenderJob
from hooks.component.render.process import RenderResult, WorkerQuery, read_reply
from hooks.component.sources.secrets import SECRET, ReferencedData
from tests.support.time import EPOCH

Files = Mapping[str, str | bytes]
ANSWERS = {
    ("version",): ({"gitVersion": "v1.36.3", "major": "1", "minor": "36"}, ""),
    ("resources",): (
        api_resources([SECRET, ApiResource("apps", "v1", "Deployment", "deployments", namespaced=True)]),
        "",
    ),
    ("seed",): (b"seed", ""),
}
"""The answers to a template's queries about the cluster, by query. The second part of an answer is an error text."""


@cache
def engine() -> HelmEngine:
    """Returns the Helm engine that all tests of a process share."""
    gateway = Gateway()
    gateway.start()
    return HelmEngine(gateway)


class InProcessWorker:
    """Renders as the worker process does, also in virtual time, but ends a job at each query that it cannot answer.

    Use it as `WorkerPool([InProcessWorker()])`.
    """

    running = True

    async def send(self, request: bytes, seconds: float) -> RenderResult | WorkerQuery:
        return read_reply(pipeline.run_job(request, engine()))

    async def start(self) -> None:
        pass

    wait_until_ready = start

    async def aclose(self) -> None:
        pass


def build_render_job(files: Files, **spec: Any) -> RenderJob:
    """Returns the job of the Component default/app, with the usual answers."""
    component = {
        "metadata": {"name": "app", "namespace": "default"},
        "spec": {"sourceRef": {}, **spec},
        "status": {"processingDigest": "digest"},
    }
    job = build_job(component, files, ReferencedData((), {}, {}, {}), EPOCH)
    return job._replace(answers={**ANSWERS, ("component",): (component, "")})


def run_render_job(job: RenderJob, files: Files | None = None) -> RenderResult:
    """Renders a job. A lookup that it has no answer for finds nothing."""
    while True:
        result = read_reply(pipeline.run_job(marshal.dumps(tuple(job)), engine()))
        assert isinstance(result, RenderResult)
        missing = [question for question in result.queries if question not in job.answers]
        if not missing:
            return result
        for item in missing:
            job.answers[item] = (_answer_file_query(files or {}, *item), "")


def _answer_file_query(files: Files, subject: str, *paths: str) -> Any:
    """Answers a query about the source's files. Any other query finds nothing."""
    if subject == "files":
        return select_path(files, *paths)
    return select_files(files, paths) if subject == "named" else []


def render_objects(files: Files, **spec: Any) -> list[dict[str, Any]]:
    result = run_render_job(build_render_job(files, **spec), files)
    assert not result.fault, result.fault
    return result.objects


def render_error(files: Files, **spec: Any) -> str:
    """Returns the error message of a render, which is empty if it succeeds."""
    return run_render_job(build_render_job(files, **spec), files).fault


def chart(name: str = "shop", meta: Mapping[str, Any] | None = None, **templates: str) -> dict[str, str]:
    """Returns the files of a chart. `a="..."` becomes templates/a.yaml."""
    files = {"Chart.yaml": json.dumps({"apiVersion": "v2", "name": name, "version": "1.0.0", **(meta or {})})}
    return files | {f"templates/{file}.yaml": text for file, text in templates.items()}


def in_folder(folder: str, files: Files) -> dict[str, Any]:
    """Returns the files with the folder in front of their paths."""
    return {f"{folder}/{name}": content for name, content in files.items()}


def config_map_template(pipeline: str, name: str = "shown") -> str:
    """Returns the template of a ConfigMap whose `text`, in line 5, is the result of a pipeline."""
    head = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n"
    return f"{head}  text: {{{{ {pipeline} | toString | toJson }}}}\n"


LOOKUP_FUNCTION_BY_SOURCE = {"must": "mustLookup", "folder": "lookup", "chart": "lookup"}
"""The lookup function for each form of source of `chained_lookups`."""


def chained_lookups(kind: str, count: int) -> dict[str, str]:
    """Returns a source in which each lookup takes its name from the answer before. It shows the last name."""
    step = f'{{{{ $name = ({LOOKUP_FUNCTION_BY_SOURCE[kind]} "v1" "Secret" "a" $name).data.next }}}}'
    text = f'{{{{ $name := "0" }}}}{{{{ range {count} }}}}{step}{{{{ end }}}}{config_map_template("$name")}'
    return chart(a=text) if kind == "chart" else {"a.yaml": text}


async def answer_chained_lookup(question: Query) -> Answer:
    """Answers a query of `chained_lookups`: the Secret with the name N refers to N + 1."""
    return ANSWERS.get(question) or ({"data": {"next": str(int(question[4]) + 1)}}, "")  # the name of the Secret
