"""Keeps each generated value with the place where it is used, whatever happens to the template that generates it.

The result of a random function follows from a seed. The operator stores each call's seed together with its places
(`calls`). A render with throw-away seeds shows where the calls' results land now (`places`), and `matching` passes the
stored seeds on to the calls with the same places. `keeping` runs these steps. The template then computes everything
else again, so a password stays while the URL around it changes.

A seed follows the field in which its result lands, because the files and the positions of the calls change.

All of this only proposes values. `check` compares the proposal with the stored and the live values, and alone decides
whether it may be applied.
"""
