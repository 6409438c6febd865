package bench

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func valuesText(rows []results.Measure) string {
	var lines []string
	for _, m := range rows {
		lines = append(lines, fmt.Sprint(m.Name, " ", m.Values, m.Text))
	}
	return strings.Join(lines, "; ")
}

// TestSeriesGoesOnToNewSeeds uses a build whose delay and time are its seed, and which lacks both at seed 9.
func TestSeriesGoesOnToNewSeeds(t *testing.T) {
	const line = `seed=5; for a; do case $a in --seed=*) seed=${a#*=};; esac; done
figures='"cpu_s": '$seed', "figures": [{"name": "delivery p99", "unit": "s", "value": '$seed'}],'
[ $seed = 9 ] && figures=
echo '{"rows": [{"strategy": "flood", "nodes": 8, "seed": '$seed', '$figures' "wall_s": 1, "digest": "'$seed'"}]}' >"$out"`
	s := Series{Rounds: Rounds{Benchmark: "gossip", Binaries: []string{stub(t, t.TempDir(), "A", line)}}, Seed: 5, Stride: 2}
	for _, n := range []int{2, 4} {
		if err := s.Extend(t.Context(), n); err != nil {
			t.Fatal(err)
		}
	}
	for got, want := range map[string]string{
		valuesText(s.Costs(0)): "8 nodes/delivery p99 [5 7 0 11]",
		valuesText(s.Times(0)): "8 nodes/seed 5/cpu [5 7 0 11]; 8 nodes/seed 5/wall [1 1 1 1]",
		valuesText(s.Rows(0)):  "8 nodes/seed 5/wall [1 1 1 1]; 8 nodes/seed 5/events [0]; 8 nodes/seed 5/delivery p99 [5]; 8 nodes/seed 5/digest []5",
	} {
		if got = strings.ReplaceAll(got, "flood/", ""); got != want {
			t.Errorf("want %s, got %s", want, got)
		}
	}
	saved := SavedRows{Rows: s.Rows(0), Costs: s.Costs(0), Scenario: "ab"}
	if read := SplitSaved(saved.Flatten()); !reflect.DeepEqual(read, saved) {
		t.Errorf("want %v, got %v", saved, read)
	}
	if old := SplitSaved(saved.Rows); valuesText(old.Costs) != "flood/8 nodes/delivery p99 [5]" {
		t.Errorf("a baseline of v0.5 has the costs %v", old.Costs)
	}
}

func TestCosts(t *testing.T) {
	type rows = []results.Measure
	delay, bytes := count("a/delivery p99", "s", "lower", 2), count("a/bytes per delivery", "B", "lower", 500)
	delivered := func(percent float64) results.Measure { return count("a/"+deliveredMetric, "%", "higher", percent) }
	open, mended := count("a/"+openMetric, "", "lower", 0), count("a/reliability once mended", "%", "higher", 90)
	for want, given := range map[string]rows{
		"a/delivery p99 [2]; a/bytes per delivery [500]; a/delivered [90]": {delay, bytes, delivered(90), open, count("a/bytes of payload", "B", "lower", 3)},
		"a/delivery p99 [9]":                    {count("a/delivery p99"+lowerBoundSuffix, "s", "", 9), count("a/events", "", "lower", 7)},
		"a/delivery p99 [2]; a/delivered [100]": {delay, bytes, delivered(100)}, // as v0.4 measures
		"a/delivered [90]":                      {delay, bytes, delivered(90)},
		"a/healed [1]; a/healing time [3]":      {mended, count("a/"+healingMetric, "s", "lower", 3)},
		"a/healed [1e-06]":                      {mended},
		"a/delivery p99 (2 seeds) [3]":          slices.Concat(rows{delay, count("a/seed 2/delivery p99", "s", "lower", 4)}, digest("a/digest", "x"), digest("a/seed 2/digest", "y")),
	} {
		if got := valuesText(costsOf(given)); got != want {
			t.Errorf("want %s, got %s", want, got)
		}
	}
	lost := LostCosts(rows{delay, bytes, count("b/delivery p99", "s", "lower", 1)}, rows{bytes}, digest("a/seed 2/digest", "x"))
	if !slices.Equal(lost, []string{delay.Name}) {
		t.Errorf("lost: %q", lost)
	}
}
