package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestLending has one tab lend its WebGPU and another its CPU to the verified inference of a third, which has no model. The
// users do everything through the page: they allow the download, consent, set limits, and withdraw.
func TestLending(t *testing.T) {
	slow.Skip(t)
	if models.RuledOut() != "" {
		t.Skip(models.RuledOut())
	}
	prepare(t)
	code, out := lgosSim(t, "models", "fetch", "text.embed.multilingual")
	if code != 0 {
		t.Fatal(out)
	}
	runWithAgents(t, "lending.mjs")
}

// TestKeptOperands has one tab multiply by weights that two others keep, on WebGPU and on the CPU, also after reloads.
func TestKeptOperands(t *testing.T) {
	slow.Skip(t)
	runWithAgents(t, "operands.mjs")
}
