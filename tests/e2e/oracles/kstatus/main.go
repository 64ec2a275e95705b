// Reads an object a line as JSON, and prints its readiness, "error" or "panic".
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"os"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

func main() {
	in, out := bufio.NewReader(os.Stdin), bufio.NewWriter(os.Stdout)
	defer out.Flush()
	for {
		line, err := in.ReadBytes('\n')
		if err == io.EOF {
			return
		}
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprintln(out, readiness(line))
	}
}

func readiness(line []byte) (answer string) {
	object := map[string]any{}
	if err := json.Unmarshal(line, &object); err != nil {
		log.Fatal(err)
	}
	defer func() {
		if recover() != nil {
			answer = "panic"
		}
	}()
	result, err := status.Compute(&unstructured.Unstructured{Object: object})
	if err != nil {
		return "error"
	}
	return result.Status.String()
}
