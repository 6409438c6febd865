//go:build !js && !wasip1

package module

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestNewApp proves that an application is one folder in node/app, one line in the list of modules with its import,
// and its rows in the table of kinds. It makes these edits for the example, with a kind of its own, in a build overlay,
// and runs the example's test on that node.
func TestNewApp(t *testing.T) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir, overlay := t.TempDir(), map[string]string{}
	edit := func(from, to string, oldNew ...string) {
		b, err := os.ReadFile(filepath.Join(root, from))
		if err != nil {
			t.Fatal(err)
		}
		text := string(b)
		for pair := range slices.Chunk(oldNew, 2) {
			if strings.Count(text, pair[0]) != 1 {
				t.Fatalf("%s must contain %q exactly once", from, pair[0])
			}
			text = strings.Replace(text, pair[0], pair[1], 1)
		}
		edited := filepath.Join(dir, filepath.Base(to))
		if err := os.WriteFile(edited, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		overlay[filepath.Join(root, to)] = edited
	}

	edit("app/testdata/poll/poll.go", "app/poll/poll.go", "Kind = op.GraphEdit", `Kind = "poll.vote"`)
	edit("modules.go", "modules.go",
		"import (", "import (\n\"github.com/lifegraph-os/lgos-sim/node/app/poll\"",
		"chatapi.Module(),", "chatapi.Module(),\npoll.Module(),")
	edit("internal/kinds/kinds.go", "internal/kinds/kinds.go", "// Chat.", `"poll.vote": {Schema: 2, Sealable: true},`)
	// The test no longer installs the module: it must find it in the node.
	edit("poll_test.go", "poll_test.go", "app/testdata/poll", "app/poll", "g.modules = append(g.modules, poll.Module())", "")

	b, err := json.Marshal(map[string]any{"Replace": overlay})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "overlay.json")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", "test", "-overlay", file, "-vet=off", "-v", "-run", "^TestPoll$", ".")
	cmd.Dir = root
	if out, err := cmd.CombinedOutput(); err != nil || !bytes.Contains(out, []byte("--- PASS: TestPoll")) {
		t.Errorf("with the application added, TestPoll did not pass (%v):\n%s", err, out)
	}
}
