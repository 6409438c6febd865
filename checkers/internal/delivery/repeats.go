package delivery

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxCopies is how many copies of one operation or chunk a connection may carry at once. The second allows for a caller that has
// started afresh, such as a new fetch of the same file.
const maxCopies = 2

// carriedCopy is an operation with a request for a receipt, or a chunk of a file, on its way over a connection.
type carriedCopy struct {
	op      decode.Key
	block   uint16 // 0 for the operation itself
	message uint64 // see Stalls.LastSent
}

// checkRepeats checks a frame that a host sends. A reliable connection loses nothing, so a repeat of what it still carries can only
// lengthen its queue.
func (d *Checker) checkRepeats(e *sim.Event, out *step.Send) {
	if id, block, isChunk := decode.ChunkIn(out.Bytes); isChunk {
		d.checkCopy(e, out.Conn, carriedCopy{op: id, block: block})
		return
	}
	if !decode.RequestsReceipts(out.Bytes) {
		return
	}
	for raw := range decode.OpsIn(out.Bytes) {
		if t := d.index.find(raw); t != nil {
			d.checkCopy(e, out.Conn, carriedCopy{op: t.op.ID})
		}
	}
}

func (d *Checker) checkCopy(e *sim.Event, conn step.Conn, sent carriedCopy) {
	x, p, stalls := d.endpoint(e, conn), d.props.boundedRepeats, d.History.Conns.Stalls
	if x == nil || !d.honest(e.Host) || !d.honest(x.Peer) {
		return
	}
	if !feature.PacedReceipts.InSchema(uint8(x.protocol)) {
		p.Skip("the link has a protocol before 5")
		return
	}
	oldest := stalls.OldestInFlight(e.Host, conn)
	x.copies = slices.DeleteFunc(x.copies, func(c carriedCopy) bool { return c.message < oldest })
	copies := 1
	for _, c := range x.copies {
		if c.op == sent.op && c.block == sent.block {
			copies++
		}
	}
	sent.message = stalls.LastSent()
	x.copies = append(x.copies, sent)
	p.Check()
	if copies != maxCopies+1 { // further ones have the same cause
		return
	}
	v := report.On(e, e.Host, x.Peer).Ops(sent.op).Want("at most %d copies on their way", maxCopies).Got("%d", copies)
	if sent.block == 0 {
		p.Fail(v.Known(d.repeatDefect(e.Host)), "host %d asked host %d again for a receipt for operation %s while their connection "+
			"still carried the earlier requests", e.Host, x.Peer, decode.ShortID(sent.op))
		return
	}
	p.Fail(v.Known(d.repeatDefect(x.Peer)), "host %d asked host %d again for chunk %d of the file of operation %s while their connection "+
		"still carried the earlier answers", x.Peer, e.Host, sent.block-1, decode.ShortID(sent.op))
}

// onHandshake records the protocol of the connection whose packet a host is handling.
func (d *Checker) onHandshake(e *sim.Event, n *step.Note) {
	if x := d.endpoint(e, d.conns.hosts[e.Host].lastConn); x != nil {
		x.protocol = n.N
	}
}
