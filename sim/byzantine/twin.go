package byzantine

import (
	"bytes"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Twin is one identity in two places, and needs no cunning: two of a gang run honest nodes with the same keys and the same chance, so that
// they write one chain (Bano et al., "Twins: BFT systems made robust", OPODIS 2021). Both must have work (SEC-2; I14).
type Twin struct{}

func (*Twin) Kind() string { return "twin" }

func (*Twin) Lies() []string { return []string{"twin's operation"} }

func (*Twin) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return twin{} })
}

type twin struct{ honest }

func (twin) input(l *liar, in step.Input) step.Input {
	elder := l.env.Gang[l.env.place()&^1].Seed
	switch in := in.(type) {
	case *step.Boot:
		boot := *in
		boot.Entropy = sha256.Sum256(append(elder[:], byte(in.Life)))
		return &boot
	case *step.Request:
		return &step.Request{ID: in.ID, Body: bytes.ReplaceAll(in.Body, l.env.Identity[:], elder[:])}
	}
	return in
}

func (twin) effect(_ *liar, e step.Effect, out *step.Effects) bool {
	if n, ok := e.(*step.Note); ok && n.Kind == step.NoteSaved {
		lie(out, "twin's operation", -1)
	}
	return false
}
