package byzantine

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// framing hides protocol 4's fragments from strategies, which read, rewrite and send whole frames. The wrapper joins
// the fragments that reach a strategy, from the network or from the node, and splits the frames that leave it.
// Connections that a strategy hides from the node have no protocol here, so it can send anything on them.
type framing struct {
	incoming map[step.Conn]*wire.Reassembler // has the node's links of protocol 4
	outgoing wire.Reassembler                // the node sends a frame's fragments consecutively
}

// joinInput returns the input that a strategy sees: nil for a fragment that completes no frame.
func (f *framing) joinInput(in step.Input) step.Input {
	p, ok := in.(*step.Packet)
	if !ok || !wire.IsFragment(p.Bytes) {
		return in
	}
	if r := f.incoming[p.Conn]; r != nil && p.Channel == step.Reliable {
		if frame, _, _ := r.Add(p.Bytes); frame != nil {
			return &step.Packet{Conn: p.Conn, Bytes: frame}
		}
	}
	return nil
}

// joinEffect returns the effect of the node that a strategy sees: nil for a fragment that completes no frame.
func (f *framing) joinEffect(e step.Effect) step.Effect {
	s, ok := e.(*step.Send)
	if !ok || !wire.IsFragment(s.Bytes) {
		return e
	}
	if frame, _, _ := f.outgoing.Add(s.Bytes); frame != nil {
		return &step.Send{Conn: s.Conn, Bytes: frame}
	}
	return nil
}

func (f *framing) mustSplit(c step.Conn, frame []byte) bool {
	return len(frame) > wire.MaxMessage && f.incoming[c] != nil
}

// stepNode gives the wrapped process an input: a long frame as its fragments.
func (l *wrapper) stepNode(in step.Input) {
	p, isPacket := in.(*step.Packet)
	if isPacket && l.framing.mustSplit(p.Conn, p.Bytes) {
		for _, b := range wire.Fragments(p.Bytes) {
			l.Process.Step(l.now, &step.Packet{Conn: p.Conn, Bytes: b}, &l.innerEffects)
		}
		return
	}
	l.Process.Step(l.now, in, &l.innerEffects)
	if !isPacket || l.node == nil || wire.Class(p.Bytes) != wire.ClassHello {
		return
	}
	if link := l.node.Insides().Overlay.Link(p.Conn); link != nil && link.Version >= wire.V4 && l.framing.incoming[p.Conn] == nil {
		if l.framing.incoming == nil {
			l.framing.incoming = map[step.Conn]*wire.Reassembler{}
		}
		l.framing.incoming[p.Conn] = new(wire.Reassembler)
	}
}

// endStep splits the long frames among a step's effects, and forgets the connections that have ended.
func (f *framing) endStep(in step.Input, out *step.Effects) {
	if slices.ContainsFunc(out.List, func(e step.Effect) bool { s, ok := e.(*step.Send); return ok && f.mustSplit(s.Conn, s.Bytes) }) {
		f.split(out)
	}
	if down, ok := in.(*step.ConnDown); ok {
		delete(f.incoming, down.Conn)
	}
	for _, e := range out.List {
		if c, ok := e.(*step.Close); ok {
			delete(f.incoming, c.Conn)
		}
	}
}

// split replaces long frames by their fragments. A Byzantine action then counts as delivered with the last of them.
func (f *framing) split(out *step.Effects) {
	whole := slices.Clone(out.List)
	moved := make([]int64, len(whole))
	out.List = out.List[:0]
	for i, e := range whole {
		if s, ok := e.(*step.Send); ok && f.mustSplit(s.Conn, s.Bytes) {
			for _, b := range wire.Fragments(s.Bytes) {
				out.Send(s.Conn, step.Reliable, b)
			}
		} else {
			out.List = append(out.List, e)
		}
		moved[i] = int64(len(out.List) - 1)
	}
	for _, e := range out.List {
		if n, ok := e.(*step.Note); ok && n.Kind == step.NoteLie && n.N >= 0 && n.N < int64(len(moved)) {
			n.N = moved[n.N]
		}
	}
}
