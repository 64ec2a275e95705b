"""Installs, upgrades and deletes a given chart with a Component, on a real control plane.

It uses the chart's default values. Hook Jobs, hook Pods and objects must match `helm template`. No container runs, so
`stand_ins` replaces what a chart needs from them.
"""
