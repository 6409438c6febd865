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

// Thief tries to read a sealed space after its removal. It keeps replicating and keeps all keys. Whenever a key epoch
// begins without it, it back-dates another epoch for the same members, with a key that it knows, so that this one
// arrives last. It also claims to have given every key to each new member, so that nobody else does (SEC-1; I22).
// When it sees the first epoch begin, it sends envelopes and sealed operations that are not what they claim to be.
type Thief struct{}

func (*Thief) Kind() string { return "thief" }

func (*Thief) Lies() []string {
	return []string{
		"planted epoch", "empty envelope", "envelope with a wrong key", "own epoch", "box of another device",
		"box of an unsealable kind", "mutations beside a box",
	}
}

func (*Thief) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &thief{logs: map[op.SpaceID]*thiefState{}} })
}

type thief struct {
	honest
	logs map[op.SpaceID]*thiefState
}

// thiefState is what a Thief has seen of one space.
type thiefState struct {
	scanned int
	removed bool
	epochs  map[op.Epoch]bool
}

// backdatedClock is the clock of an operation whose only parent is the genesis.
const backdatedClock = 2

func (s *thief) after(l *wrapper, _ step.Input, out *step.Effects) {
	for _, log := range l.node.Insides().Journal.Logs() {
		b := s.logs[log.ID]
		if b == nil {
			b = &thiefState{epochs: map[op.Epoch]bool{}}
			s.logs[log.ID] = b
		}
		for ; b.scanned < log.Count(); b.scanned++ {
			if e := log.Entries[b.scanned]; e.Op.Clock > backdatedClock || !b.removed { // two Thieves would answer each other forever
				b.onEntry(l, log, e, out)
			}
		}
	}
}

func (b *thiefState) onEntry(l *wrapper, log *journal.Log, e *journal.Entry, out *step.Effects) {
	publish := func(kind string, n int, d op.Draft) {
		p := newUnsignedOp(l, log, &chainTip{incarnation: 1<<41 + uint64(e.Index)<<16 + uint64(n)})
		p.addParents(log.Genesis)
		p.draft = d
		signed := p.sign(l.node.Insides().Signer.Device())
		noteShare(d, p.id(), signed, out)
		l.pushToAll(log.ID, kind, signed, out)
	}
	if s, ok := op.ShareOf(e.Op); ok && s.Begins {
		var to []op.Key
		for i := range s.Len() {
			to = append(to, s.To(i))
		}
		if len(b.epochs) == 0 {
			forgeBoxes(l.newSigner(log), e.Op, to, out)
		}
		if b.epochs[s.Epoch] = true; b.removed {
			key := sha256.Sum256(append(l.env.Identity[:], s.Epoch[:]...))
			for i, d := range secrets.Shares(log.ID, key, to, true, rand.NewChaCha8(key)) {
				publish("planted epoch", i, d)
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
			publish("empty envelope", i, op.Draft{Kind: op.KeysShare, Args: s.Args()})
		}
	}
}

// noteShare shows a key share to the checkers at once. Honest hosts may derive the keys of tasks from it before the next sample.
func noteShare(d op.Draft, id op.ID, signed []byte, out *step.Effects) {
	if d.Kind == op.KeysShare {
		noteAuthored(id, signed, out)
	}
}
