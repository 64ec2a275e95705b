"""The CRD and the reference page of BackupSchedule, the one kind that has no cloud resource."""

from hooks.aruba.manifests.page_guidance import SCHEDULE_EXPLANATION, link_field
from hooks.aruba.manifests.page_notes import notes_of
from hooks.aruba.manifests.text import BANNER
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.model import (
    SCHEDULE,
    SCHEDULE_GROUP,
    SCHEDULE_NAME_PATTERN,
    SCHEDULE_NAME_RULE,
    BackupScheduleSpec,
    BackupScheduleStatus,
)
from hooks.common.kube_types.objects import Raw
from hooks.common.timetables.cron import EXPRESSION_PATTERN, EXPRESSION_RULE
from hooks.manifests import ServedKind, pages
from hooks.manifests.schema import VALIDATIONS, node_at, structural_schema
from hooks.manifests.served_kind import printer_column

_NAME_RULE = {"rule": f"self.metadata.name.matches('{SCHEDULE_NAME_PATTERN}')", "message": SCHEDULE_NAME_RULE}
_SOURCE_RULE = {
    "rule": "has(self.spec.databaseReference) == (self.kind == 'DBaaSBackup') && "
    "has(self.spec.volumeReference) == (self.kind != 'DBaaSBackup')",
    "message": "set only spec.volumeReference for a Backup or Snapshot, and only spec.databaseReference for a "
    "DBaaSBackup",
}
_EXAMPLE_SPEC = {
    "schedule": "30 2 * * *",
    "timeZone": "Europe/Rome",
    "keep": 7,
    "template": {"kind": "Backup", "spec": {"volumeReference": {"name": "shop-web1-data"}}},
}


def describe_schedule(crd_names: Raw) -> ServedKind:
    spec, status = structural_schema(BackupScheduleSpec), structural_schema(BackupScheduleStatus)
    expression_rule = {"rule": f"self.matches('{EXPRESSION_PATTERN}')", "message": EXPRESSION_RULE}
    node_at(spec, "schedule")[VALIDATIONS] = [expression_rule]
    node_at(spec, "template")[VALIDATIONS] = [_SOURCE_RULE]
    node_at(status, "conditions").update({"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"]})
    columns = [
        printer_column("Phase", ".status.phase"),
        printer_column("Ready", '.status.conditions[?(@.type=="Ready")].status'),
        printer_column("Reason", '.status.conditions[?(@.type=="Ready")].reason'),
        printer_column("Schedule", ".spec.schedule", priority=1),
        printer_column("Copies", ".status.copies", "integer"),
        printer_column("Last success", ".status.lastSuccessTime", "date"),
        printer_column("Next run", ".status.nextScheduleTime"),
        printer_column("Age", ".metadata.creationTimestamp", "date"),
        printer_column("Message", ".status.message", priority=1),
    ]
    example = {"apiVersion": API_VERSION, "kind": SCHEDULE.kind, "metadata": {"name": "nightly"}, "spec": _EXAMPLE_SPEC}
    status["default"] = {"observedGeneration": -1}
    return ServedKind(crd_names, columns, spec, status, [_NAME_RULE], samples={"full": example})


def schedule_page(kind: ServedKind) -> str:
    spec_rows = (
        [
            link_field(SCHEDULE.kind, path),
            pages.describe_type(node) + ", required" * required,
            pages.describe_field(node),
        ]
        for path, node, required in pages.iter_fields(kind.spec)
        if "properties" not in node or path.endswith("Reference")
        if not path.endswith("Reference.name")
    )
    status_rows = pages.status_rows(kind)
    example = kind.samples["full"]
    sections = {
        "Example": pages.example_section(example, example["metadata"]["name"], SCHEDULE_EXPLANATION),
        "Details": f"- To use this kind, [enable the group](../../operate/install.md#enable-more-kinds) "
        f"`{SCHEDULE_GROUP}`.",
        "Spec": pages.markdown_table(pages.STATUS_TITLES, spec_rows),
        **notes_of(SCHEDULE.kind),
        "Status": pages.markdown_table(pages.STATUS_TITLES, status_rows),
    }
    return pages.kind_page(BANNER, API_VERSION, kind, sections)
