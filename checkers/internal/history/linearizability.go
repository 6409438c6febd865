package history

import (
	"cmp"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
)

// Limits of the search for one object, in steps of the model. They are counts, so that verdicts do not depend on the machine.
const (
	maxSteps           = 1_000_000
	maxStepsUnpromised = 50_000
)

// apply returns the state after a write. A state has the form of clientlog.Op.Seen, and is never modified.
func apply(state []int64, write *clientlog.Op) []int64 {
	at, found := slices.BinarySearch(state, write.Value)
	switch {
	case write.Action == clientlog.Write:
		return []int64{write.Value}
	case write.Action == clientlog.Increment:
		return []int64{state[0] + write.Value}
	case write.Action == clientlog.Insert:
		return slices.Insert(slices.Clone(state), min(write.At, len(state)), write.Value)
	case write.Action == clientlog.Add && !found:
		return slices.Insert(slices.Clone(state), at, write.Value)
	case write.Action == clientlog.Remove && found:
		return slices.Delete(slices.Clone(state), at, at+1)
	}
	return state
}

// sequential returns porcupine's model of a type. Each step uses one unit of the budget, and none is legal once that is spent.
func sequential(t clientlog.Type, budget *int) porcupine.Model {
	return porcupine.Model{
		Init: func() any {
			if t == clientlog.Counter {
				return []int64{0}
			}
			return []int64{}
		},
		Step: func(state, input, _ any) (bool, any) {
			op := input.(*clientlog.Op)
			*budget--
			switch {
			case *budget < 0:
				return false, state
			case op.Action == clientlog.Read:
				return slices.Equal(state.([]int64), op.Seen), state
			}
			return true, apply(state.([]int64), op)
		},
		Equal: func(a, b any) bool { return slices.Equal(a.([]int64), b.([]int64)) },
	}
}

// effective returns the operations that a linearization must order. An unanswered write of a value that no read shows can
// come last, so it is left out.
func (o *object) effective() (ops []porcupine.Operation) {
	shown := map[int64]bool{}
	for _, read := range o.reads {
		for _, value := range read.Seen {
			shown[value] = true
		}
	}
	for _, op := range slices.Concat(o.writes, o.reads) {
		returned := op.Return
		switch {
		case op.Outcome == clientlog.Denied || op.Malformed != "":
			continue
		case op.Outcome == clientlog.Answered:
		case op.Action == clientlog.Increment || shown[op.Value]:
			returned = truth.Forever
		default:
			continue
		}
		ops = append(ops, porcupine.Operation{Input: op, Call: int64(op.Call), Return: int64(returned)})
	}
	slices.SortStableFunc(ops, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
	return ops
}

// checkLinearizable searches for a linearization with porcupine (Wing and Gong 1993; Lowe 2017).
func (c *Checker) checkLinearizable(o *object) {
	p := c.props.linearizability
	budget := maxStepsUnpromised
	if p.promised {
		budget = maxSteps
	}
	ops := o.effective()
	result, info := porcupine.CheckOperationsVerbose(sequential(o.Type, &budget), ops, 0)
	if result != porcupine.Ok && budget < 0 {
		p.Skip(skipSearch)
		if p.promised {
			c.Inconclusive = "the linearizability of " + o.Key + " is undecided: " + skipSearch + "; use more keys or fewer operations"
		}
		return
	}
	c.check(p)
	if result == porcupine.Ok {
		return
	}
	op := ops[firstUnordered(info, len(ops))].Input.(*clientlog.Op)
	what := describe(op)
	if op.Action == clientlog.Read {
		what += ", which shows " + resultText(op)
	}
	p.Fail(c.at(op), "no order of the operations on %s explains %s", o.Key, what)
}

// firstUnordered returns the index of the operation at which the search ends: the latest such that some partial linearization
// has all those before it. The operations are sorted by their returns.
func firstUnordered(info porcupine.LinearizationInfo, n int) (first int) {
	for _, partial := range slices.Concat(info.PartialLinearizations()...) {
		ordered := make([]bool, n)
		for _, i := range partial {
			ordered[i] = true
		}
		first = max(first, slices.Index(ordered, false))
	}
	return first
}
