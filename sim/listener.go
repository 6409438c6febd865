package sim

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Listener is a client that observes the other clients of its host, and can exchange messages with the listeners of other
// hosts outside the simulated network. Listeners do not observe each other.
type Listener interface {
	Person
	// OnRequest is called after the client of a script of some kind has issued a request.
	OnRequest(kind string, r step.Request, h *Hands)
	// OnReply is called before such a client sees a reply.
	OnReply(r *step.Reply, h *Hands)
}

// listeners is shared by all clients of a run.
type listeners struct {
	byHost  map[HostID][]*Hands // never modified during the run
	inboxes map[uint32][]posted // by client; every shard writes to it, under World.locked
}

// posted is a message that a listener has not yet received.
type posted struct {
	at      time.Duration
	from    HostID
	message any
}

// Post sends a message to the first listener of a host, if there is one, and wakes that after a delay. For another host the
// delay is at least the network's minimum latency, which is the parallel engine's lookahead. Neither side may modify the message.
func (h *Hands) Post(host HostID, after time.Duration, message any) {
	if len(h.listeners.byHost[host]) == 0 {
		return
	}
	w, to := h.w, h.listeners.byHost[host][0]
	if host != h.host {
		after = max(after, w.net.MinLatency())
	}
	at := saturatingAdd(w.now, max(0, after))
	inboxes := h.listeners.inboxes
	w.locked(func() { inboxes[to.index] = append(inboxes[to.index], posted{time.Duration(at), h.host, message}) })
	w.schedule(h.host, host, 0, entry{at: at, kind: evWake, arg: to.index})
}

// Receive removes and returns the messages that are due, by time, then by sender, and then in the order of posting.
func (h *Hands) Receive() (messages []any) {
	h.w.locked(func() {
		inbox := h.listeners.inboxes[h.index]
		slices.SortStableFunc(inbox, func(a, b posted) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.from, b.from)) })
		for len(inbox) > 0 && inbox[0].at <= h.w.now {
			messages = append(messages, inbox[0].message)
			inbox = inbox[1:]
		}
		h.listeners.inboxes[h.index] = inbox
	})
	return messages
}

// connectListeners gives every client the listeners of the run.
func connectListeners(clients []*Hands) {
	all := &listeners{byHost: map[HostID][]*Hands{}, inboxes: map[uint32][]posted{}}
	for _, h := range clients {
		h.listeners = all
		if h.listens() {
			all.byHost[h.host] = append(all.byHost[h.host], h)
		}
	}
}

func (h *Hands) listens() bool {
	_, ok := h.client.(Listener)
	return ok
}

// observers returns the listeners that observe a client.
func (h *Hands) observers() []*Hands {
	if h.listens() {
		return nil
	}
	return h.listeners.byHost[h.host]
}

func (h *Hands) shareRequest(r step.Request) {
	for _, l := range h.observers() {
		l.client.(Listener).OnRequest(h.w.cfg.Plan.Scripts[h.index].Kind, r, l)
	}
}

func (h *Hands) shareReply(r *step.Reply) {
	for _, l := range h.observers() {
		l.client.(Listener).OnReply(r, l)
	}
}
