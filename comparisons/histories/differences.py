"""The intended differences between a Component and Helm. All else must be equal.

The histories avoid these, so the comparison need not compensate for them:

- `.Release.Revision` of an upgrade can skip numbers. No template uses it.
- Random values repeat, unless they force a restart or a new run. No template uses any others.
- Without a change there is no upgrade. Each step changes a value.
- `lookup` is live for ordinary objects, and these are repaired. They look up only themselves.
- A plain Job that its time to live has removed does not run again. Each step has its own.
- The definitions in crds/ are updated. They do not change.

Each function below compensates for one more difference.
"""

from __future__ import annotations

from dataclasses import replace

from comparisons.histories.chart import DELETE_POLICY, RESOURCE_POLICY
from comparisons.histories.generator import BEFORE_CREATION, ON_FAILURE, RUNNING_KINDS, ChartObject, History
from comparisons.histories.journal import is_hook
from hooks.component.model.names import PREFIX
from tests.support.types import Object


def for_helm(history: History) -> History:
    """Returns the history with the delete policies that make Helm do what a Component does."""
    objects = (
        _with_keep_policy(_without_replace_policy(_with_replace_policy(item))) if item.events else item
        for item in history.objects
    )
    return replace(history, objects=tuple(objects))


def _with_replace_policy(hook: ChartObject) -> ChartObject:
    """A Job or Pod that is left from an earlier run is always replaced. Helm would fail, or not run it."""
    lacking = hook.kind in RUNNING_KINDS and hook.policies and BEFORE_CREATION not in hook.policies
    return replace(hook, policies=(BEFORE_CREATION, *hook.policies)) if lacking else hook


def _without_replace_policy(hook: ChartObject) -> ChartObject:
    """A hook that holds data is updated in place. Helm would delete it before each run."""
    if hook.kind != "PersistentVolumeClaim":
        return hook
    others = tuple(policy for policy in hook.policies if policy != BEFORE_CREATION)
    return replace(hook, policies=others or (ON_FAILURE,))


def _with_keep_policy(hook: ChartObject) -> ChartObject:
    """No delete policy removes a hook that has `keep`, unless it is a Job or Pod. Helm ignores `keep` on hooks."""
    return replace(hook, policies=(ON_FAILURE,)) if hook.keep and hook.kind not in RUNNING_KINDS else hook


def without_own_metadata(metadata: Object) -> Object:
    """Each side has its own labels and annotations. The operator's Secret with the hooks is not compared either."""
    prefixes = (PREFIX, "meta.helm.sh/", "app.kubernetes.io/managed-by", DELETE_POLICY)
    return {name: text for name, text in metadata.items() if not name.startswith(prefixes)}


def untracked_objects(objects: dict[str, Object], released: set[str]) -> list[str]:
    """After a failure, Helm loses track of objects that only one of the releases had. A Component prunes them.

    `released` has the objects of the release that Helm has just applied, and none after the deletion.
    """
    untracked = (key for key, item in objects.items() if not is_hook(item) and key not in released)
    return [key for key in untracked if RESOURCE_POLICY not in objects[key]["metadata"]["annotations"]]


def compares_definitions(*, rendered: bool, deleted: bool) -> bool:
    """Helm creates those in crds/ even if the render fails, and never deletes them. A Component deletes them."""
    return rendered and not deleted
