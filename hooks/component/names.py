"""The names under which the Component operator is installed."""

from hooks.component.model.names import GROUP, HAS_DEPENDERS, OWNER_ID, VERSION, WATCHES_DELETION
from hooks.component.model.resources import COMPONENT, LEASES, WORKLOADS
from hooks.manifests import OperatorNames
from hooks.manifests.names import DecoratedKind, Decorator

NAME = "component-operator"
NAMESPACE = "component-system"
ACCOUNT = f"{NAME}-hooks"
METACONTROLLER_ROLE = f"{NAME}-metacontroller"
BASE_URL = f"http://{ACCOUNT}.{NAMESPACE}.svc:8080"
KEY_SECRET = f"{NAME}-random"
"""The Secret with the key of the random functions."""
PLURALS = ("components", "blueprints")
"""The kinds that have a controller. Passes over Components and Blueprints manage the BlueprintVersions."""
_REPORTED = (
    *(DecoratedKind(kind.api_version, kind.plural, OWNER_ID) for kind in WORKLOADS),
    DecoratedKind(COMPONENT.api_version, COMPONENT.plural, HAS_DEPENDERS),
)
_DECORATORS = (
    Decorator("wake", COMPONENT.plural, _REPORTED),
    # A controller does not start while it cannot list one of its kinds, and Metacontroller's role may lack this one.
    Decorator("wake-leases", COMPONENT.plural, (DecoratedKind(LEASES.api_version, LEASES.plural, WATCHES_DELETION),)),
)
FLUX_API_VERSION = "source.toolkit.fluxcd.io/v1"


def flux_decorator(plural: str) -> Decorator:
    """Returns the decorator for a source kind of Flux. It can start only in a cluster that has this kind."""
    return Decorator(f"wake-{plural}", COMPONENT.plural, (DecoratedKind(FLUX_API_VERSION, plural),))


def operator_names(base_url: str = BASE_URL, flux_plurals: tuple[str, ...] = ()) -> OperatorNames:
    """Returns the names for an installation whose webhooks have this URL, in a cluster with these kinds of Flux."""
    return OperatorNames(
        GROUP,
        VERSION,
        PLURALS,
        NAMESPACE,
        ACCOUNT,
        METACONTROLLER_ROLE,
        base_url,
        ignore_status_changes=True,
        own_interval=("components",),
        decorators=(*_DECORATORS, *map(flux_decorator, flux_plurals)),
        decorated=(*PLURALS, *(kind.plural for kind in WORKLOADS), *flux_plurals),
        detected=flux_plurals,
    )
