package explain

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An external node reports no operations to follow. If it ends the run, the story is what it was given.

const (
	maxInputs      = 8   // of the failing host
	maxPastWrites  = 8   // at any host
	maxPacketShown = 120 // characters
)

// hostInput is an input of the failing host.
type hostInput struct {
	step    int32
	text    string // empty for a request, which the trace keeps anyway
	routine bool   // it is shown only if it is the last
}

// endsExternalRun reports whether the failure is a crash of an external node, or its breach of the protocol or of an invariant.
func (s *subject) endsExternalRun() bool {
	return s.checker == crashChecker || s.checker == breachChecker
}

// keepInput adds an input to the latest ones of the failing host.
func (t *trace) keepInput(e *sim.Event, h *hostState) {
	in := hostInput{step: h.last}
	switch x := e.Input.(type) {
	case *step.Boot:
		in.text = fmt.Sprintf("boots with %s on its disk", plural.Count(len(x.Disk), "record"))
	case *step.ConnUp:
		in.text = fmt.Sprintf("gets connection %d, with host %d", x.Conn, sim.HostOf(x.Peer))
	case *step.ConnDown:
		in.text = fmt.Sprintf("loses connection %d (%v)", x.Conn, x.Reason)
	case *step.Packet:
		in.text = fmt.Sprintf("receives %s from host %d: %#.*q", plural.Count(len(x.Bytes), "byte"), e.Key.Src, maxPacketShown, x.Bytes)
	case *step.Timer:
		in.text = fmt.Sprintf("handles timer %d", x.ID)
	case *step.Drained:
		in.text, in.routine = fmt.Sprintf("learns that connection %d has drained", x.Conn), true
	case *step.Committed:
		in.text, in.routine = fmt.Sprintf("learns that commit %d is done", x.ID), x.Err == 0
		if x.Err != 0 {
			in.text = fmt.Sprintf("learns that commit %d failed (%v)", x.ID, x.Err)
		}
	}
	t.inputs = slices.DeleteFunc(t.inputs, func(earlier hostInput) bool { return earlier.routine })
	t.inputs = append(t.inputs[max(0, len(t.inputs)-maxInputs+1):], in)
}

// addLastInputs adds the failing host's last inputs, and the latest requests other than reads that causally precede them.
func (w *storyBuilder) addLastInputs() {
	host := w.s.hosts[0]
	w.wrong = w.t.hosts[host].last
	for _, in := range w.t.inputs {
		l := Line{At: w.t.timeOf(in.step), Host: host, Text: in.text, step: in.step}
		if i := slices.IndexFunc(w.t.requests, func(r clientRequest) bool { return r.step == in.step }); i >= 0 {
			l = w.requestLine(&w.t.requests[i])
		}
		if from := w.t.steps[in.step].from; from >= 0 {
			l.From = []sim.HostID{sim.HostID(w.t.steps[from].host)}
			w.involve(l.From[0])
		}
		l.Wrong = in.step == w.wrong
		w.addCause(l)
	}
	past, writes := w.t.pastOf(w.wrong), 0
	for _, r := range slices.Backward(w.t.requests) {
		if past[r.step] && requestName(r.body) != "read" && writes < maxPastWrites {
			w.addClientRequest(r.host, r.id)
			writes++
		}
	}
	w.conclude("inputs", "these are the last inputs of host %[1]d, and the last writes that led to them; trace --host %[1]d prints all, with its log", host)
}
