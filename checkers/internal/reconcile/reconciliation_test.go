package reconcile

import (
	"encoding/binary"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// session plays a run in which host 1 lacks one operation that hosts 2 and 3 have. A connection's number is its peer's.
type session struct {
	*checktest.Fixture
	shared, missing *optest.Op
}

func newSession(t *testing.T) session {
	build := func(tr *truth.Truth) []sim.Checker { return []sim.Checker{New(all.NewHistory(tr))} }
	s := session{Fixture: checktest.New(t, build, func(tr *truth.Truth) {
		tr.Node.CatchUp, tr.Node.Pulls = 3*time.Second, truth.PullFigures{Cells: 100, Rounds: 4, Served: 2}
		for i := range tr.Hosts {
			tr.Hosts[i].Protocol = 3
		}
	})}
	s.shared = s.Channel(2)
	s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 1 }
	s.missing = s.Message(2, "missing")
	for _, c := range [][2]sim.HostID{{1, 2}, {2, 1}, {1, 3}, {3, 1}} {
		s.Event(c[0], sim.OnConnUp, &step.ConnUp{Conn: step.Conn(c[1]), Peer: sim.AddrOf(c[1])}, nil)
	}
	return s
}

func (s session) send(from, to sim.HostID, frame []byte) {
	s.Send(from, step.Conn(to), frame)
	s.Packet(to, from, step.Conn(from), frame)
}

func (s session) frame(class byte, numbers ...uint64) []byte {
	b := append([]byte{3, 128 + class}, s.Space[:]...)
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

// pull has host 1, which declares 2 operations, start pull 1 for all that a supplier has.
func (s session) pull(supplier sim.HostID) {
	s.send(1, supplier, append(s.frame(pullClass, 1, 100, 2), "saltsalt\x00\x00"...))
}

func (s session) supply(ops ...*optest.Op) {
	s.send(2, 1, checktest.FrameWriter{Version: 2}.Push(s.Space, 0, ops...))
}

func (s session) progress(numbers ...uint64) {
	s.send(2, 1, s.frame(progressClass, append([]uint64{1}, numbers...)...))
}

func (s session) exactPull() {
	s.pull(2)
	s.supply(s.missing)
	s.progress(pullDone)
}

func TestExactPullPasses(t *testing.T) {
	s := newSession(t)
	s.exactPull()
	if v := s.Finish()["reconciliation"]; v.Outcome != sim.Pass {
		t.Errorf("%v: %s", v.Outcome, v.Why)
	}
}

// TestEarlierCopyCountsForOnePull sends the missing operation before pulls that omit it.
func TestEarlierCopyCountsForOnePull(t *testing.T) {
	cases := map[string]struct {
		from  sim.HostID
		pulls int
		fails bool
	}{"one pull": {2, 1, false}, "two pulls": {2, 2, true}, "another connection": {3, 1, true}}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newSession(t)
			s.Send(c.from, 1, checktest.FrameWriter{Version: 2}.Push(s.Space, 0, s.missing))
			for range c.pulls {
				s.pull(2)
				s.progress(pullDone)
			}
			isIncomplete := func(v sim.Violation) bool { return v.Property == "reconciliation/complete-supply" }
			if got := slices.ContainsFunc(s.Finish()["reconciliation"].Violations, isIncomplete); got != c.fails {
				t.Errorf("the supply is incomplete: got %t, want %t", got, c.fails)
			}
		})
	}
}

// TestMalformedPullOpensNothing checks that a malformed pull neither replaces the open one nor may be answered.
func TestMalformedPullOpensNothing(t *testing.T) {
	const wellFormed = "\x02\x64\x02saltsalt\x00\x00"
	cases := map[string]struct {
		fields string
		opens  bool
	}{
		"well formed":    {wellFormed, true},
		"trailing bytes": {wellFormed + "later", true},
		"no flag":        {"\x02\x64\x02saltsalt\x00", false},
		"flag of 2":      {"\x02\x64\x02saltsalt\x00\x02", false},
		"short salt":     {"\x02\x64\x02\x00\x00", false},
		"missing head":   {"\x02\x64\x02saltsalt\x01\x00", false},
		"33 heads":       {"\x02\x64\x02saltsalt\x21" + strings.Repeat("\x00", 33*32+1), false},
		"padded varint":  {"\x82\x00\x64\x02saltsalt\x00\x00", false},
		"33 bits":        {"\x02\x80\x80\x80\x80\x10\x02saltsalt\x00\x00", false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			for _, answered := range []uint64{1, 2} {
				s := newSession(t)
				s.pull(2)
				s.Packet(2, 1, 1, append(s.frame(pullClass), c.fields...))
				s.send(2, 1, s.frame(progressClass, answered, pullHasMore))
				isUnsolicited := func(v sim.Violation) bool { return v.Property == "reconciliation/solicited-replies" }
				got := slices.ContainsFunc(s.Finish()["reconciliation"].Violations, isUnsolicited)
				if want := c.opens != (answered == 2); got != want {
					t.Errorf("a reply to pull %d is unsolicited: got %t, want %t", answered, got, want)
				}
			}
		})
	}
}

// TestEachPropertyFails injects one fault for each property, and checks the first violation's property and hosts.
func TestEachPropertyFails(t *testing.T) {
	puller, supplier := []sim.HostID{1, 2}, []sim.HostID{2, 1}
	cases := map[string]struct {
		hosts []sim.HostID
		play  func(s session)
	}{
		"complete-supply":   {supplier, func(s session) { s.pull(2); s.progress(pullDone) }},
		"minimal-supply":    {supplier, func(s session) { s.pull(2); s.supply(s.shared) }},
		"space-isolation":   {puller, func(s session) { s.Space[0]++; s.send(1, 2, s.frame(frontierClass)) }},
		"sketch-size":       {puller, func(s session) { s.pull(2); s.send(1, 2, s.frame(cellsClass, 1, 3)) }},
		"fingerprint-count": {puller, func(s session) { s.pull(2); s.send(1, 2, s.frame(fingerprintsClass, 1, 33)) }},
		"cell-requests":     {supplier, func(s session) { s.pull(2); s.progress(pullNeedsCells, 101) }},
		"range-queries":     {supplier, func(s session) { s.pull(2); s.send(2, 1, s.frame(rangesClass, 1, 5)) }},
		"supply-rate": {supplier, func(s session) {
			w := s.Signers[5].Write(s.Space, "send_message", nil, nil, s.Heads...) // Byzantine, so only the rate covers it
			s.pull(2)
			s.supply(w, w, w, w)
		}},
		"pull-rate":           {supplier, func(s session) { s.exactPull(); s.exactPull(); s.exactPull() }},
		"pulls-answered":      {supplier, func(s session) { s.pull(2) }},
		"pull-started":        {puller, func(s session) { s.send(1, 2, s.frame(cellsClass, 1, 1)) }},
		"solicited-replies":   {supplier, func(s session) { s.progress(pullDone) }},
		"one-pull-at-a-time":  {[]sim.HostID{1, 3, 2}, func(s session) { s.pull(2); s.pull(3) }},
		"serves-honest-pulls": {supplier, func(s session) { s.pull(2); s.progress(pullRefused) }},
		"no-repeated-wants": {puller, func(s session) {
			for range 2 {
				s.send(1, 2, checktest.FrameWriter{Version: 2}.Want(s.Space, s.missing))
			}
		}},
		"heads-round-robin": {puller, func(s session) {
			s.Note(1, step.Note{Kind: step.NoteNeighbour, Op: s.Space, Peer: sim.AddrOf(2), N: 2})
		}},
	}
	for _, p := range newSession(t).Finish()["reconciliation"].Properties {
		t.Run(p.ID, func(t *testing.T) {
			c, ok := cases[strings.TrimPrefix(p.ID, "reconciliation/")]
			if !ok {
				t.Fatal("no case")
			}
			s := newSession(t)
			c.play(s)
			v := s.Finish()["reconciliation"]
			if len(v.Violations) == 0 || v.Violations[0].Property != p.ID || !slices.Equal(v.Violations[0].Hosts, c.hosts) {
				t.Errorf("%v: %s; want a violation on hosts %v", v.Outcome, v.Why, c.hosts)
			}
		})
	}
}

// TestWantOfAPayload checks that a host may repeat its request only for an operation whose payload it still lacks.
func TestWantOfAPayload(t *testing.T) {
	for _, c := range []struct {
		name    string
		lacks   []string // what the host reports of the shared operation, in order
		missing bool     // it asks for the missing operation instead
		fails   bool
	}{
		{"a lacking payload", []string{"\x00"}, false, false},
		{"a payload that has arrived", []string{"\x00", ""}, false, true},
		{"another operation", []string{"\x00"}, true, true},
	} {
		s := newSession(t)
		for _, payloads := range c.lacks {
			s.Note(1, step.Note{Kind: step.NotePayloads, Op: s.shared.ID, Data: []byte(payloads)})
		}
		wanted := s.shared
		if c.missing {
			wanted = s.missing
		}
		for range 2 {
			s.send(1, 2, checktest.FrameWriter{Version: 2}.Want(s.Space, wanted))
		}
		v := s.Finish()["reconciliation"]
		if failed := len(v.Violations) > 0; failed != c.fails {
			t.Errorf("%s: %v: %s", c.name, v.Outcome, v.Why)
		}
	}
}

// TestPullBehindAnotherSpace has a supplier send operations of another space, and answer a pull later. That counts only
// if they were pulled, and came before the deadline.
func TestPullBehindAnotherSpace(t *testing.T) {
	for _, c := range []struct {
		pulled bool
		late   time.Duration
		fails  bool
	}{{true, 0, false}, {true, time.Millisecond, true}, {false, 0, true}} {
		s := newSession(t)
		s.Now = max(s.Now, s.Truth.Calm)
		s.pull(2)
		s.Now += s.Truth.Spread() + c.late
		s.Space[0]++
		if c.pulled {
			s.pull(2)
		}
		s.supply(s.missing)
		if c.pulled {
			s.progress(pullDone)
		}
		s.Space[0]--
		s.Now += time.Second
		s.supply(s.missing)
		s.progress(pullDone)
		isLate := func(v sim.Violation) bool { return v.Property == "reconciliation/pulls-answered" }
		if v := s.Finish()["reconciliation"]; slices.ContainsFunc(v.Violations, isLate) != c.fails {
			t.Errorf("%+v: %+v", c, v.Violations)
		}
	}
}

// TestRefusalCountsOneWindow has a host pull three times from a supplier that serves two pulls in each timeout, and refuses the third.
func TestRefusalCountsOneWindow(t *testing.T) {
	for _, c := range []struct {
		name   string
		pause  time.Duration // before the third pull
		asleep bool          // the supplier's clock stands still in the pause
		fails  bool
	}{
		{"the same window", time.Second, false, false},
		{"a later window", 4 * time.Second, false, true},
		{"a window that sleep has prolonged", 4 * time.Second, true, false},
	} {
		s := newSession(t)
		s.exactPull()
		s.exactPull()
		if c.asleep {
			s.Truth.Faults = []sim.Window{{Kind: "sleep", Begin: s.Now, End: s.Now + c.pause}}
			s.Truth.Reach = []truth.Cut{{Parts: func(a, b sim.HostID) bool { return a == 2 || b == 2 }}}
		}
		s.Now += c.pause
		s.pull(2)
		s.progress(pullRefused)
		isRefusal := func(v sim.Violation) bool { return v.Property == "reconciliation/serves-honest-pulls" }
		if v := s.Finish()["reconciliation"]; slices.ContainsFunc(v.Violations, isRefusal) != c.fails {
			t.Errorf("%s: %v: %s", c.name, v.Outcome, v.Why)
		}
	}
}

// TestWantsBesideAPull has a host want an operation twice while it pulls, so that the supplier owes it three copies and no more.
func TestWantsBesideAPull(t *testing.T) {
	for copies, fails := range map[int]bool{3: false, 4: true} {
		s := newSession(t)
		want := checktest.FrameWriter{Version: 2}.Want(s.Space, s.missing)
		s.Packet(2, 1, 1, want)
		s.pull(2)
		s.supply(s.missing) // the answer to the want has waited for credit
		s.Packet(2, 1, 1, want)
		for range copies - 1 {
			s.Event(2, sim.OnTimer, &step.Timer{ID: 1}, nil)
			s.supply(s.missing)
		}
		s.progress(pullDone)
		isSurplus := func(v sim.Violation) bool { return v.Property == "reconciliation/minimal-supply" }
		if v := s.Finish()["reconciliation"]; slices.ContainsFunc(v.Violations, isSurplus) != fails {
			t.Errorf("%d copies: %v: %s", copies, v.Outcome, v.Why)
		}
	}
}
