"""Who may write a Component: a user who has all that it will use. See `hooks.manifests.access`.

A second policy guards the inputs of a Component without a ServiceAccount, which `controllers.input_guard` labels.
"""

import json
from collections.abc import Sequence

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.tool_keys import SERVER_MANAGERS
from hooks.component.model.gate import APPROVER_PREFIX
from hooks.component.model.names import APPROVE, GROUP, PRIVILEGED_INPUT, WOKEN
from hooks.component.model.resources import COMPONENT
from hooks.component.sources.flux import FETCH_REQUEST
from hooks.component.sources.flux_origins import FLUX_GROUPS
from hooks.component.sources.inputs import INPUT_PLURALS
from hooks.component.sources.registry import SOURCE_TYPES
from hooks.manifests.access import (
    ALL_PERMISSIONS,
    GENERATION_CHANGES,
    Need,
    Prohibition,
    access_policy,
    differs,
    match_condition,
    writes_of,
)

ACCESS_POLICY = f"access.{GROUP}"
INPUTS_POLICY = f"inputs.{GROUP}"
CHANGE_INPUT = "change-input"
"""The verb for changing a guarded input. A rule names the input as NAMESPACE.NAME, and counts only in a ClusterRole."""
CONNECTION_SECRET = "arubacloud.com/connection"  # noqa: S105 - the type of the Aruba operator's Secrets
_MAX_SECRETS = 20
"""This many are checked by name, which leaves four checks for the old and the new identity, source and approval."""
_MAX_KEYS = 500
"""Beside more annotations or labels than these, each change of them needs the Component's identity."""
_APPROVAL = f"metadata.?annotations[?'{APPROVE}']"
_APPROVE = Need("approve", f"'{GROUP}'", f"'{COMPONENT.plural}'", "request.namespace", "object.metadata.name")
_WITHDRAWS = f"oldObject.{_APPROVAL}.hasValue() && !object.{_APPROVAL}.hasValue()"
_CHANGES_FINALIZERS = differs("?finalizers")
_INPUT_NAME = "(object == null ? oldObject : object).metadata.name"
_SECRETS = (
    "(object.?spec.?valuesFrom.orValue([]) + object.?spec.?postBuild.?substituteFrom.orValue([])\n"
    "+ [?object.?spec.?decryption.?secretRef, ?object.?spec.?kubeConfig.?secretRef])\n"
    ".filter(ref, ref.?kind.orValue('Secret') == 'Secret')"
)


def access_objects(*, default_account: str = "", http_sources: Sequence[str] = ("any",)) -> list[Raw]:
    """Returns the policies and their bindings for these values of the settings with the same names."""
    variables = {
        "defaultAccount": json.dumps(default_account),
        "httpSources": json.dumps(list(http_sources), separators=(",", ":")),
        "changesSpec": f"object != null && ({GENERATION_CHANGES})",
        "account": _account_of("(object == null ? oldObject : object)"),
        "oldAccount": _account_of("(oldObject == null ? object : oldObject)"),
        "identityNeeds": _identity_needs(),
        "sourceNeeds": _source_needs(),
        "urlNeeds": _url_needs(),
        "secrets": _SECRETS,
        "secretNeeds": _secret_needs(),
        "approvalNeeds": _approval_needs(),
        "needs": (
            f"(object == null || {_changes_behaviour()}\n|| {_CHANGES_FINALIZERS} || ({_WITHDRAWS})\n"
            "? variables.identityNeeds : []) + variables.approvalNeeds\n"
            "+ (variables.changesSpec ? variables.sourceNeeds + variables.urlNeeds + variables.secretNeeds : [])"
        ),
    }
    rules = [writes_of(GROUP, COMPONENT.plural, with_deletions=True)]
    policy = access_policy(ACCESS_POLICY, rules, _needs_check(), variables, _MAX_SECRETS + 4, _false_name())
    return [*policy, *_inputs_policy(default_account)]


def _inputs_policy(default_account: str) -> list[Raw]:
    """With a default account, no Component has all permissions, and the operator may be unable to remove old labels.

    The further verb is checked outside the Namespace, because it gives all permissions in the cluster, and many teams
    have each verb in their own Namespace.
    """
    need = Need(CHANGE_INPUT, "request.resource.group", "request.resource.resource", name="variables.input")
    refusal = (
        f"may not write or delete <{need.resource}>/<variables.name>, whose label {PRIVILEGED_INPUT} says that a "
        "Component without a ServiceAccount reads it. Unless that Component gets a ServiceAccount, its inputs give all "
        f"permissions in the cluster. To allow that, a cluster administrator can run: {need.command_for_object()}"
    )
    variables = {
        "defaultAccount": json.dumps(default_account),
        "name": _INPUT_NAME,
        "input": "request.namespace + '.' + variables.name",
        "needs": f"variables.defaultAccount == '' ? [{need.refused_with(refusal)}] : []",
    }
    policy, binding = access_policy(INPUTS_POLICY, _input_rules(), _changes_input(), variables, max_needs=1)
    policy["spec"]["matchConstraints"]["objectSelector"] = {
        "matchExpressions": [{"key": PRIVILEGED_INPUT, "operator": "Exists"}]
    }
    policy["spec"]["matchConditions"] += [
        match_condition(INPUTS_POLICY, "not-in-all-namespaces", f"!({_writes_everywhere()})"),
        match_condition(INPUTS_POLICY, "no-connection-secret", f"!({_writes_connection_secret()})"),
    ]
    return [policy, binding]


def _input_rules() -> list[Raw]:
    """The status of a Flux source names its files. A new object counts, so that no team locks itself out by a copy."""
    resources: dict[str, list[str]] = {}
    for (group, _), plural in INPUT_PLURALS.items():
        resources.setdefault(group, []).append(plural)
        if group in FLUX_GROUPS:
            resources[group].append(f"{plural}/status")
    return [writes_of(group, "", with_deletions=True) | {"resources": names} for group, names in resources.items()]


def _changes_input() -> str:
    """Returns whether a write does more than `flux reconcile`, or than applying the same manifest again.

    Tools obey labels, annotations and owners. A suspension holds back a fix, and its end releases what was held back.
    """
    content = (
        "[dyn(object), dyn(oldObject)].exists(version, version.exists(field,\n"
        "  field != 'metadata' && dyn(object)[?field] != dyn(oldObject)[?field]))"
    )
    metadata = (differs(f"?{part}") for part in ("labels", "finalizers", "ownerReferences"))
    changes = (content, *metadata, _changes_others("annotations", FETCH_REQUEST))
    return "\n|| ".join(("object == null || oldObject == null", *changes))


def _writes_everywhere() -> str:
    """Returns whether the writer may do this in all Namespaces. Admission cannot tell a patch from an update."""
    target = (
        "authorizer.group(request.resource.group).resource(request.resource.resource)\n"
        f"  .subresource(request.?subResource.orValue('')).name({_INPUT_NAME})"
    )
    verbs = "object == null ? ['delete', 'deletecollection'] : oldObject == null ? ['create'] : ['update', 'patch']"
    return f"({verbs})\n.exists(verb, {target}.check(verb).allowed())"


def _writes_connection_secret() -> str:
    """Returns whether the Aruba operator writes one of its Secrets, for which it has only a role in the Namespace.

    Its name is unknown here, so it is recognized by the permission to adopt cloud resources in all Namespaces.
    """
    may_adopt = Need("adopt", "'arubacloud.com'", "'projects'").is_held()
    return f"oldObject != null && dyn(oldObject).?type.orValue('') == '{CONNECTION_SECRET}'\n&& {may_adopt}"


def _needs_check() -> str:
    """Returns whether the request asks anything of the operator, unless the writer may do everything anyway.

    The garbage collector, and the controller that empties Namespaces, may delete everything. Whoever may write the
    status, as Metacontroller does, may change the finalizers, and an approver may withdraw an approval. An expression
    can check only two permissions, so a request that does both needs the identity.
    """
    writes_status = (
        f"authorizer.group('{GROUP}').resource('{COMPONENT.plural}').subresource('status')"
        ".namespace(request.namespace).check('update').allowed()"
    )
    other_changes = f"{_changes_behaviour()}\n|| ({_approves()})"
    return (
        f"object == null ? !{ALL_PERMISSIONS._replace(verb='delete').is_held()}\n"
        f": {other_changes}\n|| ({_CHANGES_FINALIZERS} && {_WITHDRAWS}) ? !{ALL_PERMISSIONS.is_held()}\n"
        f": {_CHANGES_FINALIZERS} ? !{writes_status}\n"
        f": {_WITHDRAWS} && !{_APPROVE.is_held()}"
    )


def _changes_behaviour() -> str:
    """Returns whether a write may change what the operator does as the Component.

    Templates can read each label and annotation, and the operator and other tools obey many. So any writer may change
    only the label that starts a pass, and the approval, which has its own check. A new owner lets the garbage collector
    delete the Component.
    """
    has_new_owner = (
        "object.metadata.?ownerReferences.orValue([]).exists(owner,\n"
        "  !oldObject.metadata.?ownerReferences.orValue([]).exists(old, old.uid == owner.uid))"
    )
    changes = (GENERATION_CHANGES, _changes_others("annotations", APPROVE), _changes_others("labels", WOKEN))
    return "\n|| ".join((*changes, has_new_owner))


def _changes_others(part: str, free_key: str) -> str:
    """Only a write of the free key needs a loop. The API server takes many seconds for one over thousands of keys."""
    has_other_change = (
        f"[object, oldObject].map(version, version.metadata.?{part}.orValue({{}})).exists(entries,\n"
        f"  size(entries) > {_MAX_KEYS}\n"
        f"  || entries.exists(key, key != '{free_key}' && {differs(f'?{part}[?key]')}))"
    )
    changes_free_key = differs(f"?{part}[?'{free_key}']")
    return f"{differs(f'?{part}')} && (!({changes_free_key})\n|| {has_other_change})"


def _approves() -> str:
    """Returns whether an update sets the approval, or gives it another field manager.

    The operator ignores an approval that was applied with a manifest, and whoever may patch can write `managedFields`.
    A new Component may have any approval, as an export does. It approves nothing, because each token depends on the
    UID, which the API server chooses.
    """
    managers, old_managers = (
        f"{version}.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'\n"
        f"  && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:{APPROVE}'].hasValue())\n"
        "  .map(entry, entry.?manager.orValue(''))"
        for version in ("object", "oldObject")
    )
    has_new_manager = f"{managers}.exists(name, !(name in {json.dumps(SERVER_MANAGERS)} + {old_managers}))"
    is_new = f"object.{_APPROVAL} != oldObject.{_APPROVAL}"
    return f"oldObject != null && object.{_APPROVAL}.hasValue()\n&& ({is_new}\n|| {has_new_manager})"


def _false_name() -> Prohibition:
    """As for `read_approval`, the name is all the text after the first prefix, and an empty one is no name."""
    parts = f"object.{_APPROVAL}.orValue('').split('{APPROVER_PREFIX}', 2)"
    names_another = f"[{parts}].exists(parts,\n  size(parts) == 2 && !(parts[1] in ['', request.userInfo.username]))"
    refusal = (
        f"may not write an approval in the name of another user. In the annotation {APPROVE}, replace the text after "
        f"'{APPROVER_PREFIX}' with your own user name, or remove the annotation"
    )
    return Prohibition(f"object != null && {_approves()}\n&& {names_another}", refusal)


def _approval_needs() -> str:
    refusal = (
        "may not approve the releases of this Component. To allow that, the owner of the Namespace can run: "
        f"{_APPROVE.command_for_object()}"
    )
    return f"object != null && {_approves()} ? [{_APPROVE.refused_with(refusal)}] : []"


def _account_of(component: str) -> str:
    name = f"{component}.?spec.?serviceAccountName.orValue('')"
    return f"{name} != '' ? {name} : variables.defaultAccount"


def _identity_needs() -> str:
    """The old identity counts too, because the Component keeps the passwords and revisions that it has stored."""
    need = Need("impersonate", "''", "'serviceaccounts'", "request.namespace", "account")
    impersonate = need.refused_with(
        "may not act as the ServiceAccount <request.namespace>/<account>, which this Component uses. To allow that, "
        f"the owner of the Namespace can run: {need.command_for_object()}"
    )
    step = (
        "(oldObject != null && variables.oldAccount == '' ? 'Ask a cluster administrator to make this change' "
        ": 'Set spec.serviceAccountName')"
    )
    administer = ALL_PERMISSIONS.refused_with(
        "may not write or delete a Component without a ServiceAccount, because it has all permissions in the cluster. "
        f"<{step}>"
    )
    return (
        "(variables.oldAccount == variables.account ? [variables.account]\n"
        ": [variables.oldAccount, variables.account])\n"
        ".filter(account, variables.writer != 'system:serviceaccount:' + request.namespace + ':' + account)\n"
        f".map(account, account == '' ? {administer}\n: {impersonate})"
    )


def _source_needs() -> str:
    sources = " +\n".join(
        f"[?object.?spec.?sourceRef.?{source.field}].map(ref, "
        f"{{'group': dyn('{source.group}'), 'resource': dyn('{source.plural}'), 'ref': ref}})"
        for source in SOURCE_TYPES
        if source.plural
    )
    need = Need("get", "source.group", "source.resource", "source.ref.namespace", "source.ref.name")
    refusal = (
        f"may not read the source <{need.resource}>/<{need.name}> of the Namespace <{need.namespace}>. To share all "
        f"its files, its owner can run: {need.command_for_object()}"
    )
    return (
        f"({sources})\n.filter(source, !(source.ref.?namespace.orValue('') in ['', request.namespace]))\n"
        f".map(source, {need.refused_with(refusal)})"
    )


def _url_needs() -> str:
    """The operator checks a listed URL again, and more exactly, together with its redirects."""
    refusal = (
        "may not use this URL, because the operator also reaches servers with the files of other teams. Use a Flux "
        "source, or ask a cluster administrator to list the URL in the chart value options.httpSources"
    )
    return (
        "[?object.?spec.?sourceRef.?httpRepository].map(source, source.?url.orValue('') + '/')\n"
        ".filter(url, !variables.httpSources.exists(base,\n"
        "  base.contains('://') && url.startsWith(base.endsWith('/') ? base : base + '/')))\n"
        f".map(url, {ALL_PERMISSIONS.refused_with(refusal)})"
    )


def _secret_needs() -> str:
    """The operator reads these Secrets with its own identity, and a template can show them."""
    need = Need("get", "''", "'secrets'", "request.namespace", "ref.name")
    refusal = (
        "may not read the Secret <request.namespace>/<ref.name>, which this Component uses. To allow that, its owner "
        f"can run: {need.command_for_object()}"
    )
    all_secrets = need._replace(name="''")
    too_many = (
        f"may not read all Secrets of the Namespace, which a Component with more than {_MAX_SECRETS} references to "
        f"Secrets needs. To allow that, its owner can run: {all_secrets.command_for_cluster_role('edit')}"
    )
    return (
        f"size(variables.secrets) > {_MAX_SECRETS} ? [{all_secrets.refused_with(too_many)}]\n"
        f": variables.secrets.map(ref, {need.refused_with(refusal)})"
    )
