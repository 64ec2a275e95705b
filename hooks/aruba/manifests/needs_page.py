"""Generates the reference page of the response members that the operator needs."""

from itertools import groupby

from hooks.aruba.needs import NEEDS, Need
from hooks.manifests import yaml_writer
from hooks.manifests.pages import markdown_table

PATH = "docs/reference/needs.md"
_INTRO = """\
# What the operator needs from the cloud

The operator has not run against the live cloud, so it relies on few members of the cloud's responses. If a GET lacks
one of these, the step that needs it waits, and the message names the member. [`probe`](commands/probe.md) checks each
row with your account. [Krateo](../background/aruba-api.md#14-reports-from-the-live-cloud) is another operator, which
publishes the logs of its live tests. The first two rows do not apply to databases, users, grants, keys and KMIP
endpoints.
"""
_REST = """\
Any other member may be missing. A field that the cloud does not show is unknown: an edit is sent if a request
can carry it, but drift goes unnoticed. `make exhaustive` omits each member of each kind in turn, and runs the life of
an object. If the subnet of a tunnel or the mirror of a peering shows neither a name nor a link, it blocks the deletion
of its Project, and the message gives its ID.

A list's `total` must be correct, or nothing is created. If a DBaaS hides whether autoscaling is on, set
`spec.autoscaling`; if a KaaS hides `ha`, set `spec.highAvailability`. Otherwise a change guesses them.

A hidden `apiServerAccessProfile` of a KaaS looks like an API server without restrictions. A change could then clear an
allow-list that the spec does not have, so keep the list in `spec.apiServer`. `probe --managed` exits with 1 if the
cloud hides the profile or a part of it.

If the response to a create is lost, the operator also needs the owner tag to recognise the resource. For a security
rule, the name, the creation time and the values of the request are enough. Otherwise the object reports `Ambiguous`
until you [name the resource](adoption.md#adoption-by-id-or-name); it creates no second one, provided that the cloud's
clock and its creation of the resource are not more than a minute late.
"""


def needs_page() -> dict[str, str]:
    """Returns the page by its path. Consecutive needs with the same kinds and purpose share a row."""
    groups = (list(group) for _, group in groupby(NEEDS, lambda need: (need.kinds, need.purpose)))
    table = markdown_table(["Kind", "Member", "Why", "Evidence from the live cloud"], map(_row, groups))
    return {PATH: f"<!-- {yaml_writer.banner('hooks/aruba/needs.py')} -->\n{_INTRO}\n{table.strip()}\n\n{_REST}"}


def _row(needs: list[Need]) -> list[str]:
    first, members = needs[0], ", ".join(f"`{need.member}`" for need in needs)
    others = "All but Project and KeyPair" if first.member.startswith("status.") else "All"
    return [
        ", ".join(first.kinds) or others,
        members,
        f"It {first.purpose}",
        first.evidence[0].upper() + first.evidence[1:],
    ]
