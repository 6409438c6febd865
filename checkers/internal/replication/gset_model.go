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

// access is one operation of a history on a grow-only set of small numbers.
type access struct {
	host           sim.HostID
	call, returned time.Duration // forever, of an addition that was never acknowledged
	event          string
	read           bool
	added          int
	seen           container.Bitset
	missed         int // of an addition: by how many reads
}

func (a *access) String() string {
	if a.read {
		return fmt.Sprint("read ", a.seen.Members())
	}
	return fmt.Sprint("add ", a.added)
}

// grown is a state of the set, and how many reads came before.
type grown struct {
	set   container.Bitset
	reads int
}

// growSet is porcupine's model of a grow-only set. All reads that miss an addition stand before it in any linearization; the model says
// so early, which spares the search every order of concurrent additions. Each step takes one of a budget, and none is legal beyond it.
func growSet(budget *int) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return grown{} },
		Step: func(state, input, _ any) (bool, any) {
			s, a := state.(grown), input.(*access)
			if *budget--; *budget < 0 {
				return false, s
			}
			if a.read {
				return slices.Equal(a.seen, s.set), grown{s.set, s.reads + 1}
			}
			return s.reads >= a.missed, grown{s.set.With(a.added), s.reads}
		},
		Equal: func(a, b any) bool {
			return a.(grown).reads == b.(grown).reads && slices.Equal(a.(grown).set, b.(grown).set)
		},
		DescribeOperation: func(input, _ any) string { return input.(*access).String() },
		DescribeState:     func(state any) string { return fmt.Sprint(state.(grown).set.Members()) },
	}
}

// Caps on the history of one element, by count: a time limit would make verdicts differ from machine to machine.
const (
	maxAccesses = 10_000
	maxSteps    = 1_000_000
)

// linearize asks porcupine (Wing and Gong 1993; Lowe 2017). Over a cap the result is porcupine.Unknown.
func linearize(history []*access, steps int) (porcupine.CheckResult, porcupine.LinearizationInfo) {
	if len(history) > maxAccesses {
		return porcupine.Unknown, porcupine.LinearizationInfo{}
	}
	var ops []porcupine.Operation
	var lanes []time.Duration // of the picture: until when each is taken
	for _, a := range history {
		a.missed = 0
		for _, r := range history {
			if !a.read && r.read && !r.seen.Has(a.added) {
				a.missed++
			}
		}
		lane := slices.IndexFunc(lanes, func(until time.Duration) bool { return until < a.call })
		if lane < 0 {
			lane, lanes = len(lanes), append(lanes, 0)
		}
		lanes[lane] = a.returned
		ops = append(ops, porcupine.Operation{ClientId: lane, Input: a, Call: int64(a.call), Return: int64(a.returned)})
	}
	result, info := porcupine.CheckOperationsVerbose(growSet(&steps), ops, 0)
	if steps < 0 {
		result = porcupine.Unknown
	}
	return result, info
}

// overlapping counts the accesses that returned and overlap another such, and all that returned. The history is in the order of calls.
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
