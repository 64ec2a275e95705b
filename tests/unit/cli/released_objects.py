from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from tests.support.manifests import vpc
from tests.support.system import System
from tests.support.types import Object

METACONTROLLER_FINALIZER = "metacontroller.io/compositecontroller-vpcs.arubacloud.com"
GO_FINALIZER = "vpc.arubacloud.com/finalizer"  # of Aruba's Go operator


@asynccontextmanager
async def system_without_operator(*items: Object) -> AsyncIterator[System]:
    """A cluster with these objects, in which no operator runs."""
    system = System()
    await system.prepare()  # installs the CRDs
    await system.apply(*items)
    yield system
    await system.kubernetes.aclose()


def vpc_with_operator_metadata(*other_finalizers: str) -> Object:
    """Returns a VPC with everything that operators write, and with metadata of the user and of others."""
    item = vpc()
    item["metadata"] |= {
        "finalizers": [METACONTROLLER_FINALIZER, GO_FINALIZER, *other_finalizers],
        "annotations": {
            "arubacloud.com/owner-references": "[]",
            "arubacloud.com/create-pending": "none u",  # a create is recorded but not sent; "u" is the UID
            "arubacloud.com/resource-tenant": "t u",  # the tenant and the UID
            "arubacloud.com/resource-path": "/p u",  # the path of the resource's collection, and the UID
            "arubacloud.com/resource-name": "mine",  # set by the user
            "team": "shop",
        },
        "labels": {"arubacloud.com/owner-project": "u", "arubacloud.com/uses-123": "true", "app": "shop"},
    }
    return item
