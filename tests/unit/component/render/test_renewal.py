"""An upgrade renews a random value only if it is a trigger: it does nothing but start a rollout or a Job."""

from __future__ import annotations

from base64 import b64encode
from hashlib import sha256

import pytest
import yaml

from hooks.component.render.renewal import renew_triggers

DEPLOYMENT = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: %s}"
JOB = "{apiVersion: batch/v1, kind: Job, metadata: %s, spec: %s}"
POD_ANNOTATIONS = "{template: {metadata: {annotations: {rollme: VALUE}}}}"
ROLLING = DEPLOYMENT % POD_ANNOTATIONS  # a Deployment whose Pods are replaced when VALUE changes
RENEWED = {
    "Pod annotation": [ROLLING],
    "digest in a Pod annotation": [ROLLING.replace("VALUE", "SHA")],
    "Pod label": [DEPLOYMENT % "{template: {metadata: {labels: {rollme: VALUE}}}}"],
    "custom object": ["{apiVersion: a.example/v1, kind: A, metadata: {name: a}, spec: {podAnnotations: {x: VALUE}}}"],
    "name of a Job": [JOB % ("{name: run-VALUE}", POD_ANNOTATIONS)],
    "Job with a time to live": [JOB % ("{name: run}", POD_ANNOTATIONS[:-1] + ", ttlSecondsAfterFinished: 5}")],
}
"""Manifests in which a random VALUE only triggers a rollout. SHA and BASE are its digest and its base64 form."""
STABLE = {
    "environment variable": [
        DEPLOYMENT % "{template: {spec: {containers: [{env: [{name: PASSWORD, value: VALUE}]}]}}}"
    ],
    "selector": [DEPLOYMENT % "{selector: {matchLabels: {id: VALUE}}, template: {metadata: {labels: {id: VALUE}}}}"],
    "also in a Secret": [ROLLING, "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {key: BASE}}"],
    "digest in a ConfigMap": [ROLLING, "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {key: SHA}}"],
    "Job that cannot change": [ROLLING, JOB % ("{name: run}", POD_ANNOTATIONS)],
    "name of a Helm hook": [JOB % ("{name: run-VALUE, annotations: {helm.sh/hook: pre-upgrade}}", "{}")],
    "claim template": [DEPLOYMENT % "{volumeClaimTemplates: [{metadata: {annotations: {id: VALUE}}}]}"],
    "malformed": ["{kind: [], metadata: VALUE, spec: {annotations: VALUE}}"],
}
"""Manifests in which the value must not change."""


def render(manifests: list[str], value: str) -> list:
    forms = {
        "VALUE": value,
        "SHA": "x" + sha256(value.encode()).hexdigest(),
        "BASE": b64encode(value.encode()).decode(),
    }
    text = "\n---\n".join(manifests)
    for name, form in forms.items():
        text = text.replace(name, form)
    return list(yaml.safe_load_all(text))


@pytest.mark.parametrize("case", RENEWED | STABLE)
def test_only_values_that_just_trigger_a_rollout_or_a_job_are_renewed(case: str) -> None:
    manifests = (RENEWED | STABLE)[case]
    # The second argument has the result of each random call, and the third renders again with some calls renewed.
    result = renew_triggers(render(manifests, "first"), {"call": "first"}, lambda _: render(manifests, "other"))
    assert result == render(manifests, "other" if case in RENEWED else "first")


def test_a_password_beside_a_trigger_is_not_renewed() -> None:
    secret = "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {key: hunter2}}"
    checksum = ROLLING.replace("VALUE", "x" + sha256(b"hunter2").hexdigest())
    repeated_calls = []

    def render_again(calls: frozenset[str]) -> list:
        repeated_calls.append(calls)
        return []

    renew_triggers(render([ROLLING, secret, checksum], "first"), {"trigger": "first", "key": "hunter2"}, render_again)
    assert repeated_calls == [{"trigger"}]
