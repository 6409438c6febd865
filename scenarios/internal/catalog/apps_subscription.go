package catalog

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/released"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// subscriptionDay has admins sell access to users without a role, who work in all applications while it lasts. It ends by
// the timekeepers, by an epoch or by a revocation. The admins and their customers are few, so that all know each other.
// The admins also admit applicants by invitations.
// It covers APP-SUB, I21.
func subscriptionDay() Scenario {
	s := appDay("subscription-day", "Admins sell plans and give temporary access. Its end must show at once in every application.", "subscription", 48)
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 1, Kernel: wire.Newest, Role: "admin"}, Group{Name: "subscribers", Count: 4, Kernel: wire.Newest})
	// The first release refuses the marks that a subscriber writes under a policy, which the second admits.
	old := slices.IndexFunc(s.Groups, func(g Group) bool { return g.Build == firstRelease })
	s.Groups[old].Build = released.V02
	s = withTimekeepers(s, nil)
	s.Nodes += 5
	s.Work[0].Spec.(*workload.Apps).Claim = false // the next workload has the admins, and makes the claims
	s.Work = append(s.Work,
		Work{Spec: &workload.Apps{Groups: []string{"owners", "admins", "subscribers", "guests"}, Apps: []string{"subscription"}, Operations: 130, Claim: true}},
		Work{Spec: &workload.Apps{Groups: []string{"owners", "subscribers"}, Operations: 80}},
		Work{Spec: &workload.Apps{Groups: []string{"owners", "admins", "guests"}, Apps: []string{"invitations"}, Operations: 60}})
	return s
}
