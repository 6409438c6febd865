package byzantine

import (
	"bytes"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Twin runs one identity in two places, with no other misbehaviour. Two hosts of a group run honest nodes with the same
// keys and the same entropy, so both write the same chain (Bano et al., "Twins: BFT systems made robust", OPODIS 2021).
// Both need a workload (SEC-2; I14).
type Twin struct{}

func (*Twin) Kind() string { return "twin" }

func (*Twin) Lies() []string { return []string{"twin's operation"} }

func (*Twin) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return twin{} })
}

type twin struct{ honest }

func (twin) input(l *wrapper, in step.Input) step.Input {
	shared := l.env.Gang[l.env.groupIndex()&^1].Seed
	switch in := in.(type) {
	case *step.Boot:
		boot := *in
		boot.Entropy = sha256.Sum256(append(shared[:], byte(in.Life)))
		return &boot
	case *step.Request:
		return &step.Request{ID: in.ID, Body: bytes.ReplaceAll(in.Body, l.env.Identity[:], shared[:])}
	}
	return in
}

func (twin) effect(_ *wrapper, e step.Effect, out *step.Effects) bool {
	if n, ok := e.(*step.Note); ok && n.Kind == step.NoteSaved {
		noteByzantine(out, "twin's operation", -1)
	}
	return false
}
