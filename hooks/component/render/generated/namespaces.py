"""Recognises a stored place after its manifest has begun or ceased to name the release's own Namespace."""

from collections.abc import Iterable

from hooks.common.kube_types.objects import Raw
from hooks.component.render.generated.calls import Call, CallTable, Place
from hooks.component.render.generated.fields import holder_name

HolderName = tuple[str, str, str]


class NamespaceSpelling:
    """Knows which of the manifests name `namespace`, and which leave it out."""

    def __init__(self, manifests: Iterable[Raw], namespace: str) -> None:
        self._names = set(map(holder_name, manifests))
        self._other_spelling = {"": namespace, namespace: ""}

    def of_holder(self, holder: HolderName) -> HolderName:
        kind, namespace, name = holder
        other = kind, self._other_spelling.get(namespace, namespace), name
        return other if holder not in self._names and other in self._names else holder

    def of_calls(self, calls: CallTable) -> dict[str, Call]:
        return {at: call._replace(places=tuple(map(self._of_place, call.places))) for at, call in calls.items()}

    def _of_place(self, place: Place) -> Place:
        return place._replace(namespace=self.of_holder(place.holder)[1])
