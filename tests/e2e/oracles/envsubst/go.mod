// Prints what the envsubst library makes of texts. The tests compare the operator's substitution with it.
module envsubst

go 1.26.0

require github.com/drone/envsubst v1.0.3
