"""Step 4 of a pass, acting: carries out the step, with at most one write to the cloud."""
