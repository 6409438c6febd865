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

// Eclipse holds the rate of honest hosts that are cut off by liars to its bound (SEC-5; I17). A host is eclipsed in a space if at a sample,
// when the network has settled, it has connections and none leads to an honest holder.
//
// The bound. Liars may fill both views, for others have a say in these. But a host keeps links to k anchors, the first contacts of its
// invitation, which are drawn from the n other holders without regard to who lies. It can be eclipsed only if all k are among the b liars:
// with the chance b/n · (b-1)/(n-1) ⋯ (b-k+1)/(n-k+1), which is at most (b/n)^k; 0.16 % for a fifth and four. Invitations are drawn apart,
// so that the eclipsed are at most binomial. The run fails if the Clopper-Pearson interval of one in a million lies above the bound.
type Eclipse struct {
	report.Builder
	views    *Overlay
	trials   map[seated]bool
	captured map[seated]bool // no honest peer was in its active view
	eclipsed map[seated]bool
	example  string
}

type seated struct {
	host  sim.HostID
	space decode.Key
}

func NewEclipse(views *Overlay) *Eclipse {
	return &Eclipse{Builder: report.Builder{CheckerName: "eclipse"}, views: views, trials: map[seated]bool{}, captured: map[seated]bool{}, eclipsed: map[seated]bool{}}
}

// Name implements sim.Checker.
func (*Eclipse) Name() string { return "eclipse" }

// Wants implements sim.Checker. It reads what overlay has seen.
func (*Eclipse) Wants() sim.Kinds { return 0 }

// Observe implements sim.Checker.
func (*Eclipse) Observe(*sim.Event) {}

// Sample implements sim.Checker.
func (c *Eclipse) Sample(at time.Duration, _ sim.View) {
	t := c.views.truth
	mend := t.Settle() - t.Spread()
	if at < mend || t.Disturbed(at-mend, at) {
		return
	}
	for _, s := range t.Spaces {
		views, links := c.views.topology(s.ID, false), c.views.topology(s.ID, true)
		for i, h := range links.hosts {
			k := seated{h, s.ID}
			if c.trials[k] = true; len(views.edges[i]) == 0 {
				c.captured[k] = true
			}
			if len(links.edges[i]) == 0 && len(c.views.hosts[h].conns) > 0 {
				c.eclipsed[k], c.example = true, fmt.Sprintf("host %d at %v", h, at)
			}
		}
	}
}

// bound is the greatest of the spaces'.
func (c *Eclipse) bound() (most float64) {
	t := c.views.truth
	for _, s := range t.Spaces {
		holders := slices.DeleteFunc(slices.Clone(t.Hosts), func(h truth.Host) bool { return !slices.Contains(h.Spaces, s.ID) })
		n, b, chance := len(holders)-1, container.CountFunc(holders, func(h truth.Host) bool { return !h.Honest }), 1.0
		if n < 1 {
			continue
		}
		for k := range min(t.Node.Dials, n) {
			chance *= float64(max(b-k, 0)) / float64(n-k)
		}
		most = max(most, chance)
	}
	return most
}

// interval is Clopper and Pearson's (1934) for the chance behind k of n, wrong with at most a chance of alpha.
func interval(k, n int, alpha float64) (low, high float64) {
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
	n, k, bound := len(c.trials), len(c.eclipsed), c.bound()
	if low, _ := interval(k, n, 2e-6); low > bound {
		c.Fail(end.At, "", "%d of %d hosts had no link to an honest one, %s among them; anchors allow %.3f %%", k, n, c.example, 100*bound)
	}
	low, high := interval(k, n, 0.05)
	c.Checked = n
	c.Metric("hosts on trial", float64(n), "")
	c.Metric("hosts eclipsed", float64(k), "")
	c.Metric("active views captured", float64(len(c.captured)), "")
	c.Metric("bound", 100*bound, "%")
	return c.Build(end, fmt.Sprintf("%d of %d hosts eclipsed (95 %%: %.3f to %.3f %%), the bound is %.3f %%; %d had liars alone in their active view", k, n, 100*low, 100*high, 100*bound, len(c.captured)))
}
