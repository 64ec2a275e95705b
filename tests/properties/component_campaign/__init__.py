"""The campaign of the Component operator: `make campaign OPERATOR=component SEEDS=200`.

`seeds` runs one seed with one of the three users and with `chaos`. The three observers check each write. A *dependent*
is an object that a Component applies, and the *inventory* in its status has a *record* for each. A *depender* is a
Component that depends on another. A *container* is a Namespace or CRD, whose deletion takes other objects with it.

Components depend on each other, lose their permissions, and use a cluster that comes and goes. Requests must have the
right cluster, user and order, and a Ready Component must stay Ready in a reapply. In some seeds, the user damages
sources, edits policies, moves a PVC, and loses an API group, or the random key and the release. Nothing kept, foreign
or still wanted may be deleted, and no password may change.
"""
