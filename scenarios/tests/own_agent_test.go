package tests

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// runWithModule runs the scenario of docs/lgos/agents.md in a new folder, in which write has made its module.
func runWithModule(t *testing.T, write func(file string)) (*Outcome, error) {
	folder := t.TempDir()
	text, err := os.ReadFile("testdata/agent/count.yaml")
	if err == nil {
		err = os.WriteFile(filepath.Join(folder, "count.yaml"), text, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	write(filepath.Join(folder, "count.wasm"))
	s, err := Load(filepath.Join(folder, "count.yaml"))
	if err != nil {
		return nil, err
	}
	return Run(s, Settings{Seed: 1})
}

func TestOwnAgent(t *testing.T) {
	slow.Skip(t) // it builds and compiles Go modules
	for _, folder := range []string{"agent", "template-agent"} {
		t.Run(folder, func(t *testing.T) { testOwnAgent(t, "./testdata/"+folder) })
	}
}

func testOwnAgent(t *testing.T, source string) {
	o, err := runWithModule(t, func(file string) {
		cmd := exec.Command("go", "build", "-trimpath", "-buildmode=c-shared", "-o", file, source)
		cmd.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := Expected(o); !ok {
		t.Fatal(why)
	}
}

func TestOwnAgentOfAnUnknownFormat(t *testing.T) {
	const module = "\x00asm\x01\x00\x00\x00\x07\x10\x01\x0clgos_agent_7\x00\x00"
	_, err := runWithModule(t, func(file string) {
		if err := os.WriteFile(file, []byte(module), 0o644); err != nil {
			t.Fatal(err)
		}
	})
	if err == nil || !strings.Contains(err.Error(), `file: count.wasm is not an agent: it has agent format "7"`) {
		t.Errorf("got %v", err)
	}
}
