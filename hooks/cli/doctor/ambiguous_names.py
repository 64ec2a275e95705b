"""Checks for kinds of other API groups with the same name: for a bare name, kubectl silently picks one group."""

from __future__ import annotations

import asyncio

from hooks.cli.doctor.expected import ExpectedManifests
from hooks.cli.doctor.finding import Finding, warn
from hooks.cli.shared.cluster import ApiClient, dig


async def check_ambiguous_names(cluster: ApiClient, expected: ExpectedManifests) -> list[Finding]:
    """Returns one warning for each such name. A group that does not respond is skipped, as kubectl does."""
    own_group = expected.names.group
    listed = dig(await cluster.get("/apis"), "groups") or ()
    versions = [
        str(dig(group, "preferredVersion", "groupVersion")) for group in listed if dig(group, "name") != own_group
    ]
    served = await asyncio.gather(*(cluster.get(f"/apis/{version}") for version in versions))
    findings = []
    for plural in (crd["spec"]["names"]["plural"] for crd in expected.crds):
        others = [
            f"{plural}.{version.partition('/')[0]}"
            for version, found in zip(versions, served, strict=True)
            if any(dig(resource, "name") == plural for resource in dig(found, "resources") or ())
        ]
        if others:
            message = f"`kubectl get {plural}` shows only one of {plural}.{own_group} and {', '.join(others)}"
            findings.append(warn(message, f"write the full name in scripts, such as {others[0]}"))
    return findings
