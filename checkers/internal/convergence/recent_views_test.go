package convergence

import (
	"reflect"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A view may lag by the refresh delay, and no more.
func TestRecentStates(t *testing.T) {
	space := &model.Space{}
	c := &Checker{History: model.NewHistory(&truth.Truth{Hosts: make([]truth.Host, 1)}, model.Vocabulary{}), recent: make([][]recentOp, 2)}
	apply := func(number int, at time.Duration) {
		o := &model.Operation{Number: number, Space: space}
		c.recordRecent(&sim.Event{Host: 1, Key: sim.Key{At: at}}, o)
		c.History.Ops[o.ID] = o
		c.History.Record(&sim.Event{Host: 1, Index: o.Number, Kind: sim.OnNote, Effect: &step.Note{Kind: step.NoteApplied, Op: o.ID}})
	}
	statesAt := func(at time.Duration) (all [][]int) {
		for _, s := range c.recentStates(model.Replica{Host: 1, Space: space}, at) {
			all = append(all, s.Numbers.Members())
		}
		return all
	}
	apply(0, 0)
	apply(1, 4500*time.Millisecond)
	apply(2, 5*time.Second)
	for at, want := range map[time.Duration][][]int{
		5 * time.Second:         {{0, 1, 2}, {0, 1}, {0}},
		5500 * time.Millisecond: {{0, 1, 2}, {0, 1}},
		6 * time.Second:         {{0, 1, 2}},
	} {
		got := statesAt(at)
		if !reflect.DeepEqual(got, want) {
			t.Errorf("at %v the states are %v, want %v", at, got, want)
		}
	}
	for i := range maxRecentStates {
		apply(3+i, 7*time.Second)
	}
	got := statesAt(7 * time.Second)
	if got != nil {
		t.Errorf("a burst gave %d states, want none, so that its views are counted as skipped", len(got))
	}
	for i := range 100 {
		apply(100+i, 7*time.Second)
	}
	if kept, got := len(c.recent[1]), statesAt(7*time.Second); kept > maxRecentStates || got != nil {
		t.Errorf("a long burst left %d entries and %d states, want at most %d and none", kept, len(got), maxRecentStates)
	}
}
