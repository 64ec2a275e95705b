"""The variant `releases`: edits of templates with passwords, blocked upgrades, and restores into a new cluster."""
