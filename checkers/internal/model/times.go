package model

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// ClockTolerance is how far an operation's time may be ahead of that of the first checkpoint that covers it.
const ClockTolerance = 10 * time.Second

// Times holds, by Operation.Index, the times that order last-writer-wins values and messages. Before charter version 3 it is
// nil, and all times are 0.
type Times []int64

// Of returns the time of an operation of the space, in Unix milliseconds.
func (t Times) Of(o *Operation) int64 {
	if t == nil || o == nil || o.Index < 0 {
		return 0
	}
	return t[o.Index]
}

// CompareWriters orders operations as a register does: the last writer is the greatest.
func (t Times) CompareWriters(a, b *Operation) int {
	return cmp.Or(cmp.Compare(t.Of(a), t.Of(b)), cmp.Compare(a.Header.Clock, b.Header.Clock), bytes.Compare(a.ID[:], b.ID[:]))
}

// timeCache lets the sets of a space share their times.
type timeCache struct {
	caps   map[*Checkpoint]bool  // whether it lowers the time of any operation
	byLast map[*Checkpoint]Times // by the last checkpoint of a chain that does; nil for none
}

// OrdersByTime reports whether the space's charter gives operations times.
func (s *Space) OrdersByTime() bool { return feature.OrderByTime.InCharter(s.CharterVersion()) }

// Times returns the times that all operations known by now have at a replica with this set. It reads the whole set.
func (k *OpSet) Times() Times {
	if !k.Space.OrdersByTime() {
		return nil
	}
	return k.Space.timesUnder(k.chainOfOps())
}

func (k *OpSet) chainOfOps() Chain {
	if !k.Space.HasCheckpoints() {
		return nil
	}
	var proven container.Bitset
	for _, o := range k.Ops {
		if o.Proves != nil {
			proven.Add(o.Proves.Number)
		}
	}
	return k.Space.ChainOf(proven)
}

// timesUnder returns the times under a chain of checkpoints. An operation's time is the greatest that it or any of its
// ancestors states, each at most the limit of its own covering checkpoint.
func (s *Space) timesUnder(chain Chain) Times {
	if s.elements.times.byLast == nil {
		s.elements.times = timeCache{caps: map[*Checkpoint]bool{}, byLast: map[*Checkpoint]Times{}}
	}
	var last *Checkpoint
	for _, c := range slices.Backward(chain) {
		if s.capsAny(c) {
			last = c
			break
		}
	}
	times := s.elements.times.byLast[last]
	for _, o := range s.Ops[len(times):] {
		t := statedTime(o)
		if c := chain.Covering(o); c != nil {
			t = min(t, c.timeLimit())
		}
		for _, parent := range o.Parents {
			t = max(t, times[parent.Index])
		}
		times = append(times, t)
	}
	s.elements.times.byLast[last] = times
	return times
}

// capsAny reports whether a checkpoint is the first to cover an operation that states a time beyond its limit.
func (s *Space) capsAny(c *Checkpoint) bool {
	caps, known := s.elements.times.caps[c]
	if !known && c.Parent != nil {
		caps = slices.ContainsFunc(c.Cut.MembersNotIn(c.Parent.Cut), func(index int) bool {
			return statedTime(s.Ops[index]) > c.timeLimit()
		})
		s.elements.times.caps[c] = caps
	}
	return caps
}

// statedTime returns an operation's wall clock, or 0 if that is less or does not count.
func statedTime(o *Operation) int64 {
	if len(o.Parents) == 0 || o.Certificate != nil || o.BeforeUpgrade() {
		return 0
	}
	return max(o.Header.Wall, 0)
}

func (c *Checkpoint) timeLimit() int64 {
	tolerance := ClockTolerance.Milliseconds()
	return max(min(c.TimeMS, math.MaxInt64-tolerance)+tolerance, 0)
}
