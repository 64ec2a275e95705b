"""Decides how the PVCs of a StatefulSet are kept and grown. Start with `stateful_sets`."""
