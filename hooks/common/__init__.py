"""What both operators, the server and the commands share. Nothing here imports another package of `hooks`.

Start with `webhook_api` (what Metacontroller sends and expects) and `reconcile` (what every pass needs).
"""
