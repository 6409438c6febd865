package membership

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkLinkAllowed checks that a new neighbour is one that the fixed topology provides. Byzantine hosts may dial anyone.
func (o *Overlay) checkLinkAllowed(e *sim.Event, x viewEntry) {
	switch p := o.props.fixedLinks; {
	case o.truth.Links == nil:
	case slices.Contains(o.truth.Links(x.space, e.Host), x.peer):
		p.Check()
	case !o.truth.Host(x.peer).Honest:
		p.Skip("Byzantine hosts")
	default:
		p.Check()
		p.Fail(report.On(e, e.Host, x.peer).Space(x.space),
			"host %d made host %d a neighbour, although the topology does not link them", e.Host, x.peer)
	}
}

// checkLinksInUse checks that the settled overlay of a space has every link of the fixed topology among its hosts.
func (o *Overlay) checkLinksInUse(at time.Duration, space decode.Key, g topology) {
	if o.truth.Links == nil {
		return
	}
	for i, h := range g.hosts {
		for _, peer := range o.truth.Links(space, h) {
			k, takesPart := slices.BinarySearch(g.hosts, peer)
			switch p := o.props.fixedLinks; {
			case !takesPart || k < i:
			case slices.Contains(g.edges[i], k):
				p.Check()
			case truth.LacksRelay(&o.truth.Signals):
				p.Skip("no relay")
			case o.truth.TooFarApart(h, peer):
				p.Skip(truth.SkipTooFar)
			default:
				p.Check()
				p.Fail(report.At(at, h, peer).Space(space),
					"hosts %d and %d were not neighbours after %v without faults, although the topology links them", h, peer, o.repairTime())
			}
		}
	}
}
