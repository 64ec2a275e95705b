"""Known differences between the simulator and the published OpenAPI files.

An entry that the pinned files do not need fails a test. Newer files may need fewer entries (api §12).

The files are generated and incomplete (api §12). Where clients have seen other responses from the real cloud, the
simulator returns those.

A citation that begins with "api" names a section of docs/background/aruba-api.md.

The error schema lacks `errors` and `traceId`. No field is declared as required, and names, tags and sizes have no
limits. Every operation has a member `APIDOC`, which OpenAPI does not allow. The schemas forbid unknown members, but the
live API accepts them: the whole body in a PUT on a subnet, security rule or volume, `properties.properties` in the
create of a VPC, and `billingPlan` in that of a CloudServer.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from tests.fakes.contract.openapi import Violation


@dataclass(frozen=True)
class KnownDifference:
    """An accepted difference. `operation` and `problem` are regular expressions for the fields of a violation."""

    operation: str
    status: int
    problem: str
    reason: str

    def covers(self, violation: Violation) -> bool:
        return (
            violation.status == self.status
            and re.fullmatch(self.operation, violation.operation) is not None
            and re.fullmatch(self.problem, violation.problem) is not None
        )


UNDECLARED = "undeclared status"

KNOWN_DIFFERENCES = (
    KnownDifference(".*", 401, UNDECLARED, "any call may return 401; the files list it for a few (api §8, §12)"),
    KnownDifference(".*", 403, UNDECLARED, "a project of another client; listed for three deletes only (api §12)"),
    KnownDifference(
        "(POST|GET) .*", 404, UNDECLARED, "the parent in the path does not exist; not declared for most calls (api §12)"
    ),
    KnownDifference(
        "GET .*/(elasticIps|securityGroups|securityRules|cloudServers|databases|users|grants|kms|keys|kmip)",
        400,
        UNDECLARED,
        "an unreadable offset, limit or filter; declared for the other lists",
    ),
    KnownDifference(
        "POST .*/associateDisassociateElasticIPs", 400, UNDECLARED, "the one action without a 400 (api §8.9)"
    ),
    KnownDifference("GET .*/keyPairs", 200, ": additionalProperties", "the list is declared as one key pair (api §12)"),
    KnownDifference("PUT .*/keyPairs/.*", 405, "undeclared call", "a key pair has no PUT (api §8.6)"),
    KnownDifference(
        "PUT .*/cloudServers/.*", 400, "undeclared call", "a PUT that reaches the cloud is refused (api §8.9)"
    ),
    KnownDifference("PUT .*/cloudServers/.*", 404, "undeclared call", "as for any server that does not exist"),
    KnownDifference(
        "PUT .*/elasticIps/.*", 200, "undeclared body", "the response is declared without a body (api §8.7)"
    ),
    KnownDifference(
        ".*/securityRules.*",
        200,
        r"(values/)?properties/target/kind: enum",
        "`Ip` comes back as `IP` (api §3.2)",
    ),
    KnownDifference("POST .*/securityRules", 201, "properties/target/kind: enum", "`Ip` comes back as `IP`"),
    KnownDifference("PUT .*/securityRules/.*", 200, "properties/port: type", "the PUT's port is an object (api §8.5)"),
    KnownDifference("DELETE .*/(databases|users)/[^/]*", 409, UNDECLARED, "it still has grants (api §8.14)"),
    KnownDifference("DELETE .*/dbaas/{id}", 405, UNDECLARED, "version 1.1 has no DELETE (api §8.13)"),
    KnownDifference("PUT .*/kaas/{id}", 200, "undeclared body", "declared without a body, but the SDK reads one"),
    KnownDifference("PUT .*/kaas/{id}", 500, "undeclared body", "the response to a request without pools (api §14)"),
    KnownDifference("PUT .*/registries/{id}", 200, "undeclared body", "declared without a body, but the SDK reads one"),
    KnownDifference("DELETE .*/kms/.*", 400, UNDECLARED, "it still has keys, or is changing (api §8.20)"),
    KnownDifference("POST .*/vpcPeeringRoutes", 201, "undeclared body", "a live run received an ID (api §8.16)"),
    KnownDifference(
        "PUT .*/vpcPeeringRoutes/{id}", 200, "undeclared body", "declared without a body, but the SDK reads one"
    ),
    KnownDifference("GET .*/download", 200, "undeclared body", "the kubeconfig has no schema (api §8.15)"),
)


def known_difference(violation: Violation) -> KnownDifference | None:
    return next((difference for difference in KNOWN_DIFFERENCES if difference.covers(violation)), None)
