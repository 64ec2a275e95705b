"""Histories of several Components in one repository, of which some wait at a gate.

A root with automatic rollback and a short timeout applies shared objects and the applications, directly or through the
Component `team`. The `user` renames shared objects, adds and renames children, moves a volume and a ConfigMap, releases
hotfixes, approves late or in any order, and restores the cluster.

The `judge` requires that no Component fails, that no running application loses an object that it uses, and that the
volume is neither deleted nor listed as lost. A dropped object that nobody uses must not wait. After all approvals, the
cluster must have exactly the objects of the last commit.
"""
