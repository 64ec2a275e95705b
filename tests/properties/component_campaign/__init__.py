"""The campaign of the Component operator: `make campaign OPERATOR=component SEEDS=200`.

`seeds` runs one seed with one of the three users and with `chaos`. The three observers check each write. A *dependent*
is an object that a Component applies, and the *inventory* in its status has a *record* for each. A *depender* is a
Component that depends on another. A *container* is a Namespace or CRD, whose deletion takes other objects with it.
"""
