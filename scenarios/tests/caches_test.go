package tests

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCachesAreMet checks that the cache scenarios reach every state of a cache. No checker would notice an unused cache.
func TestCachesAreMet(t *testing.T) {
	slow.Skip(t)
	for name, words := range map[string][]string{"reopened": {"verified", "state"}, "worn-caches": {"model", "damaged", "stale", "shed"}, "schema-change": {"stale", "state"}} {
		s, _ := Find(name)
		o, err := Run(s, Settings{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		for _, word := range words {
			if metric(o, "caches: "+word) == 0 {
				t.Errorf("%s: no cache was %s", name, word)
			}
		}
	}
}

// metric returns the value of a checker's metric, or 0.
func metric(o *Outcome, name string) float64 {
	for _, v := range o.Result.Verdicts {
		for _, m := range v.Metrics {
			if m.Name == name {
				return m.Value
			}
		}
	}
	return 0
}
