"""Evaluates label selectors as users write them."""

import re
from collections.abc import Mapping

from hooks.component.render.fault import BadInput

_REQUIREMENT = re.compile(r"!\s*([\w./-]+)|([\w./-]+)(?:\s*(==?|!=)\s*([\w.-]*)|\s+(in|notin)\s*\(([^()]*)\))?")


def matches_selector(selector: str, labels: Mapping[str, str]) -> bool:
    def is_met(requirement: str) -> bool:
        found = _REQUIREMENT.fullmatch(requirement.strip())
        if found is None:
            raise BadInput(f'"{selector}" is not a valid label selector: use a form such as app=web,tier in (a,b)')
        absent, key, sign, value, word, values = found.groups()
        if not (sign or word):
            return absent not in labels if absent else key in labels
        is_member = labels.get(key) in [item.strip() for item in (value if sign else values).split(",")]
        return is_member != (sign == "!=" or word == "notin")

    return not selector.strip() or all(map(is_met, re.split(r",(?![^(]*\))", selector)))
