"""Reconciles the objects of every kind. The server calls it through `controllers`.

Start with `reconcile`: one pass runs the packages `read`, `observe`, `decide`, `act` and `report` in this order.

These rules apply to all steps:

- Admission policies decide who may refer to another Namespace's object, adopt, name a tenant, or write the operator's
  records (`hooks.aruba.manifests.access`). The engine acts on what the API server has accepted. Records can still be
  copied or restored with a manifest, so the status and the tags of a resource count for more than they do.
- One process holds the API keys of many tenants, so the body of a call must not decide which key is used or what is
  written. Before any write, `act.stale_calls` compares the call with the live objects.
- Metacontroller calls for every change of an object or its relatives, and most passes only wait. A replica may remember
  what saves requests, but no write depends on that memory. Replies are not cached, because that would be a second path
  through the engine.

# The create protocol

With this protocol, the operator creates each cloud resource at most once and never loses it. Comments cite its
sections as "protocol §7.2". Annotations and labels are written without their prefix `arubacloud.com/`.

An *object* is a Kubernetes object, and its *resource* is what it manages in the cloud. A *pass* is one reconciliation
of an object: Metacontroller calls the operator's webhook, and writes the reply to the object's status. The citations
"mc" and "go" refer to the pages on Metacontroller (docs/background/metacontroller.md) and the Go operator
(docs/background/go-operator.md).

## 1. The problem

A duplicate server is billed twice, and a server without an object is billed until somebody notices. The Aruba API has
no idempotency key, and promises no unique names. Metacontroller may call the webhook twice, or with an outdated
version of the object. The status cannot record that a create is about to be sent, because Metacontroller stores the
status only after the pass (mc §3.4).

The operator therefore tags each resource that it creates, and records each attempt in an annotation before it sends
the request. After a lost response, it may have to wait for up to a minute. The protocol protects each object on its
own: two objects that ask for the same name at the same time may each get a resource.

This text uses three more terms:

- The *mark* is the annotation `create-pending`. It holds the time of the last create request, or `none`.
- A write is *fenced* if the API server accepts it only for the version of the object that the pass has seen (§4.3).
- A *reading* is the result of a GET or of a listing in the cloud.

## 2. One pass

A pass makes at most one write to the cloud. Before it writes, it compares the call with the live objects
(SECURITY.md#the-webhooks), and replies with the HTTP status 429 if they differ. After a 429, Metacontroller keeps the
stored status and calls again (mc §2.6). A normal reply would overwrite a newer status, and that write would start
another pass with outdated data. Each reply says when the next pass is due.

## 3. Identity

A resource that the operator creates carries an owner tag: `k8s-` and 16 characters derived from the object's UID. The
tag is ignored when the operator compares the resource with the spec. If somebody has removed the tag, the next PUT
adds it again.

The operator looks for a resource by the annotation `created-id`, then by `status.resourceID`, then by the annotation
`resource-id` (§10), and finally by the tag in a listing. `created-id` comes before the status, because restoring a
backup can replace the status with an older one.

The tag alone is no proof of ownership, because people copy resources with their tags, and anybody can compute a tag
from a UID. The tag is not required either, because the cloud drops the tags of some kinds. `ownership_of` decides as
follows:

- Situation: The resource has the ID that the object has recorded. If the resource has only the owner tag of another
  object, this case applies only if this object has adopted the resource (§10).
  Whose resource it is: this object's
- Situation: The response to the last create request was lost. The resource has the tag and the name, and is not older
  than that request.
  Whose resource it is: this object's
- Situation: The response was lost, and the resource has no tag. But its name, its creation time and all its values
  match the request. This case applies only to kinds whose resource is replaced after an edit (§16), such as
  SecurityRule. These kinds hold no data, so a wrong match loses no data.
  Whose resource it is: this object's, unless another object claims it
- Situation: The resource has the tag and the name, but the object has recorded another ID, or has sent no request.
  Whose resource it is: unproven
- Situation: The response was lost. The resource has the name and is not older than the request, but it has lost its
  tag.
  Whose resource it is: unproven
- Situation: The response to the last create request had the resource's ID, but another name and no tag.
  Whose resource it is: unproven
- Situation: Any other situation
  Whose resource it is: another object's, or nobody's

The cloud's clock may differ from the cluster's, so these comparisons of times have a tolerance of one window (§6).

An *unproven* resource may belong to the object, but nothing proves it. Such a resource is never used, changed or
deleted, and no other resource is created in its place. The object reports `Ambiguous`. It also reports `Ambiguous` if
several resources match.

Before a change or a deletion, the operator reads the resource again and checks its ownership. If the resource lacks
the tag of the object's own UID, the operator also lists the other objects of the kind from the API server, and checks
that none of them has recorded the resource. `spec.tags` cannot contain owner tags.

## 4. Records on the object

### 4.1 Annotations

The values of most annotations that the operator writes
(docs/reference/annotations.md#annotations-and-labels-that-the-operator-writes), such as the mark, end with the
object's UID. The operator ignores them on an object with another UID, so an object that is created from a copied
manifest counts as new.

### 4.2 Claim and intent

**Claim.** Most objects have an *owner* that contains them, as a VPC contains a Subnet. The first pass that sees the
object's owner records that owner on the object (go §2.5). It does so even before it validates the spec, so that a
cascading deletion finds every child.

**Intent.** Once all objects that the spec refers to are Active, a pass records that it intends to create the resource.
It writes the annotations `create-pending: none` and `resource-tenant` (§11), and reports the phase `Creating` with the
reason `ShallSynchronize`. From then on, a missing mark means that the metadata was replaced, not that the object is
new.

### 4.3 Fenced PATCH

These records are written by a merge patch with `metadata.uid` and `metadata.resourceVersion` as they were in the
webhook call. If the object has changed since (hooks/kube/responses.py), the API server refuses the patch, and the pass
only replies 429.

## 5. Fence

To create a resource, the operator does the following in one pass:

1. It prepares everything that can take time: the request body, an access token and a slot in the rate limit.
2. It sets `create-pending` to the present time, together with `resource-tenant` and `resource-path`, in one fenced
   PATCH. This PATCH is called the *fence*. If several passes have seen the same version of the object, only one of
   them succeeds.
3. It compares the object that the PATCH returned with the object from which it built the body. UID and spec must be
   the same, and there must be no deletionTimestamp.
4. It sends the POST within 5 s of the fence. If the POST is delayed for longer, it is not sent at all.

If step 3 or 4 fails, nothing was sent. The pass sets the mark to `none`, followed by the current time, and replies
429. That PATCH is fenced by the version that step 2 returned.

If the POST was sent, its result decides what happens to the mark. A PATCH that resets the mark is fenced in the same
way.

- Result of the POST: success with an ID, and the response shows no name, source or owner tag that contradicts the
  request
  Mark: is kept
  Next step: record the ID in `created-id` and report it
- Result of the POST: any other success
  Mark: is kept
  Next step: the response proves nothing: record any ID in `unproven-id`, and search as in §6
- Result of the POST: no connection, 429, or a 4xx that names the faulty fields
  Mark: becomes `none`, followed by the current time
  Next step: report the failure, and try again after a pause
- Result of the POST: any other 4xx from the API itself, except 408
  Mark: becomes `none`, followed by a time 15 s from now
  Next step: report the failure, and try again after a pause of at least 15 s
- Result of the POST: anything else: 408, 5xx, a gateway's error page, timeout, lost connection
  Mark: is kept
  Next step: the outcome is unknown: wait as in §6

A refusal does not prove that nothing was created: a gateway may send a successful request a second time, and return
the error with which the API refuses the second request. So before the operator tries again or finishes a deletion, it
needs a reading that began after the refusal. If the refusal names no field, the reading must begin at least 15 s
later, which is a quarter of the window (§6).

A create request is never repeated in the same pass, not even after a 401.

## 6. Window

A new resource may take some time to appear in the cloud's listings. So for a period after each attempt, a missing
resource proves nothing. This period is the *window*, and the setting `propagation-window` gives its length, 60 s by
default. The window must be longer than the sum of four times: the 5 s for sending the request, the longest POST, the
longest delay of a listing, and 5 s of difference between clocks.

The operator measures the age of the mark with the API server's `Date` header, so all replicas agree.

- Mark: missing, no intent so far
  Meaning: new object
  What the operator does: writes the intent (§4.2)
- Mark: `none`
  Meaning: nothing was tried
  What the operator does: checks that no resource exists (§7), then creates
- Mark: `none` and a time
  Meaning: the last attempt was refused, or was never sent
  What the operator does: checks that no resource exists, with a reading that began after that time, then creates
- Mark: younger than the window
  Meaning: an attempt may still succeed
  What the operator does: searches for the tag, first after 2 s and then at growing intervals; never creates
- Mark: older than the window
  Meaning: the attempt is over
  What the operator does: checks that no resource exists (§7), then creates again with a new fence
- Mark: missing although the intent was recorded, or a time in the future
  Meaning: the mark was lost, for example through `kubectl replace`
  What the operator does: writes the mark with the present time and waits a whole window

If the status says that a create is under way and shows no ID, a mark with the value `none` also counts as lost. If the
status has an ID and the mark is lost, the window starts at the end of the phase `Creating`.

**During the first 30 s after an attempt, a pass that finds no resource replies 429.** An earlier pass may still put
the ID into the status, and a 200 would overwrite that status without the ID. After 30 s, which is the timeout of the
hook, no earlier pass can still deliver an ID. From then on, the reply is 200 with the reason `CreateOutcomeUnknown`.

The webhook `finalize`, which handles a deletion, follows the same rules: it does not remove the finalizer while a
create may still succeed. A replica also replies 429 if it is still running another pass for the same object.

## 7. Presence and absence

Any reading of the cloud can prove that a resource exists. Only the readings in this section can prove that a resource
does not exist.

### 7.1 Absence in a listing

If the object has no ID yet, the operator searches a listing for the resource. A listing without the resource proves
absence only if the listing is recent enough:

- Mark: `none`
  The listing must have started: after the current phase began, and at most 60 s ago
- Mark: older than the window
  The listing must have started: after the window ended, after the current phase began, and at most 60 s ago
- Mark: younger than the window, or lost
  The listing must have started: no listing proves absence

The listing must also be complete (hooks/aruba/cloud/paging.py). Resources can move between pages, so a listing of
several pages proves absence only if two readings in a row return the same IDs.

### 7.2 Absence of a known ID

Only a GET by ID proves that a known resource is gone. The response must be a 404 in the API's own format, or show the
state `Deleted`. A 404 from a gateway in front of the API proves nothing.

If the ID comes from the response to a POST and no reading has shown the resource yet, the resource may still appear.
The operator repeats the GET until the phase times out (§12.2). Then the object reports `Failed`. The operator sends
another create request only if the policy `on-external-delete` is `recreate`.

If a known resource is gone although this operator has not deleted it, the operator also checks the listing. If the
listing has another resource with the object's tag and name, that resource is unproven (§3), and nothing is created.

### 7.3 The project must answer

A misconfigured gateway or a wrong API key can return 404 for everything. So the operator checks the project
(hooks/aruba/cloud/project_visibility.py) if a known resource is missing, or if the listing after an attempt is empty:

- The resource counts as absent if the project exists. A single service can also return 404 for everything, so the
  operator also reads the project's own list of its resources. If that list contradicts the service, the resource does
  not count as absent.
- While the parent resource is busy or suspended, the resource never counts as absent.
- If no project is visible at all, the operator creates nothing and keeps the ID. A deletion still finishes, after
  twice the length of the window.

`not_found.py` has the remaining cases.

If the API key now belongs to another account, it cannot see the resource. The resource then never counts as absent,
however long that lasts. To notice this case, the operator records which API key it has used, in two places.
`status.account` identifies the key that last showed the resource. The annotation `resource-account` identifies the key
with which the create request was sent.

## 8. Shared reads

Passes with the same API key share their readings (hooks/aruba/cloud/listing_cache.py). The next pass may run in
another replica, so the operator computes how recent a reading must be (hooks/aruba/engine/observe/lookup/freshness.py)
from the object, not from memory. A change that is under way is polled on a schedule
(hooks/common/reconcile/requeue.py) that counts from the start of the object's phase. If no change is under way, the
resource is read about once in the interval that the setting `listing-age` gives.

### 8.1 Failed reads

One replica may fail to read the cloud while another succeeds. Each status write starts a pass in any replica, so the
two would overwrite each other without end. One rule (hooks/aruba/engine/read/failed_reads.py) prevents that for cloud
objects and BackupSchedules. It uses only the condition `CloudUnreadable` and its time:

- Stored condition: absent, or False for longer
  The read fails: The condition becomes True. The rest of the status is kept.
  The read succeeds: The condition is kept.
- Stored condition: True for less than 15 seconds
  The read fails: The status is kept, and the next pass follows after 2 seconds.
  The read succeeds: The condition becomes False.
- Stored condition: True for longer
  The read fails: The status shows the failure.
  The read succeeds: The condition becomes False.
- Stored condition: False for less than 15 seconds, or no read has become due since
  The read fails: The status is kept.
  The read succeeds: The condition is kept.

While a failure is stored, a pass uses only readings that started after it, and checks that its call is not stale. A
failure shows at once if a person waits for a response, or if the status must record a step or a blocked deletion.

## 9. Deletion

### 9.1 Children and users

An owner, also called a *parent*, is deleted after its children. An object is a *child* if it has the label that
records this owner (§4.2) **and** its spec names the owner. A *user* refers to an object without being its child, as a
server refers to a volume.

1. Before it deletes the first child, the operator applies the rules of §9.4, and waits until no object outside the
   parent uses anything inside it.
2. The operator deletes the children in Kubernetes, with their UID as a precondition. A child waits while a sibling of
   another kind may use it, so servers are deleted first. A KMS is deleted last.
3. The parent's own DELETE follows when no child and no user is left.

The deletion of an object waits while the spec of another object names it. If that reference is removed from the spec,
the deletion still waits until the two resources are detached in the cloud. An object that is being deleted is not
attached to anything new.

### 9.2 The DELETE call

The operator sends a DELETE only after a live read of the object shows that it has a deletionTimestamp, and that its
UID and content are the same as in the webhook call. A resource that is changing state is deleted when the change is
over, or after the phase timeout.

Neither a 404 nor a refusal of the DELETE shows whether the resource still exists, so later reads
(hooks/aruba/engine/act/delete.py) must confirm the result. When the resource is proven gone, the pass reports `phase:
Deleted` with `finalized: false`. The next pass replies `finalized: true` without reading the cloud.

### 9.3 Release without deletion

In these cases, the operator lets Metacontroller remove the finalizer, and keeps the resource:

- `finalize` is called without a deletionTimestamp, because the object's labels have stopped matching the controller's
  selector (mc §3.7).
- The CRD is being deleted (docs/operate/uninstall.md#aruba-operator-keep-only-the-cloud-resources).
- The object's `delete-policy` is `orphan`.
- The resource carries another object's tag, or nothing proves that the operator created it (§10).

### 9.4 What may be destroyed

Each pass that could delete something reads the facts live (hooks/aruba/engine/observe/deletion/collect_facts.py): the
owners and their policies, the descendants and their users, other objects that ask to adopt the resource, and related
cloud resources that no object manages. If one of these facts cannot be read, nothing is deleted.

Each rule that protects data (docs/operate/deletion.md#protect-a-resource-prevent_destroy-in-terraform) can stop a
deletion in one of three ways. It can give the object `delete-policy: orphan`, block the deletion, or delay it. If
several rules apply, `orphan` wins over a block, and a block wins over a delay.

### 9.5 Objects that are deleted together

Only the pass of an owner checks all objects below that owner. So a child that is deleted together with an owner
(docs/operate/deletion.md#find-out-why-a-deletion-waits) waits for the result of that check. `deleted_together.py` has
the rules.

### 9.6 Leftovers

When the resource is gone, the operator searches for the helper resources that the cloud created for it
(docs/operate/deletion.md#what-the-cloud-leaves-behind). The proof of ownership
(hooks/aruba/engine/observe/deletion/leftovers.py) is in the cloud: for example, a helper subnet has the owner tag as
its name. So a restart of the operator does not lose the proof.

## 10. Origin and adoption

The *origin* of a resource says how the object got it: by creating it, by taking it over from the Go operator, or by
adopting an existing resource. The origin decides whether the resource is deleted with its object. The origin must be
proven, and the status alone is no proof.

- `status.origin`: `Created`
  Proof: the object's owner tag on the resource, or a mark with the time of an attempt
  Default when the object is deleted: delete
- `status.origin`: `TakenOver`
  Proof: the Go operator's finalizer on the object
  Default when the object is deleted: delete
- `status.origin`: `Adopted`
  Proof: none of these
  Default when the object is deleted: keep

If the API refuses a create request with 409 (Conflict), that never leads to adoption
(docs/cloud/import.md#adopt-a-single-resource). Objects of the Go operator
(docs/cloud/from-go-operator.md#what-happens-to-existing-objects) have their own rules.

Before an object adopts a resource, it records that intention in an annotation (hooks/aruba/engine/act/adopt.py), and
then checks the other objects of its kind. So two objects never adopt the same resource.

**Copies and backups.** If the operator's annotations on an object end with another UID, the manifest was copied from
another object. The object's own annotation `adoption-policy` was then copied too, so it does not count. Such an object
adopts nothing until the `adoption-policy` of the Namespace or of the settings allows it. The adoption preserves the
origin (docs/operate/restore.md#check-the-result).

## 11. Tenant and status

A *tenant* is an Aruba account with its own API key. Once a resource exists or may exist, all calls about it use the
tenant in the annotation `resource-tenant`, even if the spec now names another tenant. Another tenant's credentials
cannot see the resource, so their 404 would not mean that the resource is gone. Likewise, the calls use the API path in
the annotation `resource-path`, even if the references in the spec were edited.

A status may be outdated, so the operator relies on few of its fields (hooks/aruba/engine/read/status.py). The status
is never the only link between an object and its resource: the owner tag or the annotation `resource-id` also connects
them. An error never removes an ID from the status.

## 12. What the status shows

### 12.1 Phases and conditions

Each phase (docs/reference/phases.md) that the object has been in has a condition of the same name. Exactly one of them
is `True`. Its message has the Go operator's format (go §2.1), and its reason is one of these:

- Reason: `ShallSynchronize`
  When: the intent is recorded; no request was sent
- Reason: `Synchronizing`
  When: a request was sent; its effect is not confirmed
- Reason: `Synchronized`
  When: the cloud confirms the state; in the phase `Failed`, the cloud itself reports that the resource has failed
- Reason: `Failed`
  When: the phase timed out, or the API refused for another reason than the request's content
- Reason: `ValidationFailed`
  When: the API refused the request's content
- Reason: `IntentionValidationFailed`
  When: the spec is invalid or contradicts its references; found before any request
- Reason: `PostValidationFailed`
  When: the cloud shows the resource in another parent, such as a project or VPC, than the one in which it was created

After an edit, `Ready` carries the new generation at once. `Ready` is `Unknown` if the cloud cannot be read, or if the
cloud reports a state that the operator does not know. An unknown state counts as a change that is under way.

If the spec of an existing resource becomes invalid, the reason appears in the condition `Active`. The operator still
reads the resource.

### 12.2 Timeout and recovery

`Creating`, `Provisioning`, `WaitingCondition`, `Updating` and `Deleting` time out after 10 minutes without progress.
Progress means that the cloud reports a new state, or that one of the object's children has been deleted. Slow kinds
declare a `max_job_duration`. For that long after the phase begins, it also counts as progress if the cloud is still
working on the resource. After the timeout, the object shows `Failed`, but the operator continues to read and act.

### 12.3 Stable output

Each change of the status starts another pass (mc §3.4), so a pass that finds nothing new must return an identical
status. Messages therefore contain no counters and no remaining times. `status.py` says how long an earlier message is
kept.

## 13. Failures

One classifier (hooks/aruba/cloud/errors.py) turns each response into a class (hooks/aruba/model/failure.py).
`failures.py` defines, for each class, the reason in the condition `Ready` and the longest pause before a retry.

An error does not tell reliably whether its cause is temporary, so a refused request is retried
(docs/reference/phases.md#retries). `Retry-After` is always respected.

## 14. Spec and cloud values

- The CRD schemas accept every value that the Go operator's schemas accept, and do not require `spec`. Stricter rules
  run in the webhook. A stored object therefore stays valid and can always be updated and deleted.
- CEL rules (hooks/aruba/manifests/cel_rules.py) protect fields that the operator does not change, once
  `status.resourceID` is set. Only the tenant of a Project is fixed from the start.
- A value that the cloud does not show (hooks/aruba/engine/observe/differences/hidden_fields.py) is unknown. The
  operator sends it after an edit of the spec, but cannot check it for drift.
- An accepted request proves nothing. An address or a volume must also be in use
  (hooks/aruba/engine/observe/differences/use.py) before its user is Ready, or the status shows the address.
- Some fields (hooks/aruba/engine/observe/differences/edits.py) change only after an edit, and never to correct drift.
  Each has a request of its own. If the cloud accepts that request without applying it, the operator does not repeat
  it.
- Lists are compared as sets, and references are compared by ID. Names that the platform defines are compared without
  regard to case.

## 15. Tests

### 15.1 Exhaustive search

A test visits every state of a model (tests/properties/create_protocol.py) within fixed bounds, with the operator's
real decision code. If any rule of the protocol is removed, this search must find a fault.

### 15.2 Scenarios

The tests in `tests/aruba/kinds` and `tests/aruba` cover each step and each class of failure.

## 16. Replacement

The operator does not change some fields in place. If a kind lists such a field in its declaration `Replace`, an edit
of the field replaces the resource.

The operator records the old resource (hooks/aruba/model/replaced.py) on the object, and creates the new resource with
the usual protocol. When the new resource is ready, the operator deletes the old resource
(hooks/aruba/engine/act/delete_replaced.py).

The cloud may refuse the new resource because the old resource still exists. The operator then tries the least harmful
step first (hooks/aruba/engine/act/refused_replacement.py):

1. If the edit was reverted, the operator keeps the old resource.
2. Otherwise, if the refusal may be about the name, it tries to rename the old resource.
3. As a last resort, it deletes the old resource before the new resource exists. This requires that the old resource
   has a name or other unique values that the new resource needs, and that the refusals name no other field. The
   operator waits two minutes if the cloud calls the request invalid or a conflict. If only the text of the refusals
   suggests a duplicate, it waits five minutes.

A SecurityRule is also replaced if an edit moves it to another security group. The object keeps the owner label of its
former group until the old rule is deleted. If the former group is deleted meanwhile, its deletion waits for the old
rule, and does not delete the SecurityRule object.

If a server exchanges one group for another, it waits until the rules that name the new group are in effect. A replaced
rule in turn stays while a server is in its former group and waits for the new group.

Some lists, such as node pools, identify their items by a key. The operator adds new items before it removes old items.
It sends the `PUT` that removes items only after a read has shown that the resource is ready and has all items of the
spec.

### 16.1 Resizing

A resize replaces a server with a new server that has the same boot volume. A boot volume serves only one server at a
time, so the operator deletes the old server first. A kind declares this with `Resize`. The resize
(hooks/aruba/engine/act/resize.py) is recorded in the status and in an annotation before the DELETE. Once the server is
proven gone, the new server is created with the usual protocol. A rebuild is the same replacement, started by an edit
that differs from what the server was built from (hooks/aruba/engine/observe/replacement/rebuild.py). The annotation is
also the claim with which the servers of a project take turns (hooks/aruba/engine/observe/replacement/turns.py).

### 16.2 Exchanges

Two servers that swap addresses would wait for each other, because a server normally keeps its old address until it has
the new address. So an object that finds itself in such a circle (hooks/aruba/engine/observe/replacement/exchanges.py)
first detaches the resource that its spec no longer names.

## 17. Identity by name

A database, a database user and a grant have no ID and no tags. Their name is unique below their parent, so no
duplicate is possible. The risk is that the operator takes, and later deletes, a resource that a person created.

For a kind that is declared `ByName`, the operator therefore makes an ID from the name and the creation date
(hooks/aruba/model/by_name.py), and checks which resource has that name
(hooks/aruba/engine/observe/preflight/name_checks.py) right before each request. If the response to a create was lost,
and the operator then finds a resource that holds data, the resource counts as `Adopted`. A person may have created the
resource at the same time, so it is kept by default when its object is deleted.

A resource that is older than the lost request cannot come from it, so the object reports `AlreadyExists`. The operator
takes the resource's parent only from the references and the status, because no tag could reveal a wrong annotation.

The API has no conditional requests. So the operator cannot notice that a person replaces a resource between the last
read and the DELETE, or between the POST and the first read. If the cloud omits `creationDate`, the operator notices no
replacement at all.

An exhaustive search (tests/properties/name_protocol.py) finds a fault if any of the rules in `by_name.py` and
`name_checks.py` is removed.

## 18. Creates that overwrite

A restore overwrites its target, so a repeated restore would destroy what was written since the first restore. Such a
kind therefore marks the reference to its target with `Overwrites`. The create request then needs the annotation
`allow-restore` as the target's consent (docs/cloud/backups.md#overwrite-a-volume-with-a-backup). The operator marks
the consent as used (hooks/aruba/engine/observe/preflight/overwrite_consent.py) before it sends the request. It repeats
the request only if the request was never sent, or if the API clearly refused it.

Some requests, such as the restore of a database, leave nothing in the cloud that the operator could look up. Their
kinds declare an `Invocation`. No lookup can show that such a request had no effect, so the operator never repeats it
after an error response.

One gap remains. Suppose that a snapshot of etcd is taken after the consent was given, but before the request is sent.
If the cluster is later restored from that snapshot, and the cloud has no record of the request, the operator sends the
request again.

## 19. The tag in the name

A KMSKey and a KMIP have an ID but no tags, and their names need not be unique. These kinds declare `TagInName`: the
create request appends the owner tag to the name, and the API client turns that suffix back into a tag when it reads
the resource. So §3 to §10 apply, except that the cloud shows no creation date for a key. An adopted key keeps its
name. If a KMS contains a key that no object manages, the KMS is not deleted, whatever its delete policy is.

## 20. Hand-over

In a rename, the new object names the old object in its annotation `moved-from`, and takes over the old object's
resource. Each pass of the new object reads the old object live, until the new object's status records either the
resource's ID or a resource that is being replaced (§16).

Before the new object records the resource, it writes the annotation `handed-over` to the old object with a fenced
PATCH. From then on, the operator sends no request to the cloud for the old object. `hand_over.py` has the steps.

Until the old object has that annotation, the rules of §9.4 block its deletion.

Other objects may still refer to the old name. So the new object also has a *label* `moved-from`, whose value is a
digest of the old name. If a referenced object is missing or has handed over its resource, the operator follows this
label to the new object.

To undo a rename, the old object gets an annotation `moved-from` that names the new object. It then takes its resource
back by the same steps. The old object may also still have a `moved-from` from an earlier rename, which must not count.
To tell the two cases apart, the operator stops updating the old object's label `moved-from` after a hand-over. If the
annotation still matches that label, the annotation is from the earlier rename, and is ignored.
"""
