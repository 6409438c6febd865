package delivery_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// backlogAt returns the operations in transit and overdue per replica, at the last point up to a time.
func backlogAt(t *testing.T, v sim.Verdict, at time.Duration) (values [2]float64) {
	t.Helper()
	for i, name := range []string{"operations in transit per replica", "operations overdue per replica"} {
		found := slices.IndexFunc(v.Series, func(s sim.Series) bool { return s.Name == name })
		if found < 0 {
			t.Fatalf("no series %q", name)
		}
		after, _ := slices.BinarySearch(v.Series[found].At, at+1)
		values[i] = v.Series[found].Y[after-1]
	}
	return values
}

// TestBacklog withholds an operation from host 1 of five, and plays something else at 3 s. It looks at the backlog at 4 s,
// which is before the deadline, and at the end.
func TestBacklog(t *testing.T) {
	crash := func(s *checktest.Fixture, hosts ...sim.HostID) {
		for _, h := range hosts {
			s.Event(h, sim.OnCrash, nil, nil)
		}
	}
	for _, c := range []struct {
		name       string
		truth      func(*truth.Truth)
		play       func(*checktest.Fixture, *optest.Op)
		early, end [2]float64
	}{
		{name: "it never arrives", play: func(*checktest.Fixture, *optest.Op) {}, early: [2]float64{0.2, 0}, end: [2]float64{0, 0.2}},
		{name: "it arrives", play: func(s *checktest.Fixture, op *optest.Op) { s.Apply(1, op) }},
		{name: "the host goes down", play: func(s *checktest.Fixture, _ *optest.Op) { crash(s, 1) }},
		{name: "all who have it go down", play: func(s *checktest.Fixture, _ *optest.Op) { crash(s, 2, 3, 4, 5) }},
		{name: "two others go down", play: func(s *checktest.Fixture, _ *optest.Op) { crash(s, 4, 5) },
			early: [2]float64{0.334, 0}, end: [2]float64{0, 0.334}},
		{name: "a fault postpones the deadline", truth: faultOn(1, "offline"), play: func(*checktest.Fixture, *optest.Op) {},
			early: [2]float64{0.2, 0}, end: [2]float64{0.2, 0}},
		{name: "the host is outside the core", play: func(*checktest.Fixture, *optest.Op) {},
			truth: func(tr *truth.Truth) {
				window := sim.Window{Kind: "offline", End: truth.Forever}
				window.Lasting.Add(1)
				tr.Faults = append(tr.Faults, window)
			}},
		{name: "it arrives, and another host loses its disk", early: [2]float64{0.2, 0}, end: [2]float64{0, 0.2},
			play: func(s *checktest.Fixture, op *optest.Op) {
				s.Apply(1, op)
				s.Now += 500 * time.Millisecond
				crash(s, 2)
				s.Event(2, sim.OnBoot, &step.Boot{}, nil)
			}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, c.truth)
			op := withhold(s)
			s.Now = 3 * time.Second
			c.play(s, op)
			v := s.Finish()["delivery"]
			got := [4][2]float64{backlogAt(t, v, time.Second), backlogAt(t, v, 2*time.Second), backlogAt(t, v, 4*time.Second), backlogAt(t, v, s.Now)}
			before := [2]float64{0.2, 0}
			if !(truth.Index{Truth: s.Truth}).InCore(1) {
				before = [2]float64{}
			}
			if want := [4][2]float64{{}, before, c.early, c.end}; got != want {
				t.Errorf("at 1 s, 2 s, 4 s and the end, the backlog is %v, want %v", got, want)
			}
		})
	}
}

// TestBacklogOfALongRunStaysSmall checks that a day in which nothing changes adds almost no points.
func TestBacklogOfALongRunStaysSmall(t *testing.T) {
	s := checktest.New(t, checkers.All, nil)
	withhold(s)
	s.Now = 24 * time.Hour
	for _, series := range s.Finish()["delivery"].Series {
		if series.Name == "operations overdue per replica" && (len(series.At) > 10 || series.At[len(series.At)-1] != s.Now) {
			t.Errorf("the points are at %v", series.At)
		}
	}
}
