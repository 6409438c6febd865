package search

import (
	"context"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestFocusedRecipes(t *testing.T) {
	w := Swarm{Seed: 3} // a focused recipe needs no version
	for n, theme := range Themes() {
		r := append(FocusedRecipe(theme, 1000*n), 7, 8)
		back, err := ParseRecipe(r.String())
		if err != nil || !slices.Equal(back, r) || back.Theme() != theme || back.Number() != 1000*n {
			t.Errorf("%s reads back as %s (%v)", r, back, err)
		}
		s, set, _, err := w.Make(r)
		if err != nil || set.Nodes != s.Nodes || s.Nodes > 6 {
			t.Errorf("%s has %d hosts of %d (%v)", r, set.Nodes, s.Nodes, err)
		}
	}
	for text, want := range map[string]string{"mapp.3": "did you mean map", "map.": "map.17", "map.-1": "map.17", ".3": "theme", "map.9223372036854775807": "not a recipe"} {
		_, err := ParseRecipe(text)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: want an error with %s, got %v", text, want, err)
		}
	}
}

func FuzzParseRecipe(f *testing.F) {
	for _, text := range []string{"17+203", "map.17", "spot-check.0+1", "1.2"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		r, err := ParseRecipe(text)
		if err != nil {
			return
		}
		back, err := ParseRecipe(r.String())
		if err != nil || !slices.Equal(back, r) {
			t.Errorf("%q is %s, which reads back as %s (%v)", text, r, back, err)
		}
	})
}

func TestSweepTakesThemesInTurnBetweenBroadRuns(t *testing.T) {
	w := Swarm{Seed: 1, Generator: NewestGenerator}
	broad, byTheme := 0, map[string]int{}
	for n := range broadOneIn * len(Themes()) {
		r := w.firstRecipe(n)
		if !r.BelongsTo(n) {
			t.Errorf("a worker would refuse %s as run %d", r, n)
		}
		if r.Theme() != "" {
			byTheme[r.Theme()]++
			continue
		}
		if r.Number() != broad {
			t.Errorf("broad run %d is %s, and so skips strategies", broad, r)
		}
		broad++
	}
	for _, theme := range Themes() {
		if byTheme[theme] != broadOneIn-1 {
			t.Errorf("the theme %s has %d runs, want %d", theme, byTheme[theme], broadOneIn-1)
		}
	}
	for _, other := range []Swarm{{Generator: 5}, {Generator: NewestGenerator, Nodes: 20}} {
		if r := other.firstRecipe(1); r.String() != "1" {
			t.Errorf("run 1 of %+v is %s", other, r)
		}
	}
}

func focusedSweep(t *testing.T, runs int) SweepOptions {
	return SweepOptions{Swarm: Swarm{Seed: 5, Generator: NewestGenerator, Themes: []string{"map", "set"}}, Runs: runs, Jobs: 1, Ahead: 4, Out: t.TempDir()}
}

func TestFocusedSweepIsTheSameOnAnyCoresAndSavesNoPass(t *testing.T) {
	const runs = 6
	var digests [2][]string
	for i, jobs := range []int{1, 3} {
		o := focusedSweep(t, runs)
		o.Jobs = jobs
		s, err := Sweep(t.Context(), o)
		if err != nil || s.Outcome() != results.Pass || s.Focused.Runs != runs || s.Broad.Runs != 0 {
			t.Fatalf("%v: %+v", err, s)
		}
		for _, r := range runsOf(t, o, s.Key) {
			digests[i] = append(digests[i], r.Recipe.String()+" "+r.Digest)
		}
		saved, _ := filepath.Glob(filepath.Join(o.Out, "*", "*"))
		if len(saved) > 0 {
			t.Errorf("passing runs have left %v", saved)
		}
	}
	if !slices.Equal(digests[0], digests[1]) {
		t.Errorf("one core has made %v, and three %v", digests[0], digests[1])
	}
}

func TestFocusedFindingReplaysAndShrinks(t *testing.T) {
	slow.Skip(t)
	o := focusedSweep(t, 12)
	var finds []SweepRun
	o.Seat, o.Found = deafened, func(r SweepRun) { finds = append(finds, r) }
	_, err := Sweep(t.Context(), o)
	if err != nil || len(finds) == 0 {
		t.Fatalf("%d findings (%v)", len(finds), err)
	}
	f := finds[0]
	again, _, err := o.Only(f.Recipe, nil)
	if err != nil || again.Record.Digest != f.Digest {
		t.Fatalf("%s does not replay (%v)", f.Recipe, err)
	}
	text, err := os.ReadFile(filepath.Join(f.Dir, results.PlanName))
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.ReadPlan(f.Dir, text)
	if err != nil {
		t.Fatal(err)
	}
	shrunk, err := Shrink(p, Shrinking{Was: &again.Record, Tries: 60, Jobs: 1, Base: scenarios.Settings{Seat: deafened}})
	if err != nil || len(shrunk.Plan.Plan.Scripts) >= len(p.Plan.Scripts) {
		t.Errorf("want fewer than %d scripts, got %+v (%v)", len(p.Plan.Scripts), shrunk, err)
	}
}

func TestFocusedRunThatIsNotRepeatedHasAPlan(t *testing.T) {
	o := focusedSweep(t, 1)
	o.Repeat, o.Again = 1, func(context.Context, Recipe) (string, error) { return "another digest", nil }
	run, _, _, err := o.RunOne(t.Context(), 0, FocusedRecipe("map", 0))
	if err != nil || run.Checker != "determinism" || len(run.Plan) == 0 {
		t.Errorf("want a failure of determinism with a plan, got %+v (%v)", run, err)
	}
}

// BenchmarkFocusedRun interleaves the runs of generator 5 and the focused ones, in the proportion of a sweep. Give -benchtime as a
// count. broadOneIn is right if the focused runs' share of the CPU time is a third.
func BenchmarkFocusedRun(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	schedule := Swarm{Seed: 67, Generator: NewestGenerator}
	o := SweepOptions{Swarm: Swarm{Seed: 67, Generator: 5}, Limits: scenarios.Limits{MaxEvents: SweepEvents}}
	var focused, broad time.Duration
	n := 0
	for b.Loop() {
		for range broadOneIn {
			r, began := schedule.firstRecipe(n), scenarios.CPUTime()
			_, _, _, err := o.RunOne(b.Context(), n, r)
			if err != nil {
				b.Fatal(err)
			}
			if r.Theme() == "" {
				broad += scenarios.CPUTime() - began
			} else {
				focused += scenarios.CPUTime() - began
			}
			n++
		}
	}
	b.ReportMetric(1000*broad.Seconds()/float64(b.N), "ms/broad")
	b.ReportMetric(1000*focused.Seconds()/float64(n-b.N), "ms/focused")
	b.ReportMetric(100*focused.Seconds()/(focused+broad).Seconds(), "%focused")
}
