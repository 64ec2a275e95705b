"""Checks the assumptions that reading a project can settle."""

import re
from collections.abc import Sequence

from hooks.aruba.importing import FoundResource
from hooks.aruba.kinds.cloudserver import subnet_ids
from hooks.aruba.kinds.dbaas import private_address
from hooks.aruba.kinds.securityrule import PORTLESS
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import COPIES, Live, last_segment, users
from hooks.aruba.model.states import StateClass, classify_state
from hooks.cli.commands.probe.account import AccountReader
from hooks.cli.commands.probe.errors import ProbeError
from hooks.cli.commands.probe.findings import ProbeFindings
from hooks.common.times import parse_time

MAX_PER_KIND = 5
"""Resources of a kind that are read one by one."""
NO_SUCH_ID = "0" * 24


async def probe_project(account: AccountReader, project: FoundResource, findings: ProbeFindings) -> None:
    resources = await account.survey_project(project)
    missing = await account.cloud.get_resource(account.catalog["VPC"].collection.at(project.ids), NO_SUCH_ID)
    findings.record("missing", f"HTTP {missing.status}" if isinstance(missing, Failure) else "")
    for kind in account.catalog:
        for found in [item for item in resources if item.kind is kind][:MAX_PER_KIND]:
            with account.steps.run(f"read the kind {kind}"):
                await _check_resource(account, found, resources, findings)


async def _check_resource(
    account: AccountReader, found: FoundResource, resources: Sequence[FoundResource], findings: ProbeFindings
) -> None:
    kind = found.kind
    row, live = await account.find_in_list(found), await account.read(found)
    if row is None:
        return
    findings.record_response("list", found._replace(live=row))
    if live is None:
        if classify_state(kind.states, row.state) is StateClass.READY:
            summary = "a GET does not find a resource that the list shows as ready"
            raise ProbeError(f"{summary}: {found}", summary)
        return
    findings.record_response("get", found._replace(live=live))
    if live.tags:
        findings.record("list-tags", "" if set(row.tags) == set(live.tags) else f"no tags on a {kind}")
    if str(kind) == "CloudServer":
        await _check_server(account, row, live, resources, findings)
    elif check := {"SecurityRule": _check_rule, "DBaaS": _check_dbaas, "KaaS": _check_kaas}.get(str(kind)):
        check(live, findings)
    elif kind.collection.by_name:
        findings.record(
            "date-form", _check_date_format(row.get("creationDate")) or _check_date_format(live.get("creationDate"))
        )
    elif kind.source is not None:
        await _check_copy_links(account, str(kind.source.read(live)), resources, findings)


async def _check_server(
    account: AccountReader, row: Live, live: Live, resources: Sequence[FoundResource], findings: ProbeFindings
) -> None:
    nics = _describe_absence(live.get("networkInterfaces")) or ("withSubnet" if subnet_ids(live) else "noSubnet")
    findings.record("interfaces", "" if nics == "null" else nics)
    addresses = [item for item in resources if str(item.kind) == "ElasticIP" and live.id.lower() in users(item.live)]
    lacks = {
        "noGroups": not live.linked("securityGroups"),
        "noVolumes": not (live.linked("blockStorages") or live.linked("volumes")),
        "noAddress": bool(addresses) and not live.linked("elasticIps"),
    }
    problem = _describe_absence(live.get("linkedResources")) or next(filter(lacks.get, lacks), "")
    findings.record("server-links", problem)
    members = ("networkInterfaces", "linkedResources", "privateIp")
    unlisted = [name for name in members if live.get(name) and not row.get(name)]
    findings.record("server-list", f"no {unlisted[0]}" if unlisted else "")
    if boot := await _read_by_id(account, last_segment(live.get("bootVolume.uri")), resources):
        other = "" if live.id.lower() in users(boot) else "other links"
        findings.record("back-links", _describe_absence(boot.get("linkedResources")) or other)


def _check_rule(live: Live, findings: ProbeFindings) -> None:
    if str(live.get("protocol")).upper() in PORTLESS:
        observed = "null" if live.get("port") is None else "another port"
        findings.record("portless", "" if live.get("port") == "*" else observed)


def _check_dbaas(live: Live, findings: ProbeFindings) -> None:
    if live.state == "Active":
        no_address = "" if private_address(live) else "no nodes.privateIp"
        findings.record("dbaas-network", _first_missing(live, "networking.vpc.uri") or no_address)


def _check_kaas(live: Live, findings: ProbeFindings) -> None:
    if live.state == "Active":
        findings.record("cluster-details", _first_missing(live, "managementIp", "podcidr.address"))
        findings.record("cluster-pools", _first_missing(live, "nodePools"))


def _first_missing(live: Live, *fields: str) -> str:
    return next((f"no {field}" for field in fields if not live.get(field)), "")


def _check_date_format(date: object) -> str:
    if parse_time(date) is None:
        return "null" if date is None else "no date"
    if not re.search(r"(Z|[+-]\d\d:?\d\d)$", str(date)):
        return "noZone"
    return "" if "." in str(date) else "whole seconds"


async def _check_copy_links(
    account: AccountReader, source: str, resources: Sequence[FoundResource], findings: ProbeFindings
) -> None:
    if volume := await _read_by_id(account, source.lower(), resources):
        findings.record("copy-links", next(filter(volume.linked, COPIES), ""))


async def _read_by_id(account: AccountReader, resource_id: str, resources: Sequence[FoundResource]) -> Live | None:
    found = next((item for item in resources if item.live.id.lower() == resource_id), None)
    return await account.read(found) if found else None


def _describe_absence(value: object) -> str:
    return "null" if value is None else "" if value else "empty"
