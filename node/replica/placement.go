package replica

import (
	"cmp"
	"crypto/subtle"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// MaxBeacons is how many beacons one placement has at most.
const MaxBeacons = 15

// Placement says which n beacons keep a space (REP-1, REP-2). The first comes with the invitation; later ones are operations of
// the space's owners.
type Placement struct {
	Beacons []step.Addr `cbor:"0,keyasint,omitempty"`
	Acks    int         `cbor:"1,keyasint,omitempty"` // w: so many of them make an operation durable, or answer a read
}

// Check says why quorums of a placement might not meet.
func (p Placement) Check() error {
	n := len(p.Beacons)
	switch {
	case n < 1 || n > MaxBeacons:
		return fmt.Errorf("beacons: %d is not in 1..%d", n, MaxBeacons)
	case len(slices.Compact(slices.Sorted(slices.Values(p.Beacons)))) < n || slices.Contains(p.Beacons, 0):
		return fmt.Errorf("beacons: %v names one twice, or nobody", p.Beacons)
	case p.Acks <= n/2 || p.Acks > n:
		return fmt.Errorf("acks: %d is not in %d..%d, from a majority of the beacons to all", p.Acks, n/2+1, n)
	}
	return nil
}

// change is the arguments of an op.Place: it proposes a placement, or retires some.
type change struct {
	Placement
	Retires []op.ID `cbor:"2,keyasint,omitempty"`
}

func (c change) draft() op.Draft {
	args, err := cbor.Marshal(c)
	if err != nil {
		panic(err)
	}
	return op.Draft{Kind: op.Place, Args: args}
}

// proposal is a placement with the operation that made it: of the first one, the founding operation.
type proposal struct {
	Placement
	op *op.Operation
}

// placed is a space with beacons, as one node knows it.
//
// It moves without consensus, as in RAMBO (Lynch and Shvartsman, DISC 2002) and reconfigurable lattice agreement (Kuznetsov,
// Rieutord and Tucci-Piergiovanni, OPODIS 2019). A proposed placement is in force beside the old ones: every round needs a quorum of
// each, of beacons that know the same changes as the asker. An owner then asks a majority of each for its heads, and retires all but
// the newest in an operation that follows these heads. Whoever admits it has, by causality, all that the old beacons acknowledged.
type placed struct {
	log     *journal.Log
	inForce []proposal  // by (clock, id); never empty
	beacons []step.Addr // of all these, ascending
	epoch   [16]byte    // exclusive or of the ids of all changes
	read    int         // entries of the log that were looked at
}

func newPlaced(log *journal.Log, first Placement) placed {
	return placed{log: log, inForce: []proposal{{first, log.Op(0)}}, beacons: slices.Sorted(slices.Values(first.Beacons))}
}

// update takes in the changes that owners made since the last time.
func (p *placed) update(owner func(*journal.Log, op.Key) bool) {
	for ; p.read < p.log.Count(); p.read++ {
		if e := p.log.Entries[p.read]; e.Op.Kind == op.Place && owner(p.log, *p.log.Author(e)) {
			p.apply(e.Op)
		}
	}
}

func (p *placed) apply(o *op.Operation) {
	var c change
	if cbor.Unmarshal(o.Args, &c) != nil {
		return
	}
	subtle.XORBytes(p.epoch[:], p.epoch[:], o.ID[:])
	if c.Check() == nil {
		p.inForce = append(p.inForce, proposal{c.Placement, o})
		slices.SortFunc(p.inForce, func(a, b proposal) int { return cmp.Or(cmp.Compare(a.op.Clock, b.op.Clock), a.op.ID.Compare(b.op.ID)) })
	}
	newest := p.newest().op
	p.inForce = slices.DeleteFunc(p.inForce, func(x proposal) bool { return x.op != newest && slices.Contains(c.Retires, x.op.ID) })
	var all []step.Addr
	for _, x := range p.inForce {
		all = append(all, x.Beacons...)
	}
	slices.Sort(all)
	p.beacons = slices.Compact(all)
}

func (p *placed) newest() proposal { return p.inForce[len(p.inForce)-1] }

// retirement ends all placements but the newest. While there are more heads than it could follow, it only joins some.
func (p *placed) retirement() (c change) {
	if len(p.log.Heads()) <= op.MaxDeps {
		for _, x := range p.inForce[:len(p.inForce)-1] {
			c.Retires = append(c.Retires, x.op.ID)
		}
	}
	return c
}
