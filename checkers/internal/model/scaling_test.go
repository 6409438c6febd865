package model

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestAdmissionDoesNotWalkTheChain(t *testing.T) {
	for _, startsForced := range []bool{false, true} {
		allocations := func(height int) float64 {
			h := newClub(t, 0, 0, op.CharterV3).begin(func(string) {})
			last := h.certify(nil, []*op.Operation{h.genesis}, startsForced)
			for range height {
				last = h.certify(last, []*op.Operation{last}, false)
			}
			return testing.AllocsPerRun(3, func() { h.book.Spaces[0].admissionOf(h.book.Ops[last.ID]) })
		}
		if short, long := allocations(6), allocations(60); long > short {
			t.Errorf("forced %v: admission makes %v allocations at height 6, and %v at 60", startsForced, short, long)
		}
	}
}

func TestRunsAgreeWithSingleSteps(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for tree := range 100 {
		s := newScript().b.Spaces[0]
		s.appendCheckpoint(&Checkpoint{})
		proven := container.Bitset{1}
		for n := 1; n < 100; n++ {
			c := &Checkpoint{Parent: s.Checkpoints[n-1]}
			if random.IntN(30) == 0 {
				c.Parent = s.Checkpoints[random.IntN(n)]
			}
			if random.IntN(30) == 0 {
				c.Term = 1
			}
			s.appendCheckpoint(c)
			if random.IntN(50) > 0 {
				proven.Add(n)
			}
		}
		want := s.lastForced(proven)
		for len(s.contenders(want, proven)) == 1 {
			want = s.contenders(want, proven)[0]
		}
		if got := s.lastByTerm(proven); got != want {
			t.Fatalf("tree %d: the chain ends at %d, want %d", tree, got.Number, want.Number)
		}
		reached := s.withoutForces(proven, proven, func(*Checkpoint, []*Checkpoint) bool { return false })
		for _, c := range s.Checkpoints {
			var path container.Bitset
			for x := c; x != nil; x = x.Parent {
				path.Add(x.Number)
			}
			if reached.Has(c.Number) != proven.Covers(path) {
				t.Fatalf("tree %d: checkpoint %d is reached: %v", tree, c.Number, reached.Has(c.Number))
			}
			for _, other := range s.Checkpoints {
				if c.Extends(other) != path.Has(other.Number) {
					t.Fatalf("tree %d: checkpoint %d extends %d: %v", tree, c.Number, other.Number, c.Extends(other))
				}
			}
		}
	}
}

func TestARoleFollowsFromTheLatestChanges(t *testing.T) {
	s := newScript()
	for i := range 50 {
		s.say(fmt.Sprintf("r%d: olga revokes mia", i))
		grant := s.say(fmt.Sprintf("g%d: olga grants mia", i))
		mia, past := grant.Rights.Named[0], grant.rightsThrough()
		v := grant.Space.Authorize(past, nil)
		read := len(v.unrevokedGrants(mia, past)) + len(grant.Space.revokesSince(grant, mia))
		if role := v.Granted(past)(mia); role != RoleMember || read != 1 {
			t.Fatalf("after %d returns, %d changes give the role %s, want 1 and member", i+1, read, RoleName(role))
		}
	}
}
