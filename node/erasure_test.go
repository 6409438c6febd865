package node

import (
	"bytes"
	"crypto/ed25519"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestWhoseListsErase has users list a text of Bob's. One checkpoint covers the lists, and a second follows after some time.
func TestWhoseListsErase(t *testing.T) {
	type list struct {
		by     string
		action op.ErasureAction
	}
	const retention = 16 * time.Minute
	for _, c := range []struct {
		name   string
		lists  []list
		after  time.Duration
		erased bool
	}{
		{"its author, at once", []list{{"bob", op.EraseNow}}, time.Second, true},
		{"its author, whom nobody can stop", []list{{"bob", op.EraseNow}, {"ann", op.KeepPayloads}}, time.Second, true},
		{"its author, within the retention", []list{{"bob", op.ScheduleErasure}}, retention - time.Millisecond, false},
		{"its author, after the retention", []list{{"bob", op.ScheduleErasure}}, retention, true},
		{"the owner, at once", []list{{"ann", op.EraseNow}}, retention, false},
		{"the owner, after the retention", []list{{"ann", op.ScheduleErasure}}, retention, true},
		{"the owner, against a member", []list{{"ann", op.ScheduleErasure}, {"eve", op.KeepPayloads}}, retention, false},
		{"another member", []list{{"eve", op.ScheduleErasure}, {"eve", op.EraseNow}}, retention, false},
	} {
		voters := op.Voters{Members: []op.Voter{{Key: keyOf("vic"), Addr: 9}}, Quorum: 1}
		charter := op.Charter{Version: op.CharterV3, Voters: voters, RetentionMS: uint64(retention.Milliseconds())}
		g := newStageWith(t, charter, "ann:owner", "bob:member", "eve:member")
		genesis, _ := g.store.Open(g.genesis)
		note := op.Draft{Kind: op.GraphEdit}
		note.Add(op.Mutation{Code: op.Register, Element: note.Add(op.Mutation{Code: op.CreateNode, Type: "note"}), Prop: "text", Value: []byte("\x67hunter2")})
		text := g.signedBy("bob", 1, *note.Detached([32]byte{1}), genesis)
		ops := []*op.Operation{text}
		for i, l := range c.lists {
			ops = append(ops, g.signedBy(l.by, uint64(2+i), l.action.Drafts([]op.PayloadID{op.PayloadOf(text.ID, 0)})[0], ops[i]))
		}
		var previous op.CheckpointID
		for i, at := range []time.Duration{time.Hour, time.Hour + c.after} {
			head := ops[len(ops)-1]
			x := op.Certified{Checkpoint: op.Checkpoint{Height: uint64(1 + i), Previous: previous, Heads: []op.ID{head.ID}, TimeMS: at.Milliseconds()}}
			previous = x.ID(g.space)
			seed := seedOf("vic")
			signature := ed25519.Sign(ed25519.NewKeyFromSeed(seed[:]), op.PrecommitMessage(previous, 0))
			x.Precommits = []op.Precommit{{Voter: keyOf("vic"), Signature: [64]byte(signature)}}
			ops = append(ops, g.signedBy("vic", x.Height, op.Draft{Kind: op.RightsCheckpoint, Args: x.Args()}, head))
		}

		p := g.add("cat", wire.V6)
		p.boot()
		p.node.out = &p.out
		for _, o := range ops {
			p.node.asHost().Import(p.log(), [][]byte{o.Bytes})
		}
		if p.log().Count() != 1+len(ops) {
			t.Fatalf("%s: not every operation was admitted", c.name)
		}
		p.signIn("cat") // ends a step
		held, _ := p.log().Get(text.ID)
		if bytes.Contains(held.Op.Bytes, []byte("hunter2")) == c.erased {
			t.Errorf("%s: want erased to be %v", c.name, c.erased)
		}
	}
}
