"""A Hypothesis state machine over objects of nine kinds, and its checks. test_lifecycle_machine.py runs it."""
