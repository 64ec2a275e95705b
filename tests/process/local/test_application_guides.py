"""Follows the guides about applications in local mode, and compares the output that they show."""

from __future__ import annotations

from pathlib import Path

import pyrage
import pytest

from tests.process.local import cloudnative_pg
from tests.process.local.get_started import deploy_application, write_chart
from tests.process.local.reader import GuideReader
from tests.support.guide_objects import OVERLAY_FILES, SITE_SETTINGS, VOLUME_WITH_WORKLOAD
from tests.support.pages import Step, steps

pytestmark = pytest.mark.real_time

FIELDS = "docs/reference/component-operator/spec.md"
GET_IMAGE = "kubectl get deployment myapp -o jsonpath='{.spec.template.spec.containers[0].image}'"
LIST_ALL_OBJECTS = (
    "kubectl get aruba,components,blueprints,blueprintversions,deployments,services,pvc,secrets --all-namespaces"
    " --field-selector metadata.name!=component-operator-random"
)
"""Omits the operator's key, which belongs to no application."""
FAKE_CHART_DOWNLOAD = """
cp -r myapp podinfo
perl -pi -e s/Values.replicas/Values.replicaCount/ podinfo/templates/web.yaml
tar czf podinfo-6.9.2.tgz podinfo
"""
"""Replaces the download of a published chart."""


def test_a_change_is_previewed(reader: GuideReader) -> None:
    deploy_application(reader)
    assert "settings" not in reader.follow_page("docs/operate/gitops.md", "Preview a change")


def test_the_guides_about_changes_can_be_followed(reader: GuideReader) -> None:
    deploy_application(reader)
    reader.follow_page(FIELDS, "spec.reapplyInterval")
    reader.run("kubectl annotate component myapp component-operator.cs.sap.com/drift-")
    reader.follow_page("docs/apps/upgrades.md")
    assert reader.run(GET_IMAGE) == "nginx:1.29"


def test_commands_get_the_settings_with_which_local_mode_was_started(new_reader: GuideReader) -> None:
    new_reader.start("COMPONENT_PRUNE=confirm-deletion aruba-hooks local")
    new_reader.export("source ~/.local/state/aruba-hooks/local/env")
    assert new_reader.run("printenv COMPONENT_PRUNE") == "confirm-deletion\n"


def test_the_guides_about_deploying_can_be_followed(reader: GuideReader) -> None:
    write_chart(reader)
    reader.run(FAKE_CHART_DOWNLOAD)
    for step in steps("docs/apps/charts.md"):
        reader.follow(step if step.file else step._replace(text=f"chart=podinfo-6.9.2.tgz\n{step.text}"))
    reader.run("kubectl component remove podinfo --namespace podinfo")

    for file, text in OVERLAY_FILES.items():
        reader.follow(Step("", text, file))
    reader.follow_page(FIELDS, "spec.path")
    reader.run("kubectl component remove shop")

    reader.follow_page("docs/reference/component-operator/annotations.md", "`apply-order`")
    reader.run("kubectl component remove backend")
    assert reader.run(LIST_ALL_OBJECTS) == ""


def test_a_volume_outlasts_the_split_and_the_rename_of_its_component(reader: GuideReader) -> None:
    reader.follow(Step("", SITE_SETTINGS, "site/settings.yaml"))
    reader.follow(Step("", VOLUME_WITH_WORKLOAD, "site/uploads.yaml"))
    reader.run("kubectl component deploy site ./site --profile recommended-v1")
    get_uid = "kubectl get pvc uploads -o jsonpath='{.metadata.uid}'"
    uid = reader.run(get_uid)

    reader.follow_page("docs/operate/deletion.md", "Split or rename")
    assert "PersistentVolumeClaim/uploads" in reader.run("kubectl component tree media")
    assert reader.run(get_uid) == uid


def test_the_guide_about_many_components_can_be_followed(new_reader: GuideReader, checkout: Path) -> None:
    (checkout / "fleet").mkdir()
    new_reader.start("aruba-hooks local --repository fleet")
    new_reader.export("source ~/.local/state/aruba-hooks/local/env")
    new_reader.follow_page("docs/apps/many-components.md")
    assert new_reader.run("kubectl get pvc --all-namespaces -o jsonpath='{..namespace}'") == "blue"
    assert "errors: 0" in new_reader.run("kubectl component check fleet")
    new_reader.run("kubectl component plan fleet --detailed-exitcode")


def test_the_guide_about_secrets_can_be_followed(reader: GuideReader, checkout: Path) -> None:
    """The real sops encrypts. A function replaces age-keygen, which is not installed."""
    key = pyrage.x25519.Identity.generate()
    keygen = f'age-keygen() {{ if [ "$1" = -o ]; then echo {key} > "$2"; else echo {key.to_public()}; fi; }}'
    for step in steps("docs/apps/secrets.md"):
        reader.follow(step if step.file else step._replace(text=f"{keygen}\n{step.text}"))
    assert "ENC[" in (checkout / "encrypted/password.yaml").read_text()
    reader.run("kubectl delete component/shop blueprint/shop secret/shop-keys")
    assert reader.run(LIST_ALL_OBJECTS) == ""


def test_the_guide_about_other_operators_can_be_followed(reader: GuideReader) -> None:
    cloudnative_pg.follow_guide(reader)


def test_the_guide_to_a_server_and_its_application_can_be_followed(reader: GuideReader) -> None:
    reader.follow_page("docs/apps/cloud-objects.md", "A server")
    reader.run("""kubectl patch component shop --type=merge -p '{"spec": {"values": {"diskGB": 60}}}'""")
    reader.run("kubectl wait --for=jsonpath='{.status.appliedGeneration}'=2 component/shop --timeout=5m")
    assert reader.run("kubectl get blockstorages.arubacloud.com shop -o jsonpath='{.spec.sizeGB}'") == "60"
    assert reader.run("kubectl get aruba").count(" Active ") == 9  # all cloud objects of the page
    # This must succeed: the admission policy refuses --cascade=orphan only for the kinds of the Aruba operator.
    reader.run("kubectl delete component shop --cascade=orphan --dry-run=server")
    reader.run("kubectl delete component/shop blueprint/environment")
    assert reader.run(LIST_ALL_OBJECTS) == ""


def test_the_guide_to_the_platform_can_be_followed(reader: GuideReader) -> None:
    reader.follow_page("docs/apps/cloud-objects.md", "A cluster")
    # A new password restarts the application.
    reader.run("""kubectl patch secret shop-password -p '{"stringData": {"password": "Second-aA1!-pass"}}'""")
    wait = "kubectl --kubeconfig=shop.kubeconfig wait deployment/web --timeout=5m"
    reader.run(f"{wait} --for=jsonpath='{{.metadata.generation}}'=2")
    reader.run("kubectl delete component shop; kubectl delete blueprint platform application")

    assert " Active " in reader.follow_page("docs/apps/cloud-objects.md", "WordPress")
    reader.run("kubectl delete -f hooks/cli/demo/wordpress.yaml")
    assert reader.run("kubectl get aruba,components,blueprints") == ""
