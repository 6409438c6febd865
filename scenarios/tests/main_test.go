// The tests in this folder run whole scenarios, and use only the exported names of the package scenarios. Those of its
// private parts stand beside their source.
package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// TestMain runs the tests in the folder scenarios, whose testdata and examples they share.
func TestMain(m *testing.M) {
	folder, err := os.Getwd()
	if err == nil && filepath.Base(folder) == "tests" { // a process that a test has started is there already
		err = os.Chdir("..")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(m.Run())
}
