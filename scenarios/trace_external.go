package scenarios

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/output/cbortext"
	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxTraced is how many characters of an external node's message a trace shows.
const maxTraced = 300

// Line formats an event as the tracer prints it: with the name of a timer, and with the peer of its connection
// if the tracer has seen that open.
func (t *Tracer) Line(e *sim.Event) string {
	if e.Kind == sim.OnPanic && e.What == external.CrashRule {
		return fmt.Sprintf("%s host %d.%d crashed: %s", e.ID(), e.Host, e.Life, e.What)
	}
	if t.External {
		return sim.FormatEvent(e) + content(e) + t.peers.Suffix(e)
	}
	return idname.TimerLine(e, TraceLine(e), t.view) + t.peers.Suffix(e)
}

// content returns the start of the packet, request or reply in an event, after a space, or else "".
func content(e *sim.Event) string {
	var item any = e.Effect
	if e.Effect == nil {
		item = e.Input
	}
	var body []byte
	switch x := item.(type) {
	case *step.Packet:
		return fmt.Sprintf(" %#.*q", maxTraced, x.Bytes)
	case *step.Send:
		return fmt.Sprintf(" %#.*q", maxTraced, x.Bytes)
	case *step.Request:
		body = x.Body
	case *step.Reply:
		body = x.Body
	}
	text, err := cbortext.Diagnose(body)
	if err != nil || text == "" {
		return ""
	}
	return fmt.Sprintf(" %.*s", maxTraced, text)
}
