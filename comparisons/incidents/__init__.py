"""Plays incidents and their remedies on a real control plane, with a Component and with a Flux Kustomization.

A *drill* plays an incident and its remedy: it makes commits, disturbs the cluster, and records what it observes there.
The drills are in `drills`. Each has its own Namespace, and they share a control plane that also runs the quota
controller. Two replicas of the webhooks take the calls in turn. `tests/e2e/test_incidents.py` plays all drills with
Components, as a rotating test of `make e2e`.

`make compare-incidents` also plays each drill with Flux, if `SOURCE_CONTROLLER`, `KUSTOMIZE_CONTROLLER` and
`HELM_CONTROLLER` name the programs. It prints a table of both sides' observations. `ONLY=broken-rename,quota-renamed`
selects drills. Both sides get the same commits and the same timeout, which is 30 seconds unless the drill needs more. A
state that is not reached within three timeouts counts as missed. The Kustomizations have `prune` and `wait`, and retry
every 5 seconds.

The drills in `charts.py` compare a HelmRelease with the Component that `import --flux` makes of it. The HelmRelease has
Flux's recommended production settings, with a retry interval of 10 seconds. In drills about rollbacks, it has one retry
and a rollback instead. A manual edit that a Component names counts as equal to one that Flux restores.

- `equal`: Both sides reach the same states.
- `better`: Components reach all states that Flux reaches, and at least one more.
- `worse`: Flux reaches a state that Components miss. The command exits with 1.
- `not compared`: The drill needs something that a Kustomization lacks, or Flux's programs are not set.
- `drill failed`: One side has not reached a state without which the drill cannot continue. The command exits with 1.

The command also exits with 1 if a Component's result is not the one that the drill expects. Observations in parentheses
do not count for the verdict. They are about our messages, or about what a Component holds back by design: a hotfix
until `spec.wait` is false, a PVC until its deletion is confirmed, and further removals while a custom object is
terminating. No container runs, and NetworkPolicies have no effect, so a drill that needs a failing Pod writes the Pod's
status itself.

To add a drill, write a function that takes a `Run`, and add it to `DRILLS` in its file. `run.py` explains the kinds of
step.
"""
