package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Withholder takes part in everything and passes on no operation: it greets, compares heads, announces and gives receipts, but its
// pushes and answers never leave it. Who fetches a space from it is told that nothing is new.
type Withholder struct {
	Bodies bool `yaml:"bodies,omitempty"` // it withholds nothing but the bodies of a priority subgraph, whose operations it lends bare
}

func (*Withholder) Kind() string { return "withholder" }

func (*Withholder) Lies() []string { return []string{"withheld"} }

func (w *Withholder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	if w.Bodies {
		return seat(inner, env, func() strategy { return redactor{store: op.NewStore(1 << 20)} })
	}
	return seat(inner, env, func() strategy { return withholder{} })
}

type withholder struct{ honest }

func (withholder) effect(_ *liar, e step.Effect, out *step.Effects) bool {
	s, ok := e.(*step.Send)
	if ok && wire.Class(s.Bytes) == wire.ClassSupply {
		f, _ := wire.Decode(wire.V3, s.Bytes, new(wire.Holder))
		if page, is := f.(*wire.Supply); is && len(page.Ops) > 0 {
			lie(out, "withheld", out.Send(s.Conn, s.Channel, wire.Append(nil, wire.V3, &wire.Supply{Number: page.Number})))
			return true
		}
	}
	if !ok || wire.Class(s.Bytes) != wire.ClassPush && wire.Class(s.Bytes) != wire.ClassGossip {
		return false
	}
	lie(out, "withheld", -1)
	return true
}

type redactor struct {
	honest
	store *op.Store
}

// effect leaves rights whole, without which what follows them would be refused and the lie found out.
func (r redactor) effect(_ *liar, e step.Effect, out *step.Effects) bool {
	s, ok := e.(*step.Send)
	if !ok || wire.Class(s.Bytes) != wire.ClassSupply {
		return false
	}
	f, _ := wire.Decode(wire.V3, s.Bytes, new(wire.Holder))
	page, lied := f.(*wire.Supply), false
	for i, b := range page.Ops {
		if o, err := r.store.Open(b); err == nil && !o.IsRights() {
			page.Ops[i], lied = o.Bare(), true
		}
	}
	if lied {
		lie(out, "withheld", out.Send(s.Conn, s.Channel, wire.Append(nil, wire.V3, page)))
	}
	return lied
}
