"""Compares the Component operator with Flux, Helm and a plain client, on a real control plane.

Each of these tools is a "side", and what it installs is a "load". `measurement` measures one side, and `comparisons`
has the scenarios.
"""
