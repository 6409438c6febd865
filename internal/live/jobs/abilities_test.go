package jobs

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

var update = flag.Bool("update", false, "rewrite node/browser/jobs/abilities.json")

// TestAbilities checks that a tab announces the jobs of the native runner, without the agents that only scenarios use.
func TestAbilities(t *testing.T) {
	const file = "../../../node/browser/jobs/abilities.json"
	inHex := func(sums map[string][32]byte) map[string]string {
		table := map[string]string{}
		for name, sum := range sums {
			if !strings.HasPrefix(name, "hostile/") {
				table[name] = hex.EncodeToString(sum[:])
			}
		}
		return table
	}
	type download struct {
		Name   string `json:"name"`
		Size   int64  `json:"size"`
		SHA256 string `json:"sha256"`
	}
	type model struct {
		Name  string     `json:"name"`
		Files []download `json:"files"`
	}
	pretrained := map[string]model{}
	for _, m := range modelstore.OfJobs() {
		var files []download
		for _, f := range m.Files {
			files = append(files, download{m.Name + "/" + f.Path, f.Size, f.SHA256})
		}
		pretrained[m.Job] = model{m.Name, files}
	}
	want, err := json.MarshalIndent(map[string]any{
		"kernels": runner.Kernels(), "models": inHex(runner.Models()), "agents": inHex(runner.Agents()), "pretrained": pretrained,
	}, "", "  ")
	if want = append(want, '\n'); err == nil && *update {
		err = os.WriteFile(file, want, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(file); !bytes.Equal(got, want) {
		t.Errorf("abilities.json is out of date (error: %v); run: go test ./internal/live/jobs -run Abilities -update", err)
	}
}
