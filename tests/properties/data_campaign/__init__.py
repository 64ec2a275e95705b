"""The campaign of what people do with resources that hold data: `make campaign OPERATOR=data`.

`seeds` runs one seed as a series of episodes. An episode is one task of the user, such as a rename, with its checks.
The episodes are in `renames`, `restores` and `removals`. `expectations` says what a removal asks for, and `observer`
compares that with the simulated cloud. Neither uses the engine.

`harness.git` is the user's repository. Each `Entry` in it is a manifest with its resource, and has a *role*, such as
`volume`, that survives renames. A *guard* is an annotation that protects, orphans or suspends. In a *hand-over*, a
renamed object takes over the resource of the old one. A *released* resource stays although its object is deleted.

The operators must destroy or create data only on request, a hand-over may not write to the cloud, and what the user
deleted must be deleted in the end. A database is restored at most once. `data_campaign/expectations.py` states what a
deletion asks for. In some seeds, Flux, Argo CD or Helm has applied the objects, so their data must wait for `confirm`.
"""
