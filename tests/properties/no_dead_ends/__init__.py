"""A search for states from which an object can neither become Active nor be deleted."""
