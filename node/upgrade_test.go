package node

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// upgradeAfter returns an upgrade that follows one operation.
func (g *stage) upgradeAfter(by string, u op.Upgrade, head *op.Operation) *op.Operation {
	u.Heads = []op.ID{head.ID}
	return g.signedBy(by, 100, op.Draft{Kind: op.RightsCheckpoint, Args: u.Args()}, head)
}

func (g *stage) noteBy(by string, chain uint64, parent *op.Operation) *op.Operation {
	return g.signedBy(by, chain, op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}, parent)
}

// having returns a new node that has been given some operations, one by one.
func (g *stage) having(release uint8, ops ...*op.Operation) *peer {
	g.peers = nil
	p := g.add("cat", release)
	p.boot()
	p.node.out = &p.out
	for _, o := range ops {
		p.node.asHost().Import(p.log(), [][]byte{o.Bytes})
	}
	return p
}

// TestUpgradeFixesVerdicts has a revocation arrive that is concurrent with two writes. It takes only the one that the upgrade
// does not follow, although the space has no beacons.
func TestUpgradeFixesVerdicts(t *testing.T) {
	for _, version := range []op.CharterVersion{op.CharterV1, op.CharterV2} {
		g := newStageWith(t, op.Charter{Version: version}, "ann:owner", "bob:member")
		genesis, _ := g.store.Open(g.genesis)
		inPast, concurrent := g.noteBy("bob", 1, genesis), g.noteBy("bob", 2, genesis)
		change := op.Change{Who: []op.Key{keyOf("bob")}}
		revocation := g.signedBy("ann", 1, op.Draft{Kind: op.RightsRevoke, Args: change.Args()}, genesis)
		permutations([]*op.Operation{inPast, concurrent, revocation, g.upgradeAfter("ann", op.Upgrade{}, inPast)}, 0, func(order []*op.Operation) {
			p := g.having(wire.V6, order...)
			void := p.node.rights.Void(p.log())
			if !slices.Equal(void, []op.ID{concurrent.ID}) || p.log().Charter().Version != op.CharterV3 {
				t.Errorf("want only %v invalidated under version 3, got %v under %d", concurrent.ID, void, p.log().Charter().Version.Number())
			}
		})
	}
}

// TestLateUpgradeUndoesNoCheckpoint has the voter certify a successor of either of two concurrent upgrades.
func TestLateUpgradeUndoesNoCheckpoint(t *testing.T) {
	g := newStageWith(t, op.Charter{Version: op.CharterV2}, "ann:owner", "bea:owner", "bob:member")
	genesis, _ := g.store.Open(g.genesis)
	note := g.noteBy("bob", 1, genesis)
	voters := op.Voters{Members: []op.Voter{{Key: keyOf("vic"), Addr: 9}}, Quorum: 1}
	upgrades := []*op.Operation{
		g.upgradeAfter("ann", op.Upgrade{Voters: voters, RetentionMS: 5000}, genesis), g.upgradeAfter("bea", op.Upgrade{Voters: voters}, note),
	}
	for _, certified := range upgrades {
		c := op.Certified{Checkpoint: op.Checkpoint{Height: 2, Previous: certified.Certified.ID(g.space), Heads: []op.ID{certified.ID}}}
		seed := seedOf("vic")
		signature := ed25519.Sign(ed25519.NewKeyFromSeed(seed[:]), op.PrecommitMessage(c.ID(g.space), 0))
		c.Precommits = []op.Precommit{{Voter: keyOf("vic"), Signature: [64]byte(signature)}}
		certificate := g.signedBy("vic", 1, op.Draft{Kind: op.RightsCheckpoint, Args: c.Args()}, certified)
		permutations([]*op.Operation{note, upgrades[0], upgrades[1], certificate}, 0, func(order []*op.Operation) {
			p := g.having(wire.V6, order...)
			now := p.node.rights.Checkpoints(p.log()).Now()
			if now.Latest.ID != c.ID(g.space) || now.Conflict || p.log().Charter().RetentionMS != 5000 {
				t.Errorf("want the certified checkpoint and the shorter retention, got %+v and %+v", now.Latest.Checkpoint, p.log().Charter())
			}
		})
	}
}

func TestInadmissibleUpgrades(t *testing.T) {
	g := newStageWith(t, op.Charter{Version: op.CharterV2}, "ann:owner", "bob:admin")
	genesis, _ := g.store.Open(g.genesis)
	first, note := g.upgradeAfter("ann", op.Upgrade{}, genesis), g.noteBy("bob", 1, genesis)
	again, beyond := op.Upgrade{Heads: []op.ID{first.ID}}, op.Upgrade{Heads: []op.ID{note.ID}}
	forced := op.Certified{Checkpoint: op.Checkpoint{
		Height: 2, Previous: first.Certified.ID(g.space), Term: 1, Next: op.Voters{Members: []op.Voter{{Key: keyOf("vic"), Addr: 9}}, Quorum: 1},
	}}
	for name, c := range map[string]struct {
		release uint8
		ops     []*op.Operation // only the last is inadmissible
	}{
		"by an admin":            {wire.V6, []*op.Operation{g.upgradeAfter("bob", op.Upgrade{}, genesis)}},
		"at release 5":           {wire.V5, []*op.Operation{first}},
		"too long a retention":   {wire.V6, []*op.Operation{g.upgradeAfter("ann", op.Upgrade{RetentionMS: 1 << 60}, genesis)}},
		"after another":          {wire.V6, []*op.Operation{first, g.signedBy("ann", 2, op.Draft{Kind: op.RightsCheckpoint, Args: again.Args()}, first)}},
		"a head beyond its past": {wire.V6, []*op.Operation{note, g.signedBy("ann", 2, op.Draft{Kind: op.RightsCheckpoint, Args: beyond.Args()}, genesis)}},
		"forced without beacons": {wire.V6, []*op.Operation{first, g.signedBy("ann", 2, op.Draft{Kind: op.RightsCheckpoint, Args: forced.Args()}, first)}},
	} {
		if got := g.having(c.release, c.ops...).log().Count(); got != len(c.ops) {
			t.Errorf("%s: want %d operations with the genesis, got %d", name, len(c.ops), got)
		}
	}
}

func TestBadRequestsToUpgrade(t *testing.T) {
	g := newStageWith(t, op.Charter{Version: op.CharterV2}, "ann:owner", "bob:admin")
	ann, bob, old, upToDate := g.add("ann", wire.V6), g.add("bob", wire.V6), g.add("ann", wire.V5), newCertifiedStage(t).add("ann", wire.V6)
	for _, p := range []*peer{ann, bob, old, upToDate} {
		p.boot()
		p.signIn(p.name)
	}
	for _, c := range []struct {
		by     *peer
		fields map[string]any
		want   step.DenialCode
	}{
		{ann, map[string]any{"retention_ms": 0}, step.DenyInvalid},
		{ann, map[string]any{"retention_ms": "long"}, step.DenyInvalid},
		{ann, map[string]any{"version": 3}, step.DenyInvalid},
		{bob, nil, step.DenyAppRule},
		{old, nil, step.DenyUnsupported},
		{upToDate, nil, step.DenyNoChange},
	} {
		denial := answered(t, c.by, step.Denied, "upgrade_space", c.fields)
		if denial["code"] != string(c.want) {
			t.Errorf("%s with %v: want %s, got %v", c.by.name, c.fields, c.want, denial)
		}
	}
}

// FuzzUpgradeArgs checks that whatever decodes as an upgrade has only one encoding.
func FuzzUpgradeArgs(f *testing.F) {
	g := newStage(f, "ann:owner")
	genesis, _ := g.store.Open(g.genesis)
	f.Add([]byte(g.upgradeAfter("ann", op.Upgrade{RetentionMS: 5000, Nonces: [][16]byte{{1}}}, genesis).Args))
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	f.Fuzz(func(t *testing.T, args []byte) {
		d := op.Draft{Kind: op.RightsCheckpoint, Args: args}
		h := op.Header{Format: 1, Device: op.KeyOf(key), Seq: 2, Prev: genesis.ID, Schema: d.Schema()}
		o, err := g.store.Open(op.Sign(h, d.Body(), key))
		if err != nil || !o.IsUpgrade() {
			return
		}
		u := op.Upgrade{Heads: o.Certified.Heads, Voters: o.Charter.Voters, Nonces: o.Certified.Nonces, RetentionMS: o.Charter.RetentionMS}
		if !bytes.Equal(u.Args(), o.Args) {
			t.Errorf("%x decodes to %+v, which encodes as %x", o.Args, u, u.Args())
		}
	})
}
