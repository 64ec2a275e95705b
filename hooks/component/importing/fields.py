"""What each field in the spec of a Kustomization or a HelmRelease becomes.

The translation, the reference and the messages about unknown fields of a Component follow this table. A test compares
it with Flux's CRDs.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from hooks.component.importing import conversions as to
from hooks.component.importing.conversions import Conversion
from hooks.component.model.flux import HELM_RELEASE, KUSTOMIZATION

_TARGET = "target.{group,version,kind,name,namespace,labelSelector,annotationSelector}"
_PATCHES = f"patches.{{patch,{_TARGET}}}"
_IMAGES = "images.{name,newName,newTag,digest}"
_REFERENCE = "{apiVersion,kind,name,namespace}"
_OF_HELM_CHART = (
    "chart,version,interval,reconcileStrategy,valuesFiles,ignoreMissingValuesFiles,verify.{provider,secretRef.name},"
    f"sourceRef.{_REFERENCE}"
)
_OF_OCI_REPOSITORY = (
    "url,ref.{digest,semver,semverFilter,tag},layerSelector.{mediaType,operation},provider,serviceAccountName,"
    "{secretRef,certSecretRef,proxySecretRef}.name,insecure,ignore,timeout,suspend,"
    "verify.{matchOIDCIdentity.{issuer,subject},trustedRootSecretRef.name}"
)
_CHART_ADVICE = (
    "Name a HelmChart in spec.sourceRef.fluxHelmChart, or an OCIRepository in spec.sourceRef.fluxOciRepository. "
    "For a chart in Git, use spec.sourceRef.fluxGitRepository and spec.path"
)
_INNERMOST_BRACES = re.compile(r"\{([^{}]*)\}")


class FluxField(NamedTuple):
    """One row. Without `convert`, the fields have no equivalent, and `remark` is the note for them."""

    fields: str
    """Their paths, with braces as in a shell."""
    becomes: str = ""
    """The fields of the Component, for the reference."""
    convert: Conversion | None = None
    remark: str = ""
    same: tuple[object, ...] = (False,)
    """The values with which a Component behaves the same, so that no note is needed."""
    blocks: bool = False
    """Without these fields, the Component would have other objects, or would put them elsewhere."""
    advice: str = ""
    """What to tell somebody who writes these fields in a Component, if naming the fields in `becomes` is not enough."""

    @property
    def names(self) -> list[str]:
        """The paths without the parts of a field, such as `sourceRef` for `sourceRef.{kind,name}`."""
        return [pattern.partition(".{")[0] for pattern in self.fields.split()]

    @property
    def paths(self) -> set[str]:
        return {path for pattern in self.fields.split() for path in _expand(pattern)}


def _expand(pattern: str) -> Iterator[str]:
    if found := _INNERMOST_BRACES.search(pattern):
        for choice in found[1].split(","):
            yield from _expand(pattern[: found.start()] + choice + pattern[found.end() :])
    else:
        yield pattern


def _copied(fields: str, *targets: str) -> FluxField:
    return FluxField(fields, " ".join(targets), to.copy(fields.partition(".{")[0], *targets))


def _lacking(fields: str, remark: str, *same: object, blocks: bool = False) -> FluxField:
    return FluxField(fields, remark=remark, same=same or (False,), blocks=blocks)


OF_BOTH = (
    FluxField(
        "suspend",
        "suspend",
        to.suspension,
        "Copied only if it is in the Flux object's manifest, not if it was set by hand",
    ),
    FluxField(
        "serviceAccountName", "serviceAccountName", to.service_account, "If unset, Flux's default account is used"
    ),
    _copied("kubeConfig.secretRef.{name,key}", "kubeConfig.secretRef"),
    _lacking("kubeConfig.configMapRef.{name}", "Use a kubeconfig in a Secret", blocks=True),
    FluxField("dependsOn.{name,namespace}", "dependencies", to.dependencies),
    _lacking("dependsOn.readyExpr", "A dependency must be Ready"),
    _copied("commonMetadata.{labels,annotations}", "postBuild.commonMetadata"),
    _copied("healthCheckExprs.{apiVersion,kind,current,inProgress,failed}", "healthCheckExprs"),
)

OF_KUSTOMIZATION = (
    FluxField(
        f"sourceRef.{_REFERENCE} path",
        "sourceRef path",
        to.folder,
        "An ExternalArtifact that only copies whole folders of one source is replaced by that source",
        advice="Name the source in the field for its kind, such as spec.sourceRef.fluxGitRepository.name",
    ),
    _copied("interval", "requeueInterval", "reapplyInterval"),
    _copied("retryInterval", "retryInterval"),
    _copied("timeout", "timeout"),
    FluxField(
        "prune deletionPolicy",
        "deletePolicy",
        to.pruning,
        "`Orphan` if either field keeps the objects",
        advice="A Component prunes by default, so remove the field. To keep objects, set spec.deletePolicy to Orphan",
    ),
    _copied("targetNamespace", "postBuild.targetNamespace"),
    _copied("components", "postBuild.components"),
    _copied(_PATCHES, "postBuild.patches"),
    _copied(_IMAGES, "postBuild.images"),
    _copied("postBuild.substitute", "postBuild.substitute"),
    FluxField(
        "postBuild.substituteStrategy",
        "postBuild.substitute",
        to.substitution_strategy,
        advice="Variables are substituted if spec.postBuild defines at least one, so remove the field",
    ),
    FluxField(
        "postBuild.substituteFrom.{kind,name,optional}",
        "postBuild.substituteFrom",
        to.data_references("postBuild.substituteFrom"),
        "Each Secret or ConfigMap must exist",
        advice="No entry is optional, so remove the field",
    ),
    FluxField("decryption.{provider,secretRef.name}", "decryption", to.decryption),
    FluxField(f"ignore.{{paths,{_TARGET}}}", "ignoreFields", to.ignored_fields("ignore")),
    _lacking("decryption.serviceAccountName", "Use age or PGP keys", blocks=True),
    _lacking("namePrefix nameSuffix buildMetadata", "Move it into kustomization.yaml", blocks=True),
    _lacking("ignoreMissingComponents", "A missing component is an error"),
    FluxField(
        f"wait healthChecks.{_REFERENCE}",
        "wait",
        to.health_checks,
        "`false` if neither is set. With `healthChecks`, a Component waits for all its objects, and for no others",
        advice="A Component waits for all its own objects by default, so remove the field",
    ),
    _lacking("force", "A change of an immutable field stops the Component"),
)

OF_HELM_RELEASE = (
    FluxField(
        f"chart.{{kind,metadata.{{labels,annotations}},spec.{{{_OF_HELM_CHART},{_OF_OCI_REPOSITORY}}}}}",
        "sourceRef path",
        to.chart_template,
        "The command also prints the HelmChart or the OCIRepository",
        advice=_CHART_ADVICE,
    ),
    FluxField(f"chartRef.{_REFERENCE}", "sourceRef path", to.chart_reference, advice=_CHART_ADVICE),
    FluxField(
        "releaseName targetNamespace storageNamespace",
        "name namespace",
        to.release,
        advice="Use spec.name for the name of the release, and spec.namespace for its Namespace",
    ),
    _copied("interval", "requeueInterval"),
    FluxField("timeout upgrade.timeout", "timeout", to.release_timeout),
    _copied("values", "values"),
    FluxField(
        "valuesFrom.{kind,name,valuesKey,targetPath,optional}",
        "valuesFrom",
        to.data_references("valuesFrom"),
        "Each Secret or ConfigMap must exist",
        advice="An entry has kind, name, key and targetPath, and no entry is optional",
    ),
    FluxField(f"postRenderers.{{kustomize.{{{_PATCHES},{_IMAGES}}}}}", "postBuild", to.post_renderers),
    FluxField(
        "driftDetection.mode",
        "reapplyInterval",
        to.drift_mode,
        "A Component always undoes manual edits, by default once an hour",
    ),
    FluxField(f"driftDetection.ignore.{{paths,{_TARGET}}}", "ignoreFields", to.ignored_fields("driftDetection.ignore")),
    FluxField(
        "{install,upgrade}.crds install.skipCRDs",
        "skipCrds",
        to.crds,
        "Without `skipCrds`, CRDs are created and updated",
    ),
    FluxField(
        "{install,upgrade,rollback,uninstall}.disableHooks",
        "skipHooks",
        to.hooks,
        "Set only if hooks are disabled for upgrades",
    ),
    FluxField(
        "{install,upgrade,rollback}.disableWait", "wait", to.waiting, "`false` only if waiting is disabled for upgrades"
    ),
    FluxField(
        "test.{enable,ignoreFailures,filters.{name,exclude}} {install,upgrade}.remediation.ignoreTestFailures",
        "runTests",
        to.tests,
        "Set only if the HelmRelease runs all tests and does not ignore their failures",
    ),
    FluxField(
        "maxHistory {install,upgrade}.strategy.name {install,upgrade}.strategy.retryInterval "
        "{install,upgrade}.remediation.retries upgrade.remediation.remediateLastFailure",
        "rollback retries retryInterval",
        to.remediation,
    ),
    _lacking("valuesFrom.literal", "The value is read as with --set"),
    _lacking("postRenderStrategy", "Patches also apply to hooks", "combined"),
    _lacking("install.createNamespace", "Missing Namespaces are always created", True),
    _lacking("{install,rollback,test,uninstall}.timeout", "One timeout applies to all operations"),
    _lacking(
        "install.remediation.remediateLastFailure install.replace upgrade.remediation.strategy",
        "A failed release is never uninstalled",
        *(False, "rollback"),
    ),
    _lacking("uninstall.disableWait", "A deletion waits until the objects are gone"),
    _lacking("{install,upgrade,rollback}.disableWaitForJobs", "A Component waits for Jobs, even if spec.wait is false"),
    _lacking("waitStrategy.name", "A Component has its own readiness rules", "poller"),
    _lacking(
        "{install,upgrade}.disableOpenAPIValidation {install,upgrade}.disableSchemaValidation",
        "Values and objects are always validated",
    ),
    _lacking("{install,upgrade}.disableTakeOwnership", "Set spec.adoptionPolicy to Never after the switch"),
    _lacking("{install,upgrade,rollback}.serverSideApply", "Objects are applied server-side", True, "enabled", "auto"),
    _lacking("{upgrade,rollback}.force rollback.recreate", "Use an update policy or a restart policy"),
    _lacking("{upgrade,rollback}.cleanupOnFail", "New objects of a failed upgrade stay until they are pruned"),
    _lacking("upgrade.preserveValues", "Only the values of the Component are used"),
    _lacking("uninstall.deletionPropagation", "Objects are deleted in the background", "background"),
    _lacking(
        "uninstall.keepHistory upgrade.chartNameChangeStrategy persistentClient",
        "A Component has no Helm client and no Helm records",
    ),
)

FIELDS = {KUSTOMIZATION: (*OF_BOTH, *OF_KUSTOMIZATION), HELM_RELEASE: (*OF_BOTH, *OF_HELM_RELEASE)}


def explain_flux_field(path: str) -> str:
    """Returns the end of a message about an unknown field of a Component, which names the equivalent of Flux's field.

    `path` is such as `spec.prune` or `spec.valuesFrom[0].valuesKey`. The text is empty if Flux has no such field.
    """
    if not path.startswith("spec."):
        return ""
    field = re.sub(r"\[\d+\]", "", path.removeprefix("spec."))
    by_kind = {kind.kind: advice for kind, rows in FIELDS.items() if (advice := _advise(field, rows))}
    if len(set(by_kind.values())) > 1:
        sentences = [f"For a {kind}, {advice[0].lower()}{advice[1:]}" for kind, advice in by_kind.items()]
    else:
        sentences = list(set(by_kind.values()))
    return ". ".join([": it is a field of Flux", *sentences]) if sentences else ""


def _advise(field: str, rows: Sequence[FluxField]) -> str:
    """Returns the advice of the field's own row. For a field such as `install`, it names what its parts become."""
    own = next((row for row in rows if field in row.names or field in row.paths), None)
    if own and own.becomes:
        return own.advice or f"Use {_name_fields(own.becomes.split())}"
    parts = [own] if own else [row for row in rows if any(path.startswith(f"{field}.") for path in row.paths)]
    if targets := dict.fromkeys(target for row in parts for target in row.becomes.split()):
        return f"Remove it. Some of its parts correspond to {_name_fields(targets)}"
    if not parts:
        return ""
    return parts[0].remark if parts[0].blocks else f"Remove it. {parts[0].remark}"


def _name_fields(fields: Iterable[str]) -> str:
    *others, last = (f"spec.{field}" for field in fields)
    return f"{', '.join(others)} and {last}" if others else last
