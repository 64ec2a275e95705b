"""Translates Flux's Kustomizations and HelmReleases into Components, for `import`.

Start with the table in `fields`. `translation` applies it to each object, and `switch` decides which objects can be
switched, and in which order. The objects come from a cluster, or from the files of a repository (`repository`).
"""
