"""Reports that a running server has other user data than its Secrets give now."""

import json
from collections.abc import Iterator

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.differences.user_data import has_user_data_changed
from hooks.aruba.engine.read.user_data import describe_inputs
from hooks.aruba.model import remedies
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first


def user_data_notes(assessment: Assessment) -> Iterator[Message]:
    spec = assessment.references.spec
    if error := assessment.diff.user_data_error:
        yield Message(f"the server keeps the user data that it booted with, but cannot be replaced, because {error}")
    elif spec is not None and has_user_data_changed(assessment, assessment.diff):
        inputs = describe_inputs(assessment.kind, spec)
        source = inputs[0] if len(inputs) == 1 else f"at least one of {list_first(inputs)}"
        cause = f"the user data has changed in {source}, and the server keeps the text that it booted with"
        # The ID differs from each earlier value, and is the same in every pass.
        edit = {"rebuildPolicy": "Replace", "userDataRevision": assessment.previous.resource_id}
        patch = json.dumps({"spec": edit}, separators=(",", ":"))
        yield Message(cause, (remedies.APPLY_USER_DATA.advise(assessment.subject, patch=patch),))


def user_data_fields(step: Step, assessment: Assessment) -> Raw:
    has_changed = step is not Step.RECORD_INTENT and has_user_data_changed(assessment, assessment.diff)
    return {"userDataChanged": has_changed or None}
