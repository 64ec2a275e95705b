"""Step 4 of a pass, acting: carries out the steps, until all is done or something must be waited for."""
