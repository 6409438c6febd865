package convergence

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// stabilityClaim is the number of causally stable operations that a host reported to a client.
type stabilityClaim struct {
	*model.Request
	applied   container.Bitset // the host's operations at that time, by Operation.Number
	stable    int
	claimedAt time.Duration
}

// checkOperationCount checks the number of operations in a reply to view_storage, and records its stability claim.
func (c *Checker) checkOperationCount(r *model.Request, body []byte, at time.Duration) {
	var reply struct {
		Operations int `cbor:"operations"`
		Stable     int `cbor:"stable"`
	}
	p, applied := c.props.operationCount, c.History.AppliedBy(r.Host, r.Space).Known()
	if applied == nil {
		p.Skip(skipUnknownOps)
		c.props.causalStability.Skip(skipUnknownOps)
		return
	}
	if p.Check(); c.History.CBOR.Unmarshal(body, &reply) != nil || reply.Operations != applied.Count() {
		p.Fail(apps.OnRequest(at, r).Want("%d", applied.Count()).Got("%d", reply.Operations),
			"host %d reported the wrong number of operations for request %d", r.Host, r.ID)
	}
	c.stability = append(c.stability, stabilityClaim{r, slices.Clone(*applied), reply.Stable, at})
}

// checkStability checks that hosts counted as stable exactly the operations that every writer had signed or built on
// (VM-5, NODE-3). It runs at the end, when all parents are known, and returns the number of correct non-zero claims.
func (c *Checker) checkStability() (nonZero int) {
	p := c.props.causalStability
	for _, claim := range c.stability {
		s := c.History.SpaceByID[claim.Space]
		var members container.Bitset
		for _, o := range s.Ops {
			if claim.applied.Has(o.Number) {
				members.Add(o.Index)
			}
		}
		if members.Count() < claim.applied.Count() {
			p.Skip(skipUnknownOps) // some were lost before any sample, or are for the policy checker to report
			continue
		}
		p.Check()
		if want := s.CountStable(members); claim.stable != want {
			p.Fail(apps.OnRequest(claim.claimedAt, claim.Request).Want("%d", want).Got("%d", claim.stable),
				"host %d reported the wrong number of stable operations for request %d", claim.Host, claim.ID)
		} else if want > 0 {
			nonZero++
		}
	}
	return nonZero
}
