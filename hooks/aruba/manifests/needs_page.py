"""Generates the reference page of the response members that the operator needs."""

from itertools import groupby

from hooks.aruba.needs import NEEDS, Need
from hooks.common.text import capitalize
from hooks.manifests import yaml_writer
from hooks.manifests.pages import markdown_table

PATH = "docs/reference/needs.md"
_INTRO = """\
# What the operator needs from the cloud

The operator has not run against the live cloud, so it relies on as few *members* (JSON fields) of the cloud's responses
as possible. The table lists them. If a response lacks one of these members, the step that needs the member waits, and
the object's status message names the member. The command [`probe`](commands/probe.md) checks each row with your
account.

[Krateo](../background/aruba-api.md#14-reports-from-the-live-cloud) is another operator, which publishes the logs of its
live tests. The first two rows of the table do not apply to DBaaSDatabase, DBaaSUser, DBaaSGrant, KMSKey and KMIP, which
have their own rows.
"""
_REST = """\
Any other member may be missing. If the cloud does not show a field, the operator still sends your edits of that field
where the API accepts them, but it cannot notice drift. `make exhaustive` tests this: it omits each member of each kind
in turn, and creates, changes and deletes an object.

Some missing members have further consequences:

- The cloud creates a subnet for each VPN tunnel, and a counterpart of each peering in the other VPC. The operator
  recognises such a resource by its name, or by a link in the cloud's response. If both are missing, the resource blocks
  the deletion of its Project, and the status message gives the resource's ID.
- Before it creates a resource, the operator lists the existing resources. If the member `total` of that list differs
  from the number of items, the list may be incomplete, so the operator creates nothing.
- If the cloud does not show whether a DBaaS has autoscaling, set `spec.autoscaling`. If it does not show `ha` for a
  KaaS, set `spec.highAvailability`. Otherwise the operator must guess these values when it sends a change.
- If the cloud does not show the `apiServerAccessProfile` of a KaaS, the cluster's API server seems to have no
  restrictions. A change could then clear a list of allowed addresses that is not in the spec, so keep that list in
  `spec.apiServer`. `probe --managed` exits with 1 if the cloud hides the profile or a part of it.

If the response to a create request is lost, the operator does not learn the ID of the new resource. It then looks for
the tag that it has put on the resource, so the cloud must show that tag. A security rule needs no tag: the operator
recognises it by its name, its creation time and the requested values. If the operator cannot recognise
the resource, the object reports `Ambiguous` until you [give it the ID](../cloud/import.md#adopt-a-single-resource).
The operator does not create a second resource, provided that the cloud creates the first within a minute, and that the
cloud's clock is at most a minute behind.

## What Ready confirms

The cloud may accept a request and ignore a part of it. So an object is Ready only if no response contradicts its spec.
That includes the responses for its addresses and volumes: while one of them is `NotUsed`, or has another user, the
object reports [`NotAttached`](messages.md#notattached). `status.publicIP`, and `publicHost` in a connection Secret,
appear only once the address is attached.

A value that the cloud does not show is unknown, and does not keep an object from being Ready. The
[page of each kind](kinds/README.md) lists the fields that **cannot be confirmed** for that reason. Some are in no
response, such as a password. For others, such as a key pair, a missing value looks like a hidden one. If such a
field matters, check it in the console. The lists hold for the simulated cloud, and the live cloud may show less.
"""


def needs_page() -> dict[str, str]:
    """Returns the page by its path. Consecutive needs with the same kinds and purpose share a row."""
    groups = (list(group) for _, group in groupby(NEEDS, lambda need: (need.kinds, need.purpose)))
    table = markdown_table(["Kind", "Member", "Why", "Evidence from the live cloud"], map(_row, groups))
    return {PATH: f"<!-- {yaml_writer.banner('hooks/aruba/needs.py')} -->\n{_INTRO}\n{table.strip()}\n\n{_REST}"}


def _row(needs: list[Need]) -> list[str]:
    first, members = needs[0], ", ".join(f"`{need.member}`" for need in needs)
    others = "All but Project and KeyPair" if first.member.startswith("status.") else "All"
    return [", ".join(first.kinds) or others, members, f"It {first.purpose}", capitalize(first.evidence)]
