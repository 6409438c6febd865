package replication

import (
	"fmt"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// access is one operation in the history of a grow-only set of small numbers.
type access struct {
	host           sim.HostID
	call, returned time.Duration // returned is truth.Forever for an addition that was never acknowledged
	event          string
	read           bool
	added          int
	seen           container.Bitset
	missed         int // for an addition: how many reads do not see it
}

func (a *access) String() string {
	if a.read {
		return fmt.Sprint("read ", a.seen.Members())
	}
	return fmt.Sprint("add ", a.added)
}

// setState is a state of the set, with the number of reads linearized so far.
type setState struct {
	set   container.Bitset
	reads int
}

// growSet returns porcupine's model of a grow-only set. In any linearization, all reads that miss an addition precede
// it. The model enforces this early, which saves the search from trying every order of concurrent additions. Each step
// uses one unit of the budget, and no step is legal once it is spent.
func growSet(budget *int) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return setState{} },
		Step: func(state, input, _ any) (bool, any) {
			s, a := state.(setState), input.(*access)
			if *budget--; *budget < 0 {
				return false, s
			}
			if a.read {
				return slices.Equal(a.seen, s.set), setState{s.set, s.reads + 1}
			}
			return s.reads >= a.missed, setState{s.set.With(a.added), s.reads}
		},
		Equal: func(a, b any) bool {
			return a.(setState).reads == b.(setState).reads && slices.Equal(a.(setState).set, b.(setState).set)
		},
		DescribeOperation: func(input, _ any) string { return input.(*access).String() },
		DescribeState:     func(state any) string { return fmt.Sprint(state.(setState).set.Members()) },
	}
}

// Caps on the history of one element. They are counts, because a time limit would make verdicts depend on the machine.
const (
	maxAccesses = 10_000
	maxSteps    = 1_000_000
)

// linearize checks a history with porcupine (Wing and Gong 1993; Lowe 2017). Above a cap it returns porcupine.Unknown.
func linearize(history []*access, steps int) (porcupine.CheckResult, porcupine.LinearizationInfo) {
	if len(history) > maxAccesses {
		return porcupine.Unknown, porcupine.LinearizationInfo{}
	}
	var ops []porcupine.Operation
	var rows []time.Duration // of the visualization: until when each is occupied
	for _, a := range history {
		a.missed = 0
		for _, r := range history {
			if !a.read && r.read && !r.seen.Has(a.added) {
				a.missed++
			}
		}
		row := slices.IndexFunc(rows, func(until time.Duration) bool { return until < a.call })
		if row < 0 {
			row, rows = len(rows), append(rows, 0)
		}
		rows[row] = a.returned
		ops = append(ops, porcupine.Operation{ClientId: row, Input: a, Call: int64(a.call), Return: int64(a.returned)})
	}
	result, info := porcupine.CheckOperationsVerbose(growSet(&steps), ops, 0)
	if steps < 0 {
		result = porcupine.Unknown
	}
	return result, info
}

// overlapping counts the completed accesses that overlap another completed one, and all completed accesses. The history
// must be sorted by call time.
func overlapping(history []*access) (n, of int) {
	history = slices.DeleteFunc(slices.Clone(history), func(a *access) bool { return a.returned == truth.Forever })
	latest := time.Duration(-1)
	for i, a := range history {
		if a.call < latest || i+1 < len(history) && history[i+1].call < a.returned {
			n++
		}
		latest = max(latest, a.returned)
	}
	return n, len(history)
}
