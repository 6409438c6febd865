package sim

import (
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// eventLog holds copies of one shard's events in one window, for the checkers.
//
// The sequential engine always takes the smallest queued key, but an event may queue another at the same instant with a
// smaller key than its own. An event's rank is therefore the largest key that its shard has handled so far in the
// window. Merging logs by rank reproduces the sequential engine's order. Global events before the window have the zero
// rank.
type eventLog struct {
	rank Key
	list []logEntry
	read int

	// Reused storage, so that frequent events need no allocation.
	packets []step.Packet
	sends   []step.Send
	notes   []step.Note
}

// logEntry is an Event or, if Kind is 0, the EventHash that follows the handling of a queue entry.
type logEntry struct {
	rank Key
	Event
	sum uint64
}

func (l *eventLog) add() *logEntry {
	l.list = slices.Grow(l.list, 1)[:len(l.list)+1]
	x := &l.list[len(l.list)-1]
	x.rank = l.rank
	return x
}

func (l *eventLog) addHash(h EventHash) {
	x := l.add()
	x.Kind, x.Key, x.Host, x.sum = 0, h.Key, h.Host, h.Sum
}

func (l *eventLog) addEvent(e *Event) {
	x := l.add()
	x.Key, x.Index, x.Kind, x.Host, x.Life, x.Now, x.What = e.Key, e.Index, e.Kind, e.Host, e.Life, e.Now, e.What
	x.Input, x.Effect, x.Withheld = l.copyInput(e.Input), l.copyEffect(e.Effect), e.Withheld
	x.Slept, x.Waited, x.MessageHash = e.Slept, e.Waited, e.MessageHash
}

// copyInput copies a pooled input and its lists. Byte slices given to a process never change, so they are shared.
func (l *eventLog) copyInput(in step.Input) step.Input {
	switch x := in.(type) {
	case *step.Packet:
		return cloneInto(&l.packets, x)
	case *step.Boot:
		c := *x
		c.Disk = slices.Clone(x.Disk)
		return &c
	case *step.Loaded:
		c := *x
		c.Records = slices.Clone(x.Records)
		return &c
	case *step.ConnUp:
		return clone(x)
	case *step.ConnDown:
		return clone(x)
	case *step.Described:
		return clone(x)
	case *step.Drained:
		return clone(x)
	case *step.Timer:
		return clone(x)
	case *step.Request:
		return clone(x)
	case *step.Committed:
		return clone(x)
	case *step.JobDone:
		return clone(x)
	}
	return nil
}

// copyEffect copies a pooled effect and everything in it that the process may reuse. Sent bytes, committed bytes,
// models and operands never change, so they are shared.
func (l *eventLog) copyEffect(f step.Effect) step.Effect {
	switch x := f.(type) {
	case *step.Send:
		return cloneInto(&l.sends, x)
	case *step.Note:
		c := cloneInto(&l.notes, x)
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
		return clone(x)
	case *step.Describe:
		return clone(x)
	case *step.Close:
		return clone(x)
	case *step.SetTimer:
		return clone(x)
	case *step.Read:
		return clone(x)
	}
	return nil
}

func clone[T any](x *T) *T {
	c := *x
	return &c
}

func cloneInto[T any](list *[]T, x *T) *T {
	*list = append(*list, *x)
	return &(*list)[len(*list)-1]
}

// checkerFeed delivers the logs of a finished window to the checkers.
type checkerFeed struct {
	logs      []*eventLog // all non-empty
	observers [][]Checker
	hashes    *EventHashes
	budget    int    // maximum number of hashes
	events    uint64 // number of events so far
	watchdog  *watchdog
	current   *Event // the event being delivered
}

// deliver merges the logs by rank, passes their events to the checkers, and empties the logs.
func (f *checkerFeed) deliver() {
	slices.SortStableFunc(f.logs, (*eventLog).compare)
	for logs := f.logs; len(logs) > 0; {
		l := logs[0]
		f.deliverEntry(&l.list[l.read])
		if l.read++; l.read == len(l.list) {
			*l = eventLog{list: l.list[:0], packets: l.packets[:0], sends: l.sends[:0], notes: l.notes[:0]}
			logs = logs[1:]
			continue
		}
		for i := 1; i < len(logs) && logs[i].compare(l) < 0; i++ {
			logs[i-1], logs[i] = logs[i], l
		}
	}
	f.logs = f.logs[:0]
}

func (l *eventLog) compare(o *eventLog) int { return l.list[l.read].rank.Compare(o.list[o.read].rank) }

func (f *checkerFeed) deliverEntry(x *logEntry) {
	if x.Kind != 0 {
		f.current = &x.Event
		for _, c := range f.observers[bits.TrailingZeros64(uint64(x.Kind))] {
			f.watchdog.beat()
			c.Observe(&x.Event)
		}
		f.watchdog.beat()
	} else if f.events++; x.Host != 0 {
		f.hashes.add(f.events, f.budget, EventHash{x.Key, x.Host, x.sum})
	}
}
