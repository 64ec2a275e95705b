"""Ends suspensions in the simulated cluster, so that a plan shows what happens after `resume`."""

from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, with_annotations
from hooks.component.model.descriptions import Kinds


def resume_component(raw: Raw) -> Raw:
    spec = {name: value for name, value in raw["spec"].items() if name != "suspend"}
    return raw | {"spec": spec}


def resume_dependent(live: Raw, kinds: Kinds) -> Raw | None:
    """Returns a suspended object of another operator without what pauses its deletion, or None for other objects."""
    switches = kinds[Key.of(live)[:2]].pausedBy
    if not switches or condition_of(live.get("status"), "Suspended").get("status") != "True":
        return None
    switched_off = {switch.annotation: switch.off for switch in switches if switch.annotation}
    return with_annotations(live, switched_off)
