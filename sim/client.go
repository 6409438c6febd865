package sim

import (
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Hands is the handle through which a client acts. It is valid for the whole run.
type Hands struct {
	w         *World
	host      HostID
	index     uint32 // index into World.clients
	requests  uint32
	client    Person
	rand      *rand.Rand
	listeners *listeners
}

// Host returns the client's host.
func (h *Hands) Host() HostID { return h.host }

// Life returns the number of times that the host has booted.
func (h *Hands) Life() uint32 { return h.w.Life(h.host) }

// Calm returns the start of the quiescent period, in which clients should issue no new requests.
func (h *Hands) Calm() time.Duration { return h.w.cfg.Plan.Calm }

// Time returns the true virtual time, unaffected by the host's clock.
func (h *Hands) Time() time.Duration { return h.w.now }

// Rand returns the client's own random stream.
func (h *Hands) Rand() *rand.Rand { return h.rand }

// Count adds to a named counter in the ledger.
func (h *Hands) Count(name string, n int64) { h.w.count(0, name, n) }

// Ask sends a request to the host and returns its id. If the host is down, the request is recorded as unissued.
func (h *Hands) Ask(body []byte) (id uint64, issued bool) {
	id, issued = h.w.submitRequest(h, body)
	if issued {
		h.shareRequest(step.Request{ID: id, Body: body})
	}
	return id, issued
}

// Wake schedules a call of Person.Wake after a delay.
func (h *Hands) Wake(after time.Duration) {
	h.w.scheduleWake(h, saturatingAdd(h.w.now, max(0, after)))
}
