"""Finds the objects that get another text than a Secret has.

A `targetPath` and a variable read a value as syntax, as they do in Flux, and a random password can contain any syntax.
So `target_paths` and `variables` compare what arrives with the Secret's value, and `arrival` names the differences that
are safe. Values from ConfigMaps are written by people, who use that syntax on purpose, so they are not compared.
"""
