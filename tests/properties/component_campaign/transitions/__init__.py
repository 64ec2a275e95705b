"""The variant `transitions`: a Component with data is taken over, upgraded, rolled back and deleted.

A seed mixes take-overs, re-creations, rollbacks, lookups, moves, restores, edits of templates and a lost Lease. The
campaign simulates the controllers that create PVCs. The observer knows only the user's requests and the API server's
changes. It checks that a PVC is deleted only at the user's request, that a take-over changes nothing, that passwords
stay, and that everything the user removed is deleted in the end.
"""
