package user

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/simtest"
)

func TestPartitionHeal(t *testing.T) {
	simtest.Run(t, "partition-heal", simtest.Options{Seeds: "1..2", Settings: scenarios.Settings{Nodes: 12}})
}

func TestNotes(t *testing.T) {
	simtest.Run(t, "notes.yaml", simtest.Options{Extensions: Extensions(2)})
}

// TestFailsOnPurpose allows no host a second boot.
func TestFailsOnPurpose(t *testing.T) {
	simtest.Run(t, "notes.yaml", simtest.Options{Seeds: "1,2", Extensions: Extensions(1), Out: os.Getenv("PLANS")})
}

func TestSweep(t *testing.T) {
	simtest.Sweep(t, "notes.yaml", simtest.SweepOptions{Runs: 4, Extensions: Extensions(2)})
}

// TestGeneratedFailsOnPurpose allows no host to boot.
func TestGeneratedFailsOnPurpose(t *testing.T) {
	simtest.Sweep(t, simtest.Generated, simtest.SweepOptions{Runs: 1, Shrink: -1, Extensions: Extensions(0), Out: os.Getenv("PLANS")})
}

// TestSweepFailsOnPurpose also replays its shrunk finding, with the strict checker and with a lenient one.
func TestSweepFailsOnPurpose(t *testing.T) {
	out := t.TempDir()
	simtest.Sweep(t, "notes.yaml", simtest.SweepOptions{Runs: 2, Nodes: 4, Extensions: Extensions(1), Out: out})
	plan := filepath.Join(out, "notes-1-0-shrunk.yaml")
	t.Run("strict", func(t *testing.T) { simtest.Replay(t, plan, simtest.Options{Extensions: Extensions(1)}) })
	t.Run("lenient", func(t *testing.T) { simtest.Replay(t, plan, simtest.Options{Extensions: Extensions(2)}) })
}
