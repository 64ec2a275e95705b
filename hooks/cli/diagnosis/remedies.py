"""The advice that only `why` gives."""

from hooks.common.advice import Remedy

ROLL_BACK = Remedy(
    "roll-back",
    "`why` finds that an upgrade is stuck, and the Component has stored an earlier revision.",
    "To go back to revision {revision}",
    "kubectl component rollback {object}",
)
DROP_DEPENDENCY = Remedy(
    "drop-dependency",
    "A Component cannot be deleted, because another Component depends on it.",
    "To let the deletion continue, remove {dependency} from spec.dependencies of {target} in {manifests}",
)
DESCRIBE = Remedy(
    "describe-object",
    "`why` cannot tell in more detail why an object is not ready or is not deleted.",
    "For details",
    "kubectl describe {object}",
)
USE_HEALTH_CHECKS = Remedy(
    "use-health-checks",
    "`why` finds a failed or unready object of another operator, such as a paused Rollout. The Component does not "
    "report that, because it does not wait for the bundled health checks, or has switched them off.",
    "To make the status of {target} show such problems, with spec.bundledHealthChecks",
    "kubectl patch {object} --type=merge -p {patch}",
    edits_spec=True,
)
RESUME_ROLLOUT = Remedy(
    "resume-rollout",
    "A Deployment does not become ready, because somebody has paused its rollout.",
    "To continue",
    "kubectl rollout resume {object}",
)
REPLACE_POD = Remedy(
    "replace-pod",
    "A Pod of a StatefulSet has an outdated template and is not ready, so Kubernetes does not replace it.",
    "To replace {target} and keep its PVCs",
    "kubectl delete {object}",
)
DROP_FINALIZER = Remedy(
    "drop-foreign-finalizer",
    "The finalizer of another controller blocks the deletion of an object.",
    "To remove the finalizer, only if that controller no longer exists and you do not need its cleanup",
    "kubectl patch {object} --type=json -p {patch}",
)
RELEASE_VOLUME = Remedy(
    "release-volume",
    "A PersistentVolumeClaim cannot be deleted, because a finished Pod still uses it. The command deletes that Pod, "
    "or its Job.",
    "To delete the PVC with its data",
    "kubectl delete {object}",
    destroys_data=True,
)
SHOW_REQUESTS = Remedy(
    "show-requests",
    "The cloud has refused a request. It may differ from its published API.",
    "If the spec is right, the cloud may need the setting cloud-overrides. To see the request",
    "kubectl aruba why {object} --show-requests",
)
