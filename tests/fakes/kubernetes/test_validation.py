"""Schema validation, with the API server's error messages. widgets.py has the schema and its CEL rules."""

from __future__ import annotations

import pytest

from tests.fakes.kubernetes.widgets import (
    CRDS,
    WIDGET_PATH,
    WIDGETS,
    WITH_FINALIZER,
    crd,
    create_widget,
    merge_patch,
    widget,
)

CEL_RULES_SKIPPED = "some validation rules were not checked because the object was invalid"


@pytest.mark.parametrize(
    ("spec", "field", "reason", "message"),
    [
        ({"region": None}, "spec.region", "FieldValueRequired", "Required value"),
        (
            {"sizeGB": 0},
            "spec.sizeGB",
            "FieldValueInvalid",
            "Invalid value: 0: spec.sizeGB in body should be greater than or equal to 1",
        ),
        (
            {"sizeGB": "big"},
            "spec.sizeGB",
            "FieldValueTypeInvalid",
            'Invalid value: "string": spec.sizeGB in body must be of type integer: "string"',
        ),
        (
            {"protocol": "X"},
            "spec.protocol",
            "FieldValueNotSupported",
            'Unsupported value: "X": supported values: "TCP", "UDP"',
        ),
        ({"code": "abcdef"}, "spec.code", "FieldValueTooLong", "Too long: may not be more than 5 bytes"),
        (
            {"code": "a"},
            "spec.code",
            "FieldValueInvalid",
            'Invalid value: "a": spec.code in body should be at least 2 chars long',
        ),
        (
            {"code": "AB"},
            "spec.code",
            "FieldValueInvalid",
            "Invalid value: \"AB\": spec.code in body should match '^[a-z]*$'",
        ),
        (
            {"when": "noon"},
            "spec.when",
            "FieldValueTypeInvalid",
            'Invalid value: "noon": spec.when in body must be of type date-time: "noon"',
        ),
        (
            {"tags": ["a", "b", "c", "d"]},
            "spec.tags",
            "FieldValueTooMany",
            "Too many: 4: must have at most 3 items",
        ),
        (
            {"share": 0},
            "spec.share",
            "FieldValueInvalid",
            "Invalid value: 0: spec.share in body should be greater than 0",
        ),
        (
            {"share": 1.5},
            "spec.share",
            "FieldValueInvalid",
            "Invalid value: 1.5: spec.share in body should be less than or equal to 1",
        ),
        ({"tags": ["a", "a"]}, "spec.tags[1]", "FieldValueDuplicate", 'Duplicate value: "a"'),
        (
            {"ports": [{"name": "x"}, {"name": "x"}]},
            "spec.ports[1]",
            "FieldValueDuplicate",
            'Duplicate value: {"name": "x"}',
        ),
        ({"ports": [{"port": 1}]}, "spec.ports[0].name", "FieldValueRequired", "Required value"),
        (
            {"port": True},
            "spec.port",
            "FieldValueTypeInvalid",
            'Invalid value: "boolean": spec.port in body must be of type integer,string: "boolean"',
        ),
    ],
)
async def test_a_value_that_violates_the_schema_is_refused(client, spec, field, reason, message):
    response = await client.post(WIDGETS, json=widget(**spec))
    assert (response.status_code, response.json()["reason"]) == (422, "Invalid")
    first, last = response.json()["details"]["causes"]
    assert first == {"reason": reason, "message": message, "field": field}
    assert CEL_RULES_SKIPPED in last["message"]
    assert response.json()["message"].startswith(f'Widget.toys.example.com "one" is invalid: [{field}: {message}')
    assert response.json()["details"]["kind"] == "Widget"


async def test_null_is_kept_where_the_schema_allows_it(client):
    created = await create_widget(client, note=None, hint=None, sizeGB=None, code=None, port="http")
    assert "code" not in created["spec"]
    assert created["spec"]["hint"] is None
    assert created["spec"]["sizeGB"] == 10  # not nullable, so it gets its default
    assert created["spec"]["note"] is None


class TestUnknownFields:
    async def test_strict_validation_refuses_an_unknown_field(self, client):
        response = await client.post(WIDGETS, json=widget(foo=1), params={"fieldValidation": "Strict"})
        assert (response.status_code, response.json()["reason"]) == (400, "BadRequest")
        assert 'strict decoding error: unknown field "spec.foo"' in response.json()["message"]

    async def test_a_warning_about_an_unknown_field_is_the_default(self, client):
        for number, params in enumerate(({}, {"fieldValidation": "Warn"})):
            response = await client.post(WIDGETS, json=widget(f"w{number}", foo=1), params=params)
            assert response.status_code == 201
            assert response.headers["warning"] == '299 - "unknown field \\"spec.foo\\""'

    async def test_the_mode_ignore_accepts_an_unknown_field_without_a_warning(self, client):
        response = await client.post(WIDGETS, json=widget(foo=1), params={"fieldValidation": "Ignore"})
        assert (response.status_code, response.headers.get("warning")) == (201, None)

    async def test_strict_refuses_unknown_fields_in_metadata_too(self, client):
        body = widget(metadata={"colour": "red"})
        response = await client.post(WIDGETS, json=body, params={"fieldValidation": "Strict"})
        assert 'unknown field "metadata.colour"' in response.json()["message"]

    async def test_label_values_must_be_strings(self, client):
        response = await client.post(WIDGETS, json=widget(metadata={"labels": {"a": 1}}))
        assert response.status_code == 400

    async def test_all_annotations_together_are_limited_to_256_kib(self, client):
        await create_widget(client)
        largest = {"a": "è" * 131071 + "x"}  # with the key, this is exactly 256 KiB, since è has two bytes
        assert (await merge_patch(client, WIDGET_PATH, {"metadata": {"annotations": largest}})).is_success
        response = await merge_patch(client, WIDGET_PATH, {"metadata": {"annotations": {"b": ""}}})
        assert response.status_code == 422
        assert "metadata.annotations: Too long: may not be more than 262144 bytes" in response.json()["message"]


class TestCelRules:
    async def test_a_root_rule_sees_the_stored_status(self, client):
        await create_widget(client, sizeGB=20)
        # The rule lets the size decrease until the status has a resourceID.
        assert (await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 15}})).status_code == 200
        await merge_patch(client, f"{WIDGET_PATH}/status", {"status": {"resourceID": "r-1"}})
        response = await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 12}})
        assert response.json()["details"]["causes"] == [
            {
                "reason": "FieldValueInvalid",
                "message": 'Invalid value: "object": the size of an existing widget cannot decrease',
                "field": "spec.sizeGB",
            }
        ]
        assert (await merge_patch(client, f"{WIDGET_PATH}/status", {"status": {"phase": "Active"}})).status_code == 200
        assert (await merge_patch(client, WIDGET_PATH, {"metadata": {"labels": {"a": "b"}}})).status_code == 200

    async def test_a_rule_can_use_reason_message_expression_and_the_name_of_the_object(self, client):
        rule = {
            "rule": "self.metadata.name.startsWith('x') && self.spec.sizeGB < 50",
            "messageExpression": "'bad size ' + string(self.spec.sizeGB) + ' of ' + self.metadata.name",
            "reason": "FieldValueForbidden",
        }
        with_rule = crd(**{"x-kubernetes-validations": [rule]})  # replaces the root rule of the Widget CRD
        await merge_patch(client, f"{CRDS}/widgets.toys.example.com", {"spec": with_rule["spec"]})
        response = await client.post(WIDGETS, json=widget("xx", sizeGB=60))
        assert response.json()["details"]["causes"] == [
            {"reason": "FieldValueForbidden", "message": "Forbidden: bad size 60 of xx", "field": "<nil>"}
        ]
        assert (await client.post(WIDGETS, json=widget("xx"))).status_code == 201

    async def test_an_object_is_refused_if_a_rule_cannot_be_evaluated(self, client):
        rule = {"rule": "self.spec.code == 'ab'", "message": "code is ab"}
        with_rule = crd(**{"x-kubernetes-validations": [rule]})
        await merge_patch(client, f"{CRDS}/widgets.toys.example.com", {"spec": with_rule["spec"]})
        response = await client.post(WIDGETS, json=widget())
        assert 'Invalid value: "object": no such key: code evaluating rule: code is ab' in response.json()["message"]

    async def test_a_rule_that_cannot_be_compiled_makes_the_crd_invalid(self, client):
        for rule, text in (("self.spec.(", "compilation failed"), ("url(self.spec.code)", "url is not supported")):
            with_rule = crd(**{"x-kubernetes-validations": [{"rule": rule}]})
            response = await merge_patch(client, f"{CRDS}/widgets.toys.example.com", {"spec": with_rule["spec"]})
            assert response.status_code == 422
            assert text in response.json()["message"]


async def test_an_unchanged_invalid_field_does_not_block_a_write(client):
    await create_widget(client, code="xy", metadata=WITH_FINALIZER)  # so that the deletion below needs a write
    stricter = crd()
    code = stricter["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["code"]
    original, code["minLength"] = code["minLength"], 4
    await merge_patch(client, f"{CRDS}/widgets.toys.example.com", {"spec": stricter["spec"]})
    code["minLength"] = original  # all tests share this schema
    assert (await client.post(WIDGETS, json=widget("two", code="xy"))).status_code == 422
    assert (await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 20}})).status_code == 200
    assert (await merge_patch(client, WIDGET_PATH, {"spec": {"code": "yx"}})).status_code == 422
    await client.delete(WIDGET_PATH)
    assert (await merge_patch(client, WIDGET_PATH, {"metadata": {"finalizers": None}})).status_code == 200
    assert (await client.get(WIDGET_PATH)).status_code == 404
