// Reads a text and its variables a line as JSON, and prints the result, "error" or "panic" as JSON.
package main

import (
	"encoding/json"
	"log"
	"os"

	"github.com/drone/envsubst"
)

type question struct {
	Text      string
	Variables map[string]string
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for in.More() {
		var asked question
		if err := in.Decode(&asked); err != nil {
			log.Fatal(err)
		}
		if err := out.Encode(expand(asked)); err != nil {
			log.Fatal(err)
		}
	}
}

func expand(asked question) (answer [2]string) {
	defer func() {
		if recover() != nil {
			answer = [2]string{"panic", ""}
		}
	}()
	text, err := envsubst.Eval(asked.Text, func(name string) string { return asked.Variables[name] })
	if err != nil {
		return [2]string{"error", ""}
	}
	return [2]string{"text", text}
}
