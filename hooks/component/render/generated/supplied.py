"""Tells a password that the user supplies from other text that takes the place of a generated one.

Passing a value is the way to change a password. But a setting such as `spec.skipTemplates` or `spec.path` can also make
a call disappear while its field stays, and its author has not chosen a new password.
"""

from collections.abc import Iterator
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.render.generated.calls import GeneratedValues, Place, is_secret_call
from hooks.component.render.generated.fields import field_texts, holder_name
from hooks.component.render.generated.lines import decode_base64, values_at


def with_unsupplied(generated: GeneratedValues, objects: list[Raw], user_values: Any) -> GeneratedValues:
    """Sets the field `unsupplied`. `user_values` has the values, the variables and what lookups have found."""
    resting = {
        position: call.places
        for position, call in generated.calls.items()
        if call.places and not call.is_retired and position not in generated.placed and is_secret_call(call)
    }
    if not resting:
        return generated
    plain = set(_scalars_in(user_values))
    supplied = {text.strip() for text in (*plain, *map(decode_base64, plain))} - {""}
    holders = {place.holder for places in resting.values() for place in places}
    texts = {name: field_texts(obj) for obj in objects if (name := holder_name(obj)) in holders}
    generated_lines = {(place.field, place.line) for at in generated.placed for place in generated.calls[at].places}

    def is_filled(place: Place) -> bool:
        text = texts.get(place.holder, {}).get(place.path, "")
        has_other_call = (place.field, place.line) in generated_lines
        return has_other_call or not supplied.isdisjoint((text.strip(), *values_at(place, text)))

    unsupplied = (position for position, places in resting.items() if not any(map(is_filled, places)))
    return generated._replace(unsupplied=tuple(unsupplied))


def _scalars_in(value: Any) -> Iterator[str]:
    if isinstance(value, dict | list):
        for member in value.values() if isinstance(value, dict) else value:
            yield from _scalars_in(member)
    elif value is not None:
        yield str(value)
