package scenarios_test

import (
	"fmt"
	"log"

	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// coinFlip sends an operation to about half of the neighbours, and announces it to the others.
type coinFlip struct{}

func (coinFlip) Spread(t *gossip.Topic, r *gossip.Rumour) {
	for _, p := range t.Peers {
		switch {
		case p == r.From:
		case t.Rand().IntN(2) == 0:
			t.Push(p, r)
		default:
			t.Announce(p, r.Mention())
		}
	}
}

func (coinFlip) Hear(t *gossip.Topic, e gossip.Event) {
	if e.Kind == gossip.Overdue {
		t.Ask(e.Peer, e.ID)
	}
}

// A scenario selects a gossip strategy by name. bench.Gossip compares it with the built-in ones.
func ExampleStrategies() {
	x := scenarios.Extensions{Strategies: scenarios.Strategies{"coin-flip": func() gossip.Strategy { return coinFlip{} }}}
	s, err := scenarios.ParseWith("example.yaml", []byte(`
nodes: 5
duration: 8s
work: [{kind: chat, operations: 6}]
node: {strategy: coin-flip}
`), x)
	if err != nil {
		log.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(o.Record.Outcome)
	// Output: pass
}
