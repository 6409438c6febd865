package delivery

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// syncState follows the four sync frames (VM-6, VM-9). Heads advertise a node's latest operations. A summary lists the
// tip of each chain and requests what follows. A want requests operations by id. A push carries operations.
type syncState struct {
	received   []receivedFrame    // by host: the last sync frame that it received
	summarized map[connSpace]bool // where a response to a summary has been due before

	responses    int // to summaries and wants
	responsesDue int // first summaries and wanted operations that had to be answered in the same step
	opsSent      int // operations of honest authors in responses
	opsRequested int // ids in wants
	chainTips    int // in summaries
	continued    int // summaries that followed a response
	newHeads     int // heads that advertised a missing operation
}

// receivedFrame is a sync frame that a step received, and the reaction that it requires in that step.
type receivedFrame struct {
	step       sim.Key
	conn       step.Conn
	kind       byte
	request    []byte // a copy of the last summary or want
	broughtNew bool   // the step applied an operation

	duty    *report.Property // requires the reaction, until the case is counted; nil if none does
	owed    string           // the event, while the reaction is owed
	pending []decode.Key     // the operations that must still be sent (want) or requested (heads)

	excuse        *report.Excuse // for not reacting to any frame
	requestExcuse *report.Excuse // for not reacting to heads, which includes that
}

// connSpace is a space on one connection of a host.
type connSpace struct {
	host  sim.HostID
	life  uint32
	conn  step.Conn
	space decode.Key
}

func isSyncFrame(kind byte) bool {
	return kind == decode.PushFrame || kind == decode.WantFrame || kind == decode.SummaryFrame || kind == decode.HeadsFrame
}

// onFrame records an incoming sync frame and the reaction that it requires in this step. mustContinue says that the
// frame answers a summary in time, and that the host awaits no other response.
func (d *Checker) onFrame(e *sim.Event, in *step.Packet, mustContinue bool) {
	kind := decode.FrameKind(in.Bytes)
	if !isSyncFrame(kind) {
		return
	}
	d.checkResponded(e.Host)
	r := &d.sync.received[e.Host]
	r.step, r.conn, r.kind, r.broughtNew = e.Key, in.Conn, kind, false
	r.excuse = d.props.excuses.noCredit.If(!d.endpoint(e, in.Conn).hasCredit())
	switch kind {
	case decode.HeadsFrame:
		d.expectRequest(e, in, r)
	case decode.PushFrame:
		d.onPush(e, in)
		if d.honest(e.Host) && d.honest(e.Key.Src) {
			d.props.noEcho.Check() // checkPushInReaction reports a violation
		}
		if mustContinue && d.honest(e.Host) {
			r.duty, r.owed = d.props.catchUpContinues, e.ID()
		}
	default:
		r.request = append(r.request[:0], in.Bytes...)
		if d.honest(e.Host) && d.honest(e.Key.Src) {
			d.expectResponse(e, in, r)
		}
	}
}

// onSend checks a sync frame that an honest host sends.
func (d *Checker) onSend(e *sim.Event, out *step.Send) {
	kind := decode.FrameKind(out.Bytes)
	if !isSyncFrame(kind) || !d.honest(e.Host) {
		return
	}
	d.checkSpaceIsolation(e, out)
	if kind == decode.HeadsFrame || kind == decode.WantFrame {
		d.checkRoundRobin(e, out, kind)
	}
	if kind == decode.HeadsFrame {
		return
	}
	r := &d.sync.received[e.Host]
	reacts := r.step == e.Key && r.conn == out.Conn
	if reacts && r.kind == decode.HeadsFrame {
		r.owed = ""
	}
	switch kind {
	case decode.SummaryFrame:
		if reacts && r.kind == decode.PushFrame {
			r.owed = ""
			d.sync.continued++
		}
		d.checkCatchUpPeer(e, out)
		d.checkSummary(e, out)
	case decode.WantFrame:
		d.checkWant(e, out)
	case decode.PushFrame:
		d.onPushSent(e, out)
		if reacts && d.honest(e.Key.Src) {
			d.checkPushInReaction(e, out, r)
		}
	}
}

// checkSpaceIsolation checks that a node sends a space's frames only to the space's replicas (SEC-1).
func (d *Checker) checkSpaceIsolation(e *sim.Event, out *step.Send) {
	to := d.History.Conns.Peer(e.Host, out.Conn)
	peer := d.History.Truth.Host(to)
	if !peer.Honest {
		return
	}
	d.props.spaceIsolation.Check()
	if _, space := decode.OpenFrame(out.Bytes); !slices.Contains(peer.Spaces, [32]byte(space)) {
		d.props.spaceIsolation.Fail(report.On(e, e.Host, to).Space(space),
			"host %d sent a frame of space %s to host %d, which does not replicate it", e.Host, decode.ShortID(space), to)
	}
}
