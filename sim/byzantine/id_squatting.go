package byzantine

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Impostor squats operation ids. It races an operation with a copy that has the same header, and so the same id, but a
// bad signature or a different body, hoping that the refusal is cached for the id. It also sends a second genesis for
// each space, under the same space id (SEC-2; I12).
type Impostor struct{}

func (*Impostor) Kind() string { return "impostor" }

func (*Impostor) Lies() []string { return []string{"bad copy first", "second founding"} }

func (*Impostor) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return impostor{} })
}

type impostor struct{ honest }

func (impostor) after(l *wrapper, in step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		if e.Index%4 != 1 {
			continue
		}
		b := bytes.Clone(e.Op.Bytes)
		if e.Index%8 == 1 {
			b[len(b)-1] ^= 1
		} else {
			b[bytes.LastIndex(b, e.Op.Body)+len(e.Op.Body)-1] ^= 1
		}
		l.pushToAll(log.ID, "bad copy first", b, out)
	}
	if l.roundDue(in, 3*time.Second, 1, out) {
		for _, log := range l.node.Insides().Journal.Logs() {
			p := l.newSigner(log)
			p.publish("second founding", p.draft(op.Draft{Kind: op.SpaceCreate, Args: log.Op(0).Args}), out)
		}
	}
}
