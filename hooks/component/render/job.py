"""The input of one render. The same job always has the same result, because the worker reads nothing else."""

import hmac
import json
import posixpath
from collections.abc import Callable, Iterable
from hashlib import sha256
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import dig
from hooks.component.archive import CHART_FILE
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.calls import GeneratedValues
from hooks.component.render.generated.seeds import Seeds
from hooks.component.render.text_warnings import TextWarning

Query = tuple[str, ...]
"""A worker's request to the webhook server: a subject such as `object` or `version`, and its arguments."""
Answer = tuple[Any, str]
"""The value, or None and why there is none."""
AskServer = Callable[[Query], Answer | None]
Checks = tuple[list[tuple[dict[str, str], str]], list[tuple[int, str]]]
"""The expressions and the field of each health check; and for each object, the index of its check and its JSON."""
SecretInputs = tuple[tuple[str, ...], tuple[str, ...], tuple[str, ...]]
"""What comes from Secrets: the origins of values, the names of variables, and the paths of files."""
LastOperation = tuple[str, dict[str, Any]]
"""The digest of an operation's values and files, and the fields of a job that belong to the operation."""
LOCAL_CLUSTER = "home"
"""Means the Component's own cluster: in place of the kubeconfig of a lookup, or after `version` or `resources`."""
RESOURCES: Query = ("resources",)
"""Asks for all kinds that the cluster serves, by API version."""
UNAVAILABLE = "Unavailable"
"""In the answer about `resources`: the only key of an entry that names an API group that is down."""
TRACE_FILE = "place"
IN_KUSTOMIZE = "kustomize"
"""Written to `TRACE_FILE` while kustomize runs."""


class RenderJob(NamedTuple):
    """The input of a worker. All fields have built-in types, so that `marshal` can send them."""

    folder: str
    """`spec.path` in its normal form; empty for the top folder."""
    files: dict[str, bytes]
    """The files below that folder, by their path in the source."""
    name: str
    namespace: str
    revision: int
    """`status.revision`."""
    digest: str
    created: float
    """When the Component was created, in Unix time like the next two fields."""
    revised: float
    """When the operation began. Templates see it as `now`."""
    now: float
    values_from: tuple[tuple[str, bytes], ...]
    """The origin and the YAML text of each entry of `spec.valuesFrom` without a `targetPath`."""
    values: Any
    keys: dict[str, bytes] | None
    """The keys for encrypted files; None without `spec.decryption`."""
    variables: dict[str, str]
    changes: dict[str, Any]
    """See `PostBuild.changes`."""
    answers: dict[Query, Answer]
    trace: bool = False
    """Templates write where they are to `TRACE_FILE` in the scratch folder. That is slow."""
    service: str = ""
    """Replaces `Helm` as `.Release.Service`."""
    component_namespace: str = ""
    """The Component's Namespace, whose fair share of the workers the job uses. `namespace` is chosen by the user."""
    release: int = 1
    """`.Release.Revision`; 1 is the installation, unless there is a `takeover`."""
    last_operation: LastOperation | None = None
    """It continues if its digest is empty or matches the values and files. Otherwise the job's own fields describe the
    next operation."""
    skip_crds: bool = False
    skip_templates: bool = False
    rollback_hooks: bool = False
    packaged: bool = False
    """The folder is in the archive of a chart, where Helm does not apply `.helmignore`."""
    takeover: tuple[int, dict[str, tuple[str, str, str]]] | None = None
    """For a release that was there before: the offset of its revisions, and where the values are that it has generated.
    That is the Namespace, name and key of a Secret, by the fingerprint of the value that it replaces."""
    values_files: tuple[tuple[str, bytes], ...] = ()
    """The path in the source and the content of each entry of `spec.valuesFiles`."""
    checks: Checks | None = None
    """If set, the job evaluates these, and renders nothing."""
    flux_syntax: bool = False
    """`spec.postBuild.syntax` is `Flux`."""
    test_hooks: bool = False
    argo_order: bool = False
    """Helm hooks get the phases that Argo CD gives them."""
    renewal: int = 0
    """Unless it is 0, the random values that force a restart or a new run follow from this number."""
    single_values: tuple[tuple[str, str, bytes], ...] = ()
    """The origin, the `targetPath` and the content of the entries of `spec.valuesFrom` that have such a path."""
    chart_version: str = ""
    """Replaces the version of the chart, as long as only its build metadata differs."""
    chart_digest: str = ""
    """Replaces the build metadata of every version."""
    calls: dict[str, Any] | None = None
    """The stored calls of random functions, as `plain_table` returns them."""
    found_values: tuple[tuple[str, str], ...] = ()
    """Values of live objects that are to replace results, each after the position of its call."""
    decoy: SecretInputs | None = None
    """If set, the job is a decoy render, which replaces these and all other secret inputs."""
    decrypts_all_files: bool = False
    """Neither Flux's syntax nor an annotation keeps a file encrypted (`desired.earlier_decryption`)."""
    as_older_helm: bool = False
    """A chart gets the result of Helm 4.2.3, where a later version has another (`conversion.operation`)."""
    secret_variables: tuple[tuple[str, str], ...] = ()
    """The name of each variable that comes from a Secret, and that Secret."""
    integer_keys: str = ""
    """The annotation `integer-values`."""
    has_only_floats: bool = False
    """The number of a `targetPath` is a float too (`conversion.operation`)."""
    time_limit: float = 0.0
    """The seconds that the worker has. The pool sets them."""
    ends_at: float | None = None
    """When the pass stops waiting for this job, on the event loop's clock."""

    @property
    def is_chart(self) -> bool:
        return posixpath.join(self.folder, CHART_FILE) in self.files

    @property
    def decrypts_as_flux(self) -> bool:
        """Flux has no rule for charts, because it does not decrypt them."""
        return self.flux_syntax and not self.decrypts_all_files and not self.is_chart


def continue_operation(job: RenderJob, inputs: str | None) -> RenderJob:
    """Returns the job as a part of the last operation, unless that had other inputs."""
    if job.last_operation is None:
        return job
    digest, fields = job.last_operation
    if digest and inputs not in (None, digest):
        return job
    return job._replace(**fields)


def health_check_job(
    rules: Iterable[tuple[dict[str, str], str]], objects: list[tuple[int, str]], component_namespace: str
) -> RenderJob:
    empty = RenderJob("", {}, "", "", 0, "", 0.0, 0.0, 0.0, (), None, None, {}, {}, {})
    plain_rules = [(expressions, field) for expressions, field in rules]  # marshal refuses named tuples
    return empty._replace(component_namespace=component_namespace, checks=(plain_rules, objects))


class UnansweredError(BadInput):
    """The server needs the worker for another job. It will send this job again together with the answer."""


def is_large_number(value: object) -> bool:
    """Whether a template prints this integer in a form like 1e+06, unless it comes from Helm's --set."""
    return isinstance(value, int) and abs(value) >= 10**6


def values_digest(values: object) -> str:
    """For the comparison with a Helm release. A large number equals its digits, as which it must be written."""
    comparable = json.loads(
        json.dumps(values), parse_int=lambda text: text if is_large_number(int(text)) else int(text)
    )
    return sha256(json.dumps(comparable, sort_keys=True).encode()).hexdigest()


def value_fingerprint(seed: bytes, value: bytes) -> str:
    """Identifies a generated value. Without the seed, nobody can try out which one it is."""
    return hmac.digest(seed, b"value " + value, "sha256").hex()[:24]


def api_group_of(api: str) -> str:
    """Returns `apps` for `apps/v1` or `apps/v1/Deployment`, and `v1` for the core group."""
    return api.partition("/")[0]


def group_down_error(group: str) -> BadInput:
    return BadInput(f"the API group {group} is down, so the answer is unknown: repair or delete its APIService")


class RenderContext:
    """Answers the queries of one job, and records what its result depends on, so that the server can cache it.

    `ask_server` waits for an answer that the job lacks. It returns None if the job must end without that answer.
    """

    def __init__(self, answers: dict[Query, Answer], ask_server: AskServer | None = None) -> None:
        self._answers = answers
        self._ask_server = ask_server
        self.queries: dict[Query, None] = {}
        self.expires: float | None = None
        self.blank = False
        self.unread: list[str] = []
        self.unavailable: list[str] = []
        self.api_groups: set[str] | None = set()
        """The API groups that the templates have asked about; None if they have read the list of all APIs."""
        self.pending_apis: list[str] = []
        """The APIs of a chart's own CRDs that count as served, although they are not yet."""
        self.inputs = self.values = self.defaults = self.files = ""
        self.follows_operation = False
        self.crds: list[str] | None = None
        self.notes = ""
        self.warnings: set[TextWarning] = set()
        self.suspects: set[TextWarning] = set()
        """The warnings about templates, before it is known which objects they concern."""
        self.generator_inputs: dict[str, set[str]] = {}
        """See `UsedFiles.generator_inputs`."""
        self.retry_after: float | None = None
        """The seconds that a template has passed to `failRetriable`."""
        self.secrets: list[str] = []
        """For the redactor: the secret values that the server cannot find in the result."""
        self.decrypted: dict[str, list[str]] = {}
        """The decrypted values of each file, by its path."""
        self.seeds = Seeds({})
        """Those of the render that is running. One job can have several."""
        self.generated = GeneratedValues()

    def ask(self, *query: str) -> Any:
        """Returns the server's answer to a query."""
        self.queries[query] = None
        if query not in self._answers:
            if (answer := self._ask_server and self._ask_server(query)) is None:
                self._ask_server = None
                raise UnansweredError(query[0])
            self._answers[query] = answer
        value, error = self._answers[query]
        if error:
            raise BadInput(error)
        return value

    def found_data(self) -> list[Any]:
        """Returns the Secrets and ConfigMaps that lookups have found, and the lists of them."""
        lookups = (query for query in self.queries if query[0] in ("object", "list"))
        answers = (self._answers.get(query) for query in lookups if query[2] in ("Secret", "ConfigMap"))
        return [answer[0] for answer in answers if answer and answer[0]]

    def digest_found_secrets(self) -> dict[str, str]:
        """Returns a digest of the data of each Secret that a lookup has found by its name, by Namespace and name.

        The UID keeps those who cannot read a Secret from trying out its values.
        """
        digests = {}
        secrets = (found for found in self.found_data() if dig(found, "kind") == "Secret")
        for secret in secrets:
            meta = secret["metadata"]
            content = json.dumps([meta.get("uid"), secret.get("data")], sort_keys=True)
            digests[f"{meta.get('namespace')}/{meta['name']}"] = sha256(content.encode()).hexdigest()
        return digests

    def expire_at(self, time: float) -> None:
        self.expires = min(time, self.expires or time)
