package shrunk

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Requests counts the requests that a plan schedules. A client may need several calls for one, such as a lookup before a write.
func Requests(p *scenarios.PlanFile) (n int) {
	for i := range p.Plan.Scripts {
		n += RequestsIn(&p.Plan.Scripts[i])
	}
	return n
}

// RequestsIn is Requests for one script.
func RequestsIn(sc *sim.Script) (n int) {
	for _, a := range sc.Args {
		switch a.Name {
		case "times":
			n += len(strings.Fields(a.Value))
		case "opens":
			if a.Value == "1" {
				n++
			}
		}
	}
	return n
}
