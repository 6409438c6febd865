package compute

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxReconnections is how many lost links a transfer must survive. A sender may refuse to repeat chunks without end.
const maxReconnections = 8

// traffic counts the frames of an attempt on its latest link. If each end has received all that the other has sent and
// the transfer is unfinished, it is stuck, however slow the network is.
type traffic struct {
	requester, worker linkEnd
	assignments       int
	lastAt            time.Duration // when a frame last arrived at either end
	heardAt           time.Duration // the same at the requester; 0 if never
	firstHeardAt      time.Duration // 0 < firstHeardAt <= heardAt, or both are 0
	outputEnd         uint64        // of the last chunk of the output that arrived
}

// linkEnd is one end of that link.
type linkEnd struct {
	conn           step.Conn
	life           uint32
	sent, received int
}

// countFrame counts a frame that an honest host sends or receives for an honest requester's attempt.
func (v *privateTasks) countFrame(e *sim.Event, conn step.Conn, peer sim.HostID, m *decode.TaskMessage) {
	sends := e.Kind == sim.OnSend
	requester, worker := peer, e.Host
	if m.FromRequester() == sends {
		requester, worker = e.Host, peer
	}
	a := v.hosts[requester].attempts[m.ID]
	if a == nil || a.peer != worker {
		return
	}
	x, end := &a.traffic, &a.traffic.worker
	if e.Host == requester {
		end = &a.traffic.requester
	}
	if m.Type == "cancel" {
		if sends {
			v.checkNotStuck(a, e.Key.At)
		}
		return
	}
	if m.Type == "assign" {
		*end = linkEnd{conn: conn, life: e.Life}
	}
	if sends {
		end.sent++
	} else {
		end.received++
		x.lastAt = e.Key.At
	}
	switch {
	case e.Host != requester:
	case m.Type == "assign":
		x.assignments++
		x.worker = linkEnd{}
	case !sends:
		x.heardAt = e.Key.At
		x.firstHeardAt = cmp.Or(x.firstHeardAt, e.Key.At)
		if m.Type == "output" {
			x.outputEnd = m.Offset + uint64(len(m.Data))
		}
	}
}

// onInput follows the download of an input at its worker.
func (v *privateTasks) onInput(e *sim.Event, h *taskHost, s *service, m *decode.TaskMessage) {
	now := e.Key.At
	switch {
	case m.Type == "want-input" && !s.pulling: // it may have the start from an earlier attempt
		s.pulling = true
		s.arrived = m.Offset
	case m.Type == "input" && m.Offset == s.arrived && s.arrived < s.size && now < s.expires:
		s.arrived += uint64(len(m.Data))
		s.expires = now + s.lease
		if s.arrived == s.size {
			v.p.downloadCompletes.Check()
		}
		v.noteReady(e.Host, s, now)
	}
	s.inputStuckAfter = s.expires
	if s.arrived == s.size {
		s.inputStuckAfter = 0
	}
}

// checkNotStuck checks an attempt that its requester gives up, or that is open at the end of the run.
func (v *privateTasks) checkNotStuck(a *attempt, now time.Duration) {
	p, x, t := v.p.downloadCompletes, &a.traffic, a.task
	if a.peer == 0 || a.declined != "" || !v.History.Truth.Host(a.peer).Honest {
		return
	}
	what := "input"
	if len(a.results) > 0 {
		what = "output"
		if a.results[0].hasData {
			return
		}
		if x.outputEnd == a.results[0].Size {
			p.Check()
			return
		}
	} else if a.inputStuckAfter == 0 {
		return
	}
	open := func(host, peer sim.HostID, end linkEnd) bool {
		h := &v.hosts[host]
		return h.up && h.life == end.life && v.History.Conns.Peer(host, end.conn) == peer
	}
	switch {
	case !open(t.host, a.peer, x.requester) || !open(a.peer, t.host, x.worker) || x.assignments > maxReconnections:
		p.Skip("not covered: the link was lost")
	case x.requester.sent != x.worker.received || x.worker.sent != x.requester.received || now-x.lastAt < slack:
		p.Skip("not due: the transfer is under way")
	default:
		lackedCredit := max(v.hasCreditSince(t.host, x.requester.conn), v.hasCreditSince(a.peer, x.worker.conn)) > x.lastAt
		outlastedLease := what == "input" && x.lastAt >= a.inputStuckAfter
		p.FailUnless(v.excuse.slowLink.If(lackedCredit || outlastedLease), t.violation(x.lastAt, a.peer),
			"the %s of task %s stopped moving between host %d and host %d, although their link stayed open and was empty",
			what, t, t.host, a.peer)
	}
}
