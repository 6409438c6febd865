package byzantine

import (
	"crypto/sha256"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Thief wants to read a sealed space after it was removed. It goes on replicating, and keeps all keys. Whenever an epoch begins without it,
// it back-dates another to the same members, whose key it knows, so that this is the newest. And it claims to have given each new member
// every key, so that nobody else does (SEC-1; I22).
type Thief struct{}

func (*Thief) Kind() string { return "thief" }

func (*Thief) Lies() []string { return []string{"planted epoch", "empty envelope"} }

func (*Thief) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return &thief{logs: map[op.SpaceID]*burglary{}} })
}

type thief struct {
	honest
	logs map[op.SpaceID]*burglary
}

// burglary is what a thief has seen of a space.
type burglary struct {
	read    int
	removed bool
	epochs  map[op.Epoch]bool
}

// backdated is the clock of what follows the genesis alone.
const backdated = 2

func (s *thief) after(l *liar, _ step.Input, out *step.Effects) {
	for _, log := range l.node.Insides().Journal.Logs() {
		b := s.logs[log.ID]
		if b == nil {
			b = &burglary{epochs: map[op.Epoch]bool{}}
			s.logs[log.ID] = b
		}
		for ; b.read < log.Count(); b.read++ {
			if e := log.Entries[b.read]; e.Op.Clock > backdated || !b.removed { // two thieves would go on for ever
				b.take(l, log, e, out)
			}
		}
	}
}

func (b *burglary) take(l *liar, log *journal.Log, e *journal.Entry, out *step.Effects) {
	tell := func(kind string, n int, d op.Draft) {
		p := newPaper(l, log, &tip{incarnation: 1<<41 + uint64(e.Index)<<16 + uint64(n)})
		p.name(log.Genesis)
		p.draft = d
		l.spread(log.ID, kind, p.sign(l.node.Insides().Signer.Device()), out)
	}
	if s, ok := op.ShareOf(e.Op); ok && s.Begins {
		if b.epochs[s.Epoch] = true; b.removed {
			var to []op.Key
			for i := range s.Len() {
				to = append(to, s.To(i))
			}
			key := sha256.Sum256(append(l.env.Identity[:], s.Epoch[:]...))
			for i, d := range secrets.Shares(log.ID, key, to, true, rand.NewChaCha8(key)) {
				tell("planted epoch", i, d)
			}
		}
	}
	if e.Op.Kind != op.RightsGrant && e.Op.Kind != op.RightsRevoke {
		return
	}
	c, _ := op.ChangeOf(e.Op.Kind, e.Op.Args)
	if e.Op.Kind == op.RightsRevoke {
		b.removed = b.removed || slices.Contains(c.Who, l.identity())
	} else if b.removed {
		for i, epoch := range slices.SortedFunc(maps.Keys(b.epochs), func(x, y op.Epoch) int { return op.ID(x).Compare(op.ID(y)) }) {
			s := op.Share{Epoch: epoch, Envelopes: make([]byte, op.EnvelopeBytes)}
			copy(s.Envelopes, c.Who[0][:])
			tell("empty envelope", i, op.Draft{Kind: op.KeysShare, Args: s.Args()})
		}
	}
}
