package learn

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestNextStep(t *testing.T) {
	// Lesson 0 is in another course. Lesson 1 is optional, 2 has an assignment, and 3 requires 0.
	course := op.Element{9}
	c := &catalog{
		DAG:     &kit.DAG{Vertices: []op.Element{{1}, {2}, {3}, {4}}, Needs: [][]int{3: {0}}},
		lessons: []lesson{1: {optional: true}, 2: {assignments: []op.Element{{5}}}, 3: {}},
		parts:   map[op.Element][]int{course: {1, 2, 3}},
	}
	for name, x := range map[string]struct {
		foreign, own string // the states of lessons 0 and 2
		result       result
		demanded     int64
		action       string
		lesson       byte
	}{
		"a prerequisite elsewhere": {open, started, result{submitted, 1, ungraded, 60, nil}, 0, "study", 1},
		"a near miss":              {open, started, result{failed, 1, 30, 60, nil}, 0, "retry", 3},
		"a clear failure":          {open, started, result{failed, 1, 29, 60, nil}, 0, "review", 3},
		"a weak pass":              {complete, complete, result{passed, 1, 69, 60, nil}, 0, "study", 2},
		"a good pass":              {complete, complete, result{passed, 1, 70, 60, nil}, 0, "study", 4},
		"half is enough":           {complete, complete, result{passed, 1, 70, 60, nil}, 50, "done", 0},
	} {
		last := map[string]string{open: locked, complete: open}[x.foreign]
		p := &progress{c, []attendance{{state: x.foreign}, {state: open}, {x.own, true, []result{x.result}}, {state: last}}, &finished{}}
		if got := p.nextStep(course, p.standing(course, x.demanded)); got.action != x.action || got.lesson[0] != x.lesson {
			t.Errorf("%s: got %s in lesson %d, want %s in %d", name, got.action, got.lesson[0], x.action, x.lesson)
		}
	}
}
