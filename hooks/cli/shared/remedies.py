"""The advice that several commands give."""

from hooks.common.advice import Remedy

START_LOCAL = Remedy("start-local", "There is no cluster.", "To start a cluster on this machine", "aruba-hooks local")
START_PROXY = Remedy(
    "start-proxy",
    "The kubeconfig has `auth-provider`.",
    "To let kubectl log in instead",
    "kubectl proxy {flags}",
    first="write a kubeconfig with the server http://127.0.0.1:8001 for this command",
)
