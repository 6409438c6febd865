package membership

import (
	"fmt"
	"slices"
	"time"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Eclipse checks the rate of honest hosts that Byzantine hosts isolate against its analytic bound (SEC-5; I17). A host
// is eclipsed in a space if, at a sample after the network has settled, it has connections but none to an honest
// replica.
//
// Byzantine hosts may fill both views, because peers influence them. But a host keeps connections to k anchors, the
// first contacts of its invitation, which are sampled from the n other replicas regardless of honesty. It can be
// eclipsed only if all k are among the b Byzantine ones. That has probability b/n · (b-1)/(n-1) ⋯ (b-k+1)/(n-k+1),
// at most (b/n)^k: 0.16 % for b/n = 1/5 and k = 4. Invitations are sampled independently, so the number of eclipsed
// hosts is at most binomial. The run fails if the Clopper-Pearson interval, at a significance of one in a million, lies
// above the bound.
type Eclipse struct {
	report.Builder
	props    eclipseProperties
	overlay  *Overlay
	sampled  map[replica]bool
	captured map[replica]bool // its active view had no honest peer
	eclipsed map[replica]bool
	lastHost sim.HostID // the last that was seen eclipsed
	lastAt   time.Duration
}

type replica struct {
	host  sim.HostID
	space decode.Key
}

// NewEclipse returns the eclipse checker, which reads the connections and views that the overlay checker tracks.
func NewEclipse(overlay *Overlay) *Eclipse {
	c := &Eclipse{
		Builder: report.Builder{CheckerName: "eclipse"}, overlay: overlay,
		sampled: map[replica]bool{}, captured: map[replica]bool{}, eclipsed: map[replica]bool{},
	}
	c.props = report.Declare(&c.Builder, declareEclipseProperties)
	return c
}

// Wants implements sim.Checker. Eclipse needs no events of its own.
func (*Eclipse) Wants() sim.Kinds { return 0 }

// Observe implements sim.Checker.
func (*Eclipse) Observe(*sim.Event) {}

// Sample implements sim.Checker.
func (c *Eclipse) Sample(at time.Duration, _ sim.View) {
	if !c.overlay.hasSettled(at) {
		return
	}
	for _, s := range c.overlay.truth.Spaces {
		views, conns := c.overlay.topology(s.ID, false), c.overlay.topology(s.ID, true)
		for i, h := range conns.hosts {
			k := replica{h, s.ID}
			if c.sampled[k] = true; len(views.edges[i]) == 0 {
				c.captured[k] = true
			}
			if len(conns.edges[i]) == 0 && len(c.overlay.conns.AllOpen(h)) > 0 {
				c.eclipsed[k], c.lastHost, c.lastAt = true, h, at
			}
		}
	}
}

// bound returns the highest probability of an eclipse in any space, and the number of honest replicas in all spaces.
func (c *Eclipse) bound() (highest float64, honest int) {
	t := c.overlay.truth
	for _, s := range t.Spaces {
		replicas := slices.DeleteFunc(slices.Clone(t.Hosts), func(h truth.Host) bool { return !slices.Contains(h.Spaces, s.ID) })
		n, b := len(replicas)-1, container.CountFunc(replicas, func(h truth.Host) bool { return !h.Honest })
		if honest += len(replicas) - b; n < 1 {
			continue
		}
		probability := 1.0
		for k := range min(t.Node.Dials, n) {
			probability *= float64(max(b-k, 0)) / float64(n-k)
		}
		highest = max(highest, probability)
	}
	return highest, honest
}

// clopperPearson returns the exact confidence interval (Clopper and Pearson, 1934) for the probability behind k
// successes in n trials, at significance alpha.
func clopperPearson(k, n int, alpha float64) (low, high float64) {
	low, high = 0, 1
	if k > 0 {
		low = distuv.Beta{Alpha: float64(k), Beta: float64(n - k + 1)}.Quantile(alpha / 2)
	}
	if k < n {
		high = distuv.Beta{Alpha: float64(k + 1), Beta: float64(n - k)}.Quantile(1 - alpha/2)
	}
	return low, high
}

// Verdict implements sim.Checker.
func (c *Eclipse) Verdict(end sim.End) sim.Verdict {
	if end.Cut == "" {
		c.Sample(end.At, end.View)
	}
	n, k, p := len(c.sampled), len(c.eclipsed), c.props.eclipseRate
	bound, honest := c.bound()
	p.CheckN(n)
	p.SkipN("never up in a settled network", honest-n)
	if low, _ := clopperPearson(k, n, 2e-6); low > bound {
		p.Fail(report.At(end.At, c.lastHost).Want("at most %.3f %%", 100*bound).Got("%.3f %%", 100*float64(k)/float64(n)),
			"%d of %d hosts had no connection to an honest replica, among them host %d at %v", k, n, c.lastHost, c.lastAt)
	}
	low, high := clopperPearson(k, n, 0.05)
	c.Checked = n
	c.Metric("hosts on trial", float64(n), "")
	c.Metric("hosts eclipsed", float64(k), "")
	c.Metric("active views captured", float64(len(c.captured)), "")
	c.Metric("bound", 100*bound, "%")
	return c.Build(end, fmt.Sprintf("%d of %d hosts eclipsed (95 %% interval: %.3f to %.3f %%, bound: %.3f %%); "+
		"%d had no honest peer in their active view", k, n, 100*low, 100*high, 100*bound, len(c.captured)))
}

// Needs names the checker whose state this one reads.
func (c *Eclipse) Needs() []string { return []string{c.overlay.Name()} }
