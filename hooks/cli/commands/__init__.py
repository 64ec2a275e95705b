"""The commands, each in the module with its name. One may run another, but imports none of its inner modules."""
