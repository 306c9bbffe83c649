package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The client exports no list of its errors, so this test reads them from its source.
func TestTheListOfErrorsIsTheClients(t *testing.T) {
	directory, err := exec.Command("go", "list", "-f", "{{.Dir}}", "go.etcd.io/etcd/api/v3/v3rpc/rpctypes").Output()
	if err != nil {
		t.Fatal(err)
	}
	source := filepath.Join(strings.TrimSpace(string(directory)), "error.go")
	known := errorsIn(t, source, `status\.Error\(codes\.(\w+), "(.*)"\)`)
	listed := errorsIn(t, "../etcd-errors.txt", `(?m)^(\w+) (.*)$`)
	if len(known) == 0 || !slices.Equal(known, listed) {
		t.Errorf("etcd-errors.txt must list:\n%s", strings.Join(known, "\n"))
	}
}

func errorsIn(t *testing.T, file, pattern string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
		found = append(found, match[1]+" "+match[2])
	}
	slices.Sort(found)
	return found
}
