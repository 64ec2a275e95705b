"""Decides how objects pass from one Component (the giver) to another (the taker) without being deleted.

1. A Component shows what its manifests add and drop in its inventory, or in `status.pendingChange` while it cannot
   update the inventory. `progress` reads that from the other Components.
2. The giver keeps a dropped object while another Component asks for it or has its manifest, and for a short time
   while that is unknown (`takers`).
3. The taker adopts what is offered to it (`offers`; start there). The giver then drops its record of the object.
   If the giver has a gate, the taker may need an approval first (`gated_givers`).

`controllers.handover` reads and wakes the other Components, and reports when a dropped Component has handed over.
"""
