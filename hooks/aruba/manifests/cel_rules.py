"""CEL rules for fields of the spec that cannot change after the resource was created. Called by `crd` and `pages`.

- The rules are at the root of the schema, because only there they can read `oldSelf.status`.
- They apply only if `status.resourceID` is set, so that users can correct a value that the cloud refused.
- They do not apply to a field in `status.differingFields`, so that the spec can follow a change in the cloud.
- A reference may get another name, because its object may have been renamed. Only the engine can tell.
- They check each step of a path with `has`. An error in a rule would also block writes of metadata and finalizers.
- They do not iterate over lists of the spec. Without a maximum length, the estimated cost would be too high.
"""

from enum import StrEnum
from typing import Any

from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.resize import Resize

CelRule = dict[str, Any]

NOT_CREATED = "!has(oldSelf.status) || !has(oldSelf.status.resourceID) || oldSelf.status.resourceID == ''"
"""True if the old object has no cloud resource yet."""
_RESERVED = frozenset(
    "true false null in as break const continue else for function if import let loop package namespace return var void"
    " while".split()
)


class Mutability(StrEnum):
    """Says whether a field of the spec can change. The reference pages show the text."""

    FREE = "yes"
    GROWS = "increase only"
    REPLACES = "replaces"
    RESIZES = "with resizePolicy"
    REBUILDS = "with rebuildPolicy"
    BOUND = "until created"
    RENAMES = "rename only"
    SEEDS = "no effect"
    NEVER = "no"


def mutability_of(kind: Kind, field: FieldSpec) -> Mutability:
    """Returns whether a field can change. The engine checks the tenant, except that of a Project."""
    if field.name == "tenant" and kind.owner is None:
        return Mutability.NEVER
    if field.grows:
        return Mutability.GROWS
    if field.name in kind.replace.fields or (kind.replace.follows_owner and field is kind.owner):
        return Mutability.REPLACES
    if kind.resize is not None and (field.name == kind.resize.field or field in kind.rebuild_fields):
        return Mutability.RESIZES if field.name == kind.resize.field else Mutability.REBUILDS
    if field.seed or (field.name == "tags" and kind.has_fixed_tags):
        return Mutability.SEEDS
    if kind.is_bound(field):
        return Mutability.RENAMES
    if field.name in kind.mutable or field.attached_later or not (field.compared or field.to or field.confidential):
        return Mutability.FREE
    return Mutability.BOUND


def transition_rules(kind: Kind) -> list[CelRule]:
    """Returns the rules for the root of the schema: one for each field that cannot change freely."""
    rules = (_transition_rule(kind, mutability_of(kind, field), field.name) for field in kind.fields)
    return [rule for rule in rules if rule is not None]


def own_rules(kind: Kind) -> list[CelRule]:
    """Returns the kind's own rules, for the schema of `spec`."""
    return [_build_rule(rule, message, path) for rule, message, path in kind.cel]


def _transition_rule(kind: Kind, mutability: Mutability, name: str) -> CelRule | None:
    if mutability is Mutability.NEVER:
        return _tenant_rule()
    field = kind.by_name[name]
    exemptions = [*filter(None, [kind.free_when.get(name)]), _cel_differs(field)]
    advice = _edit_advice(kind, name)
    if mutability is Mutability.RESIZES:
        assert kind.resize is not None
        exemptions += _cel_resizes(kind.resize)
        opt_in = f"unless spec.{kind.resize.policy} is Replace, which replaces the server and keeps its volumes"
        text = f"{name} cannot be changed once the resource exists, {opt_in}"
        return _build_rule(_cel_or(NOT_CREATED, *_cel_unchanged(name), *exemptions), text, f".spec.{name}")
    if mutability is Mutability.REBUILDS:
        return _rebuild_rule(kind, field, exemptions)
    if mutability is Mutability.BOUND:
        text = f"{name} cannot be changed once the resource exists. {advice}"
        return _build_rule(_cel_or(NOT_CREATED, *_cel_unchanged(name), *exemptions), text, f".spec.{name}")
    if mutability in (Mutability.RENAMES, Mutability.SEEDS) and field.to and field.optional and field.inherited is None:
        text = f"{name} cannot be added{'' if field.seed else ' or removed'} once the resource exists. {advice}"
        return _build_rule(_cel_or(NOT_CREATED, _cel_same_presence(name), *exemptions), text, f".spec.{name}")
    if mutability is Mutability.GROWS:
        verb = "be raised" if field.version else "grow" if field.default is not None else "be turned on or raised"
        if field.version:
            advice = f"Set it to status.{name}"
        elif name in kind.status.model_fields:  # the refused edit may itself be a revert
            advice = f"Set it to at least status.{name}"
        return _build_rule(
            _cel_or(NOT_CREATED, *_cel_not_decreased(field), *_cel_undo_increase(kind, name), *exemptions),
            f"{name} can only {verb} once the resource exists. {advice}",
            f".spec.{name}",
        )
    return None


def _tenant_rule() -> CelRule:
    """Returns the rule for a Project's tenant. It applies before the creation too, because that may be under way.

    A tenant can be added, which a switch to Vault requires, and that edit can be reverted.
    """
    was_added = "has(oldSelf.status) && has(oldSelf.status.tenantAdded)"
    is_reverted = f"(!({_cel_has('self', 'tenant')}) && {was_added})"
    is_equal, _ = _cel_unchanged("tenant")
    rule = _cel_or(f"!({_cel_has('oldSelf', 'tenant')})", is_equal, is_reverted)
    text = "tenant is immutable. Revert the edit. For another tenant, create another Project with a new name"
    return _build_rule(rule, text, ".spec.tenant")


def _rebuild_rule(kind: Kind, field: FieldSpec, exemptions: list[str]) -> CelRule | None:
    """Allows an edit with the policy, once the status can show the operator that it is one.

    During a replacement, a revert must be possible even if it removes the policy.
    """
    assert kind.resize is not None
    assert kind.resize.rebuild is not None
    if field.to is not None and not field.optional:
        return None
    name, policy = field.name, kind.resize.rebuild.policy
    unchanged = _cel_unchanged(name) if field.to is None else (_cel_same_presence(name),)
    consent = f"({_cel_is_replace(policy)} && has(oldSelf.status.builtFrom))"
    rule = _cel_or(NOT_CREATED, *unchanged, *exemptions, consent, "has(oldSelf.status.resize)")
    text = (
        f"{name} cannot be {'changed' if field.to is None else 'added or removed'} once the resource exists, unless"
        f" spec.{policy} is Replace, which replaces the server and keeps its volumes and its public address"
    )
    return _build_rule(rule, text, f".spec.{name}")


def _cel_is_replace(policy: str) -> str:
    return f"{_cel_has('self', policy)} && {_cel_path('self', policy)} == 'Replace'"


def _cel_same_presence(name: str) -> str:
    return f"({_cel_has('self', name)}) == ({_cel_has('oldSelf', name)})"


def _cel_differs(field: FieldSpec) -> str:
    """Returns the condition that the cloud has another value for the field, or for the one that it supplies."""
    name = field.supplies.field if field.supplies else field.name
    return f"(has(oldSelf.status.differingFields) && '{name}' in oldSelf.status.differingFields)"


def _cel_resizes(resize: Resize) -> list[str]:
    """Allows an edit with the policy, and without it a return to the value from before the edit or the resize."""
    has_value, value = _cel_has("self", resize.field), _cel_path("self", resize.field)
    agreed, previous = f"oldSelf.status.{resize.field}", "oldSelf.status.resize.previous"
    return [
        f"({_cel_is_replace(resize.policy)})",
        f"({has_value} && has({agreed}) && {value} == {agreed})",
        f"({has_value} && has(oldSelf.status.resize) && has({previous}) && {value} == {previous})",
    ]


def _edit_advice(kind: Kind, name: str) -> str:
    """Returns the advice for a refused edit."""
    if name in kind.edit_advice:
        return kind.edit_advice[name]
    if kind.invocation:
        return f"A {kind} runs only once. Create another {kind} with a new name"
    by_name = kind.collection.by_name
    if by_name and by_name.field != name and kind.recreate:  # a second one would have the same name in the cloud
        return f"Revert the edit, or delete this {kind}, which holds no data, and create it again"
    return f"Revert the edit, or create another {kind} with a new name"


def _build_rule(rule: str, message: str, path: str) -> CelRule:
    return {"rule": rule, "message": message, "reason": "FieldValueForbidden", "fieldPath": path}


def _cel_or(*alternatives: str) -> str:
    """Joins alternatives with `||`, one per line."""
    return "\n|| ".join(alternatives)


def _cel_unchanged(name: str) -> tuple[str, str]:
    """Returns alternatives that hold if the field is unchanged: equal in both objects, or missing in both."""
    now, before = _cel_has("self", name), _cel_has("oldSelf", name)
    equal = f"({now} && {before} && {_cel_path('self', name)} == {_cel_path('oldSelf', name)})"
    return (equal, f"(!({now}) && !({before}))")


def _cel_not_decreased(field: FieldSpec) -> tuple[str, ...]:
    """Returns alternatives that hold if the field was missing before, has not decreased, or is left to the cloud."""
    now, before = _cel_has("self", field.name), _cel_has("oldSelf", field.name)
    new, old = (_cel_ordinal(field, _cel_path(root, field.name)) for root in ("self", "oldSelf"))
    unset = [f"!({now})"] if field.optional and field.default is None else []
    return f"!({before})", f"({now} && {new} >= {old})", *unset


def _cel_ordinal(field: FieldSpec, value: str) -> str:
    """Returns a version as one number. The field's pattern must allow only three numbers below 1000."""
    if not field.version:
        return value
    return " + ".join(f"int({value}.split('.')[{index}]) * {1000 ** (2 - index)}" for index in range(3))


def _cel_undo_increase(kind: Kind, name: str) -> list[str]:
    """Allows a decrease to the value in the status, so that users can undo an increase that the cloud refused."""
    if name not in kind.status.model_fields:
        return []
    in_status = f"oldSelf.status.{_escape(name)}"
    sign = "==" if kind.by_name[name].version else ">="  # the cloud's version may have any form
    return [f"({_cel_has('self', name)} && has({in_status}) && {_cel_path('self', name)} {sign} {in_status})"]


def _cel_path(root: str, name: str) -> str:
    return ".".join([root, "spec", *(_escape(step) for step in name.split("."))])


def _cel_has(root: str, name: str) -> str:
    """Returns a `has` check for the spec and for each step of the path below it."""
    steps = _cel_path(root, name).split(".")
    return " && ".join(f"has({'.'.join(steps[: length + 1])})" for length in range(1, len(steps)))


def _escape(step: str) -> str:
    """Escapes a property name that is a reserved word in CEL, as Kubernetes requires."""
    return f"__{step}__" if step in _RESERVED else step
