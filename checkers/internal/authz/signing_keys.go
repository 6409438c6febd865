package authz

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// checkAuthors checks that the author of each operation of an honest host is the identity that was signed in there.
// Users share devices, but a chain belongs to one identity (SEC-1).
func (p *Policy) checkAuthors() {
	prop := p.props.signedInAuthor
	for _, id := range decode.SortedKeys(p.History.Ops) {
		switch o := p.History.Ops[id]; {
		case !o.Honest:
		case !o.Resolved || o.RefuseReason == step.RefuseCause:
			prop.Skip("author unknown")
		case o.Signer == (decode.Key{}):
			prop.Skip("no sign-in seen")
		default:
			prop.Check()
			if o.Author != o.Signer {
				prop.Fail(report.At(o.At, o.Host).Ops(o.ID), "host %d signed operation %s (%s) while %s was signed in",
					o.Host, o, p.History.DescribeOp(o), decode.ShortID(o.Signer))
			}
		}
	}
}

// checkDeviceKeys checks that a host signs with the same device key after every boot, unless it lost its disk (SEC-1,
// NODE-4). After a change of key, no host is responsible any more for the operations signed with the old one.
func (p *Policy) checkDeviceKeys() {
	prop := p.props.stableDeviceKey
	signed := 0
	for _, id := range decode.SortedKeys(p.History.Ops) {
		if p.History.Ops[id].Honest {
			signed++
		}
	}
	prop.CheckN(signed - len(p.History.DeviceChanges))
	for _, o := range p.History.DeviceChanges {
		prop.FailUnless(p.props.excuses.deviceKeyLost.If(o.MayHaveLostKey), report.At(o.At, o.Host).Ops(o.ID).
			Want("%s", decode.ShortID(o.Former)).Got("%s", decode.ShortID(o.Chain.Device)),
			"host %d signed operation %s with another device key than the operations on its disk", o.Host, o.Operation)
	}
}
