"""Starts a pass of the Components that a change concerns, with work that does not grow with the number of Components.

For each event of a related object, Metacontroller checks the rules of all Components. So DecoratorControllers report
these objects to the webhook `wake` instead, which changes a label of the right Component (design: Wake-ups).
Start with `webhook`.
"""
