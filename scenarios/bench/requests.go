package bench

import (
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// writeRequest is a request of the workload broadcasts.
//
// A benchmark starts its clocks at these, and counts each as work that is owed. If it began when a node has saved the
// operation, an overloaded author would hide its own queue, and the requests that it never gets to (coordinated omission).
type writeRequest struct {
	id    uint64 // unique in a run, as in step.NoteAuthored
	host  sim.HostID
	space [32]byte
	asked time.Duration // when its client made it, which may be before its host took it
}

// writeOf decodes a request. It reports false for another kind, such as a sign-in.
func writeOf(h sim.HostID, asked time.Duration, r *step.Request) (writeRequest, bool) {
	var body struct {
		Do    string   `cbor:"do"`
		Space [32]byte `cbor:"space"`
	}
	err := cbor.Unmarshal(r.Body, &body)
	return writeRequest{r.ID, h, body.Space, asked}, err == nil && body.Do == "graph_create"
}

// takenWrite is writeOf for an event of the kind sim.OnRequest.
func takenWrite(e *sim.Event) (writeRequest, bool) {
	return writeOf(e.Host, e.Key.At-e.Waited, e.Input.(*step.Request))
}

// waitingWrites returns the requests that still wait for their hosts when a run has ended. No event has shown them.
func waitingWrites(w *sim.World) (all []writeRequest) {
	for _, r := range w.WaitingRequests() {
		if write, ok := writeOf(r.Host, r.Since, &r.Request); ok {
			all = append(all, write)
		}
	}
	return all
}
