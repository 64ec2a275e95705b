"""Starts a pass of the Components that a change concerns, with work that does not grow with the number of Components.

For each event of a related object, Metacontroller checks the rules of all Components. So DecoratorControllers report
these objects to the webhook `wake` instead, which changes a label of the right Component. Start with `webhook`.

A label is used because a changed annotation starts a revision. Templates do not see these labels. A label that cannot
be written is logged and retried, and fails no pass.

The annotation `decorated` on the CompositeControllers lists the kinds that need no related rule. All other kinds still
get one: those in the setting `watched`, and the sources of Flux without a DecoratorController. A webhook's URL has
Flux's part of this list, because Metacontroller reloads a controller only when its spec changes.

- DecoratorController: `wake`
  What it reports: A change of a Component's Deployment, StatefulSet, DaemonSet or Job, or of a Component that other
  Components depend on
- DecoratorController: `wake-leases`
  What it reports: The deletion of a Component's Deployment, StatefulSet, DaemonSet or Job
- DecoratorController: one for each kind of Flux source
  What it reports: A change of the source

The DecoratorControllers do not change the objects that they report, and add no finalizer to them. If such an object
changes while the webhooks are down, Metacontroller records a `SyncError` Event on the object, and repeats the call
later.

Metacontroller does not report deleted objects. To notice the deletion of a workload, the operator creates an empty
Lease in the workload's Namespace, and makes the workload an owner of the Lease. When the workload is deleted,
Kubernetes removes that owner reference from the Lease, and `wake-leases` reports the update.

The Lease needs a second owner, or Kubernetes would delete it with the workload. The second owner is normally the
Component. An owner reference cannot point into another Namespace, so if the Component is in another Namespace than the
workload, the second owner is the Namespace object `kube-system`.

If the API server refuses to create a Lease, the Component gets the Event `NoLease`, and polls the workload instead.

The work for one change grows with the number of Components only in these cases:

- When an OCIRepository, a Bucket or a HelmChart changes, the operator searches for Components by the source's kind and
  name, but not by its Namespace. So if 100 teams each use their own HelmChart named `app`, a change of one chart makes
  the operator read all 100 Components. Blueprints and GitRepositories do not have this cost.
- On Kubernetes 1.30, the operator lists all Components each time it searches for the Components that use a source.
- When a Component or a Blueprint is deleted, the operator lists all Components that are allowed to refer to it.
"""
