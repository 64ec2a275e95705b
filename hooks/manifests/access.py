"""Builds the admission policies with which the writer's own RBAC decides what an object may ask of an operator.

A policy lists the *needs* of a request: the permissions that its writer must have, each with the text of its refusal.
The API server's authorizer then checks each need. The expressions use only the CEL of Kubernetes 1.30.
"""

import json
import re
from collections.abc import Mapping
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw

MAX_NEEDS = 24
"""The API server allows about 28 checks for one request, and two for one expression."""
GENERATION_CHANGES = "oldObject == null || object.metadata.generation != oldObject.metadata.generation"
"""True for a new object, and for each change of the spec."""
_ADMISSION = "admissionregistration.k8s.io/v1"
_PLAIN_NAME = "^([A-Za-z0-9_][A-Za-z0-9_.-]*)?$"


def probe_name(policy: str) -> str:
    """Returns the name of an object whose dry run the policy always refuses, which shows that it takes effect."""
    return f"probe.{policy}"


def probe_message(policy: str) -> str:
    return f"the policy {policy} takes effect"


def text(template: str) -> str:
    """Returns a CEL expression for a text, in which each `<expression>` is replaced by its value."""
    parts = enumerate(re.split("<(.*?)>", template))
    return " + ".join(part if index % 2 else json.dumps(part) for index, part in parts if part)


class Need(NamedTuple):
    """A permission. All fields but `verb` are CEL expressions."""

    verb: str
    group: str
    resource: str
    namespace: str = "''"
    name: str = "''"

    def refused_with(self, template: str) -> str:
        """Returns the item for a list of needs. `template` continues the sentence that begins with the writer."""
        fields = self._asdict() | {"verb": f"'{self.verb}'", "refusal": text(template)}
        return "{\n" + ",\n".join(f"  '{name}': string({value})" for name, value in fields.items()) + "\n}"

    def is_held(self) -> str:
        return _allowed(f"'{self.verb}'", *self[1:])

    def command_for_cluster_role(self, role: str) -> str:
        """Returns the template of the command that binds a ClusterRole to the writer."""
        return self._binding(f"{self.verb}-by-<variables.writerInName>", f"--clusterrole={role}")

    def command_for_object(self) -> str:
        """Returns the template of the command that gives the writer this permission for one object.

        A permission without a Namespace needs a ClusterRole.
        """
        role = f"{self.verb}-<{self.resource}>-<{self.name}>-by-<variables.writerInName>"
        kubectl, kind = self._kubectl, self._role_kind
        if self.verb not in ("get", "impersonate"):  # `kubectl create role` refuses the verbs that it does not know
            rule = {
                "apiGroups": [f"<{self.group}>"],
                "resources": [f"<{self.resource}>"],
                "resourceNames": [f"<{self.name}>"],
                "verbs": [self.verb],
            }
            head = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind}
            manifest = json.dumps(head | {"metadata": {"name": role}, "rules": [rule]}, separators=(",", ":"))
            create = f"echo '{manifest}' | {kubectl} apply -f -"
        else:
            resource = f"<{self.resource}>" if self.group == "''" else f"<{self.resource}>.<{self.group}>"
            create = f"{kubectl} create role {role} --verb={self.verb} --resource={resource}"
            create += f" --resource-name=<{self.name}>"
        return f"{create} && {self._binding(role, f'--{kind.lower()}={role}')}"

    def _binding(self, name: str, role_option: str) -> str:
        binding = f"{self._role_kind.lower()}binding"
        return f"{self._kubectl} create {binding} {name} {role_option} --user=<variables.writerInShell>"

    @property
    def _kubectl(self) -> str:
        return "kubectl" if self.namespace == "''" else f"kubectl -n <{self.namespace}>"

    @property
    def _role_kind(self) -> str:
        return "ClusterRole" if self.namespace == "''" else "Role"


ALL_PERMISSIONS = Need("*", "'*'", "'*'")


class Prohibition(NamedTuple):
    """A write that no permission allows, so it is refused for a cluster administrator too."""

    condition: str
    """A CEL expression without variables. It is evaluated for each write."""
    refusal: str
    """A template that continues the sentence that begins with the writer."""


def changed_keys(part: str) -> str:
    """Returns an expression for the keys of the `labels` or `annotations` that a request adds or changes."""
    return (
        f"object.metadata.?{part}.orValue({{}}).filter(key,\n"
        f"  oldObject == null || oldObject.metadata.?{part}[?key] != optional.of(object.metadata.{part}[key]))"
    )


def differs(path: str) -> str:
    """Returns whether an update changes an optional part of the metadata, such as `?labels`."""
    return f"object.metadata.{path} != oldObject.metadata.{path}"


def writes_of(group: str, resource: str, *, with_deletions: bool = False) -> Raw:
    operations = ["CREATE", "UPDATE", "DELETE"] if with_deletions else ["CREATE", "UPDATE"]
    return {"apiGroups": [group], "apiVersions": ["*"], "operations": operations, "resources": [resource]}


def access_policy(
    name: str,
    rules: list[Raw],
    applies: str,
    variables: Mapping[str, str],
    max_needs: int = MAX_NEEDS,
    prohibition: Prohibition | None = None,
) -> list[Raw]:
    """Returns a policy and its binding. The last of the `variables` is `needs`.

    No variable may use the authorizer, which the expression of a message lacks.
    `applies` is evaluated for each write, also for those of the operators, so it must be cheap.
    """
    is_probe = _is_probe(name)
    too_many = f"this object needs more than {max_needs} permissions, which only a cluster administrator can write"
    validations = [
        {"expression": f"!({is_probe})", "message": probe_message(name)},
        {"expression": f"size(variables.needs) <= {max_needs}", "message": f"{too_many}: refer to fewer objects"},
    ]
    if prohibition:
        applies = f"({prohibition.condition}) ||\n({applies})"
        refusal = text(f"<variables.writer> {prohibition.refusal}")
        validations.append({"expression": f"!({prohibition.condition})", "messageExpression": refusal})
    validations += map(_check_need, range(max_needs))
    all_variables = _WRITER_VARIABLES | dict(variables) | {"refusals": _REFUSALS}
    spec = {
        "failurePolicy": "Fail",
        "matchConstraints": {"resourceRules": rules},
        "matchConditions": [match_condition(name, "needs-a-check", applies)],
        "variables": [{"name": key, "expression": expression} for key, expression in all_variables.items()],
        "validations": [validation | {"reason": "Forbidden"} for validation in validations],
    }
    return policy_with_binding(name, spec)


def match_condition(policy: str, name: str, expression: str) -> Raw:
    """Returns a condition without which the policy lets a request pass, unless that is its probe."""
    return {"name": name, "expression": f"{_is_probe(policy)} ||\n({expression})"}


def _is_probe(policy: str) -> str:
    return f"request.?dryRun.orValue(false) && object != null && object.metadata.name == '{probe_name(policy)}'"


def policy_with_binding(name: str, spec: Raw) -> list[Raw]:
    binding = {"policyName": name, "validationActions": ["Deny"]}
    return [
        {"apiVersion": _ADMISSION, "kind": kind, "metadata": {"name": name}, "spec": content}
        for kind, content in (("ValidatingAdmissionPolicy", spec), ("ValidatingAdmissionPolicyBinding", binding))
    ]


def _allowed(verb: str, group: str, resource: str, namespace: str, name: str) -> str:
    target = f"authorizer.group({group}).resource({resource})"
    for step, value in (("namespace", namespace), ("name", name)):
        if value != "''":
            target += f".{step}({value})"
    return f"{target}.check({verb}).allowed()"


def _check_need(index: int) -> Raw:
    """A loop over all needs would exceed the cost limit of one expression."""
    is_allowed = _allowed(*(f"need.{field}" for field in Need._fields))
    return {
        "expression": f"size(variables.needs) <= {index} || [variables.needs[{index}]].all(need,\n  {is_allowed})",
        "messageExpression": f"variables.refusals[{index}]",
    }


_WRITER_VARIABLES = {
    "writer": "request.userInfo.username",
    "writerInName": "variables.writer.findAll('[A-Za-z0-9]+').join('-')",
    "writerInShell": (
        "variables.writer.matches('^[A-Za-z0-9_.:@-]+$') ? variables.writer\n"
        ''': "'" + variables.writer.replace("'", "'\\"'\\"'") + "'"'''
    ),
}
# Somebody else runs the command in a refusal, so it must not contain text that a shell would interpret.
_REFUSALS = (
    f"variables.needs.map(need, need.namespace.matches('{_PLAIN_NAME}') && need.name.matches('{_PLAIN_NAME}')\n"
    "  ? variables.writer + ' ' + need.refusal\n"
    "  : 'this object names one of the ' + need.resource + ' with an invalid name or Namespace: correct it')"
)
