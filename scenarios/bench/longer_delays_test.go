package bench

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestLongerDelays(t *testing.T) {
	type rows = []results.Measure
	delay := func(v float64) results.Measure { return count("a/p99", "s", "lower", v) }
	bound := func(v float64) results.Measure { return count("a/p99"+lowerBoundSuffix, "s", "", v) }
	events := func(v float64) results.Measure { return count("a/events", "", "lower", v) }
	open, healed := count("a/"+openMetric, "", "lower", 0), count("a/"+healingMetric, "s", "lower", 1)
	for name, c := range map[string]struct {
		before, after rows
		want          string
	}{
		"longer":               {rows{delay(1)}, rows{delay(1.3)}, "a/p99"},
		"at the limit":         {rows{delay(1)}, rows{delay(1.25)}, ""},
		"no delay":             {rows{events(1)}, rows{events(9)}, ""},
		"outlasts the run":     {rows{delay(1), open}, rows{bound(9)}, "a/p99 (lower bound)"},
		"measured differently": {rows{delay(1)}, rows{bound(9)}, ""},
		"two bounds":           {rows{bound(1), open}, rows{bound(9)}, ""},
		"never healed":         {rows{healed}, rows{events(1)}, "a/healing time (never healed)"},
		"not run":              {rows{healed}, nil, ""},
	} {
		if got := strings.Join(LongerDelays(c.before, c.after, 0.25), ", "); got != c.want {
			t.Errorf("%s: want %q, got %q", name, c.want, got)
		}
	}
}
