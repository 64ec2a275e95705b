"""`probe` reports responses that lack a JSON member that the operator needs, or that differ from the request.

Either is a *contradiction* of what the operator assumes about the cloud, and makes `probe` exit with 1.
"""

import json

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.needs import NEEDS
from hooks.cli.commands.probe.options import OPTION_BY_KIND
from tests.aruba.commands.rewriting_cloud import RewritingCloud
from tests.support.probing import ProbedCloud

REQUIRED_MEMBERS = [
    pytest.param(str(kind), need, id=f"{kind}-{need.member}")
    for need in NEEDS  # a need is a member of a response without which the operator cannot work
    for kind in discover()
    if need.applies_to(kind)
]
LEFT_IF_NO_ID = {
    ("Project", "metadata.id"): {"Project"},
    ("KMSKey", "keyId"): {"Project", "KMS", "KMSKey"},
    ("KMIP", "id"): {"Project", "KMS", "KMIP"},
}
"""The kinds that `probe` leaves behind if no response has this ID.

For other kinds, it takes the ID from `metadata.uri`, or the resource is deleted with its owner."""


async def omit(cloud: ProbedCloud, *members: tuple[str, str], **options: list[str]) -> None:
    """Makes the cloud omit members, each given as its kind and its path."""
    await cloud.set_quirks({"omitted": [{"kind": kind, "member": member, **options} for kind, member in members]})


def contradicted_needs(cloud: ProbedCloud) -> list[tuple[str, str]]:
    rows = json.loads(cloud.report.read_text())["needs"]
    return [(row["kind"], row["member"]) for row in rows if row["verdict"] == "contradicted"]


@pytest.mark.parametrize(("kind", "need"), REQUIRED_MEMBERS)
@pytest.mark.sample(3)
async def test_a_missing_required_member_is_a_contradiction_and_every_leftover_is_named(tmp_path, capsys, kind, need):
    cloud = ProbedCloud(tmp_path)
    await omit(cloud, *((kind, member) for member in (need.member, *need.alternatives)))
    assert await cloud.probe(*OPTION_BY_KIND[kind].split()) == 1  # with the option that creates this kind
    printed = capsys.readouterr()
    assert f"contradicted  the operator needs {need.member} of {kind};" in printed.out
    assert contradicted_needs(cloud) == [(kind, need.member)]
    leftovers = {row["kind"] for row in await cloud.resources()}
    # The journal is the file for `probe --cleanup`.
    assert (leftovers, cloud.journal.exists()) == (LEFT_IF_NO_ID.get((kind, need.member), set()), bool(leftovers))
    assert all(f"left: {name} " in printed.err for name in leftovers)


async def test_a_missing_optional_member_is_reported_as_observed_and_is_no_contradiction(tmp_path, capsys):
    cloud = ProbedCloud(tmp_path)
    members = [("Project", "metadata.name"), ("VPC", "metadata.tags"), ("Subnet", "properties.dhcp")]
    await omit(cloud, *members, ("KeyPair", "metadata.location"))
    assert (await cloud.probe("--network"), await cloud.resources()) == (0, [])
    printed = capsys.readouterr().out
    for line in (
        "a GET shows tags, the list shows them too; a VPC shows no tags at all; a SecurityRule shows no tags at all",
        "observed      metadata.tags of SecurityRule is missing in: get, list",
        "observed      metadata.name of Project is missing in: create, get, list\n",
        "observed      properties.dhcp.enabled of Subnet is missing in: create, get, list\n",
        "observed      metadata.location.value of KeyPair is missing",
        "not tried     a PUT changes the DHCP of a subnet; not for a Subnet, which shows no dhcp.enabled",
        "not checked   the operator needs keyId of KMSKey; run with --trial keys",
    ):
        assert line in printed


@pytest.mark.parametrize(
    ("old", "new", "field", "member"),
    [
        ('"direction":"Egress"', '"direction":"Ingress"', "direction in a SecurityRule", "properties.direction"),
        ("ITBG-Bergamo", "ITMI-Milano", "region in a VPC", "metadata.location.value"),
        ('"probing"', '"PROBING"', "tags in a Project", "metadata.tags"),
    ],
    ids=str,
)
@pytest.mark.sample(1)
async def test_a_value_that_comes_back_different_is_a_contradiction(tmp_path, capsys, old, new, field, member):
    cloud = RewritingCloud(tmp_path, old, new)  # replaces the pattern `old` in the responses to reads
    assert await cloud.probe("--network") == 1
    # "as-sent" is the assumption that a ready resource shows the values that were sent.
    assert (cloud.assumptions_with("contradicted"), await cloud.resources()) == ({"as-sent": f"another {field}"}, [])
    assert f"{member} of {field.split()[-1]} is changed in: get, list" in capsys.readouterr().out


async def test_the_probe_passes_if_a_server_is_refused_at_first_and_shows_other_security_groups(tmp_path, capsys):
    id_of_linked_group = r"(?<=/securityGroups/)[0-9a-f]{24}(?=\",\"strict)"
    cloud = RewritingCloud(tmp_path, id_of_linked_group, "0" * 24)
    # A server is refused for 120 s after its group gets a rule, and after the deletion of its boot volume's server.
    await cloud.set_quirks({"ruleBusiesGroup": 120.0, "releaseLag": 120.0})
    assert await cloud.probe("--billable") == 0
    assert "properties.securityGroups of CloudServer is changed" in capsys.readouterr().out


@pytest.mark.parametrize(("kind", "member"), [("VPC", "status.state"), ("Project", "metadata.id")])
async def test_a_probe_that_only_reads_finds_a_missing_required_member(tmp_path, kind, member):
    cloud = ProbedCloud(tmp_path, kill_at=2)  # killed after its second write, so that there are resources to read
    await cloud.probe("--network")
    await omit(cloud, (kind, member))
    assert (await cloud.probe(), contradicted_needs(cloud), len(cloud.writes)) == (1, [(kind, member)], 2)
