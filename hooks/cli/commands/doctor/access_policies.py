"""Checks that the access policies exist, are complete, agree with the operator's settings, and take effect.

Without them, whoever may write an object has all permissions of its operator, and nothing else would show that.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from hooks.cli.connection.cluster import ADMISSION_API, CommandClient
from hooks.cli.inspection.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.installation.setup import InstallMethod, OperatorSetup
from hooks.cli.installation.setup.steps import as_list
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.kube.transport import JSON
from hooks.manifests.access import probe_message, probe_name

PROBE_ATTEMPTS = 10
"""One a second. The API server needs a moment to load a new policy."""
_SELECTORS = ("namespaceSelector", "objectSelector", "excludeResourceRules")
_UNSET = frozenset({"", "any", "none", "never"})


class PolicySetting(NamedTuple):
    """A setting of the operator that a variable of the policy repeats."""

    variable: str
    chart_value: str
    value: str | tuple[str, ...] | None
    """None if it is unknown."""


class ExpectedPolicies(NamedTuple):
    objects: Sequence[Raw]
    """Other objects than policies are ignored."""
    settings: Sequence[PolicySetting]
    probe: Raw
    """A valid object without a name. Its plural is its kind with an s."""


async def check_access_policies(
    cluster: CommandClient, expected: ExpectedPolicies, setup: OperatorSetup
) -> list[Finding]:
    """Checks nothing in local mode, which has no users and no admission."""
    if setup.method is InstallMethod.LOCAL:
        return []
    findings = []
    for policy in (item for item in expected.objects if item["kind"] == "ValidatingAdmissionPolicy"):
        problems = await _check_definition(cluster, policy, expected.settings, setup)
        findings += problems or [await _probe(cluster, policy["metadata"]["name"], expected.probe)]
    return findings


async def _check_definition(
    cluster: CommandClient, expected: Raw, settings: Sequence[PolicySetting], setup: OperatorSetup
) -> list[Finding]:
    name = expected["metadata"]["name"]
    try:
        policy = await cluster.get_path(f"{ADMISSION_API}/validatingadmissionpolicies/{name}")
        binding = await cluster.get_path(f"{ADMISSION_API}/validatingadmissionpolicybindings/{name}")
    except RequestFailed as error:
        return [not_checked(f"the policy {name}", error.failure)]
    risk = "so users may gain the operator's permissions"
    if policy is None or binding is None:
        missing = f"the binding of the policy {name}" if policy else f"the policy {name}"
        return [fail(f"{missing} is missing, {risk}", setup.reinstall("To install it"))]
    own_variables = {setting.variable for setting in settings}
    if changed := [*_compare(policy["spec"], expected["spec"], own_variables), *_check_binding(binding["spec"], name)]:
        text = f"the policy {name} differs from that of this version in {', '.join(changed)}, {risk}"
        # An apply would keep what somebody else has added, such as a selector or the action Warn.
        return [fail(text, "delete the policy and its binding", setup.reinstall("To install them again"))]
    return list(_check_settings(policy, settings, setup))


def _compare(spec: Raw, expected: Raw, own_variables: set[str]) -> Iterator[str]:
    """Yields the fields that differ, apart from the API server's defaults and the variables of settings."""
    for field in ("failurePolicy", "matchConditions", "validations"):
        if spec.get(field) != expected[field]:
            yield field
    if _fixed_variables(spec, own_variables) != _fixed_variables(expected, own_variables):
        yield "variables"
    constraints = spec["matchConstraints"]
    rules = [{"scope": "*"} | rule for rule in constraints["resourceRules"]]
    lacks_rule = any({"scope": "*"} | rule not in rules for rule in expected["matchConstraints"]["resourceRules"])
    selectors = ((constraints.get(name) or None, expected["matchConstraints"].get(name)) for name in _SELECTORS)
    if lacks_rule or any(found != wanted for found, wanted in selectors):
        yield "matchConstraints"


def _fixed_variables(spec: Raw, own_variables: set[str]) -> list[Raw | str]:
    return [item["name"] if item["name"] in own_variables else item for item in spec.get("variables") or ()]


def _check_binding(spec: Raw, name: str) -> Iterator[str]:
    if spec.get("policyName") != name:
        yield "the binding's policyName"
    if "Deny" not in spec["validationActions"]:
        yield "the binding's validationActions"
    if any(dig(spec, "matchResources", field) for field in (*_SELECTORS, "resourceRules")):
        yield "the binding's matchResources"


def _check_settings(policy: Raw, settings: Sequence[PolicySetting], setup: OperatorSetup) -> Iterator[Finding]:
    name = policy["metadata"]["name"]
    expressions = {item["name"]: item["expression"] for item in policy["spec"]["variables"]}
    for variable, chart_value, value in settings:
        if value is None or variable not in expressions:
            continue
        assumed = re.findall(r"""["']([^"']*)["']""", expressions[variable])
        if _normalize(assumed) == _normalize([value] if isinstance(value, str) else value):
            continue
        literal = repr(value if isinstance(value, str) else list(value))
        text = f"the policy {name} has {variable}: {expressions[variable]}, but the operator runs with {literal}"
        edit = f"set the variable {variable} of the policy {name} to {literal}"
        values = {chart_value: value if isinstance(value, str) else as_list(value)}
        yield fail(text, setup.change("To let them agree", values, edit))


def _normalize(words: Sequence[str]) -> set[str]:
    return {word.rstrip("/") for word in words} - _UNSET


async def _probe(cluster: CommandClient, policy: str, probe: Raw) -> Finding:
    """Sends a dry run that the policy refuses for everybody, also for a cluster administrator."""
    path = f"/apis/{probe['apiVersion']}/namespaces/default/{probe['kind'].lower()}s"
    content = probe | {"metadata": probe.get("metadata", {}) | {"name": probe_name(policy)}}
    for _ in range(PROBE_ATTEMPTS):
        try:
            await cluster.send("POST", path, query={"dryRun": "All"}, content=content, media=JSON)
        except RequestFailed as error:
            if probe_message(policy) in error.failure.text:
                return ok(probe_message(policy))
            step = f"repeat the command as a user who may create a {probe['kind']} in the Namespace default"
            return warn(f"the effect of the policy {policy} not checked: {error}", step)
        await cluster.clock.sleep(1)
    text = f"the policy {policy} does not take effect, so users may gain the operator's permissions"
    return fail(text, "enable the admission plugin ValidatingAdmissionPolicy of the API server")
