"""The sections below the table of a kind's spec, for facts that are too long for the description in the CRD."""

_NOTES = {
    "Backup": {
        "spec.type": """
An `Incremental` backup needs all backups back to the last complete `Full` backup, so the operator deletes none of these
while it exists. **The cloud still deletes each backup when its retention ends.**
""",
    },
    "BackupSchedule": {
        "spec.schedule": """
The schedule has the syntax of a Kubernetes CronJob, including the names of days and months, and `?`. If you restrict
both the day of the month and the day of the week, the schedule runs on days that match either field. A step such as
`*/2` counts as a restriction.

The syntax differs from a CronJob in these points:

- The minute must be a single number, and the only macros are `@hourly`, `@daily`, `@weekly` and `@monthly`.
- As the day of the month, `L` is the last day, and `LW` is the last weekday.
- As the day of the week, `7` is Sunday, `5L` is the last Friday of the month, and `5#2` is the second Friday.

A new schedule first runs at its next scheduled time. A run starts even if the previous copy is unfinished. If the
schedule has missed runs, because of an outage, a suspension or a missing source, it runs once to catch up.
""",
        "spec.timeZone": """
Unlike a CronJob, a schedule neither skips nor repeats a run when daylight saving time changes. If the scheduled time is
skipped, the schedule runs right after the skipped hour. If the time occurs twice, the schedule runs only once, unless
its hour is `*`.
""",
        "spec.keep": """
A schedule deletes a complete copy when there are `keep` newer complete copies of the same volume or database. Copies
from [`run-at`](../annotations.md#annotations-for-one-object) count too. If a copy has failed or has not started, the
schedule deletes it after the next run.

**Protecting the source or the Namespace does not stop a schedule from deleting old copies.** To keep a copy, set
`deletion-protection` on the copy itself, or remove its label `arubacloud.com/schedule`. The cloud still deletes a
Backup when its `retentionDays` end.

The schedule also keeps some other old copies, such as a copy that a restore needs, or the copies of a database that was
dropped and created again. These copies are still billed, and `status.message` names them.
""",
        "spec.template": """
The copies are ordinary objects in the schedule's Namespace, and its Backups are always `Full`. Anybody who may create a
schedule can use it to create and delete copies in that Namespace.

| Copy | Name |
|---|---|
| From a scheduled run | The schedule's name and the scheduled time in UTC, as in `nightly-20260702-0030` |
| From `run-at` | The schedule's name, `run` and a hash, as in `nightly-run-3e7ebeb6f` |

If the source's Project is in another Namespace, the copy's name in the cloud also has a prefix, which is a hash of the
schedule's Namespace.

Deleting a schedule keeps its copies, and a later schedule with the same name continues with them. To rename a schedule,
give the new schedule the annotation [`moved-from`](../annotations.md#moved-from).
""",
        "Failed runs": """
A failed run sets the condition `LastRunFailed`, with the reason [`CopyFailed`](../messages.md#copyfailed),
[`Overdue`](../messages.md#overdue) or `KubernetesRefused`. It does not change `Ready`, so a failed backup does not
block a deployment that waits for the schedule.
""",
    },
    "BlockStorage": {
        "spec.snapshotReference and spec.backupReference": """
The new volume gets the copy's `status.sizeGB`, or its own `spec.sizeGB` if that is larger. A Backup has no
`status.sizeGB` if its volume was already gone when the operator first saw the backup. **In that case, set `spec.sizeGB`
yourself.**

If you remove the reference from the manifest, add the volume's real size as `sizeGB`. The manifest then still matches
the volume if you [restore the objects from Git](../../operate/restore.md).
""",
        "Deleting a volume that has copies": """
The deletion waits with the reason `InUse`. **It continues as soon as the last Snapshot or Backup object of the volume
is gone**, unless you [cancel the deletion](../../operate/deletion.md#cancel-a-deletion). Copies that have no object
stop the deletion with [`SnapshotsExist`](../messages.md#snapshotsexist) or
[`BackupsExist`](../messages.md#backupsexist).
""",
    },
    "CloudServer": {
        "spec.resizePolicy and spec.rebuildPolicy": """
These policies allow [the replacement of the server](../../cloud/servers.md#how-a-server-is-replaced). Only an edit of
the spec starts a replacement, and reverting a commit counts as an edit. The operator does not rebuild a server when the
contents of a Secret change, or when a referenced object is renamed with `moved-from`.

The server must have neither `deletion-protection` nor `delete-policy: orphan`, and an adopted server needs
`delete-policy: delete`. Its spec must name everything that is attached to it. Until these and the other checks pass,
the old server keeps running, and the object reports [`ResizeBlocked`](../messages.md#resizeblocked).

| Of the old server | The new server |
|---|---|
| Volumes, networks and addresses | It gets all that the spec names. A replacement deletes no volume and no address. |
| Tags | It gets the tags of the spec, and those that somebody added in Aruba's console. |
| Power state | If the old server was off and the spec has no `powerState`, it starts and is then switched off. |
| ScheduledJobs | They are created again. An adopted job is replaced only if its object has `delete-policy: delete`. |
| Private address | It may get another address. |
| A monthly or yearly billing period | It gets the default period, so prepaid time may be lost. |

> [!WARNING]
> The volumes and the address are free between the deletion of the old server and the creation of the new server. An
> object that waits for one of them may take it, and a waiting VolumeRestore then overwrites the volume.

The annotations `suspend` and `mode: observe` pause a replacement at any step, **even while no server exists**.
""",
        "spec.bootVolumeReference": """
If you rename the boot volume without [`moved-from`](../../cloud/rename.md), and the server has
`rebuildPolicy: Replace`, **the server is rebuilt on a new disk**. If both volumes have the same image or source, the
operator first sets `deletion-protection` on the old volume, unless that volume has the annotation or the setting
`confirm-deletion` is on. Revert the commit to return to the old volume.
""",
        "spec.userData and spec.userDataFrom": """
Write plain text, which the operator encodes in base64. We have not tested this encoding against the real cloud. User
data never appears in a status, a log, an Event or the output of `plan`. If it contains passwords,
[pass it from a Secret](../../cloud/servers.md#pass-user-data-from-a-secret-to-cloud-init).
""",
        "spec.userDataVariables": """
Each entry has either `secretKeyRef` with `name` and `key`, or `elasticIPReference` with `name`. It may also have
`encoding: base64`. Its value
[replaces `${NAME}`](../../cloud/servers.md#put-values-from-secrets-into-user-data), and `$${NAME}` gives the text
`${NAME}`. A server can have 16 variables, and its user data must use each of them.

Without `encoding`, a value may contain only letters, digits and `_+/`, and after its first character also `=.-:@%!^`.
It must not end with a colon. Put the variable in quotes where YAML could take the value for a number or a boolean.
""",
    },
    "ContainerRegistry": {
        "spec.volumeReference": """
We do not know whether the cloud deletes the volume together with the registry. If the volume is protected, adopted or
kept, the deletion of the registry therefore waits for a confirmation. Copy the images elsewhere first.
""",
    },
    "DBaaSRestore": {
        "The result of a restore": """
The cloud's API reports neither the progress nor the result of a database restore. The object becomes Ready when the
cloud has accepted the request, and the DBaaS and the backup are ready again. **Ready does not prove that the data is
back**, so check the data.

If the cloud answers with an error, or the response is lost, the object reports
[`MayHaveRun`](../messages.md#mayhaverun). Deleting a DBaaSRestore deletes no data, and does not stop a running restore.
""",
    },
    "ScheduledJob": {
        "spec.until and spec.at": """
After the last run, the object stays Ready, and the operator does not create the job again.
""",
    },
    "SecurityRule": {
        "Changing a rule": """
The operator [creates the new rule, and then deletes the old rule](../../cloud/networks.md#change-a-firewall-rule).
But the
cloud may refuse the new rule while the old rule has the same name, or the same direction, protocol and port. If the
cloud keeps reporting such a conflict, the operator deletes the old rule after two minutes. It waits five minutes if
only the text of the error suggests a duplicate.

**The traffic is then blocked until the cloud accepts the new rule.** If the real cause was something else, such as an
invalid port, correct or revert the edit.
""",
    },
}


def notes_of(kind: str) -> dict[str, str]:
    """Returns the Markdown below each heading. A heading that names a field needs a link in `page_guidance`."""
    return {title: text.strip() for title, text in _NOTES.get(kind, {}).items()}
