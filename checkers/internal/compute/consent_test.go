package compute_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestConsentOnAnUnreadableDisk has a host deny a change of consent for its disk's format, restart, and run a task.
func TestConsentOnAnUnreadableDisk(t *testing.T) {
	const worker = 2
	for _, c := range []struct{ withdraws, unreadable, fails bool }{{true, true, false}, {true, false, true}, {false, true, true}} {
		s := checktest.New(t, checkers.All, nil)
		if c.withdraws {
			s.Say(worker, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		}
		if c.unreadable {
			s.Note(worker, step.Note{Kind: step.NoteDisk, Text: step.DiskUnreadable})
		}
		request := s.Ask(worker, map[string]any{"do": "consent", "on": !c.withdraws})
		s.Reply(worker, request, step.Denied, map[string]any{"code": step.DenyDiskFormat, "why": "format 99"})
		s.Now += 10 * time.Second
		s.Event(worker, sim.OnCrash, nil, nil)
		s.Boot(worker)
		s.Taken(worker)
		if got := violates(s, "compute/consent"); got != c.fails {
			t.Errorf("%+v: violated is %v", c, got)
		}
	}
}

// TestLateReplyToAWithdrawal has a host accept the first of two withdrawals, crash, and run a task.
func TestLateReplyToAWithdrawal(t *testing.T) {
	const worker = 2
	for _, consentsBetween := range []bool{false, true} {
		s := checktest.New(t, checkers.All, nil)
		s.Say(worker, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		first := s.Ask(worker, map[string]any{"do": "consent", "on": false})
		s.Ask(worker, map[string]any{"do": "consent", "on": consentsBetween})
		s.Ask(worker, map[string]any{"do": "consent", "on": false})
		s.Reply(worker, first, step.Accepted, map[string]any{})
		s.Event(worker, sim.OnCrash, nil, nil)
		s.Boot(worker)
		s.Taken(worker)
		if got := violates(s, "compute/consent"); got == consentsBetween {
			t.Errorf("with consent in between %v: violated is %v", consentsBetween, got)
		}
	}
}
