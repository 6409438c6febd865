package node

import (
	"crypto/ed25519"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// newCertifiedStage returns a space whose only voter is "vic".
func newCertifiedStage(t *testing.T) *stage {
	voters := op.Voters{Members: []op.Voter{{Key: keyOf("vic"), Addr: 9}}, Quorum: 1}
	return newStageWith(t, op.Charter{Version: op.CharterV3, Voters: voters}, "ann:owner", "bob:member")
}

// firstCertificate returns the certificate of a checkpoint at height 1 with one head.
func (g *stage) firstCertificate(head *op.Operation) *op.Operation {
	c := op.Certified{Checkpoint: op.Checkpoint{Height: 1, Heads: []op.ID{head.ID}}}
	seed := seedOf("vic")
	signature := ed25519.Sign(ed25519.NewKeyFromSeed(seed[:]), op.PrecommitMessage(c.ID(g.space), 0))
	c.Precommits = []op.Precommit{{Voter: keyOf("vic"), Signature: [64]byte(signature)}}
	return g.signedBy("vic", 1, op.Draft{Kind: op.RightsCheckpoint, Args: c.Args()}, head)
}

// TestWithheldOperationChangesNoFinalVerdict has Bob refer to an operation outside his causal past. Whether and whenever
// that arrives, a final operation that does so has no effect.
func TestWithheldOperationChangesNoFinalVerdict(t *testing.T) {
	g := newCertifiedStage(t)
	genesis, _ := g.store.Open(g.genesis)
	withheld := g.signedBy("bob", 1, op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}, genesis)
	trap := op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{
		{Code: op.CreateNode, Type: "trap"}, {Code: op.Delete, Element: op.ElementOf(withheld.ID, 0)},
	}}
	outside, inside := g.signedBy("bob", 2, trap, genesis), g.signedBy("bob", 2, trap, withheld)
	for _, c := range []struct {
		ops   []*op.Operation
		traps int
	}{
		{[]*op.Operation{outside, g.firstCertificate(outside)}, 0},
		{[]*op.Operation{outside, g.firstCertificate(outside), withheld}, 0},
		{[]*op.Operation{inside, g.firstCertificate(inside), withheld}, 1},
	} {
		permutations(c.ops, 0, func(order []*op.Operation) {
			g.peers = nil
			p := g.add("cat", wire.V6)
			p.boot()
			p.node.out = &p.out
			for _, o := range order {
				p.node.asHost().Import(p.log(), [][]byte{o.Bytes})
			}
			traps := len(p.node.graphs[p.log()].ByType("trap"))
			if traps != c.traps || p.log().Count() != 1+len(order) {
				t.Errorf("want %d traps and %d operations, got %d and %d", c.traps, 1+len(order), traps, p.log().Count())
			}
		})
	}
}

func TestBadRequestsAboutFinality(t *testing.T) {
	g := newCertifiedStage(t)
	ann, old := g.add("ann", wire.V6), newStage(t, "ann:owner").add("ann", wire.V5)
	for _, p := range []*peer{ann, old} {
		p.boot()
		p.signIn(p.name)
	}
	for _, c := range []struct {
		by     *peer
		do     string
		fields map[string]any
		want   step.DenialCode
	}{
		{ann, "create_channel", map[string]any{"name": "hall", "final": "yes"}, step.DenyInvalid},
		{old, "create_channel", map[string]any{"name": "hall", "final": true}, step.DenyInvalid},
		{ann, "view_finality", map[string]any{"heigth": 1}, step.DenyInvalid},
		{old, "view_finality", nil, step.DenyUnsupported},
		{ann, "force_checkpoint", nil, step.DenyUnsupported}, // this node knows no placement
	} {
		denial := answered(t, c.by, step.Denied, c.do, c.fields)
		if denial["code"] != string(c.want) {
			t.Errorf("%s %v: want %s, got %v", c.do, c.fields, c.want, denial)
		}
	}
}
