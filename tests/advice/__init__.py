"""Follows each piece of advice: `harness` says how, and `follow` has the tables of cases."""
