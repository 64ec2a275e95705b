"""Plays generated charts through generated histories, with the real Helm and with a Component, and compares them.

After each step and reapply, the hook runs, what each hook saw, and the objects must be equal, except as
`comparisons/histories/differences.py` lists. Some seeds kill the webhooks. Repeat one with `FIRST=17 SEEDS=1`. `make
e2e` plays a few seeds.
"""
