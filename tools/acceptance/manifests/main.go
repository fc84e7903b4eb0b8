// Command check-manifests reads the files by which other programs run Kontiki, with the code of those programs:
//
//	check-manifests objects FILE      the types of Kubernetes; - is the standard input
//	check-manifests compose FILE      Docker Compose
//	check-manifests dockerfile FILE   BuildKit's parser and linter
//
// It prints what they understand, as JSON. Unknown fields and warnings are errors.
package main

import (
	"encoding/json"
	"fmt"
	"os"
)

func main() {
	commands := map[string]func(path string) (any, error){
		"objects":    checkObjects,
		"compose":    checkCompose,
		"dockerfile": checkDockerfile,
	}
	if len(os.Args) != 3 || commands[os.Args[1]] == nil {
		fail(fmt.Errorf("usage: check-manifests objects|compose|dockerfile PATH"))
	}
	result, err := commands[os.Args[1]](os.Args[2])
	if err != nil {
		fail(err)
	}
	if err := json.NewEncoder(os.Stdout).Encode(result); err != nil {
		fail(err)
	}
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
