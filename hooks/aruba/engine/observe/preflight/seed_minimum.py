"""Gives a volume that starts with the data of a copy at least the size of that copy.

The API server stores the default size as if a person had written it, so every smaller value is raised. The status keeps
the minimum, because the copy and the reference to it may be removed later. The minimum never changes an existing
resource: once the cloud shows the resource, the minimum is the value that the cloud has.
"""

from hooks.aruba.engine.observe.observation import FOREIGN_STATES, Observation
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.model.fields import FieldSpec, value_at
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import SeedMinimum
from hooks.common.kube_types.objects import Raw


def minimum_fields(ctx: Context, observation: Observation) -> dict[str, int | None]:
    """Returns the status fields that record a minimum."""
    minimums = {name: _find_minimum(ctx, observation, name, field) for name, field in _marked_fields(ctx.kind)}
    return {name: value if isinstance(value, int) else None for name, value in minimums.items()}


def with_minimums(ctx: Context, observation: Observation) -> ResolvedRefs:
    """Returns the references with a spec in which no value is below its minimum."""
    spec = ctx.references.spec
    minimums = minimum_fields(ctx, observation)
    if spec is None or not any(minimums.values()):
        return ctx.references
    values = {field.name: value_at(spec, field.name) for _, field in _marked_fields(ctx.kind)}
    raised = raise_to_minimums(ctx.kind, values, minimums)
    return ctx.references._replace(spec=spec.model_copy(update=raised))


def raise_to_minimums(kind: Kind, spec: Raw, status: Raw) -> Raw:
    """Returns the spec with the minimums of the status in place of smaller values."""
    raised = dict(spec)
    for name, field in _marked_fields(kind):
        if minimum := status.get(name):
            raised[field.name] = max(spec.get(field.name) or 0, minimum)
    return raised


def _marked_fields(kind: Kind) -> list[tuple[str, FieldSpec]]:
    """Returns the name of each status field with a minimum, and the field of the spec to which it applies."""
    return [(name, kind.by_name[mark.field]) for name, mark in kind.status_marks if isinstance(mark, SeedMinimum)]


def _find_minimum(ctx: Context, observation: Observation, name: str, field: FieldSpec) -> object:
    recorded = ctx.previous.raw.get(name)
    seed_fields = [reference.name for reference in ctx.kind.references if reference.seed]
    has_seed = any(ctx.parent.spec.get(seed_field) for seed_field in seed_fields)
    if ctx.previous.applied_spec or not (has_seed or recorded):
        return recorded
    if observation.live is not None and observation.state not in FOREIGN_STATES:
        return field.read(observation.live) or recorded
    if ctx.previous.resource_id:
        return recorded
    seeds = (seed for seed in ctx.references.objects if seed.field in seed_fields)
    return next((seed.status.get(field.name) for seed in seeds), None)
