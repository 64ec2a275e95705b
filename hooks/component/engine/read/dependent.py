"""An object that the manifests ask for, after validation."""

from __future__ import annotations

from datetime import timedelta
from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, with_annotations
from hooks.component.model.ignore_rules import Pointer
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.status import Item, ManagedType


class Dependent(NamedTuple):
    """A validated manifest. `body` is what is applied: in its final Namespace, still without owner ID and digest."""

    key: Key
    version: str
    body: Raw
    digest: str
    """Digest of the manifest as the reconcile policy defines it; the live object has it as an annotation."""
    adoption: AdoptionPolicy
    reconcile: ReconcilePolicy
    update: UpdatePolicy
    delete: DeletePolicy
    apply_order: int
    delete_order: int
    purge_order: int | None
    """Wave at whose end the object is deleted again, as soon as it is ready."""
    reapply_interval: timedelta
    managed_types: tuple[ManagedType, ...]
    """The kinds that this object defines: a CustomResourceDefinition one, an APIService a version of a group."""
    corrects_drift: bool = False
    stands_for: str | None = None
    """Our own digest of the manifest, if `digest` is still that of SAP's operator."""
    unmanaged: bool = False
    """The manifest is never applied, and its object is not managed: another Component has it, or it is skipped."""
    is_chart_crd: bool = False
    """The object is a CRD from a chart's folder `crds`. If somebody else has installed it, it is only used."""
    continues_helm: bool = False
    """The Component has taken over from Helm, so a chart's CRD that Helm has installed counts as its own."""
    tracks_result: bool = False
    """The object is a Job or Pod that gets a finalizer, so that nothing removes it before its result is stored."""
    ignored: tuple[Pointer, ...] = ()
    """The fields that keep their live values."""
    create_only: bool = False
    """The object is created if it is missing, but never updated."""
    restarts: bool = False
    """The object is a workload that is restarted when a ConfigMap or Secret of its Pods changes."""
    instructions: tuple[str, ...] = ()
    """The prefixes of the labels and annotations that an update keeps, unless the manifests have set them."""
    needed_for_render: bool = False
    """The object is a StatefulSet that the templates read, and they render differently while it is missing."""
    removed_version: str = ""
    """The `apiVersion` of a stored manifest, if the cluster no longer serves it. `body` then has a served one."""

    @classmethod
    def of_record(cls, item: Item, live: Raw | None) -> Dependent:
        """Returns a stand-in for a preview that renders nothing. The live object replaces the manifest."""
        policies = item.adoptionPolicy, item.reconcilePolicy, item.updatePolicy, item.deletePolicy
        order = item.applyOrder, item.deleteOrder, None
        return cls(item.key, item.version, live or {}, item.digest, *policies, *order, timedelta(), item.managedTypes)

    def in_version(self, resource: ApiResource) -> Dependent:
        """Returns the same fields under another `apiVersion`. The digest is kept, so that this alone is no update.

        Nothing is converted or dropped: all writes are strict, so the API server refuses a field that it lacks there.
        """
        body = {**self.body, "apiVersion": resource.api_version}
        return self._replace(version=resource.version, body=body, removed_version=self.body["apiVersion"])

    def with_annotations(self, annotations: dict[str, str]) -> Dependent:
        """Returns a copy with additional annotations, which do not affect its digest."""
        return self._replace(body=with_annotations(self.body, annotations))
