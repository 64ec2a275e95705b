"""Installs folders and charts with the real Flux and Helm, switches each to Components, upgrades it, and goes back.

`switch` has the steps of a case. `generated` makes a case from a seed, and `tolerated` lists the allowed differences.
"""
