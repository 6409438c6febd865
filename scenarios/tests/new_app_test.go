//go:build !js && !wasip1

package tests

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestNewApp proves that an application is a folder in node/internal/apps, a folder in the checkers, a routine, a scenario
// file and one line in each list. It makes these edits for the example in a build overlay, and runs the scenario with that
// build.
func TestNewApp(t *testing.T) {
	slow.Skip(t)
	root, err := filepath.Abs("..")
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
		edited := filepath.Join(dir, strings.ReplaceAll(to, "/", "_"))
		if err := os.WriteFile(edited, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		overlay[filepath.Join(root, to)] = edited
	}

	const module = "github.com/lifegraph-os/lgos-sim/"
	edit("node/testdata/poll/poll.go", "node/internal/apps/poll/poll.go")
	edit("node/modules.go", "node/modules.go",
		"import (", "import (\n\""+module+"node/internal/apps/poll\"",
		"chat.Module(),", "chat.Module(),\npoll.App().Module(),")
	edit("node/internal/kinds/kinds.go", "node/internal/kinds/kinds.go", "// Chat.", `"cast_vote": application(CurrentMembers),`)
	edit("node/internal/kinds/types.go", "node/internal/kinds/types.go", "// Chat.", `"Vote": {NoApp, Public, NoTrash, NoPlaceholder, nil},`)
	edit("node/internal/kinds/prose.go", "node/internal/kinds/prose.go", `"about": Erased,`, `"about": Erased, "option": Kept,`)
	edit("checkers/internal/traits/types.go", "checkers/internal/traits/types.go",
		"// Chat.", `"Vote": {NoApp, Public, NoTrash, NoPlaceholder, standalone()},`)

	edit("checkers/testdata/poll/poll.go", "checkers/internal/apps/poll/poll.go")
	edit("checkers/internal/apps/all/all.go", "checkers/internal/apps/all/all.go",
		"import (", "import (\n\""+module+"checkers/internal/apps/poll\"",
		"chat.App(),", "chat.App(),\npoll.App(),")

	const routines = "scenarios/workload/internal/appuser/"
	edit("scenarios/testdata/poll/routine.go.txt", routines+"poll.go")
	edit(routines+"routines.go", routines+"routines.go", "chatRoutine(),", "chatRoutine(),\npollRoutine(),")

	b, err := json.Marshal(map[string]any{"Replace": overlay})
	if err != nil {
		t.Fatal(err)
	}
	file, out := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "run")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", "run", "-overlay", file, "-tags", "lean", "-gcflags", module+"...=-N -l -dwarf=false", "./cmd/lgos-sim",
		"run", "scenarios/testdata/poll/poll.yaml", "--device", "cpu", "--out", out)
	cmd.Dir = root
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("with the application added, its scenario did not pass (%v):\n%s", err, text)
	}
	r, err := results.Load(out)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(r.Verdicts[0].Properties, func(p results.Property) bool { return p.ID == "convergence/poll-views" && p.Checked >= 5 }) {
		t.Error("the application's oracle checked fewer than 5 views")
	}
}
