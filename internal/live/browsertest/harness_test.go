package browsertest

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
)

const root = "../../.."

// runMake makes targets of the repository. It is quick if they are up to date.
func runMake(args ...string) error {
	if out, err := exec.Command("make", append([]string{"-C", root}, args...)...).CombinedOutput(); err != nil {
		return fmt.Errorf("make %s: %w\n%s", args, err, out)
	}
	return nil
}

// build makes bin/lgos-sim, and bin/web without its jobs.
var build = sync.OnceValue(func() error {
	if err := runMake("build", "web", "JOBS=off"); err != nil {
		return err
	}
	// The test cache sees only the files that the test itself looks at.
	for _, source := range []string{"node/browser", "internal/live", "cmd/lgos-sim", "scripts"} {
		err := filepath.WalkDir(filepath.Join(root, source), func(path string, d fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			if d.Name() == "node_modules" {
				return fs.SkipDir
			}
			_, err = os.Stat(path)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
})

// prepare checks that the tools are installed, and builds the command and the page.
func prepare(t testing.TB) {
	t.Helper()
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: the page is neither built nor opened in Chromium")
	}
	if _, err := os.Stat(filepath.Join(root, "third_party", "playwright-core", "index.js")); err != nil {
		t.Fatalf("playwright-core is missing: run scripts/setup.sh, or do without it: BROWSER=off (%v)", err)
	}
	for _, tool := range []string{"node", "chromium"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Fatalf("%s is missing: run scripts/setup.sh, or do without it: BROWSER=off", tool)
		}
	}
	if err := build(); err != nil {
		t.Fatal(err)
	}
}

// run runs a script of testdata. It returns the script's working folder, and what it wrote to its standard output.
func run(t testing.TB, script string, args ...string) (folder string, stdout []byte) {
	t.Helper()
	prepare(t)
	return runUnder(t, nil, script, args...)
}

// runUnder is run for a script that a command, such as env, starts.
func runUnder(t testing.TB, command []string, script string, args ...string) (folder string, stdout []byte) {
	t.Helper()
	path, err := filepath.Abs(filepath.Join("testdata", script))
	if err != nil {
		t.Fatal(err)
	}
	command = slices.Concat(command, []string{"node", path}, args)
	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	var log bytes.Buffer
	cmd.Dir, cmd.Stderr = t.TempDir(), &log
	if stdout, err = cmd.Output(); err != nil {
		t.Fatalf("%s: %v\n%s%s", script, err, stdout, log.Bytes())
	}
	if log.Len() > 0 {
		t.Logf("%s", log.Bytes())
	}
	return cmd.Dir, stdout
}
