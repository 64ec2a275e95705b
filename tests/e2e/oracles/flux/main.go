// Does what `controller-gen crd output:stdout` does, without compiling its other generators.
// It reads Go sources, so it must run in the folder of this module.
package main

import (
	"log"
	"os"

	_ "github.com/fluxcd/source-controller/api/v1" // keeps the module and its imports in go.mod
	"sigs.k8s.io/controller-tools/pkg/crd"
	"sigs.k8s.io/controller-tools/pkg/genall"
)

func main() {
	var generator genall.Generator = crd.Generator{}
	runtime, err := genall.Generators{&generator}.ForRoots("github.com/fluxcd/source-controller/api/v1")
	if err != nil {
		log.Fatal(err)
	}
	runtime.OutputRules = genall.OutputRules{Default: genall.OutputToStdout}
	if failed := runtime.Run(); failed {
		os.Exit(1)
	}
}
