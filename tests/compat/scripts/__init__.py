"""Scripts that run with the package `hooks` of either version. They read JSON from stdin, and print JSON.

They must work with both versions, so they name few internal modules, and import nothing from `tests`.
"""
