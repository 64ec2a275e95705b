// Reads an object and its variables from each line as JSON, and prints the substituted object, or null after an error.
//
// It calls the libraries that fluxcd/pkg/kustomize calls, in the same order. That package itself needs a Kubernetes
// client, which takes minutes to compile.
package main

import (
	"encoding/json"
	"log"
	"os"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"sigs.k8s.io/yaml"
)

type question struct {
	Object    json.RawMessage
	Variables map[string]string
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for in.More() {
		var asked question
		if err := in.Decode(&asked); err != nil {
			log.Fatal(err)
		}
		if err := out.Encode(substitute(asked)); err != nil {
			log.Fatal(err)
		}
	}
}

func substitute(asked question) (object map[string]any) {
	defer func() {
		if recover() != nil {
			object = nil
		}
	}()
	before, err := yaml.JSONToYAML(asked.Object)
	if err != nil {
		log.Fatal(err)
	}
	after, err := envsubst.Eval(string(before), func(name string) (string, bool) {
		value, isSet := asked.Variables[name]
		return strings.ReplaceAll(value, "\n", ""), isSet
	})
	if err != nil {
		return nil
	}
	converted, err := yaml.YAMLToJSON([]byte(after))
	if err != nil || json.Unmarshal(converted, &object) != nil {
		return nil
	}
	return object
}
