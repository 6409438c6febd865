package realrun

import (
	"crypto/sha256"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// conversation returns a run in which host 1 dials host 2 and sends one packet for each letter of sent, and host 2 gets those of
// received. Host 2's clock is an hour behind.
func conversation(t *testing.T, sent, received string, closed bool) *Run {
	t.Helper()
	r := &Run{byAddress: map[step.Addr]*Host{}}
	for i, letters := range []string{sent, received} {
		h := r.host(step.Addr(10 + i))
		l := &link{peer: step.Addr(11 - i), dialed: i == 0, offers: []string{"offer"}, ended: closed}
		b := &Boot{Host: h.ID, Life: 1, links: []*link{l}}
		b.Header.Setup.Address = h.Address
		h.Boots = []*Boot{b}
		for n, letter := range []byte(letters) {
			m := &moment{boot: b}
			m.Key.N = uint32(n + 1)
			m.Now.Wall = time.Duration(1-i)*time.Hour + time.Duration(n)*time.Second
			b.steps = append(b.steps, m)
			packet := message{sha256.Sum256([]byte{letter}), true, m}
			if l.dialed {
				l.sent = append(l.sent, packet)
			} else {
				l.received = append(l.received, packet)
			}
		}
	}
	for _, b := range r.boots() {
		r.matchPackets(b, b.links[0])
	}
	err := r.merge()
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestPacketsFollowTheirSendingWhateverTheClocks(t *testing.T) {
	var hosts []sim.HostID
	r := conversation(t, "abc", "ab", false)
	for _, m := range r.order {
		hosts = append(hosts, m.boot.Host)
	}
	sorted := slices.IsSortedFunc(r.order, func(a, b *moment) int { return a.at.Compare(b.at) })
	if !slices.Equal(hosts, []sim.HostID{1, 2, 1, 2, 1}) || !sorted {
		t.Errorf("the steps are of hosts %v, and their keys are sorted: %v", hosts, sorted)
	}
}

func TestPacketsInOrder(t *testing.T) {
	for _, c := range []struct {
		name, sent, received string
		closed, wrong, gap   bool
	}{
		{name: "all", sent: "abc", received: "abc"},
		{name: "the last ones lost", sent: "abc", received: "a", closed: true},
		{name: "the sender's recording ends early", sent: "a", received: "abc", gap: true},
		{name: "one dropped", sent: "abc", received: "ac", wrong: true},
		{name: "one doubled", sent: "abc", received: "abbc", wrong: true},
		{name: "swapped", sent: "abc", received: "bac", wrong: true},
		{name: "invented after the end", sent: "a", received: "ab", closed: true, wrong: true},
	} {
		r := conversation(t, c.sent, c.received, c.closed)
		v := r.driverVerdict()
		wrong := len(v.Violations) == 1 && v.Violations[0].Property == packetsInOrder
		if wrong != c.wrong || r.Hosts[0].Gap != c.gap {
			t.Errorf("%s: violations %v, gap %v", c.name, v.Violations, r.Hosts[0].Gap)
		}
	}
}

// Every connection begins with the same hello. So one whose dial is the last thing recorded must not be taken for an earlier one.
func TestRecordingEndsDuringASecondDial(t *testing.T) {
	for _, failed := range []bool{false, true} {
		r := conversation(t, "ab", "ac", true)
		r.driver = driverFindings{}
		dialer, acceptor := r.Hosts[0].Boots[0], r.Hosts[1].Boots[0]
		dialer.links = append(dialer.links, &link{peer: r.Hosts[1].Address, dialed: true, offers: []string{"second"}, ended: failed})
		acceptor.links[0].offers = []string{"offer", "second"}
		r.matchPackets(acceptor, acceptor.links[0])
		if wrong := len(r.driver.wrongPackets) > 0; wrong != failed || r.Hosts[0].Gap == failed {
			t.Errorf("the second dial failed: %v; a wrong packet: %v; a gap: %v", failed, wrong, r.Hosts[0].Gap)
		}
	}
}

func TestCommitsAndTimers(t *testing.T) {
	for _, c := range []struct {
		inputs []step.Input
		want   string
	}{
		{[]step.Input{&step.Committed{ID: 1}, &step.Timer{ID: 1}, &step.Committed{ID: 2}}, ""},
		{[]step.Input{&step.Committed{ID: 2}, &step.Committed{ID: 1}}, commitsInOrder},
		{[]step.Input{&step.Committed{ID: 1}, &step.Committed{ID: 1}}, commitsInOrder},
		{[]step.Input{&step.Timer{ID: 1}, &step.Timer{ID: 1}}, timersAsSet},
		{[]step.Input{&step.Timer{ID: 2}}, timersAsSet},
	} {
		s := &survey{Boot: &Boot{}, timers: map[step.TimerID]bool{}}
		for _, f := range []step.Effect{
			&step.Commit{ID: 1}, &step.Commit{ID: 2}, &step.SetTimer{ID: 1}, &step.SetTimer{ID: 2}, &step.SetTimer{ID: 2, After: -1},
		} {
			s.effect(nil, f)
		}
		for _, in := range c.inputs {
			m := &moment{}
			m.In = in
			s.input(m)
		}
		got := ""
		for _, b := range s.breaches {
			got += b.property
		}
		if got != c.want {
			t.Errorf("%v: violates %q, want %q", c.inputs, got, c.want)
		}
	}
}
