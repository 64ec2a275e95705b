"""`new-kind NAME`: creates the source file of a new resource kind, and its test data."""

from __future__ import annotations

import re
import sys
from argparse import Namespace
from pathlib import Path
from string import Template

from hooks.aruba.kinds import discover
from hooks.aruba.model.kind import Names
from hooks.cli.machine.package import check_checkout

KINDS_FOLDER = Path("hooks") / "aruba" / "kinds"
TEST_DATA_FOLDER = Path("tests") / "aruba" / "kinds" / "data"

KIND_TEMPLATE = Template('''"""$kind: what it is, and the most important peculiarity of its API."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from hooks.aruba.model import At, Collection, Column, CommonStatus, Kind, Names, Put, RegionalSpec


# RegionalSpec has tenant, tags, region and projectReference. Declare another reference as Annotated[Ref, To("VPC")].
# Without At, a reference only fills a placeholder of the path below.
class ${kind}Spec(RegionalSpec):
    """One sentence for users. It is the description in the CRD and on the reference page."""

    # At: the property of this field in request and response bodies.
    size: Annotated[int, At("size"), Field(ge=1)] = 1
    """Every field needs a docstring. `kubectl explain` shows it."""


class ${kind}Status(CommonStatus):
    """The observed state of a $kind."""

    # The fields for the IDs of referenced objects are added automatically. Column: a column of `kubectl get`.
    address: Annotated[str | None, At("address"), Column("Address")] = None
    """Declare only values that the cloud decides."""


$constant = Kind(
    names=Names("$kind", "$plural", "$short", "$long_short"),
    spec=${kind}Spec,
    status=${kind}Status,
    # Each placeholder is the lowercase kind of a reference. The last one is the owner of this kind.
    collection=Collection("/projects/{project}/providers/Aruba.Example/$camel"),
    # The fields that an update can change, and its call. Changes of all other fields are rejected.
    changes=(Put(("tags", "size"), body=("size",)),),
    # recreate=False if a new resource would not replace the old one, because data or an address is lost.
    # states=States.EXISTS or SHOWN_OR_EXISTS if the API shows no state.
    # checks=(Check(("size",), fits),) for specs that the API would reject: `fits` returns a message or None.
    # reference_checks, siblings, pointers and held_by for rules about referenced objects and other resources.
    sample={"projectReference": {"name": "shop-prod", "namespace": "default"}},
    full_sample={
        "tenant": "ARU-000001",
        "region": "ITBG-Bergamo",
        "tags": ["shop"],
        "size": 2,
        "projectReference": {"name": "shop-prod", "namespace": "default"},
    },
)
''')
TEST_DATA_TEMPLATE = Template("""from tests.aruba.kinds.data import (
    CONSOLE_TAGS,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    TAGS,
    UNKNOWN_REGION,
    ImmutableValues,
    KindData,
)

DATA = KindData(
    plural="$plural",
    spec={**IN_PROJECT, "tags": ["web-shop"], "size": 2},
    immutable={"region": UNKNOWN_REGION, "projectReference": ImmutableValues(OTHER_TENANT, SECOND)},
    edits={"size": (3, 4), "tags": TAGS},
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),
    recreated=True,
    put=lambda spec: {"size": spec.get("size")},
    non_default_values={"size": {"properties": {"size": 7}}},
    columns=(("Address", ".status.address", 0),),
)
""")


def run(args: Namespace) -> int:
    """Returns 0 if the file was written, 1 if a name is invalid or taken, 2 outside a checkout."""
    if not check_checkout(args.root):
        return 2
    names = derive_names(args.name, args.plural, args.short)
    path = args.root / KINDS_FOLDER / f"{names.singular}.py"
    error = _validate_names(names, path)
    if error:
        print(error, file=sys.stderr)
        return 1
    path.write_text(render_kind_module(names), encoding="utf-8")
    print(f"Wrote {path}. Replace the example with the fields of the API, then run: make generate test")
    data = args.root / TEST_DATA_FOLDER / path.name
    if data.parent.is_dir() and not data.exists():
        data.write_text(TEST_DATA_TEMPLATE.substitute(plural=names.plural), encoding="utf-8")
        print(f"Wrote {data}. Fill in the values that the API documents")
    return 0


def derive_names(name: str, plural: str | None = None, short: str | None = None) -> Names:
    """Returns the names of a kind. Missing ones are derived as Kubernetes does it."""
    initials = "".join(re.findall(r"[A-Z]", name)).lower()
    short = short or (initials if len(initials) > 1 else name[:3].lower())
    return Names(name, plural or _plural(name.lower()), short, f"aru{short}")


def render_kind_module(names: Names) -> str:
    """Returns the source of the new module."""
    constant = re.sub(r"(?<=[a-z0-9])(?=[A-Z][a-z])", "_", names.kind).upper()
    camel = _plural(names.kind[0].lower() + names.kind[1:])
    return KIND_TEMPLATE.substitute(names._asdict(), constant=constant, camel=camel)


def _plural(word: str) -> str:
    if word.endswith("s"):
        return f"{word}es"
    return f"{word[:-1]}ies" if word.endswith("y") else f"{word}s"


def _validate_names(names: Names, path: Path) -> str:
    if not re.fullmatch(r"[A-Z][A-Za-z0-9]+", names.kind):
        return f"{names.kind!r} is not a valid kind: use a name such as LoadBalancer"
    for word in (names.plural, names.short):
        if not re.fullmatch(r"[a-z][a-z0-9]*", word):
            return f"{word!r} is not a valid name for kubectl: use only lowercase letters and digits"
    if path.exists():
        return f"{path} already exists"
    taken = {word: kind for kind in discover() for word in (*kind.names, kind.names.singular)}
    clash = next((word for word in (*names, names.singular) if word in taken), None)
    return f"{clash!r} is already a name of {taken[clash]}: pass --plural or --short" if clash else ""
