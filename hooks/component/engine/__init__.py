"""Applies and prunes the objects of one Component, in the same five steps as the Aruba engine.

The steps are `read`, `observe`, `decide`, `act` and `report`, and each imports only earlier ones. The controllers call
them with the rendered manifests. Start with `act.rollout`.

The objects of a Component can be of any kind and in any Namespace, so they cannot be Metacontroller's children. The
engine therefore writes them itself, and records them in an inventory (inventory §1).

# The inventory

With the inventory, the operator never loses track of an object, and never deletes an object that is not its own. It
has one *record* for each object of a Component. The *owner label* on an object names the Component that manages it. A
*pass* is one reconciliation, and its *caller* is Metacontroller. Comments cite these sections as "inventory §4.1", and
"mc §3.4" is a section of docs/background/metacontroller.md.

## 1. The promise

Owner references cannot cross Namespaces, so a Component lists its objects in `status.inventory`. Three things are
always true:

- Each object that the Component manages has a stored record: in the status, or at first in the release Secret (§3.2).
- The operator deletes only objects with the Component's owner label.
- When the Component is gone, its objects are gone too, unless their delete policy keeps them.

In two cases, the Component stops managing an object on purpose. The object then keeps the owner label, but has no
record:

- The object's manifest was removed, and a delete policy (docs/operate/deletion.md#keep-objects-of-a-component)
  prevented the deletion.
- An upgrade adopted an existing object, and was then rolled back. The rollback leaves that object in the cluster.

## 2. Why this is difficult

Metacontroller stores a status only after the pass (mc §3.4), may call the webhook with an outdated version of the
Component (mc §3.5), and may start a second pass while the first still runs (mc §3.2). A write can also take effect
after the process that sent it has died.

## 3. Before an object is created

### 3.1 Read the Component first

A pass begins with a read of the live Component, and uses only the inventory that it has read.

*Without this rule,* a pass works with an old inventory from the cache. It creates an object whose record was removed
in the meantime.

### 3.2 Store the record first

A pass creates an object only if a record of it is stored. A pass that begins an operation signs the new records into
the release Secret, and continues. If its reply is lost, the next pass copies them into the status before anything else.

If a pass cannot sign, or a new object exists or has a record that is marked for removal (§4.1), the pass only replies
with the records. The next pass follows at once, and writes the objects. `hooks.component.controllers` has all cases.

*Without this rule,* the pass creates the object, its caller dies, and the record is lost with the reply. If a user
then removes the object's manifest, the operator does not know that the object exists, and never deletes it.

### 3.3 Stop when the caller is gone

A pass has a time limit of 22 s. It starts no write in the last 3 s, or after its caller has closed the connection.

*Without this rule,* a pass whose caller is gone could still create an object while a newer pass removes that object's
record.

### 3.4 Create only what does not exist

A create fails if the object exists. The operator then reads the object, and the adoption policy decides whether the
Component may take it over. So if two Components try to create the same object, only one of them becomes its owner.

## 4. Before a record is removed

### 4.1 Keep the record while a create can arrive

If an object is to be deleted, for example because its manifest was removed, the operator marks its record as unneeded,
by writing the current time into the field `since`. In general, the record is removed when two things are true:

- 3 s have passed since then (`SETTLE_TIME`),
- a read that **began** after these 3 s shows that the object does not exist, or no longer has the owner label.

*Without this rule,* a create that was already on its way takes effect after the record is gone. The time of the read
matters too: if the read began earlier, the object can be created while the response to the read is still on its way.

The wait of 3 s guards only against a late create request, so the operator skips the wait when no such request is
possible. This is the usual case. Suppose that a ConfigMap has existed for an hour when its manifest is removed. A pass
sends a create request only for a missing object, so no pass has sent one during that hour. The operator therefore
removes the record as soon as the ConfigMap is deleted. An hour is not required: the operator skips the wait if the
Component has had exactly the same objects, with the same UIDs, since a pass that ended at least 3 s ago.
`late_creates.py` has the proof.

## 5. Before an object is deleted

A pass deletes an object only after it has read the object and has seen the Component's owner label on it. The DELETE
contains the UID and the resourceVersion of that object. If somebody has changed or replaced the object since, the API
server refuses, and the operator decides again for the object as it is now.

`decide_deletion` applies the policies (docs/operate/deletion.md) to one object. It returns the verdict, the data that
would be lost, and whether the deletion waits for a confirmation. `decide_deletions` adds the relations between the
objects, and the other reasons to wait. The previews print the same answer.

An object that has lost the owner label is kept. Only its record is removed.

## 6. Limits

The promise of §1 holds only within these limits:

- A write must take effect, or fail, within 3 s after the process that sent it has died. The API server normally aborts
  the requests of closed connections much earlier.
- When Metacontroller dies, its connections to the webhooks must close. If its whole node disappears, they stay open,
  and a pass can write for up to 19 s more. A new Metacontroller must not start within that time. By default,
  Kubernetes replaces the Pods of a lost node only after 5 minutes.
- After a lost reply, the next pass must be able to read the release Secret and the key that has signed it (§3.2).
- The clocks of two replicas can differ by a second, although both follow the API server's clock. The wait of §4.1 can
  then be 2 s instead of 3 s.
- If a person copies an object with its labels, the copy has the owner label but no record, so the operator does not
  manage it.

## 7. Tests

### 7.1 Exhaustive search

A test tries every order of events in a model (tests/properties/inventory_protocol.py). It checks the promise of §1,
and finds a fault if one of the rules, or the recovery of §3.2, is removed. A second model
(tests/properties/release_protocol.py) checks that two replicas with different renders of one Component both apply only
the manifests in the stored release (`hooks.component.stored.release`).

### 7.2 Campaign

The campaign (docs/contributing/campaigns.md#the-campaign) is a randomised test, which creates and deletes objects
while it injects faults such as crashes of the webhooks. `make campaign OPERATOR=component` runs it for this operator,
and checks the promise of §1 at each write.

## 8. Hooks

A Helm hook must run exactly once, although Kubernetes may delete its Job as soon as the Job has finished. The same
applies to an ordinary Job that is deleted after its run, because it has the annotation `purge-order` or the field
`ttlSecondsAfterFinished`.

`hook_steps.py` has the three rules that guarantee this. A hook's record is kept until the installation, upgrade or
other operation is done. If the hook's Job still exists then, the Job remains in the cluster without a record.

There is one exception to §1: after a takeover from Helm, the Job or Pod of a hook may still exist from Helm's last
run. To run that hook again, the operator deletes the old Job or Pod, although it has no owner label.
"""
