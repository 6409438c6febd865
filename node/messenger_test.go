package node

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestFileIsResumedFromAnotherHolder cuts a holder off in the middle of a file. The fetch fails, and the next one gets only the
// missing chunks from a second holder.
func TestFileIsResumedFromAnotherHolder(t *testing.T) {
	type reply struct {
		Op, Data                 []byte
		State, Why               string
		Chunks, Resumed, Retried int
	}
	g := newStage(t, "ann:owner", "bob:member", "cat:member")
	replies, allowance := map[uint64]reply{}, map[string]int{"ann": 1000} // of chunks that each peer gets through
	g.intercept = func(p *peer, e step.Effect) bool {
		switch e := e.(type) {
		case *step.Reply:
			var r reply
			if err := cbor.Unmarshal(e.Body, &r); err != nil || e.Status == step.Denied {
				t.Fatalf("request %d: %v %s", e.Request, err, r.Why)
			}
			replies[e.Request] = r
			return true
		case *step.Send:
			if wire.Class(e.Bytes) == wire.ClassDirect && len(e.Bytes) > 1000 {
				if allowance[p.name]--; allowance[p.name] < 0 {
					e.Bytes[len(e.Bytes)-1]++ // as good as lost, and the link keeps its credit
				}
			}
		}
		return false
	}
	serial := uint64(10)
	do := func(p *peer, wait time.Duration, request string, fields map[string]any) reply {
		serial++
		p.ask(serial, request, fields)
		g.tick(wait)
		return replies[serial]
	}
	write := func(p *peer, request string, fields map[string]any) []byte {
		return append(do(p, time.Second, request, fields).Op, 0)
	}
	ann, bob, cat := g.add("ann", 4), g.add("bob", 4, "ann"), g.add("cat", 4, "ann")
	for _, p := range g.peers {
		p.cfg.Self = p.addr
		p.boot()
		p.signIn(p.name)
		write(p, "register_device", map[string]any{"name": p.name})
	}
	data := make([]byte, 10*16<<10)
	rand.NewChaCha8([32]byte{}).Read(data)
	channel := write(ann, "create_channel", map[string]any{"name": "c"})
	room := write(ann, "create_room", map[string]any{"title": "r", "kind": "guild", "channel": channel})
	write(ann, "add_room_member", map[string]any{"room": room, "user": keyOf("bob")})
	file := map[string]any{"file": write(ann, "offer_file", map[string]any{"room": room, "name": "f", "data": data})}
	if r := do(bob, 2*time.Second, "fetch_file", file); !bytes.Equal(r.Data, data) || r.Retried != 0 {
		t.Fatalf("bob's fetch is %s after %d retries: %s", r.State, r.Retried, r.Why)
	}

	allowance["ann"] = 3
	if r := do(cat, 12*time.Second, "fetch_file", file); r.State != "failed" || r.Chunks != 3 || r.Retried == 0 {
		t.Fatalf("cat's first fetch is %s with %d chunks and %d retries", r.State, r.Chunks, r.Retried)
	}
	allowance["bob"] = 7
	write(bob, "keep_file", file)
	if r := do(cat, 12*time.Second, "fetch_file", file); !bytes.Equal(r.Data, data) || r.Resumed != 3 {
		t.Errorf("cat's second fetch is %s with %d chunks, %d of them resumed: %s", r.State, r.Chunks, r.Resumed, r.Why)
	}
}
