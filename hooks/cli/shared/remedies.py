"""The advice that several commands give."""

from hooks.common.advice import Remedy, Tool

APPLYING_TOOLS = (Tool.HELM, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD)

START_LOCAL = Remedy("start-local", "There is no cluster.", "To start a cluster on this machine", "aruba-hooks local")
START_PROXY = Remedy(
    "start-proxy",
    "The kubeconfig has `auth-provider`.",
    "To let kubectl log in instead",
    "kubectl proxy {flags}",
    first="write a kubeconfig with the server http://127.0.0.1:8001 for this command",
)

# The everyday commands. `ObjectKey.advise` provides `{plugin}` and `{object}`.

EXPLAIN = Remedy("explain-stuck-object", "An object is stuck.", "For the cause", "kubectl {plugin} why {object}")
CHECK_OPERATOR = Remedy(
    "check-operator", "The operator does not act.", "To check the operator", "kubectl {plugin} doctor"
)
LIST_OBJECTS = Remedy("list-objects", "A name is unknown.", "To see all objects", "kubectl {plugin} tree -A")
RECONCILE = Remedy(
    "reconcile", "A retry or revert is due later.", "To {verb} now", "kubectl {plugin} reconcile {object}"
)
RESUME = Remedy("resume", "An object is suspended.", "{purpose}", "kubectl {plugin} resume {object}")
RESUME_APPLIED = Remedy(
    "resume-applied",
    "The same, if a tool applies it.",
    "{purpose}",
    "kubectl {plugin} resume {object}",
    first="remove {field} from {manifests} if it is set there",
    shown_for=APPLYING_TOOLS,
)
RESUME_SOURCE = Remedy(
    "resume-source",
    "A source of Flux is suspended.",
    "To let Flux fetch it again",
    'kubectl patch {object} --type=merge -p {{"spec":{{"suspend":false}}}}',
)
KEEP_EDIT = Remedy(
    "keep-edit",
    "A live edit will be reverted.",
    "To keep an edit, put it into the source, or add its field to spec.ignoreFields of {target} in {manifests}. "
    "To stop the operator until then",
    "kubectl component suspend {object}",
)
RUN_TESTS = Remedy("run-tests", "A chart has tests.", "To run them", "kubectl component test {object}")
