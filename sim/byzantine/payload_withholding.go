package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// falseEraser sends every operation as if its payloads had been erased. Such a copy verifies.
type falseEraser struct {
	honest
	store *op.Store
}

func (s falseEraser) effect(l *wrapper, e step.Effect, out *step.Effects) (stripped bool) {
	send, ok := e.(*step.Send)
	if !ok {
		return false
	}
	f := l.decode(send.Bytes)
	switch f := f.(type) {
	case *wire.Gossip:
		for i := range f.Ops {
			stripped = s.strip(&f.Ops[i].Op) || stripped
		}
	case *wire.Push:
		f.Ops, _ = op.Loose(f.Ops)
		stripped = s.stripAll(f.Ops)
	case *wire.Supply:
		stripped = s.stripAll(f.Ops)
	}
	if stripped {
		noteByzantine(out, "withheld", out.Send(send.Conn, send.Channel, wire.Append(nil, send.Bytes[0], f)))
	}
	return stripped
}

func (s falseEraser) stripAll(ops [][]byte) (stripped bool) {
	for i := range ops {
		stripped = s.strip(&ops[i]) || stripped
	}
	return stripped
}

// strip drops the payloads of an encoded operation, and reports whether it had any.
func (s falseEraser) strip(encoded *[]byte) bool {
	o, err := s.store.Open(*encoded)
	if err != nil || len(o.Payloads) == 0 {
		return false
	}
	bare := s.store.WithPayloads(o, func(int) []byte { return nil })
	*encoded = bare.Bytes
	return bare != o
}
