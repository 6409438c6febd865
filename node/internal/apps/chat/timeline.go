package chat

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// position is the place of an element in the order of creation.
type position struct {
	time  int64 // of a message; see kit.Space.Time
	clock uint64
	id    op.Element
}

func (p position) compare(o position) int {
	if p.time != o.time {
		return cmp.Compare(p.time, o.time)
	}
	if p.clock != o.clock {
		return cmp.Compare(p.clock, o.clock)
	}
	return p.id.Compare(o.id)
}

// timeline is a list of messages, ascending by position. A change costs its distance from the end, where new messages go.
type timeline []*message

// upTo returns the messages that are not after a position.
func (t timeline) upTo(p position) timeline {
	if len(t) == 0 || t.latest().compare(p) <= 0 {
		return t
	}
	return t[:sort.Search(len(t), func(i int) bool { return t[i].compare(p) > 0 })]
}

// last returns the latest n messages.
func (t timeline) last(n int) timeline { return t[max(len(t)-n, 0):] }

// latest returns the last message, or nil.
func (t timeline) latest() *message {
	if len(t) == 0 {
		return nil
	}
	return t[len(t)-1]
}

// insert adds a message that the timeline lacks.
func (t *timeline) insert(m *message) { *t = slices.Insert(*t, len(t.upTo(m.position)), m) }

// remove removes a message that the timeline has.
func (t *timeline) remove(m *message) {
	end := len(t.upTo(m.position))
	*t = slices.Delete(*t, end-1, end)
}

// merge returns the latest n messages of timelines that have none in common.
func merge(timelines []timeline, n int) (all timeline) {
	for _, t := range timelines {
		all = append(all, t.last(n)...)
	}
	slices.SortFunc(all, func(a, b *message) int { return a.compare(b.position) })
	return all.last(n)
}
