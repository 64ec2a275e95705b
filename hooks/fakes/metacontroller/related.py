"""Finds the related objects of each parent, and queues the parent when one of them changes (mc §4)."""

import math
from collections.abc import Callable
from functools import partial

from cachetools import TTLCache

from hooks.common.clock import Clock
from hooks.fakes.metacontroller.api import Object, Resource, key_of
from hooks.fakes.metacontroller.composite import Composite
from hooks.fakes.metacontroller.errors import NotSyncedError, RetryLater, SyncError
from hooks.fakes.metacontroller.informers import Informer, InformerFactory
from hooks.fakes.metacontroller.reply import RelatedRule, parse_customize_reply
from hooks.fakes.metacontroller.webhook_client import WebhookClient

RULES_TTL = 20 * 60


class RelatedObjects:
    """Finds related objects by the rules of `customize`. Caches the rules, but no errors, per UID and generation."""

    def __init__(
        self,
        composite: Composite,
        hook: WebhookClient | None,
        informers: InformerFactory,
        parents: Informer,
        enqueue: Callable[[Object], None],
        clock: Clock,
    ) -> None:
        self._composite = composite
        self._hook = hook
        self._informers = informers
        self._parents = parents
        self._enqueue = enqueue
        self._watched: dict[tuple[str, str], Informer] = {}
        self._rules: TTLCache[tuple[str, int], tuple[RelatedRule, ...]] = TTLCache(
            math.inf, RULES_TTL, timer=clock.monotonic
        )

    async def collect(self, parent: Object) -> dict[str, dict[str, Object]]:
        """Returns `related` for a request: a group per rule, even if it is empty (mc §2.2)."""
        groups: dict[str, dict[str, Object]] = {}
        for rule in await self.get_rules(parent):
            informer = await self._get_informer(rule)
            if not informer.synced.is_set():
                raise NotSyncedError
            rule.check()
            selected = (item for item in informer.objects(rule.namespace) if rule.matches(item))
            groups.setdefault(informer.resource.group_key, {}).update((key_of(item), item) for item in selected)
        return groups

    async def get_rules(self, parent: Object) -> tuple[RelatedRule, ...]:
        if self._hook is None:
            return ()
        key = (parent["metadata"]["uid"], parent["metadata"].get("generation", 0))
        rules = self._rules.get(key)
        if rules is None:
            rules = parse_customize_reply(await self._hook.call({"controller": self._composite.raw, "parent": parent}))
            self._rules[key] = rules
        return rules

    async def _get_informer(self, rule: RelatedRule) -> Informer:
        key = (rule.api_version, rule.resource)
        if key not in self._watched:
            informer = await self._informers.get(*key)
            if key not in self._watched:  # another pass may have subscribed in the meantime
                self._watched[key] = informer
                informer.subscribe(partial(self._on_change, informer.resource))
        return self._watched[key]

    async def _on_change(self, resource: Resource, old: Object | None, new: Object | None) -> None:
        """Queues each parent whose rules select the old or new object; skips it if `customize` fails (mc §4.4)."""
        if old and new and old["metadata"]["resourceVersion"] == new["metadata"]["resourceVersion"]:
            return
        states = [item for item in (old, new) if item is not None]
        for parent in self._parents.objects():
            try:
                rules = await self.get_rules(parent)
            except (SyncError, RetryLater):
                continue
            if any(_selects(rule, resource, states) for rule in rules):
                self._enqueue(parent)


def _selects(rule: RelatedRule, resource: Resource, states: list[Object]) -> bool:
    if (rule.api_version, rule.resource) != (resource.api_version, resource.plural):
        return False
    return any(rule.matches(item) for item in states)
