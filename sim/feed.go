package sim

import (
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// log keeps copies of a lane's events of one window for the checkers.
//
// The sequential engine takes the least key that is queued, and an event may queue one of the same instant with a lesser
// key than its own. So an event's rank is the greatest key that its lane has taken in the window: merged by rank, logs
// come in the sequential engine's order. What the world did before the window has the zero rank.
type log struct {
	rank Key
	list []logged
	read int

	// What is frequent is kept without allocating.
	packets []step.Packet
	sends   []step.Send
	notes   []step.Note
}

// logged is an event; with no Kind it is an EventHash, which ends the handling of an entry.
type logged struct {
	rank Key
	Event
	sum uint64
}

func (l *log) add() *logged {
	l.list = slices.Grow(l.list, 1)[:len(l.list)+1]
	x := &l.list[len(l.list)-1]
	x.rank = l.rank
	return x
}

func (l *log) hash(h EventHash) {
	x := l.add()
	x.Kind, x.Key, x.Host, x.sum = 0, h.Key, h.Host, h.Sum
}

func (l *log) event(e *Event) {
	x := l.add()
	x.Key, x.Index, x.Kind, x.Host, x.Life, x.Now, x.What = e.Key, e.Index, e.Kind, e.Host, e.Life, e.Now, e.What
	x.Input, x.Effect = l.input(e.Input), l.effect(e.Effect)
}

// input copies a container and its lists. Bytes that a process was given never change.
func (l *log) input(in step.Input) step.Input {
	switch x := in.(type) {
	case *step.Packet:
		return kept(&l.packets, x)
	case *step.Boot:
		c := *x
		c.Disk = slices.Clone(x.Disk)
		return &c
	case *step.Loaded:
		c := *x
		c.Records = slices.Clone(x.Records)
		return &c
	case *step.ConnUp:
		return copied(x)
	case *step.ConnDown:
		return copied(x)
	case *step.Drained:
		return copied(x)
	case *step.Timer:
		return copied(x)
	case *step.Request:
		return copied(x)
	case *step.Committed:
		return copied(x)
	case *step.JobDone:
		return copied(x)
	}
	return nil
}

// effect copies a container, and all that a process may use again: not what it sent or committed, nor a model.
func (l *log) effect(f step.Effect) step.Effect {
	switch x := f.(type) {
	case *step.Send:
		return kept(&l.sends, x)
	case *step.Note:
		c := kept(&l.notes, x)
		c.Data = slices.Clone(x.Data)
		return c
	case *step.Commit:
		c := *x
		c.Put, c.Delete = slices.Clone(x.Put), slices.Clone(x.Delete)
		return &c
	case *step.Run:
		c := *x
		c.Input = slices.Clone(x.Input)
		return &c
	case *step.Reply:
		c := *x
		c.Body = slices.Clone(x.Body)
		return &c
	case *step.Dial:
		return copied(x)
	case *step.Describe:
		return copied(x)
	case *step.Close:
		return copied(x)
	case *step.SetTimer:
		return copied(x)
	case *step.Read:
		return copied(x)
	}
	return nil
}

func copied[T any](x *T) *T {
	c := *x
	return &c
}

func kept[T any](list *[]T, x *T) *T {
	*list = append(*list, *x)
	return &(*list)[len(*list)-1]
}

// feed shows checkers the logs of a window that is over.
type feed struct {
	logs     []*log // none is empty
	watchers [][]Checker
	hashes   *EventHashes
	budget   int    // of hashes
	events   uint64 // so far
}

// show merges the logs, and empties them.
func (f *feed) show() {
	slices.SortStableFunc(f.logs, (*log).compare)
	for logs := f.logs; len(logs) > 0; {
		l := logs[0]
		f.one(&l.list[l.read])
		if l.read++; l.read == len(l.list) {
			*l = log{list: l.list[:0], packets: l.packets[:0], sends: l.sends[:0], notes: l.notes[:0]}
			logs = logs[1:]
			continue
		}
		for i := 1; i < len(logs) && logs[i].compare(l) < 0; i++ {
			logs[i-1], logs[i] = logs[i], l
		}
	}
	f.logs = f.logs[:0]
}

func (l *log) compare(o *log) int { return l.list[l.read].rank.Compare(o.list[o.read].rank) }

func (f *feed) one(x *logged) {
	if x.Kind != 0 {
		for _, c := range f.watchers[bits.TrailingZeros64(uint64(x.Kind))] {
			c.Observe(&x.Event)
		}
	} else if f.events++; x.Host != 0 {
		f.hashes.add(f.events, f.budget, EventHash{x.Key, x.Host, x.sum})
	}
}
