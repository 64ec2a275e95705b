"""A search for states from which an object can neither become Active nor be deleted.

The *subject* is the object under test. An *event* is any change of the state besides a pass, not a Kubernetes Event.
"""
