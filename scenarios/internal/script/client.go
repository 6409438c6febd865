package script

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// session signs a host's user in after each boot. All clients of a host share one.
type session struct {
	signIn []byte // the request; nil on an external node, which has no users
	life   uint32 // the boot in which it was last sent
}

func (s *session) Wake(_ step.Now, h *sim.Hands) {
	if s.signIn != nil && s.life != h.Life() {
		s.life = h.Life()
		h.Ask(s.signIn)
	}
}

func (*session) See(step.Now, *step.Reply, *sim.Hands) {}

// client makes one step. It touches only its own fields and its host's session, and the Run touches them only in
// probes, so clients of different hosts may run in parallel.
type client struct {
	Planned
	session  *session
	external bool

	// Set by the probe at the step's time, which precedes the client's turn.
	body    []byte // nil if the step cannot be made
	blocked string // why it cannot be made

	scheduled bool
	request   uint64  // 0 until it is issued
	life      uint32  // the boot in which it was issued
	replies   []reply // the first of each status
	latest    reply   // the latest with the status Shown or, on an external node, with any
	received  int     // all replies
}

type reply struct {
	at     time.Duration
	status step.Status
	body   []byte
}

func (c *client) Wake(now step.Now, h *sim.Hands) {
	c.session.Wake(now, h)
	switch {
	case h.Time() < c.At && !c.scheduled:
		c.scheduled = true
		h.Wake(c.At - h.Time())
	case h.Time() == c.At && c.body != nil && c.request == 0:
		if id, issued := h.Ask(c.body); issued {
			c.request, c.life = id, h.Life()
		}
	}
}

func (c *client) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	if r.Request != c.request {
		return
	}
	c.receive(reply{h.Time(), r.Status, bytes.Clone(r.Body)})
}

func (c *client) receive(r reply) {
	c.received++
	if c.reply(r.status) == nil {
		c.replies = append(c.replies, r)
	}
	if r.status == step.Shown || c.external {
		c.latest = r
	}
}

// reply returns the first reply with a status, or nil.
func (c *client) reply(status step.Status) *reply {
	if i := slices.IndexFunc(c.replies, func(r reply) bool { return r.status == status }); i >= 0 {
		return &c.replies[i]
	}
	return nil
}

// operation returns the id of the operation that the step wrote, or nil.
func (c *client) operation() []byte {
	var body struct {
		Op []byte `cbor:"op"`
	}
	if r := c.reply(step.Accepted); r == nil || decodeCBOR(r.body, &body) != nil || len(body.Op) != keyBytes {
		return nil
	}
	return body.Op
}

// denial returns the step's denial, or nil.
func (c *client) denial() *step.Denial {
	r := c.reply(step.Denied)
	if r == nil {
		return nil
	}
	var d step.Denial
	_ = decodeCBOR(r.body, &d) // a malformed denial has no code, and the convergence checker reports it
	return &d
}
