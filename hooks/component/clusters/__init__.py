"""In which cluster a Component's objects are, and with whose rights the operator reaches them."""
