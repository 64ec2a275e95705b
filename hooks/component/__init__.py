"""The Component operator: brings manifests to a cluster wave by wave, keeps them there, and removes them again."""
