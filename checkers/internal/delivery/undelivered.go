package delivery

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// countUndelivered says why the distributions lack each delivery and operation that they do. up has the running replicas
// of each space.
func (d *Checker) countUndelivered(s *model.Snapshot, up []container.Bitset, v sim.View) {
	union := d.History.CoreUnion(s)
	stranded := d.History.StrandedAt(v, union)
	for _, t := range d.order {
		sp := d.History.SpaceByID[decode.ToKey(t.op.Header.Space)]
		if t.saved < 0 || sp == nil || t.count == d.numHonest[sp.Number] {
			continue
		}
		cause := delays.Open
		switch excuse := d.excuseForLoss(t, union[sp.Number], stranded, v); {
		case t.op.Index >= 0 && union[sp.Number].Has(t.op.Index):
		case excuse == d.props.excuses.authorOutsideCore:
			cause = delays.OutsideCore
		case excuse != nil:
			cause = delays.Lost
		}
		d.countUnreached(t, d.replicas[sp.Number].Members(), up[sp.Number], cause)
	}
}

// countUnreached counts the replicas that an operation has not reached, and the shares of them. ofOperation is the cause
// at a replica that has no excuse of its own.
func (d *Checker) countUnreached(t *trackedOp, replicas []int, up container.Bitset, ofOperation delays.Cause) {
	owed, excuse := t.count, delays.HostDown
	var waiting sim.HostID // the host that the misses name
	for _, i := range replicas {
		h := sim.HostID(i)
		if t.reached.Has(i) || h == t.op.Host {
			continue
		}
		cause := d.History.CauseAt(h, ofOperation)
		if !up.Has(i) {
			cause = delays.HostDown
		}
		if !cause.Late() {
			d.Miss("delivery", t.work(h), cause)
			excuse = cause
			continue
		}
		if waiting == 0 || d.keepsAll {
			waiting = h
		}
		d.Miss("delivery", t.work(waiting), cause)
		d.missRecovery(h, t)
		owed++
	}
	share := func(name string, percent int) {
		switch {
		case 100*t.count < percent*owed:
			d.Miss(name, t.work(t.op.Host), delays.Open)
		case 100*t.count < percent*len(replicas):
			d.Miss(name, t.work(t.op.Host), excuse)
		}
	}
	share("time to 50% of hosts", 50)
	share("time to 99% of hosts", 99)
	if !t.reached.Covers(up) {
		share("time to 100% of hosts", 100)
	}
}
