"""The advice that only `why` gives."""

from hooks.common.advice import Remedy

ROLL_BACK = Remedy(
    "roll-back", "An upgrade is stuck.", "To go back to revision {revision}", "kubectl component rollback {object}"
)
DROP_DEPENDENCY = Remedy(
    "drop-dependency",
    "A Component blocks a deletion.",
    "To let the deletion continue, remove {dependency} from spec.dependencies of {target} in {manifests}",
)
DESCRIBE = Remedy("describe-object", "No cause is known.", "For details", "kubectl describe {object}")
RESUME_ROLLOUT = Remedy(
    "resume-rollout", "Somebody paused a Deployment.", "To continue", "kubectl rollout resume {object}"
)
REPLACE_POD = Remedy(
    "replace-pod", "A Pod is outdated.", "To replace {target} and keep its PVCs", "kubectl delete {object}"
)
DROP_FINALIZER = Remedy(
    "drop-foreign-finalizer",
    "A finalizer blocks a deletion.",
    "To remove the finalizer, only if that controller no longer exists and you do not need its cleanup",
    "kubectl patch {object} --type=json -p {patch}",
)
RELEASE_VOLUME = Remedy(
    "release-volume",
    "A finished Pod holds a PVC.",
    "To delete the PVC with its data",
    "kubectl delete {object}",
    destroys_data=True,
)
