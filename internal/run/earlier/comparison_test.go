package earlier

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestComparisonNamesIDs checks that a difference between two builds names timers, commits and requests.
func TestComparisonNamesIDs(t *testing.T) {
	const at = "1.000000000s/3/7"
	for _, c := range []struct{ input, now, before, want string }{
		{"packet 4 reliable 9 B 0badcafe push", "timer 5404319552844595202 in 120ms", "timer 5404319552844595202 in 100ms",
			"host 3: now timer flush-disk in 120ms; before timer flush-disk in 100ms (while handling packet 4 reliable push)"},
		{"timer 5404319552844595202", "commit 5332261958806667276 strict, 1 put, 0 deleted", "close 2",
			"host 3: now commit journal#12 strict, 1 put, 0 deleted; before close 2 (while handling timer flush-disk)"},
		{"request 4294967298 9 B 0badcafe grant", "reply 4294967298 accepted", "timer 7 in 1s",
			"host 3: now reply client1#2 accepted; before timer 7 in 1s (while handling request 4294967298 (grant))"},
	} {
		builds := &comparison{steps: map[sim.HostID]commonStep{3: {input: at + ".-1 host 3.1 <- " + c.input}}}
		builds.reportDivergence(at+".0 host 3.1 -> "+c.now, at+".0 host 3.1 -> "+c.before, 0)
		if got := builds.verdict.Why; got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

// TestComparisonViolation checks the fields by which a difference between two builds is shrunk and explained.
func TestComparisonViolation(t *testing.T) {
	const at = "1.000000000s/3/7"
	builds := &comparison{steps: map[sim.HostID]commonStep{3: {input: at + ".-1 host 3.1 <- request 4294967298 9 B 0badcafe grant", op: "0123456789ab"}}}
	builds.reportDivergence(at+".0 host 3.1 -> reply 4294967298 accepted", at+".0 host 3.1 -> timer 5404319552844595202 in 1s", 0)
	v := builds.verdict.FirstViolation()
	if v.Property != "behaviour/reply-accepted-instead-of-timer-flush-disk-in" || v.Hosts[0] != 3 || v.Request != 4294967298 || v.Ops[0] != "0123456789ab" {
		t.Errorf("%+v", v)
	}
}
