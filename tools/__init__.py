"""What builds releases, images, overlays and the site. It is not part of the wheel."""
