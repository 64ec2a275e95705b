"""Reconciles the objects of every kind. The server calls it through `controllers`.

Start with `reconcile`: one pass runs the packages `read`, `observe`, `decide`, `act` and `report` in this order.

These rules apply to all steps:

- The author of an object can write its annotations, labels and finalizers. So these never prove that the object may
  affect another team. Only the status, the Namespace, the settings and the tags of another team's resource can prove
  that. Objects within one Namespace trust each other.
- One process holds the API keys of many tenants, so the body of a call must not decide which key is used or what is
  written. Before any write, `act.stale_calls` compares the call with the live objects.
- Metacontroller calls for every change of an object or its relatives, and most passes only wait. A replica may remember
  what saves requests, but no write depends on that memory. Replies are not cached, because that would be a second path
  through the engine.
"""
