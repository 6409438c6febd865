package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Withholder takes part in every protocol but forwards no operations. It completes handshakes, compares heads,
// announces and gives receipts, but drops every frame that carries operations. It tells a node that fetches a space
// that there is nothing new.
type Withholder struct {
	Bodies   bool `yaml:"bodies,omitempty"`   // withhold only the bodies in a priority subgraph, serving its operations bare
	Payloads bool `yaml:"payloads,omitempty"` // instead withhold only users' text, sending operations as if it were erased
}

func (*Withholder) Kind() string { return "withholder" }

func (*Withholder) Lies() []string { return []string{"withheld"} }

func (w *Withholder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	if w.Payloads {
		return wrapNode(inner, env, func() strategy { return falseEraser{store: op.NewStore(1 << 20)} })
	}
	if w.Bodies {
		return wrapNode(inner, env, func() strategy { return redactor{store: op.NewStore(1 << 20)} })
	}
	return wrapNode(inner, env, func() strategy { return withholder{} })
}

type withholder struct{ honest }

func (withholder) effect(_ *wrapper, e step.Effect, out *step.Effects) bool {
	s, ok := e.(*step.Send)
	if ok && wire.Class(s.Bytes) == wire.ClassSupply {
		f, _ := wire.Decode(wire.V3, s.Bytes, new(wire.Holder))
		if page, is := f.(*wire.Supply); is && len(page.Ops) > 0 {
			noteByzantine(out, "withheld", out.Send(s.Conn, s.Channel, wire.Append(nil, wire.V3, &wire.Supply{Number: page.Number})))
			return true
		}
	}
	if !ok || wire.Class(s.Bytes) != wire.ClassPush && wire.Class(s.Bytes) != wire.ClassGossip {
		return false
	}
	noteByzantine(out, "withheld", -1)
	return true
}

type redactor struct {
	honest
	store *op.Store
}

// effect strips the bodies from a page. It leaves rights operations whole; otherwise later operations would be refused
// and the attack detected.
func (r redactor) effect(_ *wrapper, e step.Effect, out *step.Effects) bool {
	s, ok := e.(*step.Send)
	if !ok || wire.Class(s.Bytes) != wire.ClassSupply {
		return false
	}
	f, _ := wire.Decode(wire.V3, s.Bytes, new(wire.Holder))
	page, altered := f.(*wire.Supply), false
	for i, b := range page.Ops {
		if o, err := r.store.Open(b); err == nil && !o.IsRights() {
			page.Ops[i], altered = o.Bare(), true
		}
	}
	if altered {
		noteByzantine(out, "withheld", out.Send(s.Conn, s.Channel, wire.Append(nil, wire.V3, page)))
	}
	return altered
}
