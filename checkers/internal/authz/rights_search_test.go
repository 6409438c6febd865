package authz

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Samples are further apart in a longer run, so both the writes and the changes of rights between two of them grow.
func TestWritesBetweenTwoSamplesShareASearch(t *testing.T) {
	allocations := func(n int) float64 {
		owner, guest := optest.NewSigner("owner"), optest.NewSigner("guest")
		id, last := owner.Genesis("space", map[*optest.Signer]int{owner: model.RoleOwner})
		h := all.NewHistory(&truth.Truth{Spaces: []truth.Space{{ID: id, Genesis: last.Bytes}}})
		deps := []*optest.Op{last}
		for i := range n {
			role := model.RoleGuest
			if i == n-1 {
				role = model.RoleMember
			}
			last = owner.Write(id, "rights.grant", optest.Grant(role, guest), nil, deps...)
			h.Resolve(h.Learn(last.Bytes))
			deps = nil
		}
		s, user := h.Spaces[0], h.Ops[last.ID].Rights.Named[0]
		members := s.Closure(nil, s.Ops)
		replica := model.Replica{Host: 1, Space: s, Set: &model.OpSet{Space: s, Members: members, Authz: s.AuthorizeSet(members)}}
		return testing.AllocsPerRun(1, func() {
			props := report.Declare(new(report.Builder), declarePolicyProperties)
			c := newRequestChecker(h, &props)
			for range n {
				r := &model.Request{RequestID: model.RequestID{Host: 1}, Kind: "send_message"}
				r.FirstStatus = step.Accepted
				c.onRequest(r, s)
			}
			c.onSample(replica, user)
			if c.acceptancesChecked != n {
				t.Fatalf("%d of %d writes were checked", c.acceptancesChecked, n)
			}
		})
	}
	if small, tenfold := allocations(10), allocations(100); tenfold > 12*small {
		t.Errorf("10 writes and changes cost %v allocations, and 100 cost %v", small, tenfold)
	}
}
