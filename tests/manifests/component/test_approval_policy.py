"""The rules of the access policy about approvals. tests/e2e/test_access.py runs the policy on a real API server.

The CEL library lacks optional values, so they are translated to functions, for which a missing value is null.
"""

import re
from functools import cache

import cel
import pytest

from hooks.component.engine.decide.gate.passing import release_token, with_current_rules
from hooks.component.manifests.access import ACCESS_POLICY, access_objects
from hooks.component.model.component import read_component
from hooks.component.model.gate import Approval, read_approval
from hooks.component.model.names import APPROVE
from hooks.component.model.status import Operation, OperationResult, OperationType
from tests.manifests.chart.rendering import only

SPEC = only("ValidatingAdmissionPolicy", access_objects(), ACCESS_POLICY)["spec"]
NAME_CHECK = SPEC["validations"][2]
VARIABLES = {variable["name"]: variable["expression"] for variable in SPEC["variables"]}
THEIRS = "release:1,by:boss"
FUNCTIONS = {
    "optionalField": lambda parent, name: (parent or {}).get(name),
    "isPresent": lambda value: value is not None,
    "orDefault": lambda value, default: default if value is None else value,
    "split": lambda text, separator, parts: text.split(separator, parts - 1),
    # The authorizer of a cluster administrator.
    **dict.fromkeys(("group", "resource", "check"), lambda authorizer, _: authorizer),
    "allowed": lambda _: True,
}


@cache
def compiled(expression):
    expression = re.sub(r"\.\?(\w+)", r".optionalField('\1')", expression)
    expression = re.sub(r"\[\?(.*?)\]", r".optionalField(\1)", expression)
    return cel.compile(expression.replace(".hasValue(", ".isPresent(").replace(".orValue(", ".orDefault("))


def evaluate(expression, old, new, user="jane"):
    request = {"namespace": "team", "userInfo": {"username": user}}
    writer = dict.fromkeys(("writer", "writerInName", "writerInShell"), user)
    variables = {"oldObject": old, "object": new, "request": request, "variables": writer, "authorizer": {}}
    return compiled(expression).execute(cel.Context(variables=variables, functions=FUNCTIONS))


def is_refused(old, new, user="jane"):
    """Whether the policy refuses the write for a user who has all permissions."""
    (condition,) = SPEC["matchConditions"]
    return evaluate(condition["expression"], old, new, user) and not evaluate(NAME_CHECK["expression"], old, new, user)


def needs_verb(old, new):
    return [need["verb"] for need in evaluate(VARIABLES["approvalNeeds"], old, new)] == ["approve"]


def component(approval=None, manager="aruba-hooks", operation="Update", generation=1):
    metadata = {"name": "shop", "generation": generation}
    if approval is not None:
        fields = {"f:metadata": {"f:annotations": {f"f:{APPROVE}": {}}}}
        metadata["annotations"] = {APPROVE: approval}
        metadata["managedFields"] = [{"manager": manager, "operation": operation, "fieldsV1": fields}]
    return {"metadata": metadata}


@pytest.mark.parametrize(
    ("approval", "name"),
    [
        ("release:1", None),
        ("release:1,by:", None),
        ("by:boss,release:1", None),
        ("release:1, by:boss", None),
        ("release:1,by:jane", "jane"),
        ("release:1,by:Jane", "Jane"),
        ("release:1,by:jane,now", "jane,now"),
        ("release:1,by:Doe, Zoë", "Doe, Zoë"),
        ("release:1,by:boss,by:jane", "boss,by:jane"),
        ("release:1,by:jane,by:boss", "jane,by:boss"),
    ],
)
def test_the_name_that_the_operator_reads_must_be_that_of_the_writer(approval, name):
    new = component(approval)
    assert read_approval(new).by == name
    assert not is_refused(component(), new, name or "jane")
    assert is_refused(component(), new, "jane") == (name not in (None, "jane"))
    assert needs_verb(component(), new)


@pytest.mark.parametrize("new", [component("release:2,by:boss"), component(THEIRS, manager="kubectl-annotate")])
def test_the_approval_of_another_user_gets_neither_another_token_nor_another_field_manager(new):
    assert is_refused(component(THEIRS), new)
    assert needs_verb(component(THEIRS), new)


@pytest.mark.parametrize(
    "new",
    [
        component(THEIRS, generation=2),
        component(THEIRS, manager="kubectl", operation="Apply"),
        component(THEIRS, manager="before-first-apply"),
        component(),
        None,
    ],
    ids=["an edit", "server-side apply", "a manager of the API server", "a withdrawal", "a deletion"],
)
def test_other_writes_pass_beside_the_approval_of_another_user(new):
    assert evaluate(NAME_CHECK["expression"], component(THEIRS), new)
    assert not needs_verb(component(THEIRS), new)


def test_a_new_component_may_have_the_approval_of_another_user():
    assert evaluate(NAME_CHECK["expression"], None, component(THEIRS))
    assert not needs_verb(None, component(THEIRS))


def test_the_tokens_of_a_component_do_not_fit_another_one_with_the_same_content():
    """The policy relies on this when it lets anybody create a Component with an approval."""
    result = OperationResult(values="values", objects="objects", hooks="hooks")
    operation = Operation(type=OperationType.INSTALL, revision=1, result=result)

    def tokens_for(uid):
        metadata = {"name": "shop", "namespace": "team", "uid": uid, "generation": 1}
        spec, status = {"sourceRef": {"blueprint": {"name": "shop"}}}, {"gate": {"rules": {"approval": True}}}
        parsed = read_component({"metadata": metadata, "spec": spec, "status": status})
        return {release_token(parsed, operation), with_current_rules(parsed, Approval()).loosening}

    assert len(tokens_for("exported") | tokens_for("restored")) == 4


def test_the_refusal_names_the_writer_and_the_next_step():
    assert evaluate(NAME_CHECK["messageExpression"], component(), component(THEIRS)) == (
        f"jane may not write an approval in the name of another user. In the annotation {APPROVE}, replace the text "
        "after ',by:' with your own user name, or remove the annotation"
    )
