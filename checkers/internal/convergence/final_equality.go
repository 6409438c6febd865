package convergence

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// equal judges convergence proper: at the end all honest hosts hold equal sets. A host that booted too late to have
// settled is left out.
func (c *Checker) equal(s *model.Snapshot, end sim.End) {
	union := c.HonestUnion(s)
	for i := range s.Replicas {
		k := &s.Replicas[i]
		if boot := c.boots[k.Host]; boot > c.Truth.Calm && c.Truth.Due(0, boot) > end.At {
			continue
		}
		if k.Set == nil {
			c.Fail(s.At, "", "host %d does not answer for space %s at the end", k.Host, decode.ShortID(k.Space.ID))
			continue
		}
		if k.Set.Missing == nil {
			k.Set.Missing = c.lacking(union[k.Space.Number], k.Set, end.At)
		}
		if n := len(k.Set.Missing); n > 0 {
			o := k.Set.Missing[0]
			c.Fail(s.At, "", "at the end host %d lacks %d of %d operations of space %s, first %s (%s, authored at %v by host %d)",
				k.Host, n, union[k.Space.Number].Count(), decode.ShortID(k.Space.ID), o, o.Kind, o.At, o.Host)
		}
	}
}

// lacking are the operations that a set lacks and that were due by the end. One that a node signed for a task shortly
// before the end is not due yet, nor one of a liar that showed so late.
func (c *Checker) lacking(all container.Bitset, k *model.OpSet, end time.Duration) []*model.Operation {
	lacks := []*model.Operation{}
	for _, i := range all.Members() {
		o := k.Space.Ops[i]
		since := o.AdmittedAt
		if o.Honest {
			since = o.At + c.Truth.Node.DiskStrict
		}
		if !k.Members.Has(i) && c.Truth.Due(since, 0) <= end {
			lacks = append(lacks, o)
		}
	}
	return lacks
}

// acknowledged judges that nothing is missing that an honest host, which did not lose its disk, has acknowledged. What
// only a host that is down has, must be on its disk.
func (c *Checker) acknowledged(s *model.Snapshot, end sim.End) {
	union := c.HonestUnion(s)
	for _, r := range c.Requests {
		if r.Op == (decode.Key{}) {
			continue
		}
		o := c.Ops[r.Op]
		if o != nil && o.Index >= 0 && union[o.Space.Number].Has(o.Index) {
			continue
		}
		if c.MayHaveLostDisk(r.Host, r.RepliedAt) {
			continue
		}
		if o != nil && !end.View.Up(r.Host) && onDisk(end.View.Disk(r.Host), o) {
			continue
		}
		c.Fail(r.RepliedAt, r.Event, "operation %s, acknowledged by host %d at %v for request %d (%s), is missing at the end", decode.ShortID(r.Op), r.Host, r.RepliedAt, r.ID, r.Kind)
	}
}

// onDisk tells whether a record holds an operation's bytes.
func onDisk(disk []step.Record, o *model.Operation) bool {
	for i := range disk {
		if bytes.Contains(disk[i].Value, o.Bytes) {
			return true
		}
	}
	return false
}

// unknownKinds compares the bytes of operations at hosts whose kernel does not know them, a few hosts for each.
func (c *Checker) unknownKinds(s *model.Snapshot, end sim.End) {
	for i := range s.Replicas {
		k := &s.Replicas[i]
		if k.Set == nil {
			continue
		}
		for j, o := range k.Set.Ops {
			if model.Projects(o, k.Schema) || (j+i)%(len(s.Replicas)/8+1) != 0 {
				continue
			}
			c.kept++
			if b := end.View.Inspect(k.Host, model.InspectQuery(step.InspectOp, o.ID)); len(b) == 0 || !bytes.Equal(b[1:], o.Bytes) {
				c.Fail(s.At, "", "host %d, which does not know %s, keeps other bytes of operation %s", k.Host, o.Kind, o)
			}
		}
	}
}
