package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Each transfer has a window, but many share a link, and a cancelled one leaves its chunks in the link's buffer. So
// messages with much data wait here for send credit, and are dropped when their attempt ends.
const (
	maxUnheldData = 1 << 10 // bytes of data with which a message needs no credit
	maxHeld       = 64      // messages of one attempt; an honest peer asks for no more than its window
)

// heldMessage waits for send credit. Either attempt or assignment is set.
type heldMessage struct {
	attempt    *attempt
	assignment *assignment
	conn       step.Conn
	message    *message
}

// hold takes a message that needs credit, until the end of the step at least. It reports whether it did.
func (ts *Tasks) hold(h heldMessage) bool {
	count := 0
	for _, other := range ts.held {
		if other.attempt == h.attempt && other.assignment == h.assignment {
			count++
		}
	}
	staysInOrder := count > 0 && len(h.message.Data) > 0 // a short last chunk must not overtake the others
	if len(h.message.Data) <= maxUnheldData && !staysInOrder {
		return false
	}
	if count < maxHeld {
		ts.held = append(ts.held, h)
	}
	return true
}

// sendHeld sends, oldest first, the messages whose links have credit. A result follows its requester to another link. For the
// others a new link brings a new request.
func (ts *Tasks) sendHeld() {
	ts.held = slices.DeleteFunc(ts.held, func(h heldMessage) bool {
		if h.message.Type == msgResult {
			ts.replaceClosedLink(h.assignment)
			h.conn = h.assignment.conn
		}
		switch l := ts.cfg.Overlay.Link(h.conn); {
		case l == nil:
		case !l.Roomy():
			return false
		case h.attempt != nil:
			ts.tellNow(h.attempt, h.message)
		case h.conn == h.assignment.conn:
			ts.replyNow(h.assignment, h.message)
		}
		return true
	})
}

func (ts *Tasks) holdsFor(a *attempt) bool {
	return slices.ContainsFunc(ts.held, func(h heldMessage) bool { return h.attempt == a })
}

func (ts *Tasks) dropHeldInput(a *attempt) {
	ts.held = slices.DeleteFunc(ts.held, func(h heldMessage) bool { return h.attempt == a })
}

func (ts *Tasks) dropHeldOutput(a *assignment) {
	ts.held = slices.DeleteFunc(ts.held, func(h heldMessage) bool { return h.assignment == a })
}
