"""BackupSchedule: creates Backups, Snapshots or DBaaSBackups at the times of a cron expression, and deletes old ones.

It writes only objects, and only reads the cloud. Start with `controller`, which runs a pass: `schedule` reads the
object, `observe` its source and copies, `cloud_copies` the copies without an object, `decide` chooses what to create
and delete, and `report` builds the status. `record` has the tags of a copy, and `rename` the hand-over.

Because a schedule writes only objects, the engine's guarantees hold for each copy. A copy has a label instead of an
owner reference, so that Kubernetes never deletes it together with its schedule.
"""
