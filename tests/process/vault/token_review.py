"""The part of the Kubernetes API that Vault's Kubernetes login needs: a TokenReview for service accounts."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import AbstractContextManager

from tests.process.http_server import Handler, Server


def token_review_server(known: Mapping[str, tuple[str, str]]) -> AbstractContextManager[Server]:
    """`known` maps each valid token to the namespace and name of its account."""

    class Reviewer(Handler):
        def do_POST(self) -> None:  # noqa: N802
            account = known.get(json.loads(self.read_body())["spec"]["token"])
            status = {"authenticated": False, "error": "not known"} if account is None else _account(*account)
            review = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "status": status}
            self.respond(201, json.dumps(review).encode())

    return Server(Reviewer).running()


def _account(namespace: str, name: str) -> dict[str, object]:
    user = f"system:serviceaccount:{namespace}:{name}"
    groups = ["system:serviceaccounts", f"system:serviceaccounts:{namespace}"]
    return {"authenticated": True, "user": {"username": user, "uid": "4711", "groups": groups}}
