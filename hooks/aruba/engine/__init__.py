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
"""
