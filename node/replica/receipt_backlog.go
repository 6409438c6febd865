package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// queuedRetries is the number of retry periods for which a request that seems to be queued is not repeated.
const queuedRetries = 4

// sentRequest records when a receipt request for an operation was sent on a connection.
type sentRequest struct {
	conn        step.Conn
	first, last time.Duration
}

func (p *pendingWrite) sentOn(c step.Conn) *sentRequest {
	i := slices.IndexFunc(p.sent, func(s sentRequest) bool { return s.conn == c })
	if i < 0 {
		return nil
	}
	return &p.sent[i]
}

// noteSent records the current attempt's request on a link.
func (r *Replica) noteSent(p *pendingWrite, l *overlay.Link) {
	if s := p.sentOn(l.Conn); s != nil {
		s.last = p.askedAt
		return
	}
	p.sent = slices.DeleteFunc(p.sent, func(s sentRequest) bool { return r.overlay.Link(s.conn) == nil })
	p.sent = append(p.sent, sentRequest{l.Conn, p.askedAt, p.askedAt})
}

// noteAnswered records how far a neighbour has got with the requests on a link.
func (r *Replica) noteAnswered(p *pendingWrite, l *overlay.Link) {
	if s := p.sentOn(l.Conn); s != nil {
		r.answered[l.Conn] = max(r.answered[l.Conn], s.first)
	}
}

// seemsQueued reports whether an operation's last request on a link is probably still on its way: the neighbour gives
// receipts, but has answered no later request. Each repeat carries the whole operation and joins the same queue, so on a
// slow link repeats would leave no room for anything else.
func (r *Replica) seemsQueued(p *pendingWrite, l *overlay.Link) bool {
	s := p.sentOn(l.Conn)
	answered, answers := r.answered[l.Conn]
	return l.Version >= wire.V5 && s != nil && answers && answered <= s.last && p.askedAt < s.last+queuedRetries*r.cfg.Retry
}
