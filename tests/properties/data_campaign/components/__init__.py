"""The data campaign with its objects inside one or two Components: `make campaign OPERATOR=together`.

The observer, the stacks and the renames are those of the variant `data`. `harness` turns each commit into new
Blueprints. The other episodes are in `upgrades`, `rollbacks` and `removals`, and `expectations` says what a removal
asks for.

Annotations that were set by hand must survive, a rollback must finish without deleting anything, and a deletion must
either finish or delete nothing.
"""
