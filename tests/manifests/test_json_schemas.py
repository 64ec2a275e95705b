"""The JSON Schemas refuse unknown fields, and accept what the API server accepts."""

import json
from functools import cache

import pytest
from jsonschema import Draft7Validator
from referencing import Registry, Resource

from hooks.__main__ import main
from hooks.cli.commands.check.schemas import _kubernetes_fields
from hooks.cli.commands.generate import MANIFEST_PACKAGES
from hooks.manifests.json_schemas import ALL_KINDS_FILE, FOLDER, to_json_schema
from tests.support.pages import REPO_ROOT
from tests.support.schema_cases import ACCEPTED, REFUSED, samples

SCHEMAS = REPO_ROOT / FOLDER


@cache
def read_schemas() -> dict[str, dict]:
    return {path.relative_to(SCHEMAS).as_posix(): json.loads(path.read_bytes()) for path in SCHEMAS.rglob("*.json")}


def errors_of(document) -> list[str]:
    registry = Registry().with_resources((path, Resource.from_contents(item)) for path, item in read_schemas().items())
    validator = Draft7Validator(read_schemas()[ALL_KINDS_FILE], registry=registry)
    return [f"{error.json_path}: {error.message}" for error in validator.iter_errors(document)]


def test_each_crd_has_a_schema_in_the_layout_of_the_crds_catalog():
    specs = [crd["spec"] for manifests in MANIFEST_PACKAGES for crd in manifests.all_crds()]
    paths = {f"{spec['group']}/{spec['names']['kind'].lower()}_v1alpha1.json" for spec in specs}
    assert set(read_schemas()) == {*paths, ALL_KINDS_FILE}
    assert {"arubacloud.com/backupschedule_v1alpha1.json", "core.cs.sap.com/blueprintversion_v1alpha1.json"} < paths


@pytest.mark.sweep
@pytest.mark.core
def test_all_samples_are_accepted_but_not_with_an_unknown_field():
    assert len({sample["kind"] for sample in samples()}) >= 30
    for sample in samples():
        assert errors_of(sample) == []
        (error,) = errors_of(sample | {"spec": sample["spec"] | {"colour": "red"}})
        assert "'colour' was unexpected" in error


@pytest.mark.parametrize("case", ACCEPTED)
def test_what_the_api_server_accepts_is_valid(case):
    assert errors_of(ACCEPTED[case]) == []


@pytest.mark.parametrize("field", REFUSED)
def test_a_mistake_is_one_error_that_names_the_field(field):
    (error,) = errors_of(REFUSED[field])
    assert field in error


@pytest.mark.parametrize(
    "document",
    [None, ["a"], {"replicas": 3}, {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "a": 1}],
)
def test_the_schema_of_all_kinds_leaves_other_documents_alone(document):
    assert errors_of(document) == []


def test_the_schema_of_all_kinds_refuses_a_misspelt_kind():
    (error,) = errors_of({"apiVersion": "core.cs.sap.com/v1alpha1", "kind": "Componet"})
    assert "'Componet' is not one of" in error


def test_the_metadata_has_the_fields_of_kubernetes():
    metadata = read_schemas()["arubacloud.com/vpc_v1alpha1.json"]["properties"]["metadata"]["properties"]
    assert set(metadata) == set(_kubernetes_fields()["types"]["meta.v1.ObjectMeta"])


def test_an_exclusive_bound_is_a_number_and_a_required_field_with_a_default_is_optional():
    size = {"type": "integer", "format": "int32", "minimum": 0, "exclusiveMinimum": True, "maximum": 9, "default": 1}
    converted = to_json_schema({"type": "object", "properties": {"size": size}, "required": ["size"]})
    expected = {"type": ["integer", "null"], "exclusiveMinimum": 0, "maximum": 9, "default": 1}
    assert converted == {"type": "object", "properties": {"size": expected}, "additionalProperties": False}


@pytest.mark.parametrize("operator", ["both", "component"])
def test_manifests_writes_all_schemas(operator, tmp_path):
    assert main(["manifests", "schemas", "--operator", operator, "--to", str(tmp_path)]) == 0
    written = {path.relative_to(tmp_path / FOLDER).as_posix() for path in tmp_path.rglob("*") if path.is_file()}
    assert written == set(read_schemas())
