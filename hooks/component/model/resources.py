"""The kinds of this operator, as the API server serves them."""

from __future__ import annotations

from hooks.component.model.names import GROUP, VERSION
from hooks.meta.resources import Resource

COMPONENT = Resource(GROUP, VERSION, "Component", "components", namespaced=True)
BLUEPRINT = Resource(GROUP, VERSION, "Blueprint", "blueprints", namespaced=True)
BLUEPRINT_VERSION = Resource(GROUP, VERSION, "BlueprintVersion", "blueprintversions", namespaced=True)
