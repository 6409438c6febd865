package migration

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxFolded limits the operations from which the checker builds reference states before the end of a run.
const maxFolded = 200_000

// checkStates checks the replicas of the hosts whose disks have met both formats: at the first sample of each boot, and
// at the end, for which final has the disks by host.
func (c *Checker) checkStates(at time.Duration, v sim.View, final []*disk) {
	due := func(h *host) bool {
		return h != nil && h.changed && h.unreadable == nil && (final != nil || !h.compared)
	}
	if !slices.ContainsFunc(c.hosts, due) {
		return
	}
	var checked []*host
	for _, k := range c.History.TakeSnapshot(at, v, final != nil).Replicas {
		h := c.hosts[k.Host]
		if !due(h) || k.Set == nil {
			continue
		}
		checked = append(checked, h)
		if final != nil {
			c.checkLoaded(at, k, h, final[h.id])
			c.foldsLeft = max(c.foldsLeft, len(k.Set.Ops))
		}
		c.checkState(at, k, v)
	}
	for _, h := range checked {
		h.compared = true
	}
}

// checkLoaded checks that a replica has each operation that its release can read on the disk, unless a parent is missing
// or it may refuse the operation.
func (c *Checker) checkLoaded(at time.Duration, k model.Replica, h *host, d *disk) {
	lacks := func(id []byte) bool { return len(id) > 0 && !k.Set.Has(decode.ToKey(id)) }
	for _, o := range d.order {
		if x := d.ops[o]; o.Space != k.Space || !o.Honest || x.all[1] == 0 && h.format == 1 || o.At >= h.bootedAt {
			continue
		}
		c.props.rebuiltState.Check()
		hasParents := !lacks(o.Header.Prev) && !slices.ContainsFunc(o.Header.Deps, lacks)
		if !k.Set.Has(o.ID) && hasParents && !c.History.MayRefuse(h.id, c.History.Lives[h.id], o) {
			c.props.rebuiltState.Fail(report.At(at, h.id).Ops(o.ID).Space(k.Space.ID), "host %d lacked operation %s, which is on its disk", h.id, o)
			return
		}
	}
}

// checkState compares a replica's state with the specs' fold of its operations. The convergence checker samples such
// comparisons; here none is left out.
func (c *Checker) checkState(at time.Duration, k model.Replica, v sim.View) {
	p, space := c.props.rebuiltState, k.Space.ID
	if len(k.Set.Invalid) > 0 {
		p.Skip("invalid operations") // the convergence checker reports them
		return
	}
	s := k.Set.StateSeenBy(c.History.SignedIn(k.Host), k.Release, k.Set.VoidIDs())
	if s.Want == nil {
		if c.foldsLeft < len(k.Set.Ops) {
			p.Skip("not sampled")
			return
		}
		if c.foldsLeft -= len(k.Set.Ops); k.Set.Fold(s) != nil {
			p.Skip("invalid operations")
			return
		}
	}
	p.Check()
	if got, _ := model.InspectSpace(v, k.Host, step.InspectState, space); !bytes.Equal(got, s.Want) {
		p.Fail(report.At(at, k.Host).Space(space).Diverged(),
			"after a change of disk format, host %d had a state of space %s that differs from what its %d operations specify: %s",
			k.Host, decode.ShortID(space), k.Set.Size(), report.Diff(s.Want, got))
	}
}
