package stamps

import (
	"crypto/ed25519"
	"math"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// space is a log that admits any unsigned operation.
type space struct {
	journal *journal.Journal
	log     *journal.Log
	index   *finality.Index
}

func (*space) Judge(*journal.Log, *journal.Entry) string { return "" }
func (*space) Device() ed25519.PrivateKey                { return ed25519.NewKeyFromSeed(make([]byte, 32)) }
func (*space) Identity() op.Key                          { return op.Key{} }
func (*space) Certificate() [64]byte                     { return [64]byte{} }

func newSpace(charter op.Charter) *space {
	s := new(space)
	key := s.Device()
	founding := op.Founding{Members: []op.Membership{{Identity: op.KeyOf(key), Role: op.Owner}}, Charter: charter}
	s.journal = journal.New(journal.Config{Store: op.NewStore(1 << 20)}, s, s)
	var err error
	s.log, err = s.journal.Found(op.Genesis(founding.Args(), key, key, 1, math.MaxInt64))
	if err != nil {
		panic(err)
	}
	s.journal.Boot(&step.Boot{}, new(step.Effects))
	s.index = finality.New(s.log)
	return s
}

func withVoter() *space {
	return newSpace(op.Charter{Version: op.CharterV3, Voters: op.Voters{Members: []op.Voter{{Key: op.Key{1}, Addr: 1}}, Quorum: 1}})
}

func (s *space) times() graph.Times {
	return TimesOf(s.log, func(*journal.Log) *finality.Index { return s.index })
}

func (s *space) add(wallMS int64, certified *op.Certified, parents ...*op.Operation) *op.Operation {
	n := s.log.Count()
	o := &op.Operation{ID: op.ID{1, byte(n)}, Serial: uint32(100 + n), Certified: certified}
	o.Header = op.Header{Space: s.log.ID, Incarnation: uint64(n), Seq: 1, WallMS: wallMS}
	for _, parent := range parents {
		o.Deps, o.Clock = append(o.Deps, parent.ID), max(o.Clock, parent.Clock+1)
	}
	e := s.journal.ReceiveOpened(s.log, 0, o, new(step.Effects))[0]
	s.index.Add(e, s.log.AppendCauses(nil, e))
	return o
}

// certify adds a checkpoint after another, which is nil for the first. Its certificate has the fastest clock.
func (s *space) certify(previous *op.Operation, timeMS int64, term uint64, head *op.Operation) *op.Operation {
	c := &op.Certified{Checkpoint: op.Checkpoint{Height: 1, Heads: []op.ID{head.ID}, TimeMS: timeMS, Term: term}}
	if previous == nil {
		return s.add(math.MaxInt64, c, head)
	}
	c.Height, c.Previous = previous.Certified.Height+1, previous.Certified.ID(s.log.ID)
	return s.add(math.MaxInt64, c, head, previous)
}

func TestOlderChartersHaveNoTimes(t *testing.T) {
	if times := newSpace(op.Charter{Version: op.CharterV2}).times(); times != nil {
		t.Errorf("charter version 2 has the times %v", times)
	}
}

func TestCapAndRaise(t *testing.T) {
	s := withVoter()
	times := s.times()
	right := s.add(1000, nil, s.log.Op(0))
	slow := s.add(math.MinInt64, nil, right)
	fast := s.add(math.MaxInt64, nil, slow)
	reply := s.add(2000, nil, fast)
	want := func(when string, want ...int64) {
		t.Helper()
		times.Update()
		if got := []int64{times.Of(right), times.Of(slow), times.Of(fast), times.Of(reply)}; !slices.Equal(got, want) {
			t.Errorf("%s: the times are %v, want %v", when, got, want)
		}
	}
	want("uncovered", 1000, 1000, math.MaxInt64, math.MaxInt64)
	first := s.certify(nil, 3000, 0, fast)
	want("covered", 1000, 1000, 13_000, 13_000)
	second := s.certify(first, math.MinInt64, 0, reply)
	want("covered again", 1000, 1000, 13_000, 13_000)
	if got := times.Of(s.add(20_000, nil, second)); got != 20_000 {
		t.Errorf("a write after a certificate has the time %d, want its own", got)
	}
	s.certify(nil, 4000, 0, fast)
	want("conflicting checkpoints", 1000, 1000, math.MaxInt64, math.MaxInt64)
	forced := s.certify(nil, 5000, 1, reply)
	want("a force that misses them", 1000, 1000, math.MaxInt64, math.MaxInt64)
	s.certify(forced, 6000, 0, reply)
	want("a forced checkpoint", 1000, 1000, 15_000, 15_000)
}

// TestUpdates checks that updated times equal fresh ones, and that Update reports every change, in any tree of checkpoints.
func TestUpdates(t *testing.T) {
	proptest.Check(t, 6000, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		s := withVoter()
		times, known := s.times(), map[op.ID]int64{}
		certificates := []*op.Operation{nil}
		for range 30 {
			some := func() *op.Operation { return s.log.Op(uint32(draw(s.log.Count()))) }
			if wall := int64(draw(60_000)); draw(3) > 0 {
				s.add(wall, nil, some(), some())
			} else {
				previous := certificates[max(len(certificates)-1-draw(6)/4, 0)]
				certificates = append(certificates, s.certify(previous, wall/2, uint64(draw(8)/7*len(certificates)), some()))
			}
			changed, fresh := times.Update(), s.times()
			for _, e := range s.log.Entries {
				got, want := times.Of(e.Op), fresh.Of(e.Op)
				before, had := known[e.Op.ID]
				if got != want || had && before != got && !slices.Contains(changed, e.Op.ID) {
					t.Fatalf("entry %d has the time %d, want %d; it had %d, and the changes are %v", e.Index, got, want, before, changed)
				}
				known[e.Op.ID] = got
			}
		}
	})
}
