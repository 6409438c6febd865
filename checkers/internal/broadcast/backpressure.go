package broadcast

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// backpressure tracks the send credit of links, and the order in which operations that waited for it are sent (VM-6;
// I16).
type backpressure struct {
	senders     []sender                       // by host
	waits       [numPriorities][]delays.Sample // of operations that were held back
	overtaken   int                            // operations sent after a more urgent one that became ready later
	outOfCredit []time.Duration                // when any link had used up its credit, ascending
}

// Priorities of operations, the most urgent first.
const (
	rightsPriority = iota
	smallPriority
	largePriority
	numPriorities
)

// priorityName is also part of the name of a metric.
func priorityName(priority int) string {
	return [numPriorities]string{"changes of rights", "small operations", "large operations"}[priority]
}

// sender is the state of one host since its last boot.
type sender struct {
	blocked int // links without credit

	// readyAt is when the host last had a reason to send each operation. It is kept only while a link is blocked.
	readyAt map[*broadcast]time.Duration
}

// outLink is the sending side of an open connection.
type outLink struct {
	model.ConnState
	spent     int                          // bytes sent, less the credit that Drained returned
	sentAt    [numPriorities]time.Duration // when an operation of each priority was last sent
	heldSince [numPriorities]time.Duration // when the last one that was held back had become ready
}

// spend uses up send credit, or returns it if bytes is negative.
func (s *sender) spend(l *outLink, bytes int) {
	if l == nil {
		return
	}
	if l.spent >= step.SendCredit {
		s.blocked--
	}
	if l.spent += bytes; l.spent >= step.SendCredit {
		s.blocked++
	}
}

// trackCredit records the events that end or drain connections.
func (c *Conservation) trackCredit(e *sim.Event) {
	s := &c.senders[e.Host]
	for _, l := range model.StatesOf[outLink](c.History.Conns.Record(e).Ended) {
		s.spend(l, -l.spent)
	}
	switch e.Kind {
	case sim.OnBoot:
		*s = sender{}
	case sim.OnDrained:
		s.spend(model.StateOf[outLink](c.History.Conns.Open(e.Host, e.Input.(*step.Drained).Conn)), -step.SendCredit)
	}
}

// markReady records that a host received an operation, admitted it or was asked for it.
func (p *backpressure) markReady(e *sim.Event, b *broadcast) {
	switch s := &p.senders[e.Host]; {
	case s.blocked == 0:
		s.readyAt = nil
	case s.readyAt == nil:
		s.readyAt = map[*broadcast]time.Duration{b: e.Key.At}
	default:
		s.readyAt[b] = e.Key.At
	}
}

// checkPriority checks that no less urgent operation was sent on a link while this one was held back.
func (c *Conservation) checkPriority(e *sim.Event, l *outLink, b *broadcast, size int) {
	at, priority := e.Key.At, largePriority
	if strings.HasPrefix(b.op.Kind, "rights.") {
		priority = rightsPriority
	} else if size <= c.History.Truth.Limit(e.Host, e.Life, truth.SmallOpBytes) {
		priority = smallPriority
	}
	c.Checked++
	l.sentAt[priority] = at
	since, held := c.senders[e.Host].readyAt[b]
	if !held || since == at {
		return
	}
	l.heldSince[priority] = since
	c.waits[priority] = append(c.waits[priority], delays.Work{Host: e.Host, Op: b.op.ID, Begin: since}.EndingAt(at))
	c.props.priorityOrder.Check()
	for lower := priority + 1; lower < numPriorities; lower++ {
		if l.sentAt[lower] > since {
			v := report.On(e, e.Host, l.Peer).Ops(b.op.ID).Want("%s first", priorityName(priority))
			c.props.priorityOrder.Fail(v.Got("%s at %v", priorityName(lower), l.sentAt[lower]),
				"host %d held operation %s (%s) back from host %d from %v on, and sent a less urgent one",
				e.Host, b.op, b.op.Kind, l.Peer, since)
		}
	}
	if priority > rightsPriority && max(l.heldSince[rightsPriority], l.heldSince[priority-1]) > since {
		c.overtaken++
	}
}
