"""The Component operator: applies manifests to a cluster in waves, corrects drift, and deletes the objects again.

`operator` assembles it for the webhook server. Start with `controllers.reconcile`, which describes one pass.
"""
