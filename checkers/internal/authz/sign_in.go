package authz

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// impostures judges that what honest hosts sign is by who was signed in then: devices are shared, and a chain is one person's
// (SEC-1).
func (p *Policy) impostures() {
	for _, id := range decode.SortedKeys(p.Ops) {
		if o := p.Ops[id]; o.Honest && o.Resolved && o.RefuseReason != step.RefuseCause && o.Signer != (decode.Key{}) && o.Author != o.Signer {
			p.Fail(o.At, "", "host %d signed operation %s (%s), when %s was signed in", o.Host, o, p.DescribeOp(o), decode.ShortID(o.Signer))
		}
	}
}

// strange judges that a host signs with one device key in every life: another belongs to who lost the disk (SEC-1, NODE-4).
// Nobody is left to care for what was signed with the first.
func (p *Policy) strange() {
	for _, o := range p.DeviceChanges {
		p.Fail(o.At, "", "host %d signed operation %s with the device key %s; on its disk is what it signed with %s", o.Host, o.Operation, decode.ShortID(o.Chain.Device), decode.ShortID(o.Former))
	}
}
