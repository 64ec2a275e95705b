// Prints what Flux's post-build substitution makes of objects. The tests compare `syntax: Flux` with it.
module fluxsubst

go 1.26.0

require (
	github.com/fluxcd/pkg/envsubst v1.7.0
	sigs.k8s.io/yaml v1.6.0
)

require go.yaml.in/yaml/v2 v2.4.4 // indirect
