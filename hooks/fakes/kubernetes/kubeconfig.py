"""Writes the kubeconfig for this API."""

import base64

import yaml

NAME = "aruba-local"


def kubeconfig(url: str, ca: bytes | None = None) -> str:
    """Returns a kubeconfig without credentials. `ca` is a PEM certificate for https."""
    cluster = {"server": url}
    if ca is not None:
        cluster["certificate-authority-data"] = base64.b64encode(ca).decode()
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": NAME, "cluster": cluster}],
        "users": [{"name": NAME, "user": {}}],
        "contexts": [{"name": NAME, "context": {"cluster": NAME, "user": NAME, "namespace": "default"}}],
        "current-context": NAME,
    }
    return yaml.safe_dump(document, sort_keys=False)
