package compute_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func violates(s *checktest.Fixture, property string) bool {
	return slices.ContainsFunc(s.Finish()["compute"].Violations, func(v sim.Violation) bool { return v.Property == property })
}

// A host reports consent after a withdrawal. A restart or a second space excuses that only if it explains it.
func TestExcusesOfWithdrawal(t *testing.T) {
	const worker = 2
	owner := optest.NewSigner("other")
	other, genesis := owner.GenesisWith("a town", map[*optest.Signer]int{owner: model.RoleOwner}, nil)
	twoSpaces := func(t *truth.Truth) {
		t.Spaces = append(t.Spaces, truth.Space{ID: other, Genesis: genesis.Bytes})
		t.Hosts[worker-1].Spaces = append(t.Hosts[worker-1].Spaces, other)
	}
	badDisk := func(t *truth.Truth) {
		t.Faults = []sim.Window{{Kind: "bad-disk", Begin: 5 * time.Second, End: 6 * time.Second}}
		t.Reach = []truth.Cut{{Parts: func(a, _ sim.HostID) bool { return a == worker }}}
	}
	restart := func(s *checktest.Fixture) {
		s.Now = 5 * time.Second
		s.Event(worker, sim.OnCrash, nil, nil)
		s.Boot(worker)
	}
	consentElsewhere := func(s *checktest.Fixture) {
		body := decode.Encode(map[string]any{"do": "consent", "on": true, "space": other[:]})
		s.Event(worker, sim.OnRequest, &step.Request{ID: 1000, Body: body}, nil)
	}
	for name, c := range map[string]struct {
		setup func(*truth.Truth)
		then  func(*checktest.Fixture)
		fails bool
	}{
		"restart":                   {nil, restart, true},
		"restart with a bad disk":   {badDisk, restart, false},
		"second space":              {twoSpaces, func(*checktest.Fixture) {}, true},
		"second space with consent": {twoSpaces, consentElsewhere, false},
	} {
		s := checktest.New(t, checkers.All, c.setup)
		s.Withdraw(worker)
		c.then(s)
		s.Note(worker, step.Note{Kind: step.NoteConsent, N: 1})
		if violates(s, "compute/withdrawal-honoured") != c.fails {
			t.Errorf("%s: want a violation: %t", name, c.fails)
		}
	}
}

// A requester closes a round too early. An invalidated offer excuses that only if it took part in the task's lottery.
func TestExcusesOfSpareCommitments(t *testing.T) {
	const requester, revoked = 1, 4
	for _, beforeTask := range []bool{true, false} {
		s := checktest.New(t, checkers.All, nil)
		write := func(h sim.HostID, kind string, args any, parents ...*optest.Op) *optest.Op {
			return s.Publish(h, 0, s.Signers[h-1].Write(s.Space, kind, args, nil, parents...))
		}
		offer := func(h sim.HostID) *optest.Op {
			return s.Say(h, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		}
		offer(2)
		last := offer(3)
		if beforeTask {
			offer(revoked)
		}
		s.Signers[requester-1].Schema = 3
		task := write(requester, "compute.blind_task", map[int]any{0: "sum", 1: []byte("input"), 2: 1, 3: 1}, s.Heads...)
		write(requester, "compute.close", map[int]any{0: task.ID[:], 1: [][]byte{}}, task)
		if !beforeTask {
			offer(revoked)
		}
		write(2, "rights.revoke", optest.Revoke(s.Signers[revoked-1]), last)
		if violates(s, "compute/spare-commitments") == beforeTask {
			t.Errorf("invalidated offer before the task: %t; want a violation only without one", beforeTask)
		}
	}
}
