package history

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
)

// object is the history of one register, set, counter or text.
type object struct {
	clientlog.Object
	sessions []*session
	reads    []*clientlog.Op // the answered ones, by the time of their replies
	writes   []*clientlog.Op // all other operations, by the time of their calls

	written map[int64]int             // the index in writes of the write, addition or insertion of a value
	removes map[int64][]*clientlog.Op // of a value; none was denied

	// before holds, for each write to a register, the writes that causally precede it: those that its session had read or had
	// had acknowledged, and the ones before those.
	before []container.Bitset
}

// session holds the operations of one session on one object, in the order of their calls.
type session struct {
	log *clientlog.Log
	ops []*clientlog.Op
}

// objectsOf splits the logs by object. It leaves out the reads that were not answered.
func objectsOf(logs []*clientlog.Log) (objects []*object) {
	byID := map[clientlog.Object]*object{}
	for _, log := range logs {
		for _, op := range log.Ops {
			o := byID[op.Object]
			if o == nil {
				o = &object{Object: op.Object, written: map[int64]int{}, removes: map[int64][]*clientlog.Op{}}
				byID[op.Object] = o
				objects = append(objects, o)
			}
			o.add(log, op)
		}
	}
	for _, o := range objects {
		slices.SortStableFunc(o.reads, func(a, b *clientlog.Op) int { return cmp.Compare(a.Return, b.Return) })
		slices.SortStableFunc(o.writes, func(a, b *clientlog.Op) int { return cmp.Compare(a.Call, b.Call) })
		for i, w := range o.writes {
			switch {
			case w.Action == clientlog.Increment:
			case w.Action != clientlog.Remove:
				o.written[w.Value] = i
			case w.Outcome != clientlog.Denied:
				o.removes[w.Value] = append(o.removes[w.Value], w)
			}
		}
	}
	return objects
}

func (o *object) add(log *clientlog.Log, op *clientlog.Op) {
	switch {
	case op.Action != clientlog.Read:
		o.writes = append(o.writes, op)
	case op.Outcome == clientlog.Answered:
		o.reads = append(o.reads, op)
	default:
		return
	}
	last := len(o.sessions) - 1
	if last < 0 || o.sessions[last].log != log || o.sessions[last].ops[0].Session != op.Session {
		o.sessions = append(o.sessions, &session{log: log})
		last++
	}
	o.sessions[last].ops = append(o.sessions[last].ops, op)
}

// writeOf returns the operation that wrote a value, or nil.
func (o *object) writeOf(value int64) *clientlog.Op {
	i, ok := o.written[value]
	if !ok {
		return nil
	}
	return o.writes[i]
}

// mayBeRemoved reports whether a removal of a value had begun by some time.
func (o *object) mayBeRemoved(value int64, by time.Duration) bool {
	return len(o.removes[value]) > 0 && o.removes[value][0].Call <= by
}

// orderWrites fills in before. A write's predecessors were called earlier, so theirs are known by then.
func (o *object) orderWrites() {
	if o.Type != clientlog.Register {
		return
	}
	o.before = make([]container.Bitset, len(o.writes))
	direct := make([][]int, len(o.writes))
	for _, s := range o.sessions {
		var known []int // since the session's latest acknowledged write
		s.walk(func(done *clientlog.Op) {
			i, ok := o.written[valueIn(done)]
			if ok && done.Action == clientlog.Write {
				known = slices.DeleteFunc(known, func(k int) bool { return slices.Contains(direct[i], k) })
			}
			if ok && !slices.Contains(known, i) {
				known = append(known, i)
			}
		}, func(op *clientlog.Op) {
			if op.Action == clientlog.Write {
				direct[o.written[op.Value]] = slices.Clone(known)
			}
		})
	}
	for i := range o.writes {
		for _, k := range direct[i] {
			if k < i { // else a read has shown a value before it was written
				o.before[i] = o.before[i].Union(o.before[k]).With(k)
			}
		}
	}
}

// valueIn returns the value that an operation on a register wrote or read, or 0 if it read none.
func valueIn(op *clientlog.Op) int64 {
	if len(op.Seen) > 0 {
		return op.Seen[0]
	}
	return op.Value
}

// precedes reports whether a register's value, where 0 is none, is causally before a write.
func (o *object) precedes(value int64, write *clientlog.Op) bool {
	i, ok := o.written[value]
	return value == 0 || ok && o.before[o.written[write.Value]].Has(i)
}

// walk follows a session in order: it passes each successful operation to done when it returns, and each to called when it is called.
func (s *session) walk(done, called func(*clientlog.Op)) {
	var open []*clientlog.Op
	for _, op := range s.ops {
		open = slices.DeleteFunc(open, func(earlier *clientlog.Op) bool {
			if earlier.Returned < op.Called {
				done(earlier)
			}
			return earlier.Returned < op.Called
		})
		if op.Malformed != "" {
			continue
		}
		called(op)
		if op.Outcome == clientlog.Answered {
			open = append(open, op)
		}
	}
}

// members returns the values in a read of a set or a text, sorted.
func members(read *clientlog.Op) []int64 {
	if read.Object.Type == clientlog.Set {
		return read.Seen
	}
	return slices.Sorted(slices.Values(read.Seen))
}

func has(sorted []int64, value int64) bool {
	_, found := slices.BinarySearch(sorted, value)
	return found
}

// total returns the result of a read of a counter.
func total(read *clientlog.Op) int64 { return valueIn(read) }

// reflects reports whether a read of a register, a set or a text agrees with a write having taken effect. seen is members(read).
func (o *object) reflects(read *clientlog.Op, seen []int64, write *clientlog.Op) bool {
	switch write.Action {
	case clientlog.Write:
		return !o.precedes(valueIn(read), write)
	case clientlog.Remove:
		return !has(seen, write.Value)
	}
	return has(seen, write.Value) || o.mayBeRemoved(write.Value, read.Return)
}
