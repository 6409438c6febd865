package node

import (
	"reflect"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestComputeStatus(t *testing.T) {
	g := newTaskStageOf(t, 5, 3)
	expect := func(p *peer, want tasks.Offers) {
		t.Helper()
		g.tick(2 * time.Second)
		body, _ := cbor.Marshal(map[string]any{"do": "compute_status", "space": g.space[:]})
		p.step(&step.Request{ID: 1 << 20, Body: body})
		var got tasks.Offers
		for _, e := range p.out.List {
			reply, ok := e.(*step.Reply)
			if ok && cbor.Unmarshal(reply.Body, &got) != nil {
				t.Fatalf("the reply is %x", reply.Body)
			}
		}
		want.Hours = append([]uint32{}, want.Hours...)
		want.Kinds = append([]string{}, want.Kinds...)
		if !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
	expect(g.requester, tasks.Offers{Share: 100, Workers: 3}) // the validator does not count

	g.do(g.workers[0], "set_terms", map[string]any{"share": 40, "hours": []int{60, 120}, "battery": 20, "kinds": []string{"kernel"}})
	g.do(g.workers[1], "consent", map[string]any{"on": false})
	g.restart(g.workers[0])
	expect(g.workers[0], tasks.Offers{Consent: true, Share: 40, Hours: []uint32{60, 120}, Battery: 20, Kinds: []string{"kernel"}, Workers: 1})
	expect(g.workers[1], tasks.Offers{Share: 100, Workers: 1})
	expect(g.requester, tasks.Offers{Share: 100, Workers: 1})
}
