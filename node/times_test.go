package node

import (
	"fmt"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestTimeAmongManyHeads checks that a write wins against all that its node has, even if it cannot name every head, and the
// oldest of these has a fast clock.
func TestTimeAmongManyHeads(t *testing.T) {
	g := newStage(t, "ann:owner")
	founding := op.Founding{Name: "timed", Members: []op.Membership{{Identity: keyOf("ann"), Role: op.Owner}}}
	founding.Version = op.CharterV3
	g.genesis = rights.Genesis(founding, seedOf("ann"), [32]byte{1}, 1)
	g.space = op.SpaceOf(founding.Args())
	device := func(name string) *peer {
		p := g.add(name, wire.V6)
		p.boot()
		p.signIn("ann")
		return p
	}
	write := func(p *peer) *op.Operation {
		p.ask(5, "graph_create", map[string]any{"type": "note"})
		g.settle()
		log := p.node.journal.Logs()[0]
		return log.Op(uint32(log.Count() - 1))
	}
	home := device("home")
	log := home.node.journal.Logs()[0]
	for i := range op.MaxDeps + 1 {
		p := device(fmt.Sprint("away", i))
		if i == 0 {
			p.now.Wall += time.Hour
		}
		written := write(p)
		home.node.out = new(step.Effects)
		home.node.receive(log, nil, [][]byte{written.Bytes}, false)
	}
	graph := home.node.graphs[log]
	if got, fast := graph.Time(write(home)), graph.Time(log.Op(1)); got < fast || fast < time.Hour.Milliseconds() {
		t.Errorf("the write has the time %d, after one of %d", got, fast)
	}
}
