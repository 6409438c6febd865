package scenarios_test

import (
	"fmt"
	"log"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// unreachable wraps a node, and drops the packets that arrive for it.
type unreachable struct{ sim.Process }

func (p unreachable) Step(now step.Now, in step.Input, out *step.Effects) {
	if _, isPacket := in.(*step.Packet); !isPacket {
		p.Process.Step(now, in, out)
	}
}

// A process replaces or wraps the node of a host. Its seat has no Liar, so it is checked as an honest node.
func ExampleProcessKind() {
	x := scenarios.Extensions{Processes: []scenarios.ProcessKind{{
		Name: "unreachable",
		Seat: func(h sim.HostID, seat sim.Seat) sim.Seat {
			if newNode := seat.New; h == 5 {
				seat.New = func(life uint32) sim.Process { return unreachable{newNode(life)} }
			}
			return seat
		},
	}}}
	s, err := scenarios.ParseWith("example.yaml", []byte(`
nodes: 5
duration: 8s
work: [{kind: chat, operations: 6}]
`), x)
	if err != nil {
		log.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		log.Fatal(err)
	}
	verdict, _ := o.Record.Verdict("convergence")
	fmt.Println(verdict.Outcome)
	// Output: fail
}
