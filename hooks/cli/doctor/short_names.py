"""Checks for kinds of other API groups with the same name: for a bare name, kubectl silently picks one group."""

from __future__ import annotations

import asyncio

from hooks.cli.doctor.expected import Expected
from hooks.cli.doctor.finding import Finding, warn
from hooks.cli.shared.cluster import Cluster, at


async def shared_names(cluster: Cluster, expected: Expected) -> list[Finding]:
    """Returns one warning for each such name. A group that does not answer is passed over, as kubectl does."""
    ours = expected.names.group
    listed = at(await cluster.get("/apis"), "groups") or ()
    versions = [str(at(group, "preferredVersion", "groupVersion")) for group in listed if at(group, "name") != ours]
    served = await asyncio.gather(*(cluster.get(f"/apis/{version}") for version in versions))
    findings = []
    for plural in (crd["spec"]["names"]["plural"] for crd in expected.crds):
        others = [
            f"{plural}.{version.partition('/')[0]}"
            for version, found in zip(versions, served, strict=True)
            if any(at(one, "name") == plural for one in at(found, "resources") or ())
        ]
        if others:
            what = f"`kubectl get {plural}` shows only one of {plural}.{ours} and {', '.join(others)}"
            findings.append(warn(what, f"write the full name in scripts, such as {others[0]}"))
    return findings
