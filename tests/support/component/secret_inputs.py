"""Renders a Component whose spec refers to the Secret or ConfigMap `input`, without a cluster."""

from base64 import b64encode
from collections.abc import Mapping
from typing import Any

from hooks.component.controllers.desired.job import build_job
from hooks.component.model.spec import ComponentSpec
from hooks.component.render.process import RenderResult
from hooks.component.sources.secrets import KINDS, ReferencedData, decode_data
from tests.support.rendering import ANSWERS, Files, run_render_job
from tests.support.time import EPOCH


def render_with_inputs(files: Files, data: Mapping[str, str], **spec: Any) -> RenderResult:
    spec["sourceRef"] = {}
    encoded = {key: b64encode(text.encode()).decode() for key, text in data.items()}
    inputs = decode_data("default", ComponentSpec.model_validate(spec), {(kind, "input"): encoded for kind in KINDS})
    assert isinstance(inputs, ReferencedData), inputs
    metadata = {"name": "app", "namespace": "default"}
    job = build_job({"metadata": metadata, "spec": spec, "status": {"processingDigest": "a"}}, files, inputs, EPOCH)
    return run_render_job(job._replace(answers=dict(ANSWERS)), files)
