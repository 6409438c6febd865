package explain

import (
	"github.com/lifegraph-os/lgos-sim/sim"
)

// inputName names the kind of a step's input.
func (p *stepRecord) inputName() string {
	if p.kind == kindBit(sim.OnDescribed) {
		return "a local session description"
	}
	return [...]string{"its boot", "a new connection", "a closed connection", "a packet", "a drained send buffer", "a timer", "a client request", "a finished commit", "a disk read", "a finished job"}[min(int(p.kind), 9)]
}

// describeInput names a step's input, with the sender and the frame of a packet, or the name of a timer or a request.
func (w *storyBuilder) describeInput(i int32) string {
	p := &w.t.steps[i]
	text := p.inputName()
	if p.from >= 0 {
		text += " from " + w.peer(w.t.hostOf(p.from))
	}
	request, isRequest := firstMatch(w.t.requests, func(r clientRequest) bool { return r.step == i })
	switch {
	case w.x.external:
	case p.kind == kindBit(sim.OnTimer):
		return "the timer " + w.t.names[p.name]
	case w.frameKind(i) != "":
		return text + " (" + w.frameKind(i) + ")"
	case isRequest && requestName(request.body) != "":
		return "the client request " + requestName(request.body)
	}
	return text
}

// frameKind returns the kind of the frame that a step received, or "".
func (w *storyBuilder) frameKind(i int32) string {
	if p := &w.t.steps[i]; p.kind == kindBit(sim.OnPacket) && !w.x.external {
		return w.t.names[p.name]
	}
	return ""
}

// describeOrigin says what the step did that began the commit, read or job which another one ends.
func describeOrigin(ends *stepRecord) string {
	switch ends.kind {
	case kindBit(sim.OnCommitted):
		return "begins a commit"
	case kindBit(sim.OnLoaded):
		return "begins a disk read"
	}
	return "starts a job"
}
