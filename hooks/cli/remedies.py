"""The advice that several commands give."""

from hooks.common.advice import Remedy, Tool

APPLYING_TOOLS = (Tool.HELM, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD, Tool.OTHER)

START_LOCAL = Remedy(
    "start-local",
    "A command finds no kubeconfig or no API key, or you have passed `--local` while local mode is not running.",
    "To start a cluster on this machine",
    "aruba-hooks local",
)
START_PROXY = Remedy(
    "start-proxy",
    "The kubeconfig logs in with `auth-provider`, which these commands do not support.",
    "To let kubectl log in instead",
    "kubectl proxy {flags}",
    first="give aruba-hooks a kubeconfig whose server is http://127.0.0.1:8001",
)

# The everyday commands. `advise_command` provides `{plugin}` and `{object}`.

EXPLAIN = Remedy(
    "explain-stuck-object",
    "A command reports an object that does not become Ready.",
    "For the cause",
    "kubectl {plugin} why {object}",
)
CHECK_OPERATOR = Remedy(
    "check-operator",
    "A command has waited for the operator, and the operator has not reacted.",
    "To check the operator",
    "kubectl {plugin} doctor",
)
LIST_OBJECTS = Remedy(
    "list-objects",
    "A command finds no object with the name that you have given.",
    "To see all objects",
    "kubectl {plugin} tree -A",
)
RECONCILE = Remedy(
    "reconcile",
    "The operator will retry a step or revert a manual edit later, and you do not want to wait.",
    "To {verb} now",
    "kubectl {plugin} reconcile {object}",
)
RESUME = Remedy(
    "resume",
    "An object is suspended, so the operator does not reconcile it.",
    "{purpose}",
    "kubectl {plugin} resume {object}",
)
RESUME_APPLIED = Remedy(
    "resume-applied",
    "An object is suspended, and a tool applies it.",
    "{purpose}",
    "kubectl {plugin} resume {object}",
    first="remove {field} from {manifests} if it is set there",
    shown_for=APPLYING_TOOLS,
)
RESUME_SOURCE = Remedy(
    "resume-source",
    "The Flux source of a Component is suspended, so no change arrives.",
    "To let Flux fetch it again",
    'kubectl patch {object} --type=merge -p {{"spec":{{"suspend":false}}}}',
)
KEEP_EDIT = Remedy(
    "keep-edit",
    "Somebody has edited an object of a Component in the cluster, and the operator will revert the edit.",
    "To keep an edit, put it into the source, or add its field to spec.ignoreFields of {target} in {manifests}. "
    "To stop the operator until then",
    "kubectl component suspend {object}",
)
RUN_TESTS = Remedy(
    "run-tests", "`deploy` has installed a chart that has tests.", "To run them", "kubectl component test {object}"
)
