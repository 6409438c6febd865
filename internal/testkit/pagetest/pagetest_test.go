package pagetest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestChecksFail shows that each check of page.mjs fails on a page that breaks it.
func TestChecksFail(t *testing.T) {
	slow.Skip(t)
	Run(t, "testdata/checks.mjs", t.TempDir())
}
