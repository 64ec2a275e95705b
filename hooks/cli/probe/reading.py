"""Checks the assumptions that reading a project can settle."""

from __future__ import annotations

import re
from collections.abc import Sequence

from hooks.aruba.importing import Found
from hooks.aruba.kinds.cloudserver import interfaces
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import COPIES, Live, last_segment, users
from hooks.cli.probe.account import Account, must
from hooks.cli.probe.findings import Findings
from hooks.meta.times import parse_time

EACH_KIND = 5
"""Resources of a kind that are read one by one."""
NO_SUCH_ID = "0" * 24


async def examine(account: Account, project: Found, findings: Findings) -> None:
    everything = must(await account.contents(project)).found
    missing = await account.cloud.item(account.catalog["VPC"].collection.at(project.ids), NO_SUCH_ID)
    findings.note("missing", f"HTTP {missing.status}" if isinstance(missing, Failure) else "")
    for kind in account.catalog:
        for found in [one for one in everything if one.kind is kind][:EACH_KIND]:
            row, live = await account.row(found), await account.read(found)
            if row is None or live is None:
                continue
            findings.response("list", found._replace(live=row))
            findings.response("get", found._replace(live=live))
            if live.tags:
                findings.note("list-tags", "" if set(row.tags) == set(live.tags) else f"no tags on a {kind}")
            if str(kind) == "CloudServer":
                await _server(account, row, live, everything, findings)
            elif check := {"SecurityRule": _rule, "DBaaS": _service, "KaaS": _cluster}.get(str(kind)):
                check(live, findings)
            elif kind.collection.by_name:
                findings.note("date-form", _date_form(row.get("creationDate")) or _date_form(live.get("creationDate")))
            elif kind.source is not None:
                await _copy(account, str(kind.source.read(live)), everything, findings)


async def _server(account: Account, row: Live, live: Live, everything: Sequence[Found], findings: Findings) -> None:
    cards = _absent(live.get("networkInterfaces")) or ("withSubnet" if interfaces(live) else "noSubnet")
    findings.note("interfaces", "" if cards == "null" else cards)
    addresses = [one for one in everything if str(one.kind) == "ElasticIP" and live.id.lower() in users(one.live)]
    lacks = {
        "noGroups": not live.linked("securityGroups"),
        "noVolumes": not (live.linked("blockStorages") or live.linked("volumes")),
        "noAddress": bool(addresses) and not live.linked("elasticIps"),
    }
    findings.note("server-links", _absent(live.get("linkedResources")) or next(filter(lacks.get, lacks), ""))
    thin = [name for name in ("networkInterfaces", "linkedResources") if live.get(name) and not row.get(name)]
    findings.note("server-list", f"no {thin[0]}" if thin else "")
    if boot := await _by_id(account, last_segment(live.get("bootVolume.uri")), everything):
        other = "" if live.id.lower() in users(boot) else "other links"
        findings.note("back-links", _absent(boot.get("linkedResources")) or other)


def _rule(live: Live, findings: Findings) -> None:
    expected = {"ANY": "*", "ICMP": None}
    if (protocol := str(live.get("protocol")).upper()) in expected:
        seen = {None: "null", "*": "*"}.get(live.get("port") and str(live.get("port")), "another port")
        findings.note("portless", "" if live.get("port") == expected[protocol] else seen)


def _service(live: Live, findings: Findings) -> None:
    if live.state == "Active":
        findings.note("dbaas-network", _lacking(live, "networking.vpc.uri", "privateIpAddress"))


def _cluster(live: Live, findings: Findings) -> None:
    if live.state == "Active":
        findings.note("cluster-details", _lacking(live, "managementIp", "podcidr.address"))
        findings.note("cluster-pools", _lacking(live, "nodePools"))


def _lacking(live: Live, *members: str) -> str:
    return next((f"no {member}" for member in members if not live.get(member)), "")


def _date_form(date: object) -> str:
    if parse_time(date) is None:
        return "null" if date is None else "no date"
    if not re.search(r"(Z|[+-]\d\d:?\d\d)$", str(date)):
        return "noZone"
    return "" if "." in str(date) else "whole seconds"


async def _copy(account: Account, source: str, everything: Sequence[Found], findings: Findings) -> None:
    if volume := await _by_id(account, source.lower(), everything):
        findings.note("copy-links", next(filter(volume.linked, COPIES), ""))


async def _by_id(account: Account, resource_id: str, everything: Sequence[Found]) -> Live | None:
    found = next((one for one in everything if one.live.id.lower() == resource_id), None)
    return await account.read(found) if found else None


def _absent(shown: object) -> str:
    return "null" if shown is None else "" if shown else "empty"
