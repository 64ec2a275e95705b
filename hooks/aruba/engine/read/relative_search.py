"""The one search for children and users. Labels only find the candidates, and `RelativeFilter` verifies them."""

from collections.abc import Callable, Sequence

from hooks.aruba.engine.read.other_object import OtherObject, list_kind
from hooks.aruba.engine.read.relatives import RelativeFilter
from hooks.aruba.model.annotations import OWNER_LABEL, user_label
from hooks.aruba.model.kind import Kind
from hooks.common.reconcile.ports import KubePort

OWNERS_PER_LIST = 40
"""Maximum number of owners in one label selector, which is part of a URL."""


class RelativeSearch:
    """Lists live. `renamed` is the new object of a rename, whose name the relatives may already use."""

    def __init__(self, kube: KubePort, renamed: OtherObject | None = None) -> None:
        self._kube = kube
        self._renamed = [renamed] if renamed else []

    async def users(self, target: OtherObject, kinds: Sequence[Kind]) -> list[OtherObject]:
        """Returns the objects of these kinds that use the target."""
        tests = [RelativeFilter(other).is_user for other in (target, *self._renamed)]
        return await self._find(kinds, f"{user_label(target.uid)}=true", tests)

    async def children(
        self, owners: Sequence[OtherObject], kinds: Sequence[Kind], *, only_blocking: bool = False
    ) -> list[OtherObject]:
        """Returns the children of owners of one kind. `only_blocking` omits those that may not block a deletion."""
        children: list[OtherObject] = []
        for start in range(0, len(owners), OWNERS_PER_LIST):
            batch = owners[start : start + OWNERS_PER_LIST]
            label, uids = f"{OWNER_LABEL}{batch[0].kind.names.singular}", ",".join(owner.uid for owner in batch)
            filters = [RelativeFilter(owner) for owner in (*batch, *self._renamed)]
            tests = [item.is_blocking_child if only_blocking else item.is_child for item in filters]
            children += await self._find(kinds, f"{label} in ({uids})" if batch[1:] else f"{label}={uids}", tests)
        return children

    async def _find(
        self, kinds: Sequence[Kind], selector: str, tests: Sequence[Callable[[OtherObject], bool]]
    ) -> list[OtherObject]:
        lists = await self._kube.gather(list_kind(kind, self._kube, selector) for kind in kinds)
        return [other for listed in lists for other in listed if any(test(other) for test in tests)]
