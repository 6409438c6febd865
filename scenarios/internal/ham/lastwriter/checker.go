// Package lastwriter checks the replicas of one last-writer-wins register against invariants that must hold whatever
// the clocks show. It knows no protocol: each write has a unique marker, which it looks for in the bytes of requests,
// packets and query answers.
package lastwriter

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// markerPrefix starts the marker of every write, and a full stop ends it.
const markerPrefix = "write "

// Words returns the marker that the n-th write of a trial puts into the register.
func Words(n int) string { return markerPrefix + strconv.Itoa(n) + "." }

// findWrites returns the writes whose markers are in b, in order of appearance.
func findWrites(b []byte) (found []int) {
	for {
		before, rest, ok := bytes.Cut(b, []byte(markerPrefix))
		if !ok {
			return found
		}
		number, _, _ := bytes.Cut(rest[:min(len(rest), 8)], []byte("."))
		if n, err := strconv.Atoi(string(number)); err == nil && bytes.HasPrefix(b[len(before):], []byte(Words(n))) {
			found = append(found, n)
		}
		b = rest
	}
}

// Truth is the ground truth of a trial.
type Truth struct {
	Query    string                       // for Process.Inspect; the answer has the marker of the write that the host shows
	Keeper   sim.HostID                   // the host whose user ends the rights of others
	Ends     map[sim.HostID]time.Duration // when each host's user loses the right to write
	Patience time.Duration                // hosts must agree this long after the last write or fault, unless one is offline
}

// Judge is a sim.Checker for one run. Its verdict names the first violated invariant; Breach describes each.
type Judge struct {
	truth             Truth
	writes            map[int]*write
	hosts             []host        // by number
	last              time.Duration // the time of the last write or fault event
	offline           int           // hosts that are offline now
	samples           int
	violations        [numLaws]violation
	longestDivergence time.Duration // the longest that hosts still differed after such an event, if beyond Patience
	difference        string        // how they differed
}

type write struct {
	host       sim.HostID
	at         time.Duration
	request    uint64        // the id of the request
	known      []int         // writes that had reached the host by then
	denied     bool          // by a reply to its client
	atKeeperAt time.Duration // when it reached Truth.Keeper; 0 if it never did
}

type host struct {
	received  []int // writes that reached it in any boot, ascending
	restarted bool  // since it received the first
	up        bool  // at the last sample
	shows     int   // the write that it showed then; 0 for none
}

// New returns the checker for one run.
func New(t Truth) *Judge { return &Judge{truth: t, writes: map[int]*write{}} }

// Name implements sim.Checker.
func (*Judge) Name() string { return "last writer" }

// Wants implements sim.Checker.
func (*Judge) Wants() sim.Kinds {
	return sim.OnRequest | sim.OnPacket | sim.OnReply | sim.OnCrash | sim.OnFault
}

func (j *Judge) host(h sim.HostID) *host {
	for int(h) >= len(j.hosts) {
		j.hosts = append(j.hosts, host{})
	}
	return &j.hosts[h]
}

// Observe implements sim.Checker. It records each write, and which writes its host had received before.
func (j *Judge) Observe(e *sim.Event) {
	if e.Kind == sim.OnFault {
		j.last = e.Key.At
		switch e.What {
		case "offline begins":
			j.offline++
		case "offline ends":
			j.offline--
		}
		return
	}
	h := j.host(e.Host)
	if e.Kind == sim.OnCrash {
		h.restarted = h.restarted || len(h.received) > 0
		return
	}
	if r, ok := e.Effect.(*step.Reply); ok {
		for _, n := range h.received {
			w := j.writes[n]
			if r.Status != step.Denied || w.host != e.Host || w.request != r.Request {
				continue
			}
			if w.denied = true; !j.afterExpiry(w) {
				j.fail(Loss, "host %d denied %s, although its user had the right to write: %s",
					e.Host, describeWrite(n), r.Body)
			}
		}
		return
	}
	switch in := e.Input.(type) {
	case *step.Request:
		for _, n := range findWrites(in.Body) {
			j.writes[n] = &write{host: e.Host, at: e.Key.At, request: in.ID, known: slices.Clone(h.received)}
			j.onReceived(e, n)
			j.last = e.Key.At
		}
	case *step.Packet:
		for _, n := range findWrites(in.Bytes) {
			if j.writes[n] != nil {
				j.onReceived(e, n)
			}
		}
	}
}

// onReceived records that a write reached a host.
func (j *Judge) onReceived(e *sim.Event, n int) {
	h := j.host(e.Host)
	i, ok := slices.BinarySearch(h.received, n)
	if ok {
		return
	}
	h.received = slices.Insert(h.received, i, n)
	if e.Host == j.truth.Keeper {
		j.writes[n].atKeeperAt = e.Key.At
	}
}

// Sample implements sim.Checker. It reads the register at every host.
func (j *Judge) Sample(at time.Duration, v sim.View) {
	j.samples++
	for id := sim.HostID(1); int(id) <= v.Hosts(); id++ {
		h := j.host(id)
		h.up, h.shows = v.Up(id), 0
		if found := findWrites(v.Inspect(id, j.truth.Query)); len(found) > 0 {
			h.shows = found[0]
		}
	}
	j.compareHosts(at)
}

// Verdict implements sim.Checker. It reports the first violated invariant in the order of Laws.
func (j *Judge) Verdict(end sim.End) sim.Verdict {
	j.checkFinal()
	v := sim.Verdict{Checker: j.Name(), Checked: j.samples * len(j.writes)}
	if v.Checked == 0 {
		v.Outcome = sim.Vacuous
	}
	for _, l := range Laws() {
		if why := j.Breach(l); why != "" && v.Why == "" {
			v.Outcome, v.Why = sim.Fail, fmt.Sprintf("%v: %s", l, why)
		}
	}
	return v
}

// Breach describes the first violation of an invariant once the run is over, or returns "" if it held.
func (j *Judge) Breach(l Law) string {
	b := j.violations[l]
	if b.n > 1 {
		return fmt.Sprintf("%s (and %d more)", b.why, b.n-1)
	}
	return b.why
}

// Apart returns the longest time after a write or a fault, and before the next, at which a sample showed hosts to
// differ. It is 0 if they always agreed in time.
func (j *Judge) Apart() time.Duration { return j.longestDivergence }
