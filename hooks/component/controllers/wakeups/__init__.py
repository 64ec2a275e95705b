"""Starts a pass of the Components that a change concerns, with work that does not grow with the number of Components.

For each event of a related object, Metacontroller checks the rules of all Components. So DecoratorControllers report
these objects to the webhook `wake` instead, which changes a label of the right Component. Start with `webhook`,
and see docs/background/component-wakeups.md.
"""
