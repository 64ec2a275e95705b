"""A simulated machine that runs the Pods of a real control plane as processes on loopback, like a kubelet.

`node` runs Pods, `pod` is one of them, `files` are its volumes, `images` maps images to processes, and `network` makes
Services and Pods reachable. No container engine is needed.
"""
