"""Checks the limits of a Component's spec that its CRD cannot express."""

from collections.abc import Iterator, Sequence

from hooks.common.json_depth import MAX_DEPTH, is_too_deep
from hooks.component.archive import MAX_PATH_LENGTH
from hooks.component.model.faults import format_value
from hooks.component.model.ignore_rules import pointer_faults
from hooks.component.model.spec import ComponentSpec, DataRef, ObjectRef
from hooks.component.model.windows import window_faults


def check_spec_limits(spec: ComponentSpec) -> str:
    """Says which limit the spec exceeds; returns an empty text if none."""
    if is_too_deep(spec.values):
        return f"spec.values has more than {MAX_DEPTH} levels of lists and objects: use fewer levels"
    if len(spec.path or "") > MAX_PATH_LENGTH:
        return f"spec.path has more than {MAX_PATH_LENGTH} characters: shorten it"
    for field, name in _referenced_names(spec):
        if "/" in name:
            is_source = "sourceRef" in field
            hint = "put the Namespace in the namespace field" if is_source else "specify a Secret in this Namespace"
            return f"{field} is {format_value(name)}, but a name cannot contain a slash: {hint}"
    kinds = [rule.group_kind for rule in spec.healthCheckExprs or ()]
    for index, kind in enumerate(kinds):
        if kind in kinds[:index]:
            return f"spec.healthCheckExprs[{index}] is a second rule for {format_value(kind[1])}: merge the two rules"
    # The windows come last, because a pass continues if they are the only fault.
    return next(pointer_faults(spec.ignoreFields or ()), "") or next(window_faults(spec.release), "")


def _referenced_names(spec: ComponentSpec) -> Iterator[tuple[str, str]]:
    for kind, source in spec.sourceRef:
        if isinstance(source, ObjectRef):
            yield from ((f"spec.sourceRef.{kind}.{part}", name or "") for part, name in source)
    variables = spec.postBuild.substituteFrom if spec.postBuild else None
    lists: dict[str, Sequence[DataRef] | None] = {"valuesFrom": spec.valuesFrom, "postBuild.substituteFrom": variables}
    for field, refs in lists.items():
        yield from ((f"spec.{field}[{index}].name", ref.name) for index, ref in enumerate(refs or ()))
    for field, part in (("decryption", spec.decryption), ("kubeConfig", spec.kubeConfig)):
        if part:
            yield f"spec.{field}.secretRef.name", part.secretRef.name
