"""Takes successive versions of a given chart through their life, with Helm and with `kubectl component`.

It installs the oldest version, upgrades through the others, changes a value, rolls back to the previous version, and
removes the release. `ONLY=redis,harbor` selects histories.

`charts.yaml` lists twenty histories with their origins, versions and values. The charts are not in the repository. If
DIR lacks a listed chart, the command says where it is published, and skips that history unless `ONLY` names it. A
subfolder with another name, other versions or its own values is a history of your own.

    DIR/redis/redis-19.6.4.tgz    archives or chart folders with their subcharts, ordered by the numbers in their names
    DIR/redis/redis-21.2.13.tgz
    DIR/redis/values.yaml         optional: the values of all steps
    DIR/redis/change.yaml         optional: the values that the step "value" adds

After each step, it compares the objects, the Secret values that changed, the Pod starts and the hook runs with their
order. Once a command has failed, it also compares the Component's objects with `helm template`. Where Helm has failed,
the Component gets 45 seconds instead of 3 minutes. `tests/unit/support/test_version_verdicts.py` tests the verdicts
with planted faults. Both runs use the same names, and all that a run leaves is deleted, including CRDs. Outside the
release's Namespace, only objects that `helm template` prints are followed. As with `make install-charts`, no container
runs. `AT_ONCE=4` runs four histories at a time, unless they have an object in common. A chart's `.Capabilities` may
then show the CRDs of another, so repeat a surprising result alone.

- `equal`: Nothing differs, except the tools' own metadata, random values of equal length, generated keys, certificates
  and times, `crds/` after the installation, and the newer schema that a CRD keeps in a rollback.
- `better`: Only Helm fails, changes a Secret value, replaces an object, starts more Pods, or keeps a field that the
  version lacks.
- `justified confirmation`: The command needs `--delete-data` where Helm deletes a volume or a Namespace, and the result
  is then equal.
- `worse`: Any other difference. Even if Helm fails, it is also worse to ask about passwords, change a generated
  password, ID or private key, lose an object, report success with an unsettled workload or a missing restart, or leave
  a release Secret although no Secret or PVC is kept. The command exits with 1.
- `both stop`: Both commands fail, or Helm fails and a deletion hangs on both sides.
- `not comparable`: After an earlier failure, the result matches `helm template` but not Helm's own. Or only Helm cannot
  render the version, or a rollback goes to a version that both sides have refused.
"""
