"""Makes the objects of a chart and its history from a seed.

The only input of the chart is the number of the step. Its templates say what is rendered and what fails in each.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from random import Random

EVENTS = tuple(f"{when}-{what}" for what in ("install", "upgrade", "delete") for when in ("pre", "post"))
IGNORED = ("test", "pre-rollback")
BEFORE, SUCCEEDED, FAILED = "before-hook-creation", "hook-succeeded", "hook-failed"
HOOK_KINDS = {"Job": 8, "Pod": 4, "ConfigMap": 2, "Secret": 2, "ServiceAccount": 1, "PersistentVolumeClaim": 1}
"""With their weights."""
RUNNING = ("Job", "Pod")
ALWAYS, MISSING = "true", "missing"
"""Conditions of an object. With MISSING, `lookup` must not find it."""
STEP, CONSTANT, FIRST = "$step", '"constant"', "first"
"""Contents of an object. With FIRST, `lookup` keeps the one that it was created with."""
RANDOM_PREFIX = "random-"
"""The rest of such a name differs between Helm and the Component."""
OPERATION = 'printf "%d %t %t" $step .Release.IsInstall .Release.IsUpgrade'
LOOKED_UP = 'printf "%d saw %s" $step (lookup "v1" "ConfigMap" .Release.Namespace "conf" | dig "data" "text" "none")'


@dataclass(frozen=True)
class Thing:
    """An object of the chart. `when` and `text` are pipelines of its template."""

    kind: str
    name: str
    when: str = ALWAYS
    text: str = STEP
    keep: bool = False
    events: tuple[str, ...] = ()
    weight: int | None = None
    policies: tuple[str, ...] = ()
    ttl: int | None = None
    lasts: str = "0s"
    fails: tuple[int, ...] = ()
    """The steps in whose render it gets an exit code other than 0."""
    rolls: bool = False
    """Its Pod template has a random annotation."""


@dataclass(frozen=True)
class Step:
    """`through` says where the number is changed: in the `values` or in the `files`."""

    number: int
    through: str


@dataclass(frozen=True)
class Story:
    """After the steps, the release is deleted. If a hook prevents that, it is deleted again without hooks."""

    seed: int
    things: tuple[Thing, ...]
    steps: tuple[Step, ...]
    broken: tuple[int, ...]
    """The steps in which the render fails."""
    kills: bool
    """Whether the webhooks are killed at random."""

    @property
    def defines(self) -> bool:
        """Whether the chart has the folder crds."""
        return any(thing.kind == "Widget" for thing in self.things)


_UPGRADE_CASES = (
    Thing("Deployment", "rolling", text=CONSTANT, rolls=True),
    Thing("Job", RANDOM_PREFIX + "{{ randAlphaNum 8 | lower }}"),
    Thing("Deployment", "renamed-{{ $step }}", lasts="300ms"),
    Thing("StatefulSet", "db"),
)


def story_of(seed: int) -> Story:
    chance = Random(seed)  # noqa: S311 - repeatable test data
    numbers = range(1, chance.choice((2, 2, 3, 3, 4)) + 1)
    steps = tuple(Step(number, chance.choice(("values", "files"))) for number in numbers)
    broken = tuple(number for number in numbers if chance.random() < 0.12)
    # With events in common, the order of the hooks matters.
    favourite = chance.choice(EVENTS)
    names = chance.sample("abcdefg", chance.randint(2, 5))
    hooks = [_hook(chance, name, favourite, numbers) for name in names]
    if chance.random() < 0.25:  # the kind decides between hooks of one weight and name
        twin = _hook(chance, names[0], favourite, numbers)
        hooks += [replace(twin, weight=hooks[0].weight)] if twin.kind != hooks[0].kind else []
    if chance.random() < 0.1:  # a copy of an ordinary object, for the hooks that run before that exists
        hooks.append(Thing("ConfigMap", "conf", events=("pre-install",), weight=-9, policies=(BEFORE, SUCCEEDED)))
    things = [*hooks, *_ordinary(chance, numbers)]
    chance.shuffle(things)
    cases = [thing for thing in _UPGRADE_CASES if chance.random() < 0.25]
    has_job = any(thing.kind == "Job" and not thing.events for thing in things)  # two would run in any order
    things += (thing for thing in cases if not (has_job and thing.kind == "Job"))
    return Story(seed, tuple(things), steps, broken, kills=seed % 3 == 0)


def _hook(chance: Random, name: str, favourite: str, numbers: range) -> Thing:
    (kind,) = chance.choices(list(HOOK_KINDS), list(HOOK_KINDS.values()))
    events = chance.sample(EVENTS, chance.choice((1, 1, 2, 3)))
    events += [favourite] if chance.random() < 0.5 else []
    events += [chance.choice(IGNORED)] if chance.random() < 0.1 else []
    conditions = (".Release.IsInstall", ".Release.IsUpgrade", _some(chance, numbers), MISSING)
    hook = Thing(
        kind,
        name,
        when=chance.choice(conditions[: 3 if kind in RUNNING else 4]) if chance.random() < 0.35 else ALWAYS,
        text=chance.choice((STEP, CONSTANT, OPERATION, LOOKED_UP)),
        keep=chance.random() < 0.1,
        events=tuple(dict.fromkeys(events)),
        weight=chance.choice((None, None, 0, -5, 2, 10)),
        policies=tuple(policy for policy in (BEFORE, SUCCEEDED, FAILED) if chance.random() < 0.4),
    )
    if kind not in RUNNING:
        return hook
    return replace(
        hook,
        ttl=chance.choice((None, None, 0, 0, 1, 600)) if kind == "Job" else None,
        lasts=chance.choice(("0s", "0s", "300ms", "1s")),
        fails=tuple(number for number in numbers if chance.random() < 0.15),
    )


def _ordinary(chance: Random, numbers: range) -> list[Thing]:
    def sometimes() -> str:
        return chance.choice((_some(chance, numbers), _some(chance, numbers), ".Release.IsInstall"))

    others = (
        (0.4, Thing("Secret", "key", text=FIRST, keep=chance.random() < 0.3)),
        (0.5, Thing("ConfigMap", "extra", when=sometimes(), text=chance.choice((STEP, CONSTANT)))),
        (0.3, Thing("ConfigMap", "kept", when=chance.choice((ALWAYS, sometimes())), keep=True)),
        (0.25, Thing("Deployment", "web", text=chance.choice((STEP, CONSTANT)), lasts="300ms")),
        (0.15, Thing("Job", "work-{{ $step }}", ttl=chance.choice((None, 600)), lasts="300ms")),
        (0.1, Thing("Widget", "widget")),
    )
    conf = Thing("ConfigMap", "conf", text=chance.choice((STEP, OPERATION)))
    return [conf, *(thing for share, thing in others if chance.random() < share)]


def _some(chance: Random, numbers: range) -> str:
    return among(tuple(chance.sample(numbers, chance.randint(1, len(numbers) - 1))))


def among(numbers: tuple[int, ...]) -> str:
    """Returns the condition that holds in these steps."""
    return f"has $step (list {' '.join(map(str, sorted(numbers)))})"
