"""What happens to the objects of one Component, in the same five steps as in the Aruba engine.

The steps are `read`, `observe`, `decide`, `act` and `report`, and each imports only earlier ones.
`hooks.component.controllers.reconcile` calls them, after `sources` has fetched the files and `render` has made objects.
"""
