"""Finds what a deletion affects, for the guards in `decide.deletion_guards`. Start with `collect_facts`."""
