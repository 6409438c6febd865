package explain

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// onReply records when a client's request was accepted and when it became durable, or why it was denied.
func (t *trace) onReply(host sim.HostID, at time.Duration, r *step.Reply) {
	for i := len(t.requests) - 1; i >= 0; i-- {
		a := &t.requests[i]
		if a.host != host || a.id != r.Request {
			continue
		}
		if !a.hasEnded {
			a.hasEnded, a.hasFailed = a.outcomeOf(r)
			a.endStep = t.hosts[host].last
		}
		switch {
		case r.Status == step.Accepted && a.accepted == 0:
			var body struct {
				Op []byte `cbor:"op"`
			}
			if cbor.Unmarshal(r.Body, &body) == nil && len(body.Op) == len(a.op) { // a request that writes nothing has no story
				a.accepted, a.op = max(at, 1), op.ID(body.Op)
			}
		case r.Status == step.Denied:
			var denial step.Denial
			_ = cbor.Unmarshal(r.Body, &denial) // a malformed denial has no code
			a.denial = denial.Code
		case r.Status == step.Durable && a.durable == 0:
			a.durable = max(at, 1)
		}
		return
	}
}

// onCommit records a transaction that writes one of the subject's operations, and every strict one, because that also
// covers earlier writes.
func (t *trace) onCommit(h *hostState, host sim.HostID, at time.Duration, x *step.Commit) {
	if !t.subject.known() {
		return
	}
	c := commit{id: x.ID, strict: x.Strict}
	for i := range x.Put {
		for _, o := range t.subject.opsInRecord(x.Put[i].Value) {
			c.ops = append(c.ops, o)
			m := mark{what: markCommit, at: at, step: h.last, host: host, op: o}
			if x.Strict {
				m.n = 1
			}
			t.addMark(m)
		}
	}
	if x.Strict || len(c.ops) > 0 {
		h.commits = append(h.commits, c)
	}
}

// onCommitted ends a transaction. Transactions complete in order, so a strict one makes earlier relaxed writes safe.
func (t *trace) onCommitted(h *hostState, e *sim.Event, x *step.Committed, at int32) {
	i := slices.IndexFunc(h.commits, func(c commit) bool { return c.id == x.ID })
	if i < 0 {
		return
	}
	c := h.commits[i]
	h.commits = slices.Delete(h.commits, i, i+1)
	say := func(what string, ops []int) {
		for _, o := range ops {
			t.addMark(mark{what: what, at: e.Key.At, step: at, host: e.Host, op: o})
		}
	}
	switch {
	case x.Err != 0:
	case c.strict:
		say(markSynced, append(h.relaxed, c.ops...))
		h.relaxed = h.relaxed[:0]
	default:
		say(markRelaxed, c.ops)
		h.relaxed = append(h.relaxed, c.ops...)
	}
}

// markLink marks that a connection of the watched host opened or closed.
func (t *trace) markLink(what string, e *sim.Event, h *hostState, c step.Conn, i int32) {
	if int(c) < len(h.peers) && e.Host == t.subject.watch {
		t.addMark(mark{what: what, at: e.Key.At, step: i, host: e.Host, peer: h.peers[c], op: -1, n: int64(c)})
	}
}

// receiptFlag returns 1 for a push that requests a receipt, otherwise 0. It reads the bytes directly, because the codec
// may have the bug.
func receiptFlag(b []byte) int64 {
	flags := 34 // after version, class and space
	if wire.Class(b) != wire.ClassPush || len(b) < 36 {
		return 0
	}
	if b[0] >= wire.V2 {
		flags++ // after the hop count
	}
	return int64(b[flags] & 1)
}

// receiptSenders names the hosts whose receipts made an operation durable.
func receiptSenders(n *step.Note) string {
	if n.Kind != step.NoteDurable {
		return ""
	}
	var hosts []sim.HostID
	for i := 0; i+4 <= len(n.Data); i += 4 {
		hosts = append(hosts, sim.HostID(binary.BigEndian.Uint32(n.Data[i:])))
	}
	return listed(hosts)
}
