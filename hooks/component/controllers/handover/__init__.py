"""Reads and wakes the other Components of a hand-over. `engine.decide.handover` has the steps and the rules."""
