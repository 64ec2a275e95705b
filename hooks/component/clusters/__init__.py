"""Decides in which cluster a Component's objects are, and with whose permissions the operator reaches them.

The controllers call it at the start of each pass. Start with `target`.
"""
