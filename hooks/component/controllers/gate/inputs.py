"""Identifies what a release is rendered from. Only Secrets may change, so they have digests of their own."""

from collections.abc import Mapping

from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.revision import Desired
from hooks.component.engine.conversion.tokens import equivalent_gate_inputs
from hooks.component.model.component import Component
from hooks.component.model.diff import LAST_APPLIED
from hooks.component.model.digest import short_digest
from hooks.component.model.kinds import SECRET
from hooks.component.model.names import PREFIX
from hooks.component.render.process import RenderResult
from hooks.component.sources.secrets import digest_secrets

MAX_FOUND_SECRETS = 50
"""Limits the size of the status. A further Secret waits too, but is not named."""
_GATE_FIELDS = frozenset(("release", "suspend"))
_NOT_RENDERED_FROM = _GATE_FIELDS.union(
    """additionalManagedTypes adoptionPolicy bundledHealthChecks deletePolicy dependencies digest healthCheckExprs
    ignoreFields missingNamespacesPolicy reapplyInterval requeueInterval retries retryInterval revision rollback
    sourceRef sticky timeout updatePolicy wait""".split()
)
"""The fields of the spec that templates see only through the function `component`."""


def digest_templates(component: Component, inputs: Inputs, rendered: RenderResult) -> tuple[str, ...]:
    """Returns a digest of all inputs but Secrets and lookups, followed by the digests that mean the same.

    Only the files in use count, so that a commit for another Component does not hold a rotation back.
    """
    secrets, artifact = inputs.secrets, inputs.source.status.artifact
    values = [content.hex() for origin, content in secrets.values if origin not in secrets.secret_origins]
    variables = {name: text for name, text in secrets.variables.items() if name not in secrets.secret_variables}
    own = (PREFIX, LAST_APPLIED)
    annotations = {name: text for name, text in component.annotations.items() if not name.startswith(own)}
    spec = _without(component.raw["spec"], _GATE_FIELDS)
    visible = [spec, annotations] if ("component",) in rendered.queries else _without(spec, _NOT_RENDERED_FROM)
    current = short_digest(visible, rendered.files, values, variables)
    return current, *equivalent_gate_inputs(spec, annotations, artifact, values, variables)


def _without(spec: Mapping[str, object], fields: frozenset[str]) -> dict[str, object]:
    return {name: value for name, value in spec.items() if name not in fields}


def digest_input_secrets(component: Component, inputs: Inputs, desired: Desired | None) -> dict[str, str]:
    """Returns a digest for each Secret of the spec, and for the looked-up Secrets of others, by Namespace and name."""
    by_name = digest_secrets(component.checked_spec, inputs.secrets)
    named = {f"{component.namespace}/{name}": short_digest(component.uid, parts) for name, parts in by_name.items()}
    if desired is None:
        return named
    own = {f"{key.namespace}/{key.name}" for key in desired.objects if key[:2] == SECRET}
    found = [(name, digest) for name, digest in desired.rendered.found_secrets if name not in own]
    redact = component.redactor.redact_value
    return {redact(name): short_digest(digest) for name, digest in found[:MAX_FOUND_SECRETS]} | named
