"""Stored specs keep their digests. Otherwise an operator takes its own upgrade for an edit of every object.

The Aruba operator would then undo drift that it should only report, or replace a resource. The Component operator
would start an upgrade and run its hooks. The digests are recorded, so these tests need no history.
"""

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Annotated

import pytest
import yaml
from pydantic import create_model

from hooks.aruba.engine.observe.differences.values import desired_values, spec_digest
from hooks.aruba.engine.observe.replacement.immutable_edits import create_only_digest
from hooks.aruba.engine.observe.replacement.rebuild import OMITTED, spec_values
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.model.marks import Added, At, To
from hooks.aruba.model.schema import Ref
from hooks.component.manifests import served_kinds
from hooks.component.model.spec import PostBuild
from hooks.manifests.schema import structural_schema
from tests.support.kinds import KINDS
from tests.support.rendering import build_render_job, run_render_job

FILE = "tests/compat/stored_digests.yaml"
STORED = yaml.load(Path(__file__).with_name("stored_digests.yaml").read_text(), yaml.CSafeLoader)
CLOUD_ADVICE = """\
The digests of a stored {kind} have changed, so the operator would take its upgrade for an edit.
If you have added a field in hooks/aruba/kinds/{module}.py, or to a model that this file uses:
- Give the field the mark Added() and the default None. In a new nested model, mark each field.
- A field in the items of a list needs the default None.
- Do not extend a model that Rebuild names, because builtFrom covers all its fields. Add the field beside the model.
Change a digest in {file} only if its entry has not been released."""
COMPONENT_ADVICE = f"""\
The digest of a stored Component has changed, so the operator's upgrade would upgrade every such application.
Give a new field in hooks/component/model/spec.py the default None, and apply the default where the field is read.
In hooks/component/render/pipeline.py, the field may add to the digest only while it is set.
Change a digest in {FILE} only if its entry has not been released."""


def cloud_digests(kind, spec):
    """Returns the digests that the operator stores for a spec. The references have no IDs."""
    references = ResolvedRefs(kind.spec.model_validate(spec), error="", objects=(), waits=(), update_waits=())
    ctx = SimpleNamespace(kind=kind, references=references)
    digests = {"appliedSpec": spec_digest(kind, desired_values(kind, references))}
    if kind.replace.fields:
        digests["requested"] = create_only_digest(ctx)
    for name, value in spec_values(ctx).items():
        if value != OMITTED:
            digests[f"builtFrom.{name}"] = value.name
    return digests


def component_digests(spec):
    files = {"app.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app}\n"}
    result = run_render_job(build_render_job(files, **spec), files)
    assert not result.fault, result.fault
    return {"operation": result.inputs}


def nested_schemas(schema, path="spec"):
    """Yields the path and schema of a field, and of all fields in it. The items of a list have the path of the list."""
    yield path, schema
    if "items" in schema:
        yield from nested_schemas(schema["items"], path)
    for name, field in schema.get("properties", {}).items():
        yield from nested_schemas(field, f"{path}.{name}")


def object_paths(value, path="spec"):
    if isinstance(value, list):
        for item in value:
            yield from object_paths(item, path)
    elif isinstance(value, dict):
        yield path
        for name, member in value.items():
            yield from object_paths(member, f"{path}.{name}")


def assert_objects_are_recorded(kind, schemas):
    """A new default inside a nested object changes only the digests of specs that have this object."""
    declared = {path for path, schema in schemas if "properties" in schema}
    recorded = set(object_paths([entry["spec"] for entry in STORED.get(kind, [])]))
    missing = sorted(path for path in declared - recorded if not path.endswith(("Reference", "References")))
    assert not missing, f"Add an entry for {kind} to {FILE} that sets {', '.join(missing)}"


def assert_digests(entry, digests, advice):
    assert "digests" in entry, f"Add this line to the new entry in {FILE}:\ndigests: {digests}"
    assert digests == entry["digests"], advice


@pytest.mark.parametrize("name", KINDS)
def test_a_stored_cloud_object_keeps_its_digests(name):
    advice = CLOUD_ADVICE.format(kind=name, module=name.lower(), file=FILE)
    for entry in STORED.get(name, []):
        assert_digests(entry, cloud_digests(KINDS[name], entry["spec"]), advice)
    assert_objects_are_recorded(name, nested_schemas(structural_schema(KINDS[name].spec)))


def test_a_stored_component_keeps_the_digest_of_its_operation():
    """Only `spec.postBuild` enters this digest as a parsed model, and so with its defaults."""
    for entry in STORED["Component"]:
        assert_digests(entry, component_digests(entry["spec"]), COMPONENT_ADVICE)
    assert_objects_are_recorded("Component", nested_schemas(structural_schema(PostBuild), "spec.postBuild"))


def test_the_crds_of_the_component_operator_add_no_default_to_a_stored_spec():
    """The API server adds defaults when it reads an object, and `status.processingDigest` covers the whole spec.

    A Blueprint's spec itself has the default `{}`. Its digest covers only the files.
    """
    for kind in served_kinds():
        defaults = [path for path, schema in nested_schemas(kind.spec) if "default" in schema]
        assert not defaults, f"Remove the defaults of {defaults} from the CRD in hooks/component/manifests/kinds.py"


@pytest.mark.parametrize(
    ("name", "annotation", "default", "keeps_digests"),
    [
        ("note", Annotated[str | None, At("note")], None, False),
        ("note", Annotated[str | None, At("note"), Added()], None, True),
        ("note", Annotated[str, At("note"), Added()], "text", False),
        ("peerReferences", Annotated[tuple[Ref, ...] | None, To("VPC"), At("peers")], None, False),
        ("peerReferences", Annotated[tuple[Ref, ...] | None, To("VPC"), At("peers"), Added()], None, True),
    ],
)
def test_a_new_field_keeps_the_digests_only_with_the_mark_and_no_default(name, annotation, default, keeps_digests):
    kind = KINDS["SecurityRule"]
    spec = create_model("ExtendedSpec", __base__=kind.spec, **{name: (annotation, default)})
    replacing = kind.replace._replace(fields=(*kind.replace.fields, name))
    extended = replace(kind, spec=spec, replace=replacing)
    is_equal = cloud_digests(extended, kind.sample) == cloud_digests(kind, kind.sample)
    assert is_equal is keeps_digests
