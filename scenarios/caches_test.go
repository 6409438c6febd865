package scenarios

import "testing"

// TestCachesAreMet: the scenarios of caches come upon all that can become of one. No judge would miss a cache that is never used.
func TestCachesAreMet(t *testing.T) {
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

// metric is what a checker measured under a name, or 0.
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
