"""Makes the objects of a chart and its history from a seed.

The only input of the chart is the number of the step. Its templates say what is rendered and what fails in each.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from random import Random

EVENTS = tuple(f"{when}-{what}" for what in ("install", "upgrade", "delete") for when in ("pre", "post"))
IGNORED_EVENTS = ("test", "pre-rollback")  # no history causes them
BEFORE_CREATION, ON_SUCCESS, ON_FAILURE = "before-hook-creation", "hook-succeeded", "hook-failed"  # delete policies
HOOK_KINDS = {"Job": 8, "Pod": 4, "ConfigMap": 2, "Secret": 2, "ServiceAccount": 1, "PersistentVolumeClaim": 1}
"""The kinds of hooks, each with its relative frequency."""
RUNNING_KINDS = ("Job", "Pod")  # the kinds of hooks that run a container
ALWAYS, IF_MISSING = "true", "missing"
"""Conditions of an object. With IF_MISSING, `lookup` must not find it."""
STEP, CONSTANT, FIRST_VALUE = "$step", '"constant"', "first"
"""Contents of an object. With FIRST_VALUE, `lookup` keeps the one that it was created with."""
RANDOM_PREFIX = "random-"
"""The rest of such a name differs between Helm and the Component."""
OPERATION = 'printf "%d %t %t" $step .Release.IsInstall .Release.IsUpgrade'
"""This content shows the step and the type of the operation. LOOKED_UP shows what `lookup` has seen."""
LOOKED_UP = 'printf "%d saw %s" $step (lookup "v1" "ConfigMap" .Release.Namespace "conf" | dig "data" "text" "none")'


@dataclass(frozen=True)
class ChartObject:
    """An object of the chart. `when` and `text` are pipelines of its template."""

    kind: str
    name: str
    when: str = ALWAYS
    text: str = STEP
    keep: bool = False
    events: tuple[str, ...] = ()
    weight: int | None = None
    policies: tuple[str, ...] = ()
    ttl: int | None = None  # ttlSecondsAfterFinished
    duration: str = "0s"  # how long its Pod runs, or takes to become ready
    fails: tuple[int, ...] = ()
    """The steps in whose render it gets an exit code other than 0."""
    has_random_annotation: bool = False  # on its Pod template


@dataclass(frozen=True)
class Step:
    """`changed_in` says where the number is changed: in the `values` or in the `files`."""

    number: int
    changed_in: str


@dataclass(frozen=True)
class History:
    """After the steps, the release is deleted. If a hook prevents that, it is deleted again without hooks."""

    seed: int
    objects: tuple[ChartObject, ...]
    steps: tuple[Step, ...]
    broken_steps: tuple[int, ...]
    """The steps in which the render fails."""
    kills: bool
    """Whether the webhooks are killed at random."""

    @property
    def has_crds(self) -> bool:
        return any(item.kind == "Widget" for item in self.objects)


_UPGRADE_CASES = (
    ChartObject("Deployment", "rolling", text=CONSTANT, has_random_annotation=True),
    ChartObject("Job", RANDOM_PREFIX + "{{ randAlphaNum 8 | lower }}"),
    ChartObject("Deployment", "renamed-{{ $step }}", duration="300ms"),
    ChartObject("StatefulSet", "db"),
)


def generate_history(seed: int) -> History:
    rng = Random(seed)  # noqa: S311 - repeatable test data
    numbers = range(1, rng.choice((2, 2, 3, 3, 4)) + 1)
    steps = tuple(Step(number, rng.choice(("values", "files"))) for number in numbers)
    broken = tuple(number for number in numbers if rng.random() < 0.12)
    # With events in common, the order of the hooks matters.
    common_event = rng.choice(EVENTS)
    names = rng.sample("abcdefg", rng.randint(2, 5))
    hooks = [_hook(rng, name, common_event, numbers) for name in names]
    if rng.random() < 0.25:  # the kind decides between hooks of one weight and name
        namesake = _hook(rng, names[0], common_event, numbers)
        hooks += [replace(namesake, weight=hooks[0].weight)] if namesake.kind != hooks[0].kind else []
    if rng.random() < 0.1:  # a copy of an ordinary object, for the hooks that run before that exists
        policies = (BEFORE_CREATION, ON_SUCCESS)
        hooks.append(ChartObject("ConfigMap", "conf", events=("pre-install",), weight=-9, policies=policies))
    objects = [*hooks, *_ordinary_objects(rng, numbers)]
    rng.shuffle(objects)
    cases = [item for item in _UPGRADE_CASES if rng.random() < 0.25]
    has_job = any(item.kind == "Job" and not item.events for item in objects)  # two would run in any order
    objects += (item for item in cases if not (has_job and item.kind == "Job"))
    return History(seed, tuple(objects), steps, broken, kills=seed % 3 == 0)


def _hook(rng: Random, name: str, common_event: str, numbers: range) -> ChartObject:
    (kind,) = rng.choices(list(HOOK_KINDS), list(HOOK_KINDS.values()))
    events = rng.sample(EVENTS, rng.choice((1, 1, 2, 3)))
    events += [common_event] if rng.random() < 0.5 else []
    events += [rng.choice(IGNORED_EVENTS)] if rng.random() < 0.1 else []
    conditions = (".Release.IsInstall", ".Release.IsUpgrade", _in_some_steps(rng, numbers), IF_MISSING)
    hook = ChartObject(
        kind,
        name,
        # A Job or Pod never gets the last condition, IF_MISSING.
        when=rng.choice(conditions[: 3 if kind in RUNNING_KINDS else 4]) if rng.random() < 0.35 else ALWAYS,
        text=rng.choice((STEP, CONSTANT, OPERATION, LOOKED_UP)),
        keep=rng.random() < 0.1,
        events=tuple(dict.fromkeys(events)),
        weight=rng.choice((None, None, 0, -5, 2, 10)),
        policies=tuple(policy for policy in (BEFORE_CREATION, ON_SUCCESS, ON_FAILURE) if rng.random() < 0.4),
    )
    if kind not in RUNNING_KINDS:
        return hook
    return replace(
        hook,
        ttl=rng.choice((None, None, 0, 0, 1, 600)) if kind == "Job" else None,
        duration=rng.choice(("0s", "0s", "300ms", "1s")),
        fails=tuple(number for number in numbers if rng.random() < 0.15),
    )


def _ordinary_objects(rng: Random, numbers: range) -> list[ChartObject]:
    def sometimes() -> str:
        return rng.choice((_in_some_steps(rng, numbers), _in_some_steps(rng, numbers), ".Release.IsInstall"))

    others = (
        (0.4, ChartObject("Secret", "key", text=FIRST_VALUE, keep=rng.random() < 0.3)),
        (0.5, ChartObject("ConfigMap", "extra", when=sometimes(), text=rng.choice((STEP, CONSTANT)))),
        (0.3, ChartObject("ConfigMap", "kept", when=rng.choice((ALWAYS, sometimes())), keep=True)),
        (0.25, ChartObject("Deployment", "web", text=rng.choice((STEP, CONSTANT)), duration="300ms")),
        (0.15, ChartObject("Job", "work-{{ $step }}", ttl=rng.choice((None, 600)), duration="300ms")),
        (0.1, ChartObject("Widget", "widget")),
    )
    conf = ChartObject("ConfigMap", "conf", text=rng.choice((STEP, OPERATION)))
    return [conf, *(item for share, item in others if rng.random() < share)]


def _in_some_steps(rng: Random, numbers: range) -> str:
    return in_steps(tuple(rng.sample(numbers, rng.randint(1, len(numbers) - 1))))


def in_steps(numbers: tuple[int, ...]) -> str:
    """Returns the condition that holds in these steps."""
    return f"has $step (list {' '.join(map(str, sorted(numbers)))})"
