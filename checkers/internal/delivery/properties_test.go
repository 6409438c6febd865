package delivery_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func newFixture(t *testing.T) *checktest.Fixture {
	s := checktest.New(t, checkers.All, func(tr *truth.Truth) {
		tr.Node.Degree, tr.Node.PerPeer, tr.Node.Dials = 4, 1, 1
		tr.Node.Greet, tr.Node.CatchUp = 10*time.Second, 3*time.Second
	})
	s.Channel(1)
	return s
}

// accept has host 1 accept a connection from each peer. The limits are checked at the next change, so one follows.
func accept(s *checktest.Fixture, wait time.Duration, peers ...sim.HostID) {
	for i, peer := range peers {
		linked(s, step.Conn(i+1), peer)
	}
	s.Now += wait
	s.Event(1, sim.OnConnDown, &step.ConnDown{Conn: 1}, nil)
}

// withhold plays an operation of host 3 that does not reach host 1.
func withhold(s *checktest.Fixture) *optest.Op {
	s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 1 }
	return s.Message(3, "withheld")
}

// TestViolationFields checks the property, hosts, operation and symptom that the checker reports for each fault.
func TestViolationFields(t *testing.T) {
	frames := checktest.FrameWriter{Version: 2}
	var op *optest.Op // the operation that the violation must name, if any
	for _, c := range []struct {
		property string
		hosts    []sim.HostID
		symptom  sim.Symptom
		play     func(s *checktest.Fixture)
	}{
		{"eventual-delivery", []sim.HostID{1, 3}, sim.Missing, func(s *checktest.Fixture) { op = withhold(s) }},
		{"timely-delivery", []sim.HostID{1, 3}, sim.Late, func(s *checktest.Fixture) {
			op = withhold(s)
			s.Now += 2 * s.Truth.Settle()
			s.Apply(1, op)
		}},
		{"requests-answered", []sim.HostID{3}, sim.SlowReply, func(s *checktest.Fixture) {
			s.Ask(3, map[string]any{"do": "send_message"})
		}},
		{"responses-processed", []sim.HostID{1, 2}, sim.Missing, func(s *checktest.Fixture) {
			op = withhold(s)
			s.Packet(1, 2, 1, frames.Push(s.Space, 0, op))
		}},
		{"catch-up-continues", []sim.HostID{1, 2}, "", func(s *checktest.Fixture) {
			w := withhold(s)
			linked(s, 1, 2)
			s.Send(1, 1, frames.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			s.Packet(1, 2, 1, frames.Push(s.Space, 0, w))
			s.Apply(1, w)
		}},
		{"receipts-requested", []sim.HostID{1}, "", func(s *checktest.Fixture) {
			linked(s, 1, 2)
			s.Note(1, step.Note{Kind: step.NoteNeighbour, Op: s.Space, Peer: sim.AddrOf(2), N: 1})
			op = s.Message(1, "no receipt requested")
		}},
		{"space-isolation", []sim.HostID{1, 2}, "", func(s *checktest.Fixture) {
			linked(s, 1, 2)
			s.Send(1, 1, frames.Heads([32]byte{7}, s.Genesis))
		}},
		{"readable-operations", []sim.HostID{1, 2}, "", func(s *checktest.Fixture) {
			s.Note(1, step.Note{Kind: step.NoteRefused, Text: step.RefuseMalformed, Peer: sim.AddrOf(2), Data: []byte{1}})
		}},
		{"accepts-connections", []sim.HostID{1, 2}, "", func(s *checktest.Fixture) { shut(s, 2, 0) }},
		{"connections-per-peer", []sim.HostID{1, 2}, "", func(s *checktest.Fixture) { accept(s, 0, 2, 2) }},
		{"reserved-dial-slots", []sim.HostID{1}, "", func(s *checktest.Fixture) { accept(s, 0, 2, 3, 4, 5) }},
		{"connection-limit", []sim.HostID{1}, "", func(s *checktest.Fixture) { accept(s, 0, 2, 3, 4, 5, 6) }},
		{"handshake-timeout", []sim.HostID{1, 2}, "", func(s *checktest.Fixture) { accept(s, 16*time.Second, 2) }},
	} {
		t.Run(c.property, func(t *testing.T) {
			s := newFixture(t)
			op = nil
			c.play(s)
			verdict := s.Finish()["delivery"]
			i := slices.IndexFunc(verdict.Violations, func(v sim.Violation) bool { return v.Property == "delivery/"+c.property })
			if i < 0 {
				t.Fatalf("not violated; the verdict is %v: %s", verdict.Outcome, verdict.Why)
			}
			var ops [][32]byte
			if op != nil {
				ops = append(ops, op.ID)
			}
			if v := verdict.Violations[i]; !slices.Equal(v.Hosts, c.hosts) || v.Symptom != c.symptom || !slices.Equal(v.Ops, ops) {
				t.Errorf("got hosts %v, symptom %q, operations %x; want %v, %q, %x", v.Hosts, v.Symptom, v.Ops, c.hosts, c.symptom, ops)
			}
		})
	}
}

// TestCrashSkipsResponse checks that a response which a crash prevents counts as skipped, and not as checked.
func TestCrashSkipsResponse(t *testing.T) {
	s := newFixture(t)
	linked(s, 1, 2)
	s.Packet(1, 2, 1, checktest.FrameWriter{Version: 2}.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
	s.Event(1, sim.OnCrash, nil, nil)
	s.Boot(1)
	results := s.Finish()["delivery"].Properties
	r := results[slices.IndexFunc(results, func(r sim.PropertyResult) bool { return r.ID == "delivery/summary-response" })]
	if want := []sim.Skip{{Reason: "host down", Count: 1}}; r.Checked != 0 || !slices.Equal(r.Skipped, want) {
		t.Errorf("checked %d and skipped %v, want 0 and %v", r.Checked, r.Skipped, want)
	}
}

func isViolated(s *checktest.Fixture, property string) bool {
	return slices.ContainsFunc(s.Finish()["delivery"].Violations, func(v sim.Violation) bool { return v.Property == "delivery/"+property })
}

// TestReceiptsInSeveralSpaces has an author with two spaces ask for no receipt. Only a neighbour in the write's space can be asked.
func TestReceiptsInSeveralSpaces(t *testing.T) {
	for _, inSameSpace := range []bool{true, false} {
		s := newFixture(t)
		space := [32]byte{7}
		s.Truth.Hosts[0].Spaces = append(s.Truth.Hosts[0].Spaces, space)
		if inSameSpace {
			space = s.Space
		}
		linked(s, 1, 2)
		s.Note(1, step.Note{Kind: step.NoteNeighbour, Op: space, Peer: sim.AddrOf(2), N: 1})
		s.Message(1, "no receipt requested")
		if got := isViolated(s, "receipts-requested"); got != inSameSpace {
			t.Errorf("the neighbour is in the same space: %v; violated: %v", inSameSpace, got)
		}
	}
}

// TestOnlyAnUnansweredSummaryExcusesLonger has a host ignore a neighbour's heads, just over one timeout after it has sent a summary.
func TestOnlyAnUnansweredSummaryExcusesLonger(t *testing.T) {
	frames := checktest.FrameWriter{Version: 2}
	for _, isAnswered := range []bool{true, false} {
		s := newFixture(t)
		w := withhold(s)
		s.Boot(1)
		connect(s, 1, 2)
		s.Send(1, 1, frames.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
		if isAnswered {
			s.Packet(1, 2, 1, frames.Push(s.Space, 0))
		}
		s.Now += 4 * time.Second
		s.Packet(1, 2, 1, frames.Heads(s.Space, w))
		s.Event(1, sim.OnTimer, &step.Timer{ID: 1}, nil)
		if got := isViolated(s, "requests-advertised"); got != isAnswered {
			t.Errorf("the summary is answered: %v; violated: %v", isAnswered, got)
		}
	}
}

// TestSilentLinkUnderALastingFault has a host send nothing. Only a fault on an end of the link excuses that.
func TestSilentLinkUnderALastingFault(t *testing.T) {
	for h, fails := range map[sim.HostID]bool{3: true, 2: false} {
		s := newFixture(t)
		window := sim.Window{Kind: "one-way-cut", End: time.Hour}
		window.Lasting.Add(h)
		s.Truth.Faults = []sim.Window{window}
		connect(s, 1, 2)
		s.Now = time.Minute
		if got := isViolated(s, "links-used"); got != fails {
			t.Errorf("with a fault on host %d, violated is %v", h, got)
		}
	}
}
