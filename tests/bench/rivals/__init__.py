"""The Component operator beside Flux, Helm and a plain client, on a real control plane.

`loads` has what they install, `stage` where they do it, and `sides` who does it. `life` measures one side, and
`races` compares the sides.
"""
