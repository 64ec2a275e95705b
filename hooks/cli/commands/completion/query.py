"""The request that `candidates` passes to `lookup`."""

from typing import NamedTuple


class NameQuery(NamedTuple):
    """What `lookup` is asked for. The fields from `kubeconfig` on are the options on the command line."""

    subject: str
    """`CONTEXT`, `NAMESPACE`, `KIND` or `OBJECT`."""
    word: str = ""
    kind: str = ""
    """The kind that a bare name has."""
    first: str = ""
    """The first argument, which is a kind in the form `KIND NAME`."""
    kubeconfig: str = ""
    context: str = ""
    local: bool = False
    namespace: str = ""
    all_namespaces: bool = False
