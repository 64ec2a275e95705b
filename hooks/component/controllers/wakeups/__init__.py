"""Starts a pass of the Components that a change concerns, with work that does not grow with the number of Components.

For each event of a related object, Metacontroller checks the rules of all Components. So DecoratorControllers report
these objects to the webhook `wake` instead, which changes a label of the right Component. Start with `webhook`,
and see docs/background/component-wakeups.md.

A label is used because a changed annotation starts a revision. Templates do not see these labels. A label that cannot
be written is logged and retried, and fails no pass.

The annotation `decorated` on the CompositeControllers lists the kinds that need no related rule. All other kinds still
get one: those in the setting `watched`, and the sources of Flux without a DecoratorController. A webhook's URL has
Flux's part of this list, because Metacontroller reloads a controller only when its spec changes.
"""
