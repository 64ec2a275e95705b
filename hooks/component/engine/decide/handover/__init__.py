"""Decides how objects pass from one Component (the giver) to another (the taker) without being deleted.

1. Each Component publishes in its status what its new manifests add and drop. `progress` reads that from the others.
2. The giver keeps a dropped object as long as another Component may take it (`takers`).
3. The taker adopts what is offered to it, and the giver then forgets the object (`offers`; start there).

`controllers.handover` only reads and wakes the other Components.
"""
