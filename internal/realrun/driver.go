package realrun

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The simulator keeps the contract of node/step by construction. A real driver may not, so recordings have a checker of their own.
const (
	driverChecker  = "driver"
	savedSurvive   = "driver/saved-writes-survive"
	packetsInOrder = "driver/packets-in-order"
	commitsInOrder = "driver/commits-in-order"
	timersAsSet    = "driver/timers-as-set"
	noPanic        = "driver/no-panic"
)

// driverFindings is what matching the packets has shown.
type driverFindings struct {
	packets, packetsSkipped int
	wrongPackets            []wrongPacket
}

type wrongPacket struct {
	in     *moment
	sender sim.HostID
}

// breach is a violation of one of the properties above.
type breach struct {
	property string
	in       *moment
	what     string
}

func (s *survey) checkCommitted(m *moment, in *step.Committed) {
	s.counts.commits++
	i := slices.Index(s.commits, in.ID)
	if i != 0 {
		s.breaches = append(s.breaches, breach{commitsInOrder, m, fmt.Sprintf("got the result of commit %d, which is not its oldest pending one", in.ID)})
	}
	if i >= 0 {
		s.commits = slices.Delete(s.commits, i, i+1)
	}
}

func (s *survey) checkTimer(m *moment, in *step.Timer) {
	s.counts.timers++
	if !s.timers[in.ID] {
		s.breaches = append(s.breaches, breach{timersAsSet, m, fmt.Sprintf("got timer %d, which was not pending", in.ID)})
	}
	delete(s.timers, in.ID)
}

// checkSaved checks that each boot of a host begins with what its earlier boots on the same disk saved.
func checkSaved(h *Host) (checked int, breaches []breach) {
	var saved []noted
	for _, b := range h.Boots {
		if b.Life == 1 {
			saved = nil
		}
		for _, n := range saved {
			if b.opened == nil {
				break
			}
			checked++
			if !b.opened[n.op] {
				what := fmt.Sprintf("booted without operation %x, whose strict commit had succeeded in %s", n.op[:4], n.in.boot.File)
				breaches = append(breaches, breach{savedSurvive, b.steps[0], what})
			}
		}
		saved = append(saved, b.saved...)
	}
	return checked, breaches
}

// driverVerdict checks the drivers.
func (r *Run) driverVerdict() sim.Verdict {
	checked := map[string]int{packetsInOrder: r.driver.packets + len(r.driver.wrongPackets)}
	var breaches []breach
	for _, h := range r.Hosts {
		n, lost := checkSaved(h)
		checked[savedSurvive] += n
		breaches = append(breaches, lost...)
	}
	for _, b := range r.boots() {
		checked[commitsInOrder] += b.counts.commits
		checked[timersAsSet] += b.counts.timers
		checked[noPanic]++
		breaches = append(breaches, b.breaches...)
		if b.Panic != "" {
			breaches = append(breaches, breach{noPanic, b.steps[len(b.steps)-1], fmt.Sprintf("panicked: %q", b.Panic)})
		}
	}
	for _, p := range r.driver.wrongPackets {
		what := fmt.Sprintf("got a reliable packet that is not the next one that host %d sent", p.sender)
		breaches = append(breaches, breach{packetsInOrder, p.in, what})
	}
	slices.SortStableFunc(breaches, func(a, b breach) int { return a.in.at.Compare(b.in.at) })

	v := sim.Verdict{Checker: driverChecker}
	for _, p := range []sim.Property{
		{ID: savedSurvive, Statement: "A node boots with every operation that it saved in an earlier boot on the same disk."},
		{ID: packetsInOrder, Statement: "The reliable packets that a node gets are those that its peer sent, each once and in order."},
		{ID: commitsInOrder, Statement: "Commits get their results once, and in order."},
		{ID: timersAsSet, Statement: "Only a pending timer fires."},
		{ID: noPanic, Statement: "No step panics."},
	} {
		p.Class = sim.Safety
		result := sim.PropertyResult{Property: p, Checked: checked[p.ID]}
		if p.ID == packetsInOrder && r.driver.packetsSkipped > 0 {
			result.Skipped = []sim.Skip{{Reason: "sent in a step that no recording holds", Count: r.driver.packetsSkipped}}
		}
		for _, x := range breaches {
			if x.property != p.ID {
				continue
			}
			result.Violated++
			if result.Violated == 1 {
				h, event := x.in.boot.Host, sim.Event{Key: x.in.at, Index: -1}
				what := fmt.Sprintf("host %d %s", h, x.what)
				v.Violations = append(v.Violations, sim.Violation{Property: p.ID, What: what, At: x.in.at.At, Event: event.ID(), Hosts: []sim.HostID{h}})
			}
		}
		v.Properties = append(v.Properties, result)
	}
	return v
}
