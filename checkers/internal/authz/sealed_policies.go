package authz

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// checkSealedPolicies checks the encrypted writes of honest hosts, which admission could not, against the policies that they
// knew of.
func (p *Policy) checkSealedPolicies() {
	prop := p.props.sealedPolicies
	for _, s := range p.History.Spaces {
		for _, o := range s.StoredOps() {
			if !o.Honest || !o.HasPolicyForReaders() {
				continue
			}
			if o.PermittedByItsPast() {
				prop.Check()
				continue
			}
			r := p.History.RequestOf(o)
			excuse := p.props.excuses.earlierVersion.If(r != nil && r.Version != nil)
			prop.FailUnless(excuse, report.At(o.At, o.Host).Space(s.ID).Ops(o.ID).Known(p.subtreeDefect(o)),
				"host %d signed operation %s (%s), whose plaintext its author's policy does not permit", o.Host, o, o.Kind)
		}
	}
}
